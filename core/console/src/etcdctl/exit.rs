//! Exit statuses (`etcdctl/ctlv3/command/error.go`).

/// Errors without a status of their own.
pub(crate) const ERROR: i32 = 1;
/// The client cannot connect, or the login failed.
pub(crate) const BAD_CONNECTION: i32 = 2;
/// Standard input is invalid.
pub(crate) const INVALID_INPUT: i32 = 3;
/// A flag has an unsupported value.
pub(crate) const BAD_FEATURE: i32 = 4;
/// The server has canceled a watch.
pub(crate) const INTERRUPTED: i32 = 5;
/// Reading or writing a snapshot failed. (etcdctl uses the same number.)
pub(crate) const IO: i32 = INTERRUPTED;
/// A Go program has panicked.
pub(crate) const PANIC: i32 = 2;
/// The arguments are invalid.
pub(crate) const BAD_ARGS: i32 = 128;
