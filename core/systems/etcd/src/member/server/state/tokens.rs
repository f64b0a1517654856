//! Tokens that identify clients (`auth/simple_token.go`).
//!
//! A client authenticates once, through the log, and sends the token that it gets with every later
//! request. All members that apply the authentication know the token. A member that restarts has
//! forgotten it, and etcd's client authenticates again.

use std::collections::VecDeque;

use crate::member::identity::mix;
use glassraft_base::Micros;

/// How long a token stays valid after its last use, in µs (`simpleTokenTTLDefault`).
const TOKEN_TTL_US: Micros = 300_000_000;

/// The maximum number of tokens; one more replaces the oldest. (etcd has no limit.)
const MAX_TOKENS: usize = 1_000;

/// The number of letters before the index (`defaultSimpleTokenLength`).
const LETTERS: usize = 16;

#[derive(Clone, Debug)]
struct Token {
    text: String,
    username: String,
    expires_at: Micros,
}

/// The valid tokens of a member.
#[derive(Clone, Debug)]
pub(crate) struct Tokens {
    /// The tokens, ordered by age.
    tokens: VecDeque<Token>,
    /// Entries up to this index were in the log when the node started. Their tokens were lost with
    /// the node's memory and do not come back when the entries are applied again.
    lost_through: u64,
}

/// The letters before the index of a token, as a function of a number.
pub(crate) fn random_letters(mut number: u64) -> String {
    let mut text = String::new();
    while text.len() < LETTERS {
        number = mix(number);
        let letter = u8::try_from(number % 52).unwrap_or(0);
        let first = if letter < 26 { b'A' } else { b'a' - 26 };
        text.push(char::from(first + letter));
    }
    text
}

/// The index of the entry that created a token; `None` if the text is not a token.
pub(crate) fn index_of(token: &str) -> Option<u64> {
    let (letters, index) = token.split_once('.')?;
    let is_token = !letters.is_empty() && !index.contains('.');
    if !is_token {
        return None;
    }
    index.parse().ok()
}

impl Tokens {
    /// Creates an empty set of tokens for a node that starts with a log ending at `last_index`.
    pub(crate) fn new(last_index: u64) -> Self {
        Self {
            tokens: VecDeque::new(),
            lost_through: last_index,
        }
    }

    /// Adds a token that the entry at `index` created.
    pub(crate) fn assign(&mut self, index: u64, text: String, username: String, now: Micros) {
        if index <= self.lost_through {
            return;
        }
        if self.tokens.len() >= MAX_TOKENS {
            self.tokens.pop_front();
        }
        self.tokens.push_back(Token {
            text,
            username,
            expires_at: now + TOKEN_TTL_US,
        });
    }

    /// The user of a token. Extends the token's life.
    pub(crate) fn resolve(&mut self, text: &str, now: Micros) -> Option<&str> {
        self.tokens.retain(|token| token.expires_at > now);
        let token = self.tokens.iter_mut().find(|token| token.text == text)?;
        token.expires_at = now + TOKEN_TTL_US;
        Some(&token.username)
    }

    pub(crate) fn revoke_user(&mut self, username: &str) {
        self.tokens.retain(|token| token.username != username);
    }

    pub(crate) fn clear(&mut self) {
        self.tokens.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::{Tokens, index_of, random_letters};

    #[test]
    fn a_token_is_letters_and_an_index() {
        let text = random_letters(7);
        assert_eq!(text.len(), 16);
        assert!(text.bytes().all(|byte| byte.is_ascii_alphabetic()));
        assert_eq!(index_of(&format!("{text}.35")), Some(35));
        for wrong in ["", "abc", ".3", "abc.", "abc.x", "a.3.4"] {
            assert_eq!(index_of(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn a_token_lives_for_five_minutes_after_its_last_use() {
        let mut tokens = Tokens::new(0);
        tokens.assign(1, "a.1".to_owned(), "alice".to_owned(), 0);
        assert_eq!(tokens.resolve("a.1", 299_999_999), Some("alice"));
        assert_eq!(tokens.resolve("a.1", 599_999_998), Some("alice"));
        assert_eq!(tokens.resolve("a.1", 899_999_998), None);
        tokens.assign(2, "b.2".to_owned(), "bob".to_owned(), 0);
        tokens.revoke_user("alice");
        assert_eq!(tokens.resolve("b.2", 1), Some("bob"));
        tokens.revoke_user("bob");
        assert_eq!(tokens.resolve("b.2", 1), None);
    }

    #[test]
    fn a_restarted_node_does_not_know_old_tokens() {
        let mut tokens = Tokens::new(5);
        tokens.assign(5, "a.5".to_owned(), "alice".to_owned(), 0);
        tokens.assign(6, "a.6".to_owned(), "alice".to_owned(), 0);
        assert_eq!(tokens.resolve("a.5", 1), None);
        assert_eq!(tokens.resolve("a.6", 1), Some("alice"));
    }
}
