//! The published JSON schemas, against the readers. They are apart from the other tests because the validator takes long
//! to compile.

#[path = "../native/diagnosis/by_hand.rs"]
#[expect(dead_code, reason = "only the tests of the diagnosis use all of it")]
mod by_hand;
mod lab_trace;
mod scenario;
