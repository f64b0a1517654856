//! Keeping the passwords of clients out of a run that others can read.

use glassraft_base::etcd_api::Request;
use glassraft_world::{Action, Dial};

/// Gives a run a substitute for each password. The cluster only compares passwords, so it behaves as it would with the originals if a
/// user's password always has the same substitute, and no other has it.
pub trait PasswordFilter {
    /// The substitute for a password of this user.
    fn substitute(&mut self, user: &str, password: &str) -> String;
}

/// Replaces the password in an action, if it has one. An empty password stays, because etcd takes it for none.
pub fn filter_password(action: &mut Action, filter: &mut dyn PasswordFilter) {
    let (user, password) = match action {
        Action::WithToken { action: inner, .. } | Action::External { action: inner, .. } => {
            return filter_password(inner, filter);
        }
        Action::Request { request, .. } => match request {
            Request::Authenticate(login) => (&login.name, &mut login.password),
            Request::UserAdd(add) => (&add.name, &mut add.password),
            Request::UserChangePassword(change) => (&change.name, &mut change.password),
            _ => return,
        },
        Action::Dial(Dial {
            login: Some(login), ..
        }) => (&login.name, &mut login.password),
        _ => return,
    };
    if !password.is_empty() {
        *password = filter.substitute(user, password);
    }
}
