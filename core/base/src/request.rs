//! The numbers of requests.

use serde::{Deserialize, Serialize};

use super::json::number64;

/// A client's request or stream, numbered over the whole run from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct RequestId(#[serde(with = "number64")] pub u64);
