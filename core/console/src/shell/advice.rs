//! What to type instead of the programs that guides use, and that no machine of the simulation has.

use glassraft_base::stdio::CommandOutput;

use super::error::not_simulated;

pub(super) const ALREADY_RUNNING: &str =
    "skip this step, because the cluster and its clients are already installed";

pub(super) const LOOK: &str =
    "type `show' for the state of the nodes, or `trace' for their recent events";

pub(super) const CHOOSE_NODE: &str =
    "type each command here, and put `n2$ ' before it to run it at n2";

pub(super) const SIMPLE_FILTERS: &str = "pipe the output into grep, head, tail, wc or jq";

const PROGRAMS: [(&str, &str); 17] = [
    (
        "apt apt-get brew dnf git go goreman helm make snap tar unzip wget which yum",
        ALREADY_RUNNING,
    ),
    ("journalctl lsof netstat pgrep ps ss", LOOK),
    ("minikube ssh su vagrant", CHOOSE_NODE),
    (
        "awk cut paste sed tr",
        "pick out text with `grep -o PATTERN', and an ID with `grep -oE \"[0-9a-f]{12,}\"'. \
         With etcdctl, `-w json | jq -r PATH' works too, and `--cluster' or a list such as n1,n2,n3 names all endpoints.",
    ),
    (
        "sort uniq",
        "`etcdctl get' sorts with --sort-by and --order, and `grep -c' counts",
    ),
    (
        "base64 hexdump strings xxd",
        "use `etcdctl get' with --print-value-only or --hex, or `jq -r \"PATH | @base64d\"'",
    ),
    ("json_pp python python3 yq", "format JSON with `| jq .'"),
    (
        "column less more nohup tee time",
        "type the command without it",
    ),
    (
        "xargs",
        "pass the output as arguments with COMMAND $(OTHER COMMAND)",
    ),
    (
        "date hostname seq uuidgen whoami",
        "write a fixed text in its place",
    ),
    (
        "cat dd printf",
        "print text with `echo', or give a command its input with a here-document, as in <<'EOF'",
    ),
    (
        "alias",
        "keep the words in a variable, as in E='etcdctl -w json', and type $E get KEY",
    ),
    (
        "printenv source",
        "set variables with `export NAME=VALUE', and list them with `export'",
    ),
    (
        "curl",
        "send requests with `etcdctl', as in `etcdctl endpoint health'",
    ),
    (
        "cfssl openssl",
        "skip this step, because certificates are not checked",
    ),
    (
        "df du",
        "see sizes with `ls -l FILE' or `etcdctl endpoint status'",
    ),
    ("cd pwd", "write whole paths, such as /opt/backup.db"),
];

/// The refusal of a program that is known not to be simulated.
pub(super) fn refusal(name: &str) -> Option<CommandOutput> {
    Some(not_simulated(
        &format!("bash: {name}"),
        "this program",
        instead(name)?,
    ))
}

/// What to type instead of a program that is known not to be simulated.
pub(super) fn instead(name: &str) -> Option<&'static str> {
    let mut programs = PROGRAMS.iter();
    let (_, advice) = programs.find(|(names, _)| names.split(' ').any(|it| it == name))?;
    Some(advice)
}

/// The name of a program without its folder.
pub(super) fn file_name(word: &str) -> &str {
    word.rsplit_once("bin/").map_or(word, |(_, name)| name)
}
