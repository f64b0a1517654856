//! The programs that can follow a pipe. They print what GNU's programs and jq 1.7 print, and refuse what they lack.

mod filter;
mod grep;
mod head_and_tail;
mod jq;
mod jq_path;
mod pattern;
mod wc;

pub(super) use filter::{Filter, Written};

use glassraft_base::stdio::displayed;

use super::advice::{self, SIMPLE_FILTERS, file_name};
use super::error::not_simulated;
use filter::Parsed;
use pattern::Dialect;

pub(super) const NAMES: [&str; 7] = ["egrep", "fgrep", "grep", "head", "jq", "tail", "wc"];

/// The filter that the words after a pipe name.
pub(super) fn parse(command: &[String]) -> Parsed {
    let (name, words) = match command {
        [sudo, name, words @ ..] if sudo == "sudo" => (file_name(name), words),
        [name, words @ ..] => (file_name(name), words),
        [] => ("", command),
    };
    match name {
        "grep" => grep::parse(words, Dialect::Basic),
        "egrep" => grep::parse(words, Dialect::Extended),
        "fgrep" => grep::parse(words, Dialect::Fixed),
        "head" | "tail" => head_and_tail::parse(words, name == "head"),
        "wc" => wc::parse(words),
        "jq" => jq::parse(words),
        _ if command.iter().any(|word| word.ends_with("etcdctl")) && name != "xargs" => {
            let instead = "pass a value as \"$(COMMAND)\", or use a here-document, as in <<'EOF'";
            Err(not_simulated("bash", "a pipe into etcdctl", instead))
        }
        "nc" => {
            let instead = "only `echo WORD | nc HOST PORT' works, and only with ZooKeeper";
            Err(not_simulated("bash", "this pipe into `nc'", instead))
        }
        "redis-cli" | "zkCli.sh" => {
            let instead = format!("give it a here-document, as in {name} <<'EOF'");
            Err(not_simulated(
                "bash",
                &format!("this pipe into `{name}'"),
                &instead,
            ))
        }
        _ => Err(advice::refusal(name).unwrap_or_else(|| {
            not_simulated(
                "bash",
                &format!("a pipe into `{}'", displayed(name)),
                SIMPLE_FILTERS,
            )
        })),
    }
}
