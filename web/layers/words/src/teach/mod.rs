//! The words of the destination *Teach*.

pub mod lecture_parts;
