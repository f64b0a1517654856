//! Keeps the passwords of clients from those who watch.
//!
//! A browser repeats the run from its actions, so it gets all of them. The run therefore never sees a password, but only its bcrypt
//! hash. A client cannot log in with that hash, because this module hashes every password. A user keeps one salt, which the hash
//! contains, so the same password still works in a process that continues the run.

use std::collections::HashMap;

use bcrypt::{HashParts, Version};
use glassraft_run::{PasswordFilter, filter_password};
use glassraft_world::Action;

use crate::token::random_bytes;

/// etcd's default cost, with which a hash takes about 60 ms.
const COST: u32 = 10;

/// How many users' latest hashes are kept, so that a client that logs in again does not hold up the cluster.
const MAX_KEPT_HASHES: usize = 1_000;

type Salt = [u8; 16];

/// Hashes passwords.
#[derive(Debug, Default)]
pub(super) struct Passwords {
    salts: HashMap<String, Salt>,
    /// The latest password of each user, and its hash.
    latest: HashMap<String, (String, String)>,
}

impl Passwords {
    /// Prepares an action of a saved run, and returns whether that has changed it. Earlier releases have saved passwords as they were.
    pub(super) fn adopt(&mut self, action: &mut Action) -> bool {
        let mut saved = Saved {
            passwords: self,
            has_hashed: false,
        };
        filter_password(action, &mut saved);
        saved.has_hashed
    }
}

impl PasswordFilter for Passwords {
    fn substitute(&mut self, user: &str, password: &str) -> String {
        if let Some((_, hash)) = self.latest.get(user).filter(|(known, _)| known == password) {
            return hash.clone();
        }
        let salt = *self
            .salts
            .entry(user.to_owned())
            .or_insert_with(|| random_bytes().expect("the operating system has random numbers"));
        let hash = bcrypt::hash_with_salt(password, COST, salt)
            .expect("the cost is valid")
            .format_for_version(Version::TwoB);
        if self.latest.len() == MAX_KEPT_HASHES {
            self.latest.clear();
        }
        let pair = (password.to_owned(), hash.clone());
        self.latest.insert(user.to_owned(), pair);
        hash
    }
}

/// The filter for a saved run, which leaves hashes as they are and learns their salts.
struct Saved<'a> {
    passwords: &'a mut Passwords,
    has_hashed: bool,
}

impl PasswordFilter for Saved<'_> {
    fn substitute(&mut self, user: &str, password: &str) -> String {
        let Ok(hash) = password.parse::<HashParts>() else {
            self.has_hashed = true;
            return self.passwords.substitute(user, password);
        };
        let salt = hash.get_salt_raw();
        self.passwords.salts.insert(user.to_owned(), salt);
        password.to_owned()
    }
}
