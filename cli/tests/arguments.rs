//! The forms that command lines can take, and the help, completions and man pages that describe them.

use std::ffi::OsStr;
use std::fs;
use std::net::TcpListener;
use std::process::{Output, Stdio};

use crate::process::{glassraft, output, text};

const HISTORY: &str = "0 :invoke :write 1\n0 :ok :write 1\n";

const SUBCOMMANDS: [&str; 23] = [
    "search",
    "manual",
    "timing",
    "exec",
    "run",
    "lesson",
    "task",
    "logs",
    "experiment",
    "explore",
    "practice",
    "check",
    "record",
    "diagnose",
    "soak",
    "grade",
    "class",
    "open",
    "live",
    "link",
    "unlink",
    "completions",
    "man",
];

/// Runs the program in a folder where some histories have names that look like something else.
fn run_in_folder<W: AsRef<OsStr>>(words: impl IntoIterator<Item = W>) -> Output {
    let folder = tempfile::tempdir().expect("there is a place for it");
    for name in [
        "h.log",
        "-x",
        "--help",
        "--list=x",
        "help",
        "man",
        "completions",
    ] {
        fs::write(folder.path().join(name), HISTORY).expect("the folder can be written to");
    }
    let mut command = glassraft(&[]);
    command
        .args(words)
        .current_dir(&folder)
        .stdin(Stdio::null());
    command.output().expect("the program starts")
}

/// Each line succeeds, prints this on standard output, and prints nothing on standard error.
#[test]
fn these_lines_succeed() {
    const GENERAL_HELP: &str = "usage: glassraft SUBCOMMAND";
    const VERSION: &str = concat!("glassraft ", env!("CARGO_PKG_VERSION"), "\n");
    for (line, expected) in [
        ("help", GENERAL_HELP),
        ("help oops", GENERAL_HELP),
        ("help --oops", GENERAL_HELP),
        ("help exec more", "usage: glassraft exec"),
        (
            "--strict help task --strict check",
            "usage: glassraft task check",
        ),
        ("--strict exec --help", "usage: glassraft exec"),
        ("--help exec", GENERAL_HELP),
        ("--help=x", GENERAL_HELP),
        ("-hV", GENERAL_HELP),
        ("-Vh", VERSION),
        ("--no-open --version=1 --oops", VERSION),
        ("exec a --help b --oops", "usage: glassraft exec"),
        ("task check -h", "usage: glassraft task"),
        ("live --attach -h", "usage: glassraft live"),
        ("lesson --list --oops", "an-election"),
        ("lesson none --list=x --help", "an-election"),
        ("soak --break list --oops", "apply-twice\n"),
        (
            "soak --jobs 0 --break apply-twice --break=list",
            "apply-twice\n",
        ),
        (
            "check h.log --format=jepsen h.log",
            "h.log\tlinearizable\nh.log\t",
        ),
        (
            "check --format kv --format jepsen h.log",
            "h.log\tlinearizable",
        ),
        ("check -- -x --help --list=x", "\n--list=x\tlinearizable"),
        ("check help man completions", "\ncompletions\tlinearizable"),
        ("run --hash nodes=1 --hash --format=summary", "leader"),
        (
            "soak --seeds=5..9 --seeds 0..1 --events=99 --jobs 0 --jobs 1",
            " 1\nevents",
        ),
        // A cluster ends with its input, which is empty.
        (
            "live --port=0 --exit-on-eof --network fast --token --help",
            "?token=--help\n",
        ),
        (
            "live --port=0 --exit-on-eof --network fast --token --",
            "?token=--\n",
        ),
        (
            "live --port=0 --exit-on-eof --nodes x --nodes 1 --pre-vote=x --pre-vote",
            "\nwatch ",
        ),
    ] {
        let ended = run_in_folder(line.split(' '));
        let printed = text(&ended.stdout);
        let errors = text(&ended.stderr);
        assert_eq!((ended.status.code(), &*errors), (Some(0), ""), "{line}");
        assert!(printed.contains(expected), "{line}: {printed}");
    }
}

/// Each line ends with status 2, prints this on standard error, and prints nothing on standard output.
#[test]
fn these_lines_are_refused() {
    for (line, expected) in [
        ("-- exec", "unexpected argument \"exec\""),
        ("--no-open exec", "unexpected argument \"exec\""),
        (
            "--oops --help",
            "invalid option '--oops'; `glassraft --help'",
        ),
        ("--port x --help", "--port: `x' is not a whole number"),
        ("--port 65536", "--port: `65536' is too large"),
        ("--port --help", "--port: `--help' is not a whole number"),
        (
            "--no-open=1",
            "unexpected value \"1\" for option '--no-open'",
        ),
        ("exec --version", "invalid option '--version'"),
        ("exec -n5", "invalid option '-n'"),
        ("exec --node 3", "did you mean `--nodes'?"),
        ("exec --nodes", "option '--nodes' needs a value"),
        ("exec --nodes x --nodes 3", "--nodes: `x' is not a number"),
        ("exec --nodes 16 --system redis", "nodes is 16"),
        (
            "exec --system=",
            "--system: `' is not one of etcd, raft, redis",
        ),
        ("exec a b --help", "unexpected argument \"b\""),
        ("check -x", "invalid option '-x'; `glassraft check --help'"),
        ("lessn", "did you mean `lesson'?"),
        ("--strict lessn", "did you mean `lesson'?"),
        ("--strict --no-open exec", "unexpected argument \"exec\""),
        ("--strict check -x", "`glassraft check --help'"),
        ("leson", "did you mean `lesson'?"),
        ("lesson --oops --list", "invalid option '--oops'"),
        ("lesson --program --list", "FILE is missing"),
        ("task --csv -- check", "needs one FILE"),
        ("soak --break oops --break list", "there is no rule `oops'"),
        (
            "soak --nemesis --break=list",
            "`--break=list' is not a comma-separated list",
        ),
        ("soak --rate 0 --help", "--rate: `0' is not a whole number"),
        (
            "soak --program true h.log --latency 2 --rate 3",
            "--rate cannot be combined with a FILE",
        ),
        (
            "live --port=0 --token= --token a",
            "--token: the token must not be empty",
        ),
        ("live none -h --oops", "none: "),
        ("live --port=0 --pre-vote false", "false: "),
        (
            "live --port=0 --client-cert-auth=1",
            "--client-cert-auth: `1'",
        ),
        (
            "live --port=0 --program python3 a b",
            "the whole command, including `a'",
        ),
        ("live --port=0 a b", "unexpected argument \"b\""),
        (
            "live --port=0 --program true --node-count 2 --nodes 99",
            "nodes is 99",
        ),
        (
            "live --port=0 --program true --nodes 2 --node-count 98",
            "nodes is 98",
        ),
        (
            "live --port=0 --attach ftp://a --endpoints ftp://b",
            "`ftp://b'",
        ),
        (
            "live --port=0 --endpoints ftp://a --attach ftp://b",
            "`ftp://b'",
        ),
        ("live --attach=ftp://a --attach --port=0", "`ftp://a'"),
        ("completions", "SHELL is missing"),
        ("completions sh", "`sh' is not one of bash, "),
        ("man oops", "there is no subcommand `oops'"),
    ] {
        let ended = run_in_folder(line.split(' '));
        let printed = text(&ended.stdout);
        let errors = text(&ended.stderr);
        assert_eq!((ended.status.code(), &*printed), (Some(2), ""), "{line}");
        assert!(
            errors.starts_with("glassraft: ") && errors.contains(expected),
            "{line}: {errors}"
        );
    }
}

#[test]
fn the_changelog_begins_with_the_version_that_is_printed() {
    let mut lines = include_str!("../../CHANGELOG.md").lines();
    let newest = lines.find_map(|line| line.strip_prefix("## "));
    let version = newest.expect("each version has a heading");
    let printed = text(&output(&["--version"], b"").stdout);
    assert_eq!(printed, format!("glassraft {version}\n"));
}

#[test]
fn a_taken_port_for_the_app_is_named() {
    let taken = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let port = taken.local_addr().expect("it has an address").port();
    let line = format!("class --no-open --listen 127.0.0.1 --port 0 --app-port {port}");
    let errors = text(&run_in_folder(line.split(' ')).stderr);
    let expected = format!("cannot serve the app on port {port}: ");
    assert!(errors.contains(&expected), "{errors}");
}

#[test]
fn the_list_of_subcommands_includes_help() {
    let help = text(&output(&["--help"], b"").stdout);
    let line = |name| {
        let mut lines = help.lines().map(str::trim);
        lines.find(|line| line.starts_with(name)).expect(name)
    };
    assert!(line("help ").ends_with("for a subcommand"), "{help}");
}

/// The file systems of macOS and Windows refuse names that are not UTF-8.
#[cfg(target_os = "linux")]
#[test]
fn a_path_does_not_have_to_be_utf_8() {
    use std::os::unix::ffi::OsStrExt as _;

    let folder = tempfile::tempdir().expect("there is a place for it");
    let file = folder.path().join(OsStr::from_bytes(b"\xff.log"));
    fs::write(&file, HISTORY).expect("the folder can be written to");
    let judged = run_in_folder(["check".as_ref(), file.as_os_str()]);
    assert!(text(&judged.stdout).ends_with(".log\tlinearizable\n"));
    let refused = run_in_folder(["exec".as_ref(), "--seed".as_ref(), file.as_os_str()]);
    assert_eq!(refused.status.code(), Some(2));
}

#[test]
fn a_reader_that_has_left_is_no_error() {
    for line in ["--help", "-V", "help live", "completions bash", "man"] {
        let (reader, writer) = std::io::pipe().expect("there is a pipe");
        drop(reader);
        let words: Vec<&str> = line.split(' ').collect();
        let ended = glassraft(&words)
            .stdout(writer)
            .output()
            .expect("the program starts");
        assert_eq!(
            (ended.status.code(), &*text(&ended.stderr)),
            (Some(0), ""),
            "{line}"
        );
    }
}

#[test]
fn completions_have_subcommands_options_and_values() {
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let script = text(&output(&["completions", shell], b"").stdout);
        for word in
            SUBCOMMANDS
                .into_iter()
                .chain(["tls-server-name", "nemesis", "strict", "app-port"])
        {
            assert!(script.contains(word), "{shell}: {word}");
        }
        // clap completes no values in the two other shells.
        if ["bash", "fish", "zsh"].contains(&shell) {
            assert!(script.contains("txn-list-append"), "{shell}");
        }
    }
}

#[test]
fn the_man_page_of_each_subcommand_has_the_options_of_its_help() {
    let folder = tempfile::tempdir().expect("there is a place for it");
    let pages = folder.path().join("man1");
    let written = glassraft(&["man", "--folder"]).arg(&pages).status();
    assert!(written.expect("the program starts").success());
    let read = |name: &str| fs::read_to_string(pages.join(name)).expect("the page was written");
    let general = read("glassraft.1");
    assert_eq!(general, text(&output(&["man"], b"").stdout));
    for name in SUBCOMMANDS {
        assert!(
            general.contains(&format!("glassraft\\-{name}(1)")),
            "{name}"
        );
        let page = read(&format!("glassraft-{name}.1"));
        assert_eq!(page, text(&output(&["man", name], b"").stdout));
        let help = text(&output(&["help", name], b"").stdout);
        assert!(help.contains("  --strict  "), "{name}");
        let options = help.split(|letter: char| !letter.is_ascii_lowercase() && letter != '-');
        for option in options.filter(|word| word.starts_with("--")) {
            assert!(
                page.contains(&option.replace('-', "\\-")),
                "{name}: {option}"
            );
        }
    }
}
