//! Keeps the tokens of clients from those who watch.
//!
//! A browser that repeats the run can compute the tokens that its members hand out. A real client therefore gets a random token in place
//! of each, and only such a token is accepted from it.

use std::collections::HashMap;

use glassraft_base::etcd_api::Response;

use crate::token::random_token;

/// What the run gets for a token that this process has not handed out. That token may be valid elsewhere, so it is not recorded.
const UNKNOWN: &str = "unknown";

/// The run's token for each token that a client has got. The limit on a run's actions also limits their number.
#[derive(Debug, Default)]
pub(super) struct ClientTokens(HashMap<String, String>);

impl ClientTokens {
    /// Replaces the token in the response to a login.
    pub(super) fn hand_out(&mut self, response: &mut Response) {
        if let Response::Authenticate(login) = response {
            // As in etcd, a token ends with the index of the entry that has created it.
            let index = login.token.rsplit('.').next().unwrap_or_default();
            let secret = random_token().expect("the operating system has random numbers");
            let own = format!("{secret}.{index}");
            let of_run = std::mem::replace(&mut login.token, own.clone());
            self.0.insert(own, of_run);
        }
    }

    /// The run's token for the one that a client has sent.
    pub(super) fn of_run(&self, sent: &str) -> String {
        let known = self.0.get(sent).map(String::as_str);
        let otherwise = if sent.is_empty() { "" } else { UNKNOWN };
        known.unwrap_or(otherwise).to_owned()
    }
}
