//! The commands of etcdctl and etcdutl 3.7.4: names, arguments, flags and help texts
//! (`etcdctl/ctlv3/command/*_command.go`, `etcdutl/etcdutl/*_command.go`). Parsing, help and completion use this table.

use super::flags::{ETCDCTL_FLAGS, ETCDUTL_FLAGS, Flag, HELP, Kind};

/// A command-line tool of etcd.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tool {
    /// `etcdctl`, the client of a cluster.
    Etcdctl,
    /// `etcdutl`, which works on files without a server.
    Etcdutl,
}

impl Tool {
    pub(crate) const ALL: [Self; 2] = [Self::Etcdctl, Self::Etcdutl];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Etcdctl => "etcdctl",
            Self::Etcdutl => "etcdutl",
        }
    }

    pub(crate) fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|tool| tool.name() == name)
    }

    fn commands(self) -> &'static [CommandSpec] {
        match self {
            Self::Etcdctl => ETCDCTL,
            Self::Etcdutl => ETCDUTL,
        }
    }

    /// The tool itself, as the command without a name.
    pub(crate) fn root(self) -> &'static CommandSpec {
        &self.commands()[0]
    }

    /// The flags of every command.
    pub(crate) fn global_flags(self) -> &'static [Flag] {
        match self {
            Self::Etcdctl => ETCDCTL_FLAGS,
            Self::Etcdutl => ETCDUTL_FLAGS,
        }
    }
}

/// A command or a group of commands.
#[derive(Debug)]
pub(crate) struct CommandSpec {
    pub(crate) tool: Tool,
    /// The full name, such as `lease grant`. Empty for the tool itself.
    pub(crate) path: &'static str,
    /// The arguments in the usage line.
    pub(crate) arguments: &'static str,
    pub(crate) summary: &'static str,
    /// The first text of the help, if it is not the summary.
    pub(crate) description: &'static str,
    /// The flags of this command alone.
    pub(crate) flags: &'static [Flag],
}

impl CommandSpec {
    /// The last word of the full name.
    pub(crate) fn name(&self) -> &'static str {
        self.path.rsplit(' ').next().unwrap_or_default()
    }

    /// The commands of a group.
    pub(crate) fn children(&self) -> impl Iterator<Item = &'static Self> {
        let group = self.path;
        self.tool.commands().iter().filter(move |command| {
            let parent = command.path.rsplit_once(' ');
            parent.map_or("", |(parent, _)| parent) == group && !command.path.is_empty()
        })
    }

    /// Finds a command of a group by its name, or by a unique prefix of it (cobra's
    /// `EnablePrefixMatching`).
    pub(crate) fn child(&self, word: &str) -> Option<&'static Self> {
        let exact = self.children().find(|child| child.name() == word);
        let found = exact.or_else(|| {
            let mut matches = self
                .children()
                .filter(|child| child.name().starts_with(word));
            matches.next().filter(|_| matches.next().is_none())
        });
        found.or_else(|| self.moved_child(word))
    }

    /// Finds a command that has moved: `snapshot status` and `restore` belong to etcdutl since etcd 3.6, but older lines still work.
    fn moved_child(&self, word: &str) -> Option<&'static Self> {
        if (self.tool, self.path) != (Tool::Etcdctl, "snapshot") {
            return None;
        }
        let mut commands = ETCDUTL.iter();
        commands.find(|command| {
            let name = command.path.strip_prefix("snapshot ");
            !word.is_empty() && name.is_some_and(|name| name.starts_with(word))
        })
    }

    pub(crate) fn is_group(&self) -> bool {
        self.children().next().is_some()
    }

    /// The flags that the command takes from its group.
    pub(crate) fn inherited_flags(&self) -> &'static [Flag] {
        if self.path.starts_with("endpoint ") {
            ENDPOINT
        } else {
            &[]
        }
    }

    /// The flags that the command accepts, without those of its tool.
    pub(crate) fn own_flags(&self) -> impl Iterator<Item = &'static Flag> {
        self.flags
            .iter()
            .chain(self.inherited_flags())
            .chain([&HELP])
    }
}

const fn text(name: &'static str, default: &'static str, usage: &'static str) -> Flag {
    Flag::new(name, Kind::Text, default, usage)
}

/// An integer flag whose default is 0.
const fn int(name: &'static str, usage: &'static str) -> Flag {
    Flag::new(name, Kind::Int, "0", usage)
}

const CONSISTENCY: Flag = text("consistency", "l", "Linearizable(l) or Serializable(s)");

const ENDPOINT: &[Flag] = &[Flag::boolean(
    "cluster",
    "use all endpoints from the cluster member list",
)];

const CHECK_COMPACT: Flag = Flag::boolean(
    "auto-compact",
    "Compact storage with last revision after test is finished.",
);
const CHECK_DEFRAG: Flag =
    Flag::boolean("auto-defrag", "Defragment storage after test is finished.");

const INTERACTIVE: Flag = Flag::new(
    "interactive",
    Kind::Bool,
    "true",
    "Read password from stdin instead of interactive terminal",
);

const PUT_ABOUT: &str = "
Puts the given key into the store.

When <value> begins with '-', <value> is interpreted as a flag.
Insert '--' for workaround:

$ put <key> -- <value>
$ put -- <key> <value>

If <value> isn't given as a command line argument and '--ignore-value' is not specified,
this command tries to read the value from standard input.

If <lease> isn't given as a command line argument and '--ignore-lease' is not specified,
this command tries to read the value from standard input.

For example,
$ cat file | put <key>
will store the content of the file to <key>.";

const STATUS_ABOUT: &str = "\
When --write-out is set to simple, this command prints out comma-separated status lists for each endpoint.
The items in the lists are endpoint, ID, version, db size, is leader, is learner, raft term, raft index, raft applied index, errors.";

const MEMBERS_ABOUT: &str = "\
When --write-out is set to simple, this command prints out comma-separated member lists for each endpoint.
The items in the lists are ID, Status, Name, Peer Addrs, Client Addrs, Is Learner.";

const COMPLETION_ABOUT: &str = r#"To load completions:

Bash:

  $ source <(etcdctl completion bash)

  # To load completions for each session, execute once:
  # Linux:
  $ etcdctl completion bash > /etc/bash_completion.d/etcdctl
  # macOS:
  $ etcdctl completion bash > /usr/local/etc/bash_completion.d/etcdctl

Zsh:

  # If shell completion is not already enabled in your environment,
  # you will need to enable it.  You can execute the following once:

  $ echo "autoload -U compinit; compinit" >> ~/.zshrc

  # To load completions for each session, execute once:
  $ etcdctl completion zsh > "${fpath[1]}/_etcdctl"

  # You will need to start a new shell for this setup to take effect.

fish:

  $ etcdctl completion fish | source

  # To load completions for each session, execute once:
  $ etcdctl completion fish > ~/.config/fish/completions/etcdctl.fish

PowerShell:

  PS> etcdctl completion powershell | Out-String | Invoke-Expression

  # To load completions for every new session, run:
  PS> etcdctl completion powershell > etcdctl.ps1
  # and source this file from your PowerShell profile."#;

const TXN_ABOUT: &str = r#"Txn reads multiple etcd requests from standard input and applies them as a single atomic transaction.

A transaction consists of three components:
1) a list of conditions,
2) a list of requests to apply if all the conditions are true,
3) a list of requests to apply if any condition is false.

Example interactive stdin usage:

---
etcdctl txn -i
# compares:
mod("key1") > "0"

# success requests (get, put, delete):
put key1 "overwrote-key1"

# failure requests (get, put, delete):
put key1 "created-key1"
put key2 "some extra key"
---

Refer to https://github.com/etcd-io/etcd/blob/main/etcdctl/README.md#txn-options."#;

const HELP_ABOUT: &str = "\
Help provides help for any command in the application.
Simply type etcdctl help [path to command] for full details.";

macro_rules! commands {
    ($table:ident, $tool:expr; $($path:literal $arguments:literal: $summary:literal $(, about $description:expr)?
       $(, [$($flag:expr),* $(,)?])?;)+) => {
        /// The commands of a tool. The children of a group follow it.
        static $table: &[CommandSpec] = &[$(CommandSpec {
            tool: $tool,
            path: $path,
            arguments: $arguments,
            summary: $summary,
            description: [$($description,)? ""][0],
            flags: &[$($($flag),*)?],
        }),+];
    };
}

#[rustfmt::skip] // One command a paragraph reads as the table that it is.
commands! {
    ETCDCTL, Tool::Etcdctl;
    "" "": "A simple command line client for etcd3.";
    "alarm" "": "Alarm related commands. Use `etcdctl alarm --help` to see subcommands",
        about "Alarm related commands";
    "alarm disarm" "": "Disarms all alarms";
    "alarm list" "": "Lists all alarms";
    "auth" "": "Enable or disable authentication. Use `etcdctl auth --help` to see subcommands",
        about "Enable or disable authentication";
    "auth disable" "": "Disables authentication";
    "auth enable" "": "Enables authentication";
    "auth status" "": "Returns authentication status";
    "check" "": "commands for checking properties of the etcd cluster. Use `etcdctl check --help` to see subcommands",
        about "commands for checking properties of the etcd cluster";
    "check datascale" "[options]": "Check the memory usage of holding data for different workloads on a given server endpoint.",
        about "If no endpoint is provided, localhost will be used. If multiple endpoints are provided, first endpoint will be used.",
        [CHECK_COMPACT, CHECK_DEFRAG,
        text("load", "s", "The datascale check's workload model. Accepted workloads: s(small), m(medium), l(large), xl(xLarge)"),
        text("prefix", "/etcdctl-check-datascale/", "The prefix for writing the datascale check's keys.")];
    "check perf" "[options]": "Check the performance of the etcd cluster",
        [CHECK_COMPACT, CHECK_DEFRAG,
        text("load", "s", "The performance check's workload model. Accepted workloads: s(small), m(medium), l(large), xl(xLarge). Different workload models use different configurations in terms of number of clients and expected throughput."),
        text("prefix", "/etcdctl-check-perf/", "The prefix for writing the performance check's keys.")];
    "compaction" "[options] <revision>": "Compacts the event history in etcd",
        [Flag::boolean("physical", "'true' to wait for compaction to physically remove all old revisions")];
    "completion" "[bash|zsh|fish|powershell]": "Generate completion script", about COMPLETION_ABOUT;
    "defrag" "": "Defragments the storage of the etcd members with given endpoints",
        [Flag::boolean("cluster", "use all endpoints from the cluster member list")];
    "del" "[options] <key> [range_end]": "Removes the specified key or range of keys [key, range_end)",
        [Flag::boolean("from-key", "delete keys that are greater than or equal to the given key using byte compare"),
        Flag::boolean("prefix", "delete keys with matching prefix"),
        Flag::boolean("prev-kv", "return deleted key-value pairs"),
        Flag::boolean("range", "delete range of keys")];
    "downgrade" "": "Downgrade related commands. Use `etcdctl downgrade --help` to see subcommands",
        about "Downgrade related commands";
    "downgrade cancel" "": "Cancel the ongoing downgrade action to cluster";
    "downgrade enable" "<TARGET_VERSION>": "Start a downgrade action to cluster";
    "downgrade validate" "<TARGET_VERSION>": "Validate downgrade capability before starting downgrade";
    "elect" "<election-name> [proposal]": "Observes and participates in leader election",
        [Flag::boolean("listen", "observation mode").short('l')];
    "endpoint" "": "Endpoint related commands. Use `etcdctl endpoint --help` to see subcommands",
        about "Endpoint related commands",
        [Flag::boolean("cluster", "use all endpoints from the cluster member list")];
    "endpoint hashkv" "": "Prints the KV history hash for each endpoint in --endpoints",
        [int("rev", "maximum revision to hash (default: latest revision)")];
    "endpoint health" "": "Checks the healthiness of endpoints specified in `--endpoints` flag";
    "endpoint status" "": "Prints out the status of endpoints specified in `--endpoints` flag", about STATUS_ABOUT;
    "get" "[options] <key> [range_end]": "Gets the key or a range of keys",
        [CONSISTENCY, Flag::boolean("count-only", "Get only the count"),
        Flag::boolean("from-key", "Get keys that are greater than or equal to the given key using byte compare"),
        Flag::boolean("keys-only", "Get only the keys"),
        int("limit", "Maximum number of results"),
        int("max-create-rev", "Maximum create revision"),
        int("max-mod-rev", "Maximum modification revision"),
        int("min-create-rev", "Minimum create revision"),
        int("min-mod-rev", "Minimum modification revision"),
        text("order", "", "Order of results; ASCEND or DESCEND (ASCEND by default)"),
        Flag::boolean("prefix", "Get keys with matching prefix"),
        Flag::boolean("print-value-only", "Only write values when using the \"simple\" output format"),
        int("rev", "Specify the kv revision"),
        text("sort-by", "", "Sort target; CREATE, KEY, MODIFY, VALUE, or VERSION"),
        Flag::boolean("stream", "Use the RangeStream RPC")];
    "help" "[command]": "Help about any command", about HELP_ABOUT;
    "lease" "": "Lease related commands. Use `etcdctl lease --help` to see subcommands",
        about "Lease related commands";
    "lease grant" "<ttl>": "Creates leases";
    "lease keep-alive" "[options] <leaseID>": "Keeps leases alive (renew)",
        [Flag::boolean("once", "Resets the keep-alive time to its original value and cobrautl.Exits immediately")];
    "lease list" "": "List all active leases";
    "lease revoke" "<leaseID>": "Revokes leases";
    "lease timetolive" "<leaseID> [options]": "Get lease information",
        [Flag::boolean("keys", "Get keys attached to this lease")];
    "lock" "<lockname> [exec-command arg1 arg2 ...]": "Acquires a named lock",
        [Flag::new("ttl", Kind::Int, "10", "timeout for session")];
    "make-mirror" "[options] <destination>": "Makes a mirror at the destination etcd cluster",
        [text("dest-cacert", "", "Verify certificates of TLS enabled secure servers using this CA bundle"),
        text("dest-cert", "", "Identify secure client using this TLS certificate file for the destination cluster"),
        Flag::new("dest-insecure-transport", Kind::Bool, "true", "Disable transport security for client connections"),
        text("dest-key", "", "Identify secure client using this TLS key file"),
        text("dest-password", "", "Destination password for authentication (if this option is used, --user option shouldn't include password)"),
        text("dest-prefix", "", "destination prefix to mirror a prefix to a different prefix in the destination cluster"),
        text("dest-user", "", "Destination username[:password] for authentication (prompt if password is not supplied)"),
        Flag::new("max-txn-ops", Kind::Uint, "128", "Maximum number of operations permitted in a transaction during syncing updates."),
        Flag::boolean("no-dest-prefix", "mirror key-values to the root of the destination cluster"),
        text("prefix", "", "Key-value prefix to mirror"),
        int("rev", "Specify the kv revision to start to mirror")];
    "member" "": "Membership related commands. Use `etcdctl member --help` to see subcommands",
        about "Membership related commands";
    "member add" "<memberName> [options]": "Adds a member into the cluster",
        [Flag::boolean("learner", "indicates if the new member is raft learner"),
        text("peer-urls", "", "comma separated peer URLs for the new member.")];
    "member list" "": "Lists all members in the cluster", about MEMBERS_ABOUT, [CONSISTENCY];
    "member promote" "<memberID>": "Promotes a non-voting member in the cluster",
        about "Promotes a non-voting learner member to a voting one in the cluster.";
    "member remove" "<memberID>": "Removes a member from the cluster";
    "member update" "<memberID> [options]": "Updates a member in the cluster",
        [text("peer-urls", "", "comma separated peer URLs for the updated member.")];
    "move-leader" "<transferee-member-id>": "Transfers leadership to another etcd cluster member.";
    "options" "": "Show the global command-line flags";
    "put" "[options] <key> <value> (<value> can also be given from stdin)": "Puts the given key into the store", about PUT_ABOUT,
        [Flag::boolean("ignore-lease", "updates the key using its current lease"),
        Flag::boolean("ignore-value", "updates the key using its current value"),
        text("lease", "0", "lease ID (in hexadecimal) to attach to the key"),
        Flag::boolean("prev-kv", "return the previous key-value pair before modification")];
    "role" "": "Role related commands. Use `etcdctl role --help` to see subcommands",
        about "Role related commands";
    "role add" "<role name>": "Adds a new role";
    "role delete" "<role name>": "Deletes a role";
    "role get" "<role name>": "Gets detailed information of a role";
    "role grant-permission" "[options] <role name> <permission type> <key> [endkey]": "Grants a key to a role",
        [Flag::boolean("from-key", "grant a permission of keys that are greater than or equal to the given key using byte compare"),
        Flag::boolean("prefix", "grant a prefix permission")];
    "role list" "": "Lists all roles";
    "role revoke-permission" "<role name> <key> [endkey]": "Revokes a key from a role",
        [Flag::boolean("from-key", "revoke a permission of keys that are greater than or equal to the given key using byte compare"),
        Flag::boolean("prefix", "revoke a prefix permission")];
    "snapshot" "": "Manages etcd node snapshots";
    "snapshot save" "<filename>": "Stores an etcd node backend snapshot to a given file";
    "txn" "[options]": "Txn processes all the requests in one transaction", about TXN_ABOUT,
        [Flag::boolean("interactive", "Input transaction in interactive mode").short('i')];
    "user" "": "User related commands. Use `etcdctl user --help` to see subcommands",
        about "User related commands";
    "user add" "<user name or user:password> [options]": "Adds a new user",
        [INTERACTIVE, text("new-user-password", "", "Supply password from the command line flag"),
        Flag::boolean("no-password", "Create a user without password (CN based auth only)")];
    "user delete" "<user name>": "Deletes a user";
    "user get" "<user name> [options]": "Gets detailed information of a user",
        [Flag::boolean("detail", "Show permissions of roles granted to the user")];
    "user grant-role" "<user name> <role name>": "Grants a role to a user";
    "user list" "": "Lists all users";
    "user passwd" "<user name> [options]": "Changes password of user",
        [Flag::new("interactive", Kind::Bool, "true", "If true, read password from stdin instead of interactive terminal")];
    "user revoke-role" "<user name> <role name>": "Revokes a role from a user";
    "version" "": "Prints the version of etcdctl";
    "watch" "[options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]": "Watches events stream on keys or prefixes",
        [Flag::boolean("interactive", "Interactive mode").short('i'),
        Flag::boolean("prefix", "Watch on a prefix if prefix is set"),
        Flag::boolean("prev-kv", "get the previous key-value pair before the event happens"),
        Flag::boolean("progress-notify", "get periodic watch progress notification from server"),
        int("rev", "Revision to start watching")];
}

#[rustfmt::skip] // One command a paragraph reads as the table that it is.
commands! {
    ETCDUTL, Tool::Etcdutl;
    "" "": "";
    "completion" "[bash|zsh|fish|powershell]": "Generate completion script";
    "defrag" "": "Defragments the storage of the etcd",
        [text("data-dir", "", "Required. Defragments a data directory not in use by etcd.")];
    "hashkv" "<filename>": "Prints the KV history hash of a given file",
        [int("rev", "maximum revision to hash (default: latest revision)")];
    "help" "[command]": "Help about any command";
    "migrate" "": "Migrates schema of etcd data dir files to make them compatible with different etcd version",
        [text("data-dir", "", "Path to the etcd data dir"),
        Flag::boolean("force", "Ignore migration failure and forcefully override storage version. Not recommended."),
        text("target-version", "", "Target etcd version to migrate contents of data dir. Minimal value 3.5. Format \"X.Y\" for example 3.6.")];
    "snapshot" "": "Manages etcd node snapshots";
    "snapshot restore" "<filename> --data-dir {output dir} [options]": "Restores an etcd member snapshot to an etcd directory",
        [Flag::new("bump-revision", Kind::Uint, "0", "How much to increase the latest revision after restore"),
        text("data-dir", "", "Path to the output data directory"),
        text("initial-advertise-peer-urls", "http://localhost:2380", "List of this member's peer URLs to advertise to the rest of the cluster"),
        text("initial-cluster", "default=http://localhost:2380", "Initial cluster configuration for restore bootstrap"),
        text("initial-cluster-token", "etcd-cluster", "Initial cluster token for the etcd cluster during restore bootstrap"),
        Flag::new("initial-memory-map-size", Kind::Uint, "10737418240", "Initial memory map size of the database in bytes. It uses the default value if not defined or defined to 0"),
        Flag::boolean("mark-compacted", "Mark the latest revision after restore as the point of scheduled compaction (required if --bump-revision > 0, disallowed otherwise)"),
        text("name", "default", "Human-readable name for this member"),
        Flag::boolean("skip-hash-check", "Ignore snapshot integrity hash value (required if copied from data directory)"),
        text("wal-dir", "", "Path to the WAL directory (use --data-dir if none given)")];
    "snapshot status" "<filename>": "Gets backend snapshot status of a given file";
    "version" "": "Prints the version of etcdutl";
}
