//! Users and roles (`auth_command.go`, `user_command.go`, `role_command.go`).

use std::collections::VecDeque;
use std::ops::ControlFlow::{self, Break, Continue};

use crate::etcdctl::client::{Client, ClientEvent};
use crate::etcdctl::command_line::{Credentials, ParsedCommand, bad_args};
use crate::etcdctl::exit::BAD_ARGS;
use crate::etcdctl::flags::FlagSet;
use crate::etcdctl::go::raw::{from_bytes, to_bytes};
use crate::etcdctl::login::Login;
use crate::etcdctl::print::{ResponseText, revoked_text};
use crate::etcdctl::program::{Program, ProgramResult, SingleRequest};
use glassraft_base::etcd_api::{
    AuthDisableRequest, AuthEnableRequest, AuthRoleAddRequest, AuthRoleDeleteRequest,
    AuthRoleGetRequest, AuthRoleGrantPermissionRequest, AuthRoleListRequest,
    AuthRoleRevokePermissionRequest, AuthStatusRequest, AuthUserAddRequest,
    AuthUserChangePasswordRequest, AuthUserDeleteRequest, AuthUserGetRequest,
    AuthUserGrantRoleRequest, AuthUserListRequest, AuthUserRevokeRoleRequest, Error, Permission,
    PermissionType, Request, Response, UserAddOptions, prefix_range_end,
};
use glassraft_base::stdio::CommandOutput;

use super::kv::bytes;

pub(crate) fn enable(command: &ParsedCommand<'_>) -> ProgramResult {
    command.no_arguments("auth enable command does not accept any arguments")?;
    let text = ResponseText::Always("Authentication Enabled".to_owned());
    let request = SingleRequest::new(Request::AuthEnable(AuthEnableRequest {}));
    Ok(Box::new(Enable(request.print_as(text))))
}

/// `auth enable`. etcdctl grants the user `root` the role `root` if it lacks it.
#[derive(Debug)]
struct Enable(SingleRequest);

impl Program for Enable {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        let root = || "root".to_owned();
        let result = match &event {
            ClientEvent::Response(result, _) => &**result,
            _ => return self.0.next(event, client),
        };
        let request = match result {
            Err(Error::RootRoleNotExist) => Request::RoleAdd(AuthRoleAddRequest { name: root() }),
            Ok(Response::RoleAdd(_)) => Request::UserGrantRole(AuthUserGrantRoleRequest {
                user: root(),
                role: root(),
            }),
            Ok(Response::UserGrantRole(_)) => Request::AuthEnable(AuthEnableRequest {}),
            _ => return self.0.next(event, client),
        };
        client.send(request)
    }
}

pub(crate) fn disable(command: &ParsedCommand<'_>) -> ProgramResult {
    command.no_arguments("auth disable command does not accept any arguments")?;
    let text = ResponseText::Always("Authentication Disabled".to_owned());
    SingleRequest::new(Request::AuthDisable(AuthDisableRequest {}))
        .print_as(text)
        .boxed()
}

pub(crate) fn status(command: &ParsedCommand<'_>) -> ProgramResult {
    command.no_arguments("auth status command does not accept any arguments")?;
    SingleRequest::new(Request::AuthStatus(AuthStatusRequest {})).boxed()
}

/// Sends a request without a timeout, as etcdctl does with all requests about users and roles.
fn request(request: Request, text: ResponseText) -> SingleRequest {
    SingleRequest::new(request).without_timeout().print_as(text)
}

pub(crate) fn role_add(command: &ParsedCommand<'_>) -> ProgramResult {
    let argument = command.only_argument("role add command requires role name as its argument")?;
    let text = ResponseText::Text(format!("Role {argument} created"));
    let name = argument.to_owned();
    request(Request::RoleAdd(AuthRoleAddRequest { name }), text).boxed()
}

pub(crate) fn role_delete(command: &ParsedCommand<'_>) -> ProgramResult {
    let argument =
        command.only_argument("role delete command requires role name as its argument")?;
    let text = ResponseText::Text(format!("Role {argument} deleted"));
    let role = argument.to_owned();
    request(Request::RoleDelete(AuthRoleDeleteRequest { role }), text).boxed()
}

pub(crate) fn role_get(command: &ParsedCommand<'_>) -> ProgramResult {
    let argument = command.only_argument("role get command requires role name as its argument")?;
    let text = ResponseText::Role(argument.to_owned());
    let role = argument.to_owned();
    request(Request::RoleGet(AuthRoleGetRequest { role }), text).boxed()
}

pub(crate) fn role_list(command: &ParsedCommand<'_>) -> ProgramResult {
    command.no_arguments("role list command requires no arguments")?;
    let list = Request::RoleList(AuthRoleListRequest {});
    request(list, ResponseText::Response).boxed()
}

/// The key and the range end of a permission.
fn permission_range(
    flags: &FlagSet,
    key: &str,
    end: Option<&String>,
) -> Result<(String, String), CommandOutput> {
    const ALL: &str = "\0";
    let prefix = flags.is_set("prefix");
    let from_key = flags.is_set("from-key");
    if prefix && from_key && (end.is_none() || key.is_empty()) {
        return Err(bad_args(
            "--from-key and --prefix flags are mutually exclusive",
        ));
    }
    if key.is_empty() {
        let is_open = prefix || from_key;
        return Ok((ALL.to_owned(), if is_open { ALL } else { "" }.to_owned()));
    }
    let unexpected = |flag: &str| bad_args(format!("unexpected endkey argument with {flag} flag"));
    let end = match end {
        Some(_) if prefix => return Err(unexpected("--prefix")),
        Some(_) if from_key => return Err(unexpected("--from-key")),
        Some(end) => end.clone(),
        None if prefix => from_bytes(&prefix_range_end(&to_bytes(key))),
        None if from_key => ALL.to_owned(),
        None => String::new(),
    };
    Ok((key.to_owned(), end))
}

pub(crate) fn role_grant(command: &ParsedCommand<'_>) -> ProgramResult {
    let [name, kind, key, more @ ..] = command.arguments() else {
        return Err(bad_args(
            "role grant command requires role name, permission type, and key [endkey] as its argument",
        ));
    };
    let perm_type = match kind.to_ascii_uppercase().as_str() {
        "READ" => PermissionType::Read,
        "WRITE" => PermissionType::Write,
        "READWRITE" => PermissionType::ReadWrite,
        _ => return Err(bad_args(format!("invalid permission type: {kind}"))),
    };
    let (key, end) = permission_range(&command.flags, key, more.first())?;
    let grant = Request::RoleGrantPermission(AuthRoleGrantPermissionRequest {
        name: name.clone(),
        perm: Some(Permission {
            perm_type: perm_type as i32,
            key: bytes(&key),
            range_end: bytes(&end),
        }),
    });
    request(grant, ResponseText::Text(format!("Role {name} updated"))).boxed()
}

pub(crate) fn role_revoke(command: &ParsedCommand<'_>) -> ProgramResult {
    let [role, key, more @ ..] = command.arguments() else {
        return Err(bad_args(
            "role revoke-permission command requires role name and key [endkey] as its argument",
        ));
    };
    let typed = key;
    let (key, end) = permission_range(&command.flags, key, more.first())?;
    let revoke = Request::RoleRevokePermission(AuthRoleRevokePermissionRequest {
        role: role.clone(),
        key: bytes(&key),
        range_end: bytes(&end),
    });
    request(revoke, ResponseText::Text(revoked_text(role, typed, &end))).boxed()
}

pub(crate) fn user_delete(command: &ParsedCommand<'_>) -> ProgramResult {
    let argument =
        command.only_argument("user delete command requires user name as its argument")?;
    let text = ResponseText::Text(format!("User {argument} deleted"));
    let name = argument.to_owned();
    request(Request::UserDelete(AuthUserDeleteRequest { name }), text).boxed()
}

pub(crate) fn user_get(command: &ParsedCommand<'_>) -> ProgramResult {
    let name = command
        .only_argument("user get command requires user name as its argument")?
        .to_owned();
    if command.flags.is_set("detail") {
        return Ok(Box::new(UserDetail {
            user: name,
            roles: VecDeque::new(),
            requested_role: String::new(),
        }));
    }
    let text = ResponseText::User(name.clone());
    request(Request::UserGet(AuthUserGetRequest { name }), text).boxed()
}

/// `user get --detail`: prints a user with the permissions of all roles.
#[derive(Debug)]
struct UserDetail {
    user: String,
    /// The roles that are not requested yet.
    roles: VecDeque<String>,
    requested_role: String,
}

impl Program for UserDetail {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        let ClientEvent::Response(result, _) = event else {
            client.disable_timeout();
            let name = self.user.clone();
            return client.send(Request::UserGet(AuthUserGetRequest { name }));
        };
        match client.response(&result)? {
            Response::UserGet(user) => {
                client.print(&format!("User: {}", self.user));
                self.roles = user.roles.iter().cloned().collect();
            }
            role => {
                client.print("\n");
                let text = ResponseText::Role(std::mem::take(&mut self.requested_role));
                client.print_response(role, &text)?;
            }
        }
        let Some(role) = self.roles.pop_front() else {
            return Break(0);
        };
        self.requested_role = role.clone();
        client.send(Request::RoleGet(AuthRoleGetRequest { role }))
    }
}

pub(crate) fn user_list(command: &ParsedCommand<'_>) -> ProgramResult {
    command.no_arguments("user list command requires no arguments")?;
    let list = Request::UserList(AuthUserListRequest {});
    request(list, ResponseText::Response).boxed()
}

pub(crate) fn user_grant(command: &ParsedCommand<'_>) -> ProgramResult {
    let [user, role] = command.arguments() else {
        return Err(bad_args(
            "user grant command requires user name and role name as its argument",
        ));
    };
    let text = ResponseText::Text(format!("Role {role} is granted to user {user}"));
    let user = user.clone();
    let role = role.clone();
    let grant = Request::UserGrantRole(AuthUserGrantRoleRequest { user, role });
    request(grant, text).boxed()
}

pub(crate) fn user_revoke(command: &ParsedCommand<'_>) -> ProgramResult {
    let [name, role] = command.arguments() else {
        return Err(bad_args(
            "user revoke-role requires user name and role name as its argument",
        ));
    };
    let text = ResponseText::Text(format!("Role {role} is revoked from user {name}"));
    let name = name.clone();
    let role = role.clone();
    let revoke = Request::UserRevokeRole(AuthUserRevokeRoleRequest { name, role });
    request(revoke, text).boxed()
}

pub(crate) fn user_add(command: &ParsedCommand<'_>) -> ProgramResult {
    let name = command.only_argument("user add command requires user name as its argument")?;
    let new_password = command.flags.text("new-user-password");
    let (name, password, no_password) = if command.flags.is_set("no-password") {
        (name, "", true)
    } else if !new_password.is_empty() {
        (name, new_password, false)
    } else if let Some((name, password)) = name.split_once(':') {
        if name.is_empty() {
            return Err(bad_args("empty user name is not allowed"));
        }
        (name, password, false)
    } else {
        let text = format!("User {name} created");
        let add = |user, typed| add_request(user, typed, false);
        return Ok(Box::new(NewPassword::new(command, name, text, add)));
    };
    let text = ResponseText::Text(format!("User {name} created"));
    let add = add_request(name.to_owned(), password.to_owned(), no_password);
    let program = Box::new(request(add, text));
    Ok(Login::before(program, command.credentials()))
}

fn add_request(name: String, password: String, no_password: bool) -> Request {
    Request::UserAdd(AuthUserAddRequest {
        name,
        password,
        options: Some(UserAddOptions { no_password }),
        ..AuthUserAddRequest::default()
    })
}

pub(crate) fn user_password(command: &ParsedCommand<'_>) -> ProgramResult {
    let name = command.only_argument("user passwd command requires user name as its argument")?;
    let change = |user, password| {
        Request::UserChangePassword(AuthUserChangePasswordRequest {
            name: user,
            password,
            ..AuthUserChangePasswordRequest::default()
        })
    };
    let text = "Password updated".to_owned();
    Ok(Box::new(NewPassword::new(command, name, text, change)))
}

/// Reads a new password from standard input: twice with prompts, or once without
/// (`--interactive=false`). Then it logs in, and sends the password.
#[derive(Debug)]
struct NewPassword {
    user: String,
    credentials: Option<Credentials>,
    is_interactive: bool,
    /// The first password that was typed.
    first: Option<String>,
    text: String,
    /// Builds the request from the user's name and the password.
    request: fn(String, String) -> Request,
    /// The login and the request, once the password is read.
    sender: Option<Box<dyn Program>>,
}

impl NewPassword {
    fn new(
        command: &ParsedCommand<'_>,
        user: &str,
        text: String,
        request: fn(String, String) -> Request,
    ) -> Self {
        Self {
            user: user.to_owned(),
            credentials: command.credentials(),
            is_interactive: command.flags.is_set_or("interactive", true),
            first: None,
            text,
            request,
            sender: None,
        }
    }

    fn read_password(&mut self, line: String, client: &mut Client<'_>) -> ControlFlow<i32> {
        let password = match &self.first {
            // Without a terminal, etcdctl reads one word (`fmt.Scanf`).
            _ if !self.is_interactive => {
                let word = line.split_whitespace().next();
                word.unwrap_or_default().to_owned()
            }
            None if line.is_empty() => return client.fail("empty password", BAD_ARGS),
            None => {
                let user = &self.user;
                client.print(&format!("Type password of {user} again for confirmation: "));
                self.first = Some(line);
                return client.read_line();
            }
            Some(first) if *first != line => {
                return client.fail("given passwords are different", BAD_ARGS);
            }
            Some(_) => line,
        };
        let change = (self.request)(self.user.clone(), password);
        let text = ResponseText::Text(std::mem::take(&mut self.text));
        let program = Box::new(request(change, text));
        let sender = self
            .sender
            .insert(Login::before(program, self.credentials.take()));
        sender.next(ClientEvent::Started, client)
    }
}

impl Program for NewPassword {
    fn next(&mut self, event: ClientEvent, client: &mut Client<'_>) -> ControlFlow<i32> {
        if let Some(sender) = &mut self.sender {
            return sender.next(event, client);
        }
        match event {
            ClientEvent::Started => {
                if self.is_interactive {
                    client.print(&format!("Password of {}: ", self.user));
                }
                client.read_line()
            }
            ClientEvent::InputLine(line) => self.read_password(line.unwrap_or_default(), client),
            _ => Continue(()),
        }
    }
}
