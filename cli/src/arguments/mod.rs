//! What all subcommands share to declare and read their arguments with clap.
//!
//! A subcommand declares each of its options once, beside the code that reads it. Its help, the suggestions after a
//! typing error, the shell completions and the man page are generated from that declaration.

mod base_url;
mod declare;
mod errors;
mod format;
mod jobs;
mod rules;
mod strict;
mod values;
mod words;

pub(crate) use base_url::BaseUrl;
pub(crate) use declare::{
    boolean, option, path_operand, path_option, repeatable, subcommand, switch, with_help,
    with_help_subcommand,
};
pub(crate) use errors::explain;
pub(crate) use format::{format_option, wants_json};
pub(crate) use jobs::{jobs_option, read_jobs};
pub(crate) use rules::ToBreak;
pub(crate) use strict::{is_strict, strict_option};
pub(crate) use values::{
    bad_number, in_order, number, one_of, parsed, seed, suggesting, system, value, values,
};
pub(crate) use words::effective_words;
