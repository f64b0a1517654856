//! `glassraft exec` as a child process.

use std::io::{BufRead as _, BufReader, Write as _};
use std::process::{Child, ChildStdin, ChildStdout, Stdio};

use crate::process::{glassraft, output, text};

/// A running `glassraft exec`.
#[derive(Debug)]
struct Process {
    child: Child,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
}

impl Process {
    fn start(arguments: &[&str]) -> Self {
        let mut child = glassraft(arguments)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("the program starts");
        let input = child.stdin.take().expect("the stream is piped");
        let output = BufReader::new(child.stdout.take().expect("the stream is piped"));
        Self {
            child,
            input,
            output,
        }
    }

    /// Sends lines, and returns the output up to `[exit N]`.
    fn run_line(&mut self, lines: &str) -> String {
        writeln!(self.input, "{lines}").expect("the process reads its input");
        self.answer()
    }

    /// The output up to `[exit N]`.
    fn answer(&mut self) -> String {
        let mut output = String::new();
        while !output
            .lines()
            .last()
            .is_some_and(|line| line.starts_with("[exit "))
        {
            let read = self
                .output
                .read_line(&mut output)
                .expect("the output is readable");
            assert!(read > 0, "the output ended after {output:?}");
        }
        output
    }

    fn wait(mut self) -> Option<i32> {
        drop(self.input);
        self.child.wait().expect("the process exits").code()
    }
}

#[test]
fn each_line_is_answered_before_the_next_is_read() {
    let mut process = Process::start(&["exec", "--nodes", "3", "--seed", "7"]);
    assert_eq!(
        process.run_line("etcdctl put /k v"),
        "$ etcdctl put /k v\nOK\n[exit 0]\n"
    );
    assert_eq!(
        process.run_line("etcdctl get /k --endpoints n2"),
        "$ etcdctl get /k --endpoints n2\n/k\nv\n[exit 0]\n"
    );
    assert_eq!(process.run_line("# nothing"), "$ # nothing\n[exit 0]\n");
    assert_eq!(process.run_line(""), "$ \n[exit 0]\n");
    assert_eq!(process.run_line("kill leader"), "$ kill leader\n[exit 0]\n");
    assert!(
        process
            .run_line("until leader changes")
            .ends_with("\n[exit 0]\n")
    );
    assert_eq!(
        process.run_line("nonsense"),
        "$ nonsense\nbash: nonsense: command not found\nType `help' for a list of commands.\n[exit 127]\n"
    );
    assert_eq!(process.wait(), Some(1));
}

#[test]
fn shell_commands_wait_in_virtual_time() {
    let mut process = Process::start(&["exec"]);
    let document = "etcdctl put /k <<'EOF'\ntwo\n  $lines\nEOF";
    assert_eq!(
        process.run_line(document),
        "$ etcdctl put /k <<'EOF'\nOK\n[exit 0]\n"
    );
    assert_eq!(
        process.run_line("etcdctl get /k --print-value-only"),
        "$ etcdctl get /k --print-value-only\ntwo\n  $lines\n\n[exit 0]\n"
    );
    assert_eq!(
        process.run_line("timeout 2 sleep 3"),
        "$ timeout 2 sleep 3\n[exit 124]\n"
    );
    assert_eq!(
        process.run_line("etcdctl put /j 1 &"),
        "$ etcdctl put /j 1 &\n[exit 0]\n"
    );
    assert_eq!(process.run_line("wait"), "$ wait\nOK\n[exit 0]\n");
    assert_eq!(process.run_line("sleep 2.5 &"), "$ sleep 2.5 &\n[exit 0]\n");
    assert_eq!(
        process.run_line("timeout 2.4 wait"),
        "$ timeout 2.4 wait\n[exit 124]\n"
    );
    assert_eq!(
        process.run_line("timeout 0.2 wait"),
        "$ timeout 0.2 wait\n[exit 0]\n"
    );
    assert_eq!(process.run_line("kill all"), "$ kill all\n[exit 0]\n");
    assert_eq!(
        process.run_line("timeout 2 etcdctl get /k"),
        "$ timeout 2 etcdctl get /k\n[exit 124]\n"
    );
    assert_eq!(process.wait(), Some(1));
}

/// Standard input can be a file.
#[test]
fn the_same_seed_and_lines_give_the_same_output() {
    let lines = b"kill leader\nuntil leader changes\nshow\r\ntrace 100";
    let first = output(&["exec", "--seed", "3"], lines);
    let second = output(&["exec", "--seed=3", "-"], lines);
    assert_eq!(text(&first.stdout), text(&second.stdout));
    assert!(text(&first.stdout).contains("$ show\n"));
    let other = output(&["exec", "--seed", "4"], lines);
    assert_ne!(text(&first.stdout), text(&other.stdout));
}

#[test]
fn invalid_lines_are_reported_and_later_lines_run() {
    let result = output(
        &["exec"],
        b"etcdctl get \xff\netcdctl put 'a\nkill n9\nexpect leader\n",
    );
    let said = text(&result.stdout);
    for expected in [
        "bash: the line cannot be read: it is not UTF-8, or UTF-16 with a byte-order mark; save it as UTF-8\n[exit 2]",
        "looking for matching `''\n[exit 2]",
        "there is no node n9 (the nodes are n1 to n5)",
        "$ expect leader\n[exit 0]\n",
    ] {
        assert!(said.contains(expected), "{expected}: {said}");
    }
    assert_eq!(result.status.code(), Some(0));
    // The here-document of a refused line must not be executed.
    let refused = output(
        &["exec"],
        b"etcdctl put a <<A <<B\nkill leader\nA\nkill n2\nB\n",
    );
    assert_eq!(
        text(&refused.stdout),
        "$ etcdctl put a <<A <<B\nbash: `<<' at character 19: a command can have only one here-document\n[exit 2]\n"
    );
    let unended = output(&["exec"], b"etcdctl put a <<E\nb\n");
    assert_eq!(
        text(&unended.stdout),
        "$ etcdctl put a <<E\nbash: here-document delimited by end-of-file (wanted `E')\n[exit 2]\n"
    );
    let mut long = vec![b'x'; 40_000_000];
    long.extend(b"\nexpect leader\n");
    let last = text(&output(&["exec"], &long).stdout);
    assert!(last.ends_with("\n[exit 2]\n$ expect leader\n[exit 0]\n"));
}

/// Lines as Notepad, PowerShell and old Mac programs save them.
#[test]
fn files_of_other_systems_give_the_same_output() {
    let lines = "etcdctl put /k 'ö 𝄞'\n\netcdctl get /k\nexpect leader\n";
    let expected = output(&["exec"], lines.as_bytes());
    assert!(text(&expected.stdout).ends_with("/k\nö 𝄞\n[exit 0]\n$ expect leader\n[exit 0]\n"));
    for ends in ["\n", "\r\n", "\r"] {
        let marked = format!("\u{feff}{}", lines.replace('\n', ends));
        let units: Vec<u16> = marked.encode_utf16().collect();
        for bytes in [
            units.iter().copied().flat_map(u16::to_le_bytes).collect(),
            units.iter().copied().flat_map(u16::to_be_bytes).collect(),
            marked.into_bytes(),
        ] {
            let output = output(&["exec"], &bytes);
            assert_eq!(text(&output.stdout), text(&expected.stdout), "{ends:?}");
        }
    }
    let unmarked: Vec<u8> = lines.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let refused = text(&output(&["exec"], &unmarked).stdout);
    assert!(refused.contains("or UTF-16 with a byte-order mark"));
}

/// PowerShell can write UTF-16 into a pipe.
#[test]
fn a_line_of_utf_16_is_answered_before_the_next_is_read() {
    let mut process = Process::start(&["exec"]);
    for (line, expected) in [
        (
            "\u{feff}etcdctl put /k 1\r\n",
            "$ etcdctl put /k 1\nOK\n[exit 0]\n",
        ),
        ("# Ċ ਊ\r\n", "$ # Ċ ਊ\n[exit 0]\n"),
        ("expect leader\n", "$ expect leader\n[exit 0]\n"),
    ] {
        let bytes: Vec<u8> = line.encode_utf16().flat_map(u16::to_le_bytes).collect();
        process
            .input
            .write_all(&bytes)
            .expect("the process reads its input");
        assert_eq!(process.answer(), expected);
    }
    assert_eq!(process.wait(), Some(0));
}

#[test]
fn invalid_arguments_are_reported_with_status_2() {
    for (arguments, expected) in [
        (&["nonsense"][..], "there is no subcommand `nonsense'"),
        (&["exce"], "did you mean `exec'?"),
        (&["--nonsense"], "--nonsense"),
        (&["exec", "--sed", "1"], "did you mean `--seed'?"),
        (&["exec", "--nodes", "x"], "--nodes: `x' is not a number"),
        (
            &["exec", "--nodes", "16"],
            "nodes is 16, but must be 1 to 15",
        ),
        (&["exec", "--nodes", "0"], "nodes is 0, but must be 1 to 15"),
        (
            &["exec", "--seed", "-1"],
            "--seed: `-1' is not a whole number",
        ),
        (&["exec", "--nodes"], "--nodes"),
        (&["exec", "no/such/file"], "no/such/file: "),
        (&["exec", "a", "b"], "\"b\""),
    ] {
        let output = output(arguments, b"");
        let said = text(&output.stderr);
        assert!(said.contains(expected), "{arguments:?}: {said}");
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(output.stdout.is_empty(), "{arguments:?}");
    }
}

#[test]
fn help_and_version_are_printed() {
    for (arguments, expected) in [
        (&["--help"][..], "usage: glassraft SUBCOMMAND"),
        (&["exec", "--help"], "usage: glassraft exec"),
        (&["run", "--help"], "usage: glassraft run"),
        (&["link", "--help"], "usage: glassraft link"),
        (&["unlink", "-h"], "usage: glassraft unlink"),
        (
            &["--version"],
            concat!("glassraft ", env!("CARGO_PKG_VERSION")),
        ),
    ] {
        let output = output(arguments, b"");
        assert!(text(&output.stdout).contains(expected), "{arguments:?}");
        assert_eq!(output.status.code(), Some(0), "{arguments:?}");
    }
}

#[test]
fn a_failed_expectation_fails_its_script_wherever_it_stands() {
    for (script, status) in [
        ("expect no leader\necho x", 1),
        ("expect no leader; echo x", 1),
        ("expect no leader && echo x\necho y", 1),
        ("expect no leader | wc -l\necho x", 1),
        ("expect no leadr\necho x", 1),
        ("echo $(expect no leader)", 1),
        ("sh -c 'expect no leader; echo x'", 1),
        ("expect no leader &\nwait\necho x", 1),
        ("echo a\nexpect output b\necho x", 1),
        ("retry 1 expect no leader\necho x", 1),
        ("expect no leader; false || true", 1),
        ("expect no leader; retry 1 true", 1),
        ("expect no leader || true", 0),
        ("expect no leader && echo x || echo y", 0),
        ("kill leader\nretry 20 expect leader\necho x", 0),
        (
            "kill leader\nretry 20 sh -c 'expect leader; expect leader'",
            0,
        ),
        ("false\nexpect leader", 0),
    ] {
        let ended = output(&["exec"], format!("{script}\n").as_bytes());
        assert_eq!(ended.status.code(), Some(status), "{}", text(&ended.stdout));
    }
}
