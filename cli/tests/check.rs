//! `glassraft check` as a child process.

use std::fs;
use std::path::Path;

use crate::process::{output, text};

/// Short histories, each with one trap. Their names say which.
const HISTORIES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/histories");

/// The variable that names a folder with other projects' data. Its `histories/` are those of porcupine's tests.
const OUTSIDE_DATA: &str = "GLASSRAFT_OUTSIDE_DATA";

#[test]
fn histories_get_their_known_verdicts() {
    judge_all(Path::new(HISTORIES));
    match std::env::var_os(OUTSIDE_DATA) {
        Some(folder) => judge_all(&Path::new(&folder).join("histories")),
        None => glassraft_sample::report(&format!(
            "leaves out porcupine's histories, because {OUTSIDE_DATA} is not set"
        )),
    }
}

/// Compares the verdicts on all histories of a folder with those in its `verdicts.tsv`.
fn judge_all(folder: &Path) {
    let verdicts = fs::read_to_string(folder.join("verdicts.tsv")).expect("a list of verdicts");
    let known: String = verdicts
        .lines()
        .map(|line| format!("{}/{line}\n", folder.display()))
        .collect();
    let mut arguments = vec!["check"];
    arguments.extend(known.lines().filter_map(|line| line.split('\t').next()));
    let output = output(&arguments, b"");
    assert_eq!(text(&output.stdout), known);
    assert!(known.contains("\tnot linearizable"));
    assert_eq!(output.status.code(), Some(1));
    assert!(known.lines().count() > 3);
}

#[test]
fn a_history_is_read_from_standard_input() {
    let history = b"INFO  jepsen.util - 0 :invoke :write 1\n\
        INFO  jepsen.util - 1 :invoke :read nil\n\
        INFO  jepsen.util - 1 :ok :read 1\n\
        INFO  jepsen.util - 1 :invoke :read nil\n\
        INFO  jepsen.util - :nemesis :info :start nil\n\
        INFO  jepsen.util - 1 :ok :read nil\n";
    let output = output(&["check", "--format", "jepsen", "-"], history);
    assert_eq!(text(&output.stdout), "standard input\tnot linearizable\n");
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn an_invalid_line_is_named() {
    for (format, line, error) in [
        (
            "jepsen",
            "INFO  jepsen.util - 0 :invoke :swap 1",
            "line 1: `:invoke :swap' is not a supported operation",
        ),
        (
            "jepsen",
            "INFO  jepsen.util - 0 :ok :write 1",
            "line 1: this response has no matching invocation from the same process",
        ),
        (
            "jepsen",
            "INFO  jepsen.util - 0 :invoke :cas 1",
            "line 1: `1' does not have the form `[OLD NEW]'",
        ),
        (
            "kv",
            "{:process 0, :type :ok, :f :get, :value nil}",
            "line 1: `:key' is missing",
        ),
        ("kv", "{:process 0}", "line 1: `:type' is missing"),
        (
            "jepsen",
            "{:process 0, :type :invoke, :f :write}",
            "line 1: `:value' is missing",
        ),
        ("kv", "process 0", "line 1: expected a map, `{…}'"),
        ("edn", "", "--format: `edn' is not one of jepsen, kv"),
    ] {
        let output = output(&["check", "--format", format, "-"], line.as_bytes());
        let stderr = text(&output.stderr);
        assert!(stderr.contains(error), "{stderr}");
        assert_eq!(output.status.code(), Some(2));
    }
}

/// One history, as each version of Jepsen writes it. The read is of a value that was never written.
const WRITTEN_BY_JEPSEN: [&str; 8] = [
    // The log of an old version, and of a newer one on the console.
    "INFO  jepsen.util - 0\t:invoke\t:write\t1
     INFO  jepsen.core - Worker 0 starting
     INFO  jepsen.util - 0\t:ok\t:write\t1
     INFO  jepsen.util - :nemesis\t:info\t:start\tnil
     INFO  jepsen.util - 1\t:invoke\t:read\tnil
     INFO  jepsen.util - 1\t:ok\t:read\t2",
    "INFO [2026-12-01 09:30:00,000] jepsen worker 0 - jepsen.util 0 :invoke :write 1
     INFO [2026-12-01 09:30:00,001] jepsen worker 0 - jepsen.util 0 :ok :write 1
     INFO [2026-12-01 09:30:00,002] jepsen worker 1 - jepsen.util 1 :invoke :read nil
     INFO [2026-12-01 09:30:00,003] jepsen worker 1 - jepsen.util 1 :ok :read 2
     {:valid? false}",
    // `jepsen.log`, with the trace of an error.
    "2026-12-01 09:30:00,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Relative time begins now
     2026-12-01 09:30:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t1
     2026-12-01 09:30:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:ok\t:write\t1
     2026-12-01 09:30:00,000{GMT}\tWARN\t[jepsen worker 2] jepsen.core: Process 2 crashed
     java.net.SocketTimeoutException: Read timed out
     \tat jepsen.util$timeout.invoke(util.clj:300)
     2026-12-01 09:30:00,000{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:invoke\t:read\tnil
     2026-12-01 09:30:00,000{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:ok\t:read\t2",
    // `history.txt`, as it is and with keys.
    ":nemesis\t:info\t:start\tnil
     0\t:invoke\t:write\t1
     0\t:ok\t:write\t1
     2\t:invoke\t:write\t2
     2\t:fail\t:write\t2\t[:timed-out \"in jepsen.util\"]

     1\t:invoke\t:read\tnil
     1\t:ok\t:read\t2",
    "0\t:invoke\t:write\t[:x 1]
     0\t:ok\t:write\t[:x 1]
     2\t:invoke\t:write\t[:y 2]
     2\t:ok\t:write\t[:y 2]
     1\t:invoke\t:read\t[:x nil]
     1\t:ok\t:read\t[:x 2]",
    // `history.edn`: maps, records, and a vector.
    "{:type :invoke, :f :write, :value 1, :process 0, :time 123, :index 0}
     {:type :ok, :f :write, :value 1, :process 0, :time 124, :index 1}
     {:type :info, :f :start, :value [:cut {\"n1\" #{\"n2\"}}], :process :nemesis, :time 125, :index 2}
     {:type :invoke, :f :read, :value nil, :process 1, :time 126, :index 3}
     {:type :ok, :f :read, :value 2, :process 1, :time 127, :index 4}",
    "#jepsen.history.Op{:index 0, :time 1, :type :invoke, :process 0, :f :cas, :value #independent/tuple [0 [nil 1]]}
     #jepsen.history.Op{:index 1, :time 2, :type :ok, :process 0, :f :cas, :value #independent/tuple [0 [nil 1]]}
     #jepsen.history.Op{:index 2, :time 3, :type :invoke, :process 1, :f :read, :value #independent/tuple [0 nil]}
     #jepsen.history.Op{:index 3, :time 4, :type :ok, :process 1, :f :read, :value #independent/tuple [0 2]}",
    "; found by hand
     [{:process 0, :type :invoke, :f :write, :value 1}
      {:process 0, :type :ok, :f :write, :value 1}
      {:process 1, :type :invoke, :f :read} {:process 1, :type :ok, :f :read, :value 2}]",
];

#[test]
fn every_version_of_jepsen_is_read() {
    for wrong in WRITTEN_BY_JEPSEN {
        // The history with the right value, too: an operation that is not read would change nothing.
        let right = wrong
            .replace(":ok, :f :read, :value 2", ":ok, :f :read, :value 1")
            .replace(
                ":value #independent/tuple [0 2]",
                ":value #independent/tuple [0 1]",
            )
            .replace(":ok\t:read\t2", ":ok\t:read\t1")
            .replace(":ok\t:read\t[:x 2]", ":ok\t:read\t[:x 1]")
            .replace(":ok :read 2", ":ok :read 1");
        for (history, verdict) in [(wrong, "not linearizable"), (&right, "linearizable")] {
            let output = output(&["check", "-"], history.as_bytes());
            let expected = format!("standard input\t{verdict}\n");
            assert_eq!(
                text(&output.stdout),
                expected,
                "{history}\n{}",
                text(&output.stderr)
            );
        }
    }
}

#[test]
fn a_failed_operation_did_not_happen() {
    for (end, verdict) in [
        // Without an error, the register had another value.
        (":fail :cas [1 2]", "not linearizable"),
        (":fail :cas [1 2] :connection-refused", "linearizable"),
        (":fail :cas [1 2] Connection refused", "linearizable"),
        (":fail :cas :timed-out", "linearizable"),
        (
            ":info :cas [1 2] [:timed-out \"after 5 s\"]",
            "linearizable",
        ),
        (":ok :cas [1 2]", "not linearizable"),
    ] {
        let history = format!(
            "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :cas [1 2]\n1 {end}\n\
             0 :invoke :read nil\n0 :ok :read 1\n"
        );
        let output = output(&["check", "-"], history.as_bytes());
        let expected = format!("standard input\t{verdict}\n");
        assert_eq!(text(&output.stdout), expected, "{end}");
    }
}

#[test]
fn a_missing_key_is_read_as_nil_or_as_the_empty_value() {
    for (value, verdict) in [
        ("nil", "linearizable"),
        ("\"\"", "linearizable"),
        ("\"nil\"", "not linearizable"),
    ] {
        let history = format!(
            "{{:process 0, :type :invoke, :f :get, :key \"a\", :value nil}}\n\
             {{:process 0, :type :ok, :f :get, :key \"a\", :value {value}}}\n"
        );
        let output = output(&["check", "--format", "kv", "-"], history.as_bytes());
        let expected = format!("standard input\t{verdict}\n");
        assert_eq!(text(&output.stdout), expected, "{value}");
    }
}

#[test]
fn what_is_not_understood_never_passes() {
    let start = "0 :invoke :write 1\n";
    for (history, error) in [
        (
            "",
            "no operation was found; expected lines such as `0 :invoke :write 1'",
        ),
        (":nemesis :info :start nil\n", "no operation was found"),
        (
            "INFO  jepsen.util - Waiting for 5 nodes\n",
            "no operation was found",
        ),
        ("[]", "line 1: expected an operation"),
        ("# Notes\n", "line 1: expected an operation"),
        (
            "{\"glassraft\": 1}",
            "line 1: expected a map such as `{:process 0,",
        ),
        (
            &format!("{start}0 :okay :write 1"),
            "line 2: the type `:okay' is not one of :invoke,",
        ),
        (
            &format!("{start}and so on"),
            "line 2: expected an operation",
        ),
        (
            &format!("{start}0 :ok :read 1"),
            "line 2: this response does not match the operation that the process invoked on line 1",
        ),
        (
            &format!("{start}0 :ok :write 1, or so"),
            "line 2: unexpected `, or so' after the value",
        ),
        (
            &format!("{start}0 :ok :write"),
            "line 2: the value is missing",
        ),
        // A list is not a register: `[1 2]` is the value 2 of the register 1.
        (
            "0 :invoke :read nil\n0 :ok :read [1 2]",
            "line 2: this response does not match the operation",
        ),
        (
            "0 :invoke :txn [[:r 0 nil]]",
            "line 1: `:invoke :txn' is not a supported operation",
        ),
        (
            "[{:process 0, :type :invoke,\n:f :write, :value 1}",
            "line 2: the file ends before the `]'",
        ),
        (
            "\n{:process 0, :type :invoke,\n:f :wr",
            "line 2: the file ends inside this map",
        ),
        (
            "{:process 0, :type :invoke, :f :write, :value [1 [2]]}",
            "line 1: `[2]' is not a single value",
        ),
    ] {
        let output = output(&["check", "-"], history.as_bytes());
        let said = text(&output.stderr);
        assert!(said.contains(error), "{history}: {said}");
        assert_eq!(output.status.code(), Some(2), "{history}");
        assert!(output.stdout.is_empty(), "{history}");
    }
}

/// Histories as PowerShell and editors save them, and with the no-break spaces of a web page.
#[test]
fn files_of_other_systems_get_the_same_verdict() {
    let lines = "0 :invoke :write \"a\u{a0}b\"\n0 :ok :write \"a\u{a0}b\"\n\
                 1 :invoke :read nil\n1 :ok :read \"a\u{a0}b\"\n";
    let map = "{:process 0, :type :invoke, :f :get, :key \"a\", :value nil}\n\
               {:process 0, :type :ok, :f :get, :key \"a\", :value \"\"}\n";
    for history in [lines, map] {
        for ends in ["\n", "\r\n", "\r", " \t\n"] {
            let saved = format!("\u{feff}{}", history.replace('\n', ends));
            let spaced = saved.replace(" :", "\u{a0}:");
            let utf16 = saved.encode_utf16().flat_map(u16::to_le_bytes).collect();
            for bytes in [saved.into_bytes(), spaced.into_bytes(), utf16] {
                let output = output(&["check", "-"], &bytes);
                assert_eq!(text(&output.stdout), "standard input\tlinearizable\n");
            }
        }
    }
    // In a value, a no-break space is a sign of its own.
    let other = lines.replace("read \"a\u{a0}b", "read \"a b");
    let other = output(&["check", "-"], other.as_bytes());
    assert_eq!(text(&other.stdout), "standard input\tnot linearizable\n");
    let output = output(&["check", "-"], b"0\0 \0:\0i\0");
    let said = text(&output.stderr);
    assert!(
        said.contains("standard input: it is not UTF-8, or UTF-16 with a byte-order mark"),
        "{said}"
    );
}

/// The two events of an operation on a key-value store.
fn kv(operation: &str, key: &str, value: &str) -> String {
    ["invoke", "ok"]
        .map(|kind| {
            format!("{{:process 0, :type :{kind}, :f :{operation}, :key {key}, :value {value}}}\n")
        })
        .concat()
}

#[track_caller]
fn assert_verdict(history: &str, verdict: &str) {
    let output = output(&["check", "-"], history.as_bytes());
    assert_eq!(
        text(&output.stdout),
        format!("standard input\t{verdict}\n"),
        "{history:.400}"
    );
}

#[test]
fn values_and_keys_of_different_types_differ() {
    for (one, other) in [
        ("5", "\"5\""),
        ("5", "5.0"),
        (":a", "\":a\""),
        ("true", "\"true\""),
    ] {
        for (read, verdict) in [(one, "linearizable"), (other, "not linearizable")] {
            assert_verdict(&(kv("put", "1", one) + &kv("get", "1", read)), verdict);
            assert_verdict(&(kv("put", one, "1") + &kv("get", read, "1")), verdict);
            let register = format!(
                "0 :invoke :write {one}\n0 :ok :write {one}\n0 :invoke :read nil\n0 :ok :read {read}"
            );
            assert_verdict(&register, verdict);
        }
    }
}

#[test]
fn a_response_without_a_key_has_that_of_its_invocation() {
    for (key, verdict) in [(1, "linearizable"), (2, "not linearizable")] {
        let history = format!(
            "{{:process 0, :type :invoke, :f :write, :key 1, :value 5}}\n\
             {{:process 1, :type :invoke, :f :write, :key 2, :value 6}}\n\
             {{:process 0, :type :ok, :f :write, :value 5}}\n\
             {{:process 1, :type :ok, :f :write, :value 6}}\n\
             {{:process 0, :type :invoke, :f :read, :key {key}, :value nil}}\n\
             {{:process 0, :type :ok, :f :read, :value 5}}\n"
        );
        let ended = output(&["check", "--format", "jepsen", "-"], history.as_bytes());
        assert_eq!(text(&ended.stdout), format!("standard input\t{verdict}\n"));
    }
}

#[test]
fn appending_a_number_appends_its_digits() {
    assert_verdict(
        &(kv("append", "1", "5") + &kv("get", "1", "\"5\"")),
        "linearizable",
    );
}

#[test]
fn no_key_is_forgotten() {
    let puts: String = (0..10_002)
        .map(|key| kv("put", &key.to_string(), "1"))
        .collect();
    assert_verdict(&(puts + &kv("get", "0", "2")), "not linearizable");
}

/// Appends of the numbers below `count`, which all overlap.
fn overlapping_appends(count: usize, outcome: &str) -> String {
    let events = ["invoke", outcome].into_iter().flat_map(|kind| {
        (0..count).map(move |n| {
            format!("{{:process {n}, :type :{kind}, :f :append, :key 1, :value \"<{n}>\"}}\n")
        })
    });
    events.collect()
}

/// A history in which any order of the appends could precede the put, and there are too many to try.
pub(crate) fn undecidable_history() -> String {
    overlapping_appends(30, "ok") + &kv("put", "1", "\"right\"") + &kv("get", "1", "\"wrong\"")
}

#[test]
fn a_search_that_is_too_long_is_undecided() {
    assert_verdict(&undecidable_history(), "undecided");
}

#[test]
fn a_read_reveals_the_order_of_overlapping_and_timed_out_appends() {
    for (count, outcome) in [(100, "ok"), (2_000, "info")] {
        let value: String = (0..count).rev().map(|n| format!("<{n}>")).collect();
        for (more, verdict) in [("", "linearizable"), ("<7>", "not linearizable")] {
            let read = kv("get", "1", &format!("\"{value}{more}\""));
            assert_verdict(&(overlapping_appends(count, outcome) + &read), verdict);
        }
    }
}

#[test]
fn an_error_is_short_and_names_the_real_problem() {
    let mut cases = vec![
        (
            "{:process 3, :type :invoke, :f :acquire}".to_owned(),
            ":acquire' is not a supported",
        ),
        (kv("append", "1", "[5]"), "is not a single value"),
        (
            kv("put", "1", &format!("[{}]", "é ".repeat(9_000))),
            "is not a single value",
        ),
    ];
    for (open, close) in [
        ("[", "]"),
        ("(", ")"),
        ("#{", "}"),
        ("{:a ", "}"),
        ("#a ", ""),
    ] {
        let deep = format!("{}1{}", open.repeat(30_000), close.repeat(30_000));
        let histories = [
            kv("put", &deep, "1"),
            format!("0 :invoke :write {deep}"),
            format!("INFO jepsen.util - 0 :fail :cas {deep}"),
        ];
        cases.extend(histories.map(|history| (history, "line 1: a value is nested more than 100")));
    }
    for (history, error) in cases {
        let output = output(&["check", "-"], history.as_bytes());
        let said = text(&output.stderr);
        assert!(said.contains(error) && said.len() < 500, "{said:.500}");
        assert_eq!(output.status.code(), Some(2));
    }
}
