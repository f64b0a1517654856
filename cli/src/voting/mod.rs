//! A class that votes with its phones, while a lesson waits at a question.
//!
//! The app on the projector plays the lesson. It says what phones show ([`projector`]), and this process counts their
//! answers ([`room`]). Phones get a small page without a simulation ([`phones`]). They can only vote: the projector's
//! app is served to this machine alone.

mod address;
mod compressed_file;
mod phones;
mod projector;
mod room;
mod screen;
mod state;

pub(crate) use address::{Listen, PHONES_PORT};
pub(crate) use phones::admit_phones;
pub(crate) use projector::{HEAD, routes};
pub(crate) use state::Class;
