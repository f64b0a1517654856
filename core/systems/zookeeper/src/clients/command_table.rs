//! The commands that `zkCli.sh` knows.

/// A command of the program.
#[derive(Clone, Copy, Debug)]
pub(super) struct Known {
    pub(super) name: &'static str,
    /// What the list of commands says behind the name.
    pub(super) usage: &'static str,
    /// The options without a value, and those with one.
    pub(super) flags: &'static [&'static str],
    pub(super) valued: &'static [&'static str],
    /// What the simulation lacks: some options, or everything.
    lacking: Lacking,
}

#[derive(Clone, Copy, Debug)]
enum Lacking {
    Options(&'static [&'static str]),
    Everything,
}

impl Known {
    /// Whether the simulation lacks this option of the command; `None` stands for the command itself.
    pub(super) fn lacks(&self, option: Option<&str>) -> bool {
        match (self.lacking, option) {
            (Lacking::Everything, _) => true,
            (Lacking::Options(options), Some(option)) => options.contains(&option),
            (Lacking::Options(_), None) => false,
        }
    }
}

const fn command(
    name: &'static str,
    usage: &'static str,
    flags: &'static [&'static str],
    valued: &'static [&'static str],
) -> Known {
    let lacking = Lacking::Options(&[]);
    Known {
        name,
        usage,
        flags,
        valued,
        lacking,
    }
}

const fn without(options: &'static [&'static str], known: Known) -> Known {
    Known {
        lacking: Lacking::Options(options),
        ..known
    }
}

const fn lacking(name: &'static str, usage: &'static str) -> Known {
    Known {
        lacking: Lacking::Everything,
        ..command(name, usage, &[], &[])
    }
}

/// All commands, in the order in which the program lists them.
pub(super) const COMMANDS: [Known; 28] = [
    command(
        "addWatch",
        "[-m mode] path # optional mode is one of [PERSISTENT, PERSISTENT_RECURSIVE] - default is \
         PERSISTENT_RECURSIVE",
        &[],
        &["m"],
    ),
    lacking("addauth", "scheme auth"),
    command("close", "", &[], &[]),
    without(
        &["c"],
        command("config", "[-c] [-w] [-s]", &["c", "w", "s"], &[]),
    ),
    command("connect", "host:port", &[], &[]),
    command(
        "create",
        "[-s] [-e] [-c] [-t ttl] path [data] [acl]",
        &["s", "e", "c"],
        &["t"],
    ),
    command("delete", "[-v version] path", &[], &["v"]),
    command("deleteall", "path [-b batch size]", &[], &["b"]),
    lacking("delquota", "[-n|-b|-N|-B] path"),
    command("get", "[-s] [-w] path", &["s", "w"], &[]),
    command("getAcl", "[-s] path", &["s"], &[]),
    command("getAllChildrenNumber", "path", &[], &[]),
    command("getEphemerals", "path", &[], &[]),
    command("history", "", &[], &[]),
    lacking("listquota", "path"),
    command("ls", "[-s] [-w] [-R] path", &["s", "w", "R"], &[]),
    command("printwatches", "on|off", &[], &[]),
    command("quit", "", &[], &[]),
    command(
        "reconfig",
        "[-s] [-v version] [[-file path] | [-members serverID=host:port1:port2;port3[,...]*]] | \
         [-add serverId=host:port1:port2;port3[,...]]* [-remove serverId[,...]*]",
        &["s"],
        &["v", "file", "members", "add", "remove"],
    ),
    command("redo", "cmdno", &[], &[]),
    without(
        &["c", "d", "l"],
        command(
            "removewatches",
            "path [-c|-d|-a] [-l]",
            &["a", "c", "d", "l"],
            &[],
        ),
    ),
    command("set", "[-s] [-v version] path data", &["s"], &["v"]),
    lacking("setAcl", "[-s] [-v version] [-R] path acl"),
    lacking("setquota", "-n|-b|-N|-B val path"),
    command("stat", "[-w] path", &["w"], &[]),
    command("sync", "path", &[], &[]),
    command("version", "", &[], &[]),
    command("whoami", "", &[], &[]),
];

/// The list of commands, which the program prints with each word that it does not know.
pub(super) fn list() -> String {
    let mut text =
        "ZooKeeper -server host:port -client-configuration properties-file cmd args\n".to_owned();
    for Known { name, usage, .. } in COMMANDS {
        text += &format!("\t{name} {usage}\n");
    }
    text
}

/// Whether `zkCli.sh` has a command with this name.
#[must_use]
pub fn is_request_name(word: &str) -> bool {
    COMMANDS.iter().any(|known| known.name == word)
}
