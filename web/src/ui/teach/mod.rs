//! The destination *Teach*, where a teacher prepares and gives a lecture.
//!
//! [`page`] offers the lectures, class voting ([`start_voting`]), homework, sheets of questions and a teacher's [`own_files`].
//! During a lecture, [`presenting`] and [`slide`] fill the projector, [`outline`] lists the parts, [`speaker`] is the window that only
//! the teacher sees, and [`class`] lets the students vote with their phones.
//!
//! Homework and sheets are built from the students' material, so their components are in [`learn`](super::learn) and
//! [`exam`](super::exam).

pub(crate) mod class;
pub(crate) mod outline;
mod own_files;
mod page;
mod presenter_keys;
pub(crate) mod presenting;
pub(crate) mod slide;
pub(crate) mod speaker;
mod start_voting;

pub(crate) use page::TeachPage;
