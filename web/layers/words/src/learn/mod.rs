//! The words of the destination *Learn*.

pub mod course;
pub mod experiment;
#[cfg(test)]
mod lesson_list;
pub mod lessons;
