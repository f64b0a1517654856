//! The subcommands, each in the module of its name, except that `unlink` is in `link` and `completions` in `man`.
//! `app` is the program without a subcommand.

pub(crate) mod app;
pub(crate) mod check;
pub(crate) mod class;
pub(crate) mod diagnose;
pub(crate) mod exec;
pub(crate) mod experiment;
pub(crate) mod explore;
pub(crate) mod grade;
pub(crate) mod lesson;
pub(crate) mod link;
pub(crate) mod live;
pub(crate) mod logs;
pub(crate) mod man;
pub(crate) mod manual;
pub(crate) mod open;
pub(crate) mod practice;
pub(crate) mod record;
pub(crate) mod run;
pub(crate) mod search;
pub(crate) mod soak;
pub(crate) mod task;
pub(crate) mod timing;
