//! The manual as web pages, in the folder `manual/` of the app.
//!
//! The files of `docs/` are written to be read in the repository, and these conventions make them work in both places:
//!
//! - A link to a lesson, a task or a lecture opens it in the app. Any other linked file gets a page of its own.
//! - A link to `http://127.0.0.1:8080/#…`, and code such as `#learn`, lead to the app that serves the manual.
//! - `pictures/NAME.png` becomes an embedded run if its page defines the link `[NAME]` as an address with `view=embed`.
//!   In the repository, where no app is running, it stays a plain picture.
//!
//! `released.txt` lists the addresses that must keep working. For those that the Markdown no longer has, `redirects.txt` names
//! today's place: an old anchor is added to that heading if it is on the same page, and otherwise the old page forwards its reader there.
//!
//! Every installation compiles this crate, which is why it uses only a Markdown library rather than a site generator.

mod article;
mod check;
mod forwarding;
mod layout;
mod links;
mod outline;
mod redirects;
mod site;
#[cfg(test)]
mod tests;

pub use outline::{Chapter, Heading, address, anchor, chapters, headings};
pub use redirects::{Place, Redirect, moved_pages, new_place};
pub use site::Manual;
