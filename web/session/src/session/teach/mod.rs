//! The lectures and class votes of the destination *Teach*.

pub(crate) mod class;
pub(crate) mod lecture;
mod slide_remote;
