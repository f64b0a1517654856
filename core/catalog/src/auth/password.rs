//! Stored passwords.
//!
//! etcd uses bcrypt. Its lowest cost would block the app for too long, as every member computes
//! the hash. PBKDF2 with SHA-1 is fast enough here; it is no protection for a real password.

use base64::engine::Engine as _;
use base64::engine::general_purpose::STANDARD;
use pbkdf2::pbkdf2_hmac_array;
use prost::Message as _;
use sha1::Sha1;

use glassraft_base::etcd_api::Operation;

/// A salted hash of a password.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub(crate) struct Password {
    /// The identifier of the request, so that equal passwords have different hashes.
    #[prost(uint64, tag = "1")]
    salt: u64,
    #[prost(bytes = "vec", tag = "2")]
    hash: Vec<u8>,
}

/// The iterations of PBKDF2: they take a millisecond or two in the browser.
const ITERATIONS: u32 = 1_000;

impl Password {
    pub(crate) fn new(password: &str, salt: u64) -> Self {
        let hash = pbkdf2(password.as_bytes(), &salt.to_be_bytes(), ITERATIONS);
        Self {
            salt,
            hash: hash.to_vec(),
        }
    }

    /// The password of a request in the log. Decodes its hash or, if no member has hashed it yet, hashes the plain text.
    pub(crate) fn of_request(password: &str, hashed: &str, salt: u64) -> Self {
        let hashed = if hashed.is_empty() {
            None
        } else {
            STANDARD
                .decode(hashed)
                .ok()
                .and_then(|bytes| Self::decode(&bytes[..]).ok())
        };
        hashed.unwrap_or_else(|| Self::new(password, salt))
    }

    pub(crate) fn matches(&self, password: &str) -> bool {
        *self == Self::new(password, self.salt)
    }
}

/// Replaces the password in an operation by its hash, before the operation is written to the log.
pub fn hash_password(operation: &mut Operation, salt: u64) {
    let (password, hashed) = match operation {
        Operation::UserAdd(add) if add.options.as_ref().is_none_or(|o| !o.no_password) => {
            (&mut add.password, &mut add.hashed_password)
        }
        Operation::UserChangePassword(change) if !change.password.is_empty() => {
            (&mut change.password, &mut change.hashed_password)
        }
        _ => return,
    };
    *hashed = STANDARD.encode(Password::new(&std::mem::take(password), salt).encode_to_vec());
}

fn pbkdf2(password: &[u8], salt: &[u8], iterations: u32) -> [u8; 20] {
    pbkdf2_hmac_array::<Sha1, 20>(password, salt, iterations)
}

#[cfg(test)]
mod tests {
    use super::{Password, pbkdf2};

    fn hex(hash: &[u8]) -> String {
        hash.iter().map(|byte| format!("{byte:02x}")).collect()
    }

    #[test]
    fn the_hash_is_pbkdf2() {
        // RFC 6070, section 2.
        let examples = [
            (1, "0c60c80f961f0e71f3a9b524af6012062fe037a6"),
            (4096, "4b007901b765489abead49d926f721d065a429c1"),
        ];
        for (iterations, expected) in examples {
            assert_eq!(hex(&pbkdf2(b"password", b"salt", iterations)), expected);
        }
    }

    #[test]
    fn a_stored_hash_never_changes() {
        // Python: hashlib.pbkdf2_hmac("sha1", b"password", (7).to_bytes(8, "big"), 1000).
        let expected = "4489a35828a76a2d52aa409a99952792ed8f5d79";
        assert_eq!(hex(&Password::new("password", 7).hash), expected);
    }
}
