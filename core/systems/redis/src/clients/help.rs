//! What `redis-cli` says about itself.

use crate::server::{VERSION, command_names};

/// The options that the real program has besides those here.
const LACKING: [&str; 26] = [
    "-3",
    "-D",
    "-X",
    "-a",
    "-d",
    "-i",
    "-r",
    "-s",
    "-x",
    "--bigkeys",
    "--cluster",
    "--csv",
    "--eval",
    "--hotkeys",
    "--json",
    "--latency",
    "--latency-history",
    "--memkeys",
    "--pass",
    "--pipe",
    "--quoted-json",
    "--rdb",
    "--scan",
    "--stat",
    "--tls",
    "--user",
];

/// The widest line of a list of commands.
const WIDTH: usize = 76;

/// Whether only the real program has an option.
pub(super) fn is_lacking(option: &str) -> bool {
    LACKING.contains(&option)
}

pub(super) fn version() -> String {
    format!("redis-cli {VERSION}")
}

/// The text of `redis-cli --help`.
pub(super) fn usage() -> String {
    version()
        + "\n\n\
Usage: redis-cli [OPTIONS] [cmd [arg [arg ...]]]
  -h <hostname>      127.0.0.1 is the only one.
  -p <port>          6379 is the server on n1 and 26379 its sentinel; each further node has the next ports.
  -u <uri>           The same as redis://127.0.0.1:6379.
  -n <db>            0 is the only database.
  -e                 An error as a reply sets the exit status to 1.
  --raw              Print replies as into a pipe.
  --no-raw           Print replies as on a terminal (default).
  --help             Print this text.
  --version          Print the version.

Without a command, redis-cli reads commands until you type quit."
}

/// The reply to `help` at the prompt.
pub(super) fn commands() -> String {
    let mut text =
        version() + "\nCommands of the simulation, described at https://redis.io/commands:";
    let mut width = WIDTH;
    for name in command_names() {
        if width + name.len() >= WIDTH {
            text += "\n ";
            width = 1;
        }
        text += &format!(" {}", name.to_uppercase());
        width += name.len() + 1;
    }
    text
}
