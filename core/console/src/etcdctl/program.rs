//! A command of etcdctl or etcdutl as a state machine.
//!
//! A [`Program`] never blocks. It gets its events one after the other, and asks the client to
//! send requests, to read lines or to print. Most commands are a [`SingleRequest`].

use std::fmt;
use std::ops::ControlFlow::{self, Break, Continue};

use glassraft_base::etcd_api::{Error, Request};
use glassraft_base::stdio::CommandOutput;

use super::client::{Client, ClientEvent};
use super::exit::{BAD_CONNECTION, ERROR};
use super::print::ResponseText;

/// The program of a line, or the output for an invalid line.
pub(crate) type ProgramResult = Result<Box<dyn Program>, CommandOutput>;

/// A running command of etcdctl or etcdutl, which reacts to one event at a time.
pub(crate) trait Program: fmt::Debug {
    /// Handles an event. `Continue` waits for the next, `Break` exits with a status.
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32>;

    /// Handles a failed login. The program has not started.
    fn login_failed(&mut self, error: &Error, client: &mut Client<'_>) -> ControlFlow<i32> {
        client.fail(error, BAD_CONNECTION)
    }

    /// Whether the program gets signals as [`ClientEvent::Interrupted`], to clean up.
    fn needs_cleanup(&self) -> bool {
        false
    }
}

/// Sends one request and prints the response.
#[derive(Debug)]
pub(crate) struct SingleRequest {
    /// The request, until it has been sent.
    request: Option<Request>,
    text: ResponseText,
    /// What the request is for, as its error message says: `grant lease` in `failed to grant lease`.
    purpose: Option<&'static str>,
    has_timeout: bool,
    /// The exit status if the request fails.
    failure_status: i32,
}

impl Program for SingleRequest {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        if let Some(request) = self.request.take() {
            if !self.has_timeout {
                client.disable_timeout();
            }
            return client.send(request);
        }
        let ClientEvent::Response(result, _) = event else {
            return Continue(());
        };
        if let (Err(error), Some(purpose)) = (&*result, self.purpose) {
            return client.fail(format_args!("failed to {purpose} ({error})"), ERROR);
        }
        let response = match &*result {
            Ok(response) => response,
            Err(error) => return client.fail_request(error, self.failure_status),
        };
        if let Err(output) = client.printer().check_flags_of_get() {
            return client.exit_with(output);
        }
        client.print_response(response, &self.text)?;
        Break(0)
    }
}

impl SingleRequest {
    pub(crate) fn new(request: Request) -> Self {
        Self {
            request: Some(request),
            text: ResponseText::Response,
            purpose: None,
            has_timeout: true,
            failure_status: ERROR,
        }
    }

    /// Prints this text in the format `simple`.
    pub(crate) fn print_text(self, text: String) -> Self {
        self.print_as(ResponseText::Text(text))
    }

    pub(crate) fn print_as(mut self, text: ResponseText) -> Self {
        self.text = text;
        self
    }

    /// Adds `failed to PURPOSE` to the error message.
    pub(crate) fn failing_to(mut self, purpose: &'static str) -> Self {
        self.purpose = Some(purpose);
        self
    }

    pub(crate) fn without_timeout(mut self) -> Self {
        self.has_timeout = false;
        self
    }

    /// Exits with this status if the request fails.
    pub(crate) fn exit_on_failure(mut self, status: i32) -> Self {
        self.failure_status = status;
        self
    }

    pub(crate) fn boxed(self) -> ProgramResult {
        Ok(Box::new(self))
    }
}

/// Prints an error of the arguments that etcdctl reports only after the login.
#[derive(Debug)]
pub(crate) struct LateError(pub(crate) CommandOutput);

impl Program for LateError {
    fn next(&mut self, _: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        client.exit_with(self.0.clone())
    }
}
