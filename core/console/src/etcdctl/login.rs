//! Logs a user in before a program starts (`client/v3/client.go`, `getToken`).

use std::ops::ControlFlow;

use glassraft_base::etcd_api::{AuthenticateRequest, Error, Request, Response};

use super::client::{Client, ClientEvent};
use super::command_line::Credentials;
use super::program::Program;

pub(crate) const PROMPT: &str = "Password: ";

#[derive(Debug)]
pub(crate) struct Login {
    /// The user's credentials; `None` once the user has logged in.
    credentials: Option<Credentials>,
    /// The login request, once it has been sent.
    request: Option<AuthenticateRequest>,
    /// Whether the program sends the login itself, once for each endpoint.
    is_left_to_program: bool,
    program: Box<dyn Program>,
}

impl Login {
    /// Makes a program log in first, if the line has credentials.
    pub(crate) fn before(
        program: Box<dyn Program>,
        credentials: Option<Credentials>,
    ) -> Box<dyn Program> {
        Self::wrap(program, credentials, false)
    }

    /// Only obtains the password for a program that logs in with [`Client::connect_and_send`].
    pub(crate) fn at_each_endpoint(
        program: Box<dyn Program>,
        credentials: Option<Credentials>,
    ) -> Box<dyn Program> {
        Self::wrap(program, credentials, true)
    }

    fn wrap(
        program: Box<dyn Program>,
        credentials: Option<Credentials>,
        is_left_to_program: bool,
    ) -> Box<dyn Program> {
        match credentials {
            Some(_) => Box::new(Self {
                credentials,
                request: None,
                is_left_to_program,
                program,
            }),
            None => program,
        }
    }

    /// Like [`Self::before`]. If the password has to be typed, the program asks for it twice, and takes the second one.
    pub(crate) fn asking_twice(
        program: Box<dyn Program>,
        credentials: Option<Credentials>,
    ) -> Box<dyn Program> {
        let asks = credentials
            .as_ref()
            .is_some_and(|user| user.password.is_none());
        let login = Self::before(program, credentials);
        if asks {
            Box::new(FirstPassword(login, false))
        } else {
            login
        }
    }

    fn start_program(&mut self, client: &mut Client<'_>) -> ControlFlow<i32> {
        self.credentials = None;
        self.program.next(ClientEvent::Started, client)
    }
}

impl Program for Login {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        let Some(credentials) = &self.credentials else {
            return self.program.next(event, client);
        };
        let password = match event {
            ClientEvent::Started => match &credentials.password {
                Some(password) => password.clone(),
                None => {
                    client.print(PROMPT);
                    return client.read_line();
                }
            },
            ClientEvent::InputLine(line) => match line.unwrap_or_default() {
                // The request fails without a token, unless authentication is disabled.
                password if password.is_empty() => return self.start_program(client),
                password => password,
            },
            ClientEvent::Response(result, _) => {
                let token = match &*result {
                    Ok(Response::Authenticate(response)) => Some(response.token.clone()),
                    Ok(_) | Err(Error::AuthNotEnabled) => None,
                    Err(error) => {
                        self.credentials = None;
                        return self.program.login_failed(error, client);
                    }
                };
                if let Some(login) = self.request.take() {
                    client.log_in(token, login);
                }
                return self.start_program(client);
            }
            other => return self.program.next(other, client),
        };
        let request = AuthenticateRequest {
            name: credentials.user.clone(),
            password,
        };
        if self.is_left_to_program {
            client.log_in(None, request);
            return self.start_program(client);
        }
        self.request = Some(request.clone());
        client.send(Request::Authenticate(request))
    }

    fn login_failed(&mut self, error: &Error, client: &mut Client<'_>) -> ControlFlow<i32> {
        self.program.login_failed(error, client)
    }

    fn needs_cleanup(&self) -> bool {
        self.program.needs_cleanup()
    }
}

/// Asks for a password that is not needed, before the login.
#[derive(Debug)]
struct FirstPassword(Box<dyn Program>, bool);

impl Program for FirstPassword {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        let Self(login, has_asked) = self;
        match event {
            ClientEvent::Started => {
                client.print(PROMPT);
                client.read_line()
            }
            ClientEvent::InputLine(_) if !*has_asked => {
                *has_asked = true;
                login.next(ClientEvent::Started, client)
            }
            event => login.next(event, client),
        }
    }
}
