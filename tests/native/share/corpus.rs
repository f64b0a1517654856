//! Links and files of earlier versions can still be opened, and give the same traces.
//!
//! Each `.link` of `corpus/` holds a link, the behaviour it was made for, how many events its
//! run has, and the hash of the run. A `.json` beside it is a scenario or a session of the same
//! recording. With the first change of behaviour after a release, keep the released corpus in a folder of its
//! own, as in `fourth/`, and raise `Behaviour::PRESENT`. Then, and for new files,
//! `GLASSRAFT_ACCEPT=1 cargo test --workspace --test native share::corpus` writes the
//! corpus. `refused.txt` holds invalid texts, each with its error.
//!
//! `first/` to `thirteenth/` are the corpora of behaviours 1 to 13. They never change.

use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

use glassraft_base::{Behaviour, BrokenRule};
use glassraft_console::BlockingConsole;
use glassraft_run::{BranchUpdate, Branches, Recording, Run, SavedBranches, TraceHash};
use glassraft_sample::sample_size;
use glassraft_share::{Scenario, Start, TableStart, scenario, session};
use glassraft_tests::{Lab, forge, n, printed, recordings, trace_hash};
use glassraft_world::{LatencyShape, Setup, SystemKind};
use serde_json::Value;

use super::samples;

/// The time that a run continues after its last action, in µs.
const AFTER_US: u64 = 5_000_000;

/// Files written by hand or by an earlier version. This version would write different text.
const FOREIGN: [&str; 2] = ["by-hand", "first-session"];

/// The folders of behaviours that are still simulated.
const EXACT: [(&str, Behaviour); 12] = [
    ("", Behaviour::PRESENT),
    ("thirteenth", Behaviour(13)),
    ("twelfth", Behaviour(12)),
    ("eleventh", Behaviour(11)),
    ("tenth", Behaviour(10)),
    ("ninth", Behaviour(9)),
    ("eighth", Behaviour(8)),
    ("seventh", Behaviour(7)),
    ("sixth", Behaviour(6)),
    ("fifth", Behaviour(5)),
    ("fourth", Behaviour(4)),
    ("third", Behaviour(3)),
];

/// The folders of earlier behaviours. At least so many of their links give the trace that they gave.
const EARLIER: [(&str, usize); 2] = [("first", 9), ("second", 14)];

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("native/share/corpus")
}

/// The recordings of the corpus.
fn recordings() -> Vec<(&'static str, Recording)> {
    let nothing = |setup, seed| Recording {
        setup,
        seed,
        actions: Vec::new(),
    };
    let mut setup = Setup {
        nodes: 3,
        ..Setup::default()
    };
    setup.network.latency.shape = LatencyShape::LongTail;
    setup.options.pre_vote = true;
    setup.options.tick_us = 50_000;
    let five = Setup::default();
    vec![
        ("short", nothing(five, 42)),
        ("setup", nothing(setup, u64::MAX)),
        (
            "lecture",
            recordings::lecture_with_run(3, 40).1.recording().clone(),
        ),
        ("recovery", recovery()),
    ]
}

/// All rules are broken.
fn modified() -> Recording {
    let mut setup = Setup::default();
    setup.options.broken_rules = BrokenRule::ALL.into_iter().collect();
    Recording {
        setup,
        seed: 7,
        actions: Vec::new(),
    }
}

/// Options that files leave out while they have their defaults.
fn options_of_etcd() -> Recording {
    let mut setup = Setup::default();
    setup.options.strict_reconfig_check = false;
    setup.options.progress_notify_us = 1_000_000;
    Recording {
        setup,
        seed: 7,
        actions: Vec::new(),
    }
}

/// Two of three nodes form a new cluster with another token. Then the third node joins them.
fn recovery() -> Recording {
    const TWO: &str = "--initial-cluster n1=http://n1:2380,n2=http://n2:2380";
    let mut lab = Lab::with_leader(3, 12);
    for line in [
        "etcdctl put /a 1".to_owned(),
        "etcdctl lease grant 60".to_owned(),
        "etcdctl snapshot save backup.db".to_owned(),
        "etcdctl put /a 2".to_owned(),
        "kill n1 n2".to_owned(),
        "wipe n1 n2".to_owned(),
        format!("{RESTORE} n1 {TWO} --initial-advertise-peer-urls http://n1:2380"),
        format!("{RESTORE} n2 {TWO} --initial-advertise-peer-urls http://n2:2380"),
        "restart n1 n2".to_owned(),
        "run 5s".to_owned(),
        "etcdctl put /a 3".to_owned(),
        "kill all".to_owned(),
        "restore backup.db".to_owned(),
        "restart all".to_owned(),
        "run 5s".to_owned(),
    ] {
        let entry = lab.type_line(n(1), &line);
        assert_eq!(entry.exit, Some(0), "{line}: {}", printed(&entry));
    }
    lab.run.recording().clone()
}

/// A watch and a lock move from a crashed member to the next, and the watch then leaves a paused one.
fn several_endpoints() -> Recording {
    let mut console = BlockingConsole::new(Setup::default(), 7).unwrap();
    for line in [
        "etcdctl --endpoints n1,n2,n3 --user root:example --keepalive-timeout 1s watch /a &",
        "etcdctl --endpoints n1,n4 lock door &",
        "sleep 2; kill n1; sleep 4; pause n2; sleep 12",
        "etcdctl --endpoints n1,n2,n3 put /a 1",
    ] {
        let output = console.run_line(line).unwrap();
        assert!(output.ends_with("[exit 0]\n"), "{output}");
    }
    console.run().recording().clone()
}

/// The paper's Raft starts from a table, and gets every kind of order.
fn paper_raft() -> Recording {
    let table = "124 12 12 1 13; n1 leads term 4; n5 is down; commit 1";
    let start = TableStart::new(table.parse().unwrap(), 7);
    let mut console = BlockingConsole::with_run(start.run().unwrap());
    for line in [
        "set manual on no-op on fast-back-up on max-entries 1",
        "replicate n2 through 2",
        "replicate n3 once",
        "hand n4 AppendEntries from n1 term 4 prevLogIndex 1 prevLogTerm 1 entries 24",
        "hand n3 RequestVote from n2 term 5 lastLogIndex 1 lastLogTerm 1",
        "stand n4 term 7 asks n2 n3",
        "propose n4 2",
        "set manual off",
        "put city Oslo",
    ] {
        let output = console.run_line(line).unwrap();
        assert!(output.ends_with("[exit 0]\n"), "{output}");
    }
    console.run().recording().clone()
}

const RESTORE: &str = "etcdctl snapshot restore backup.db --initial-cluster-token again --name";

/// The number of events of a recording's run, and its hash.
fn trace(recording: &Recording) -> String {
    let mut run = Run::replay(recording).expect("the corpus can be played");
    run.advance(run.now() + AFTER_US);
    let mut hash = TraceHash::new();
    assert!(hash.update(run.trace()), "the whole run is hashed");
    format!("{} events {hash}", hash.events())
}

/// The corpus files that this version writes.
fn files() -> Vec<(&'static str, String)> {
    let scenarios = [
        ("faults", samples::faults()),
        ("cluster", samples::cluster()),
        ("requests", samples::requests()),
        ("streams", samples::streams()),
        ("external", samples::external()),
        ("modified", modified()),
        ("options", options_of_etcd()),
        (
            "redis",
            samples::programs(SystemKind::Redis, "redis-cli -p 6380", "SET city Oslo"),
        ),
        (
            "zookeeper",
            samples::programs(SystemKind::ZooKeeper, "zkCli.sh", "create /city Oslo"),
        ),
        (
            "consul",
            samples::programs(SystemKind::Consul, "consul lock city sleep 60", "nothing"),
        ),
        ("raft", paper_raft()),
        ("endpoints", several_endpoints()),
        ("maelstrom", samples::outputs()),
        ("lin-kv", samples::lin_kv()),
        ("exercises", samples::exercises()),
        ("auth-status", samples::auth_status()),
    ]
    .map(|(name, recording)| {
        let scenario = Scenario {
            title: Some(name.to_owned()),
            description: Some("As \"this\" version\nwrites it".to_owned()),
            recording,
        };
        (name, written(&scenario))
    });
    let mut session = String::new();
    session::write(&mut session, &samples::session()).expect("a string takes all");
    scenarios
        .into_iter()
        .chain([("session", session)])
        .collect()
}

fn written(scenario: &Scenario) -> String {
    let mut text = String::new();
    scenario::write(&mut text, scenario).expect("a string takes all");
    text
}

fn accept() {
    fs::create_dir_all(folder()).expect("a folder can be made");
    for (name, text) in files() {
        let path = folder().join(name).with_extension("json");
        fs::write(path, text).expect("a file can be written");
    }
    let recordings = recordings()
        .into_iter()
        .map(|(name, recording)| (name.to_owned(), recording));
    let files = corpus("", "json").into_iter().map(|(name, text)| {
        let recording = glassraft_share::read(&text);
        (name, recording.expect("the corpus can be read"))
    });
    for (name, recording) in recordings.chain(files) {
        let link = glassraft_share::link::encode(&recording).expect("it fits a link");
        let mut file = format!("{link}\n");
        let behaviour = Behaviour::PRESENT;
        let _infallible = writeln!(file, "behaviour {behaviour}\n{}", trace(&recording));
        fs::write(folder().join(name).with_extension("link"), file).expect("a file can be written");
    }
}

/// The corpus files with this extension in a folder, with their names.
fn corpus(subfolder: &str, extension: &str) -> Vec<(String, String)> {
    let mut files = Vec::new();
    for path in glassraft_sources::entries(&folder().join(subfolder)).expect("the corpus is there")
    {
        if path.extension().is_some_and(|found| found == extension) {
            let name = path.file_stem().expect("a file has a name");
            let text = fs::read_to_string(&path).expect("the corpus can be read");
            files.push((name.to_string_lossy().into_owned(), text));
        }
    }
    files
}

#[test]
fn an_old_link_gives_the_trace_that_it_gave() {
    if std::env::var_os("GLASSRAFT_ACCEPT").is_some() {
        accept();
    }
    for (folder, behaviour) in EXACT {
        let links = corpus(folder, "link");
        for (name, file) in &links {
            let mut lines = file.lines();
            let link = lines.next();
            let recorded = lines.next();
            let wanted = lines.next();
            assert_eq!(recorded, Some(&*format!("behaviour {behaviour}")), "{name}");
            let read = glassraft_share::read(link.expect("a link"));
            let recording = read.unwrap_or_else(|error| panic!("{name}: {error}"));
            let found = trace(&recording);
            assert_eq!(
                Some(found.as_str()),
                wanted,
                "{folder}/{name}: the run takes another course"
            );
        }
        assert!(links.len() >= 18, "{folder}: {} links", links.len());
    }
}

/// A short link does not say under which behaviour it was made. It shows the same all the same, except for an only voter,
/// which leads a moment later since behaviour 4: when its vote is on its disk.
#[test]
fn a_short_link_shows_what_it_showed() {
    let runs = sample_size(4, 20);
    for system in [
        SystemKind::Etcd,
        SystemKind::Redis,
        SystemKind::ZooKeeper,
        SystemKind::Consul,
    ] {
        for seed in 0..runs {
            let start = Start {
                nodes: 2 + u8::try_from(seed % 4).expect("it is small"),
                seed,
                ..Start::of_system(system)
            };
            let traces = [Behaviour(3), Behaviour::PRESENT].map(|behaviour| {
                let setup = start.setup().expect("the numbers of nodes are valid");
                let setup = Setup { behaviour, ..setup };
                let mut run = Run::new(setup, seed).expect("the setup is valid");
                run.advance(60_000_000);
                trace_hash(&run).to_string()
            });
            assert_eq!(traces[0], traces[1], "{}", start.to_fragment());
        }
    }
}

/// All links of earlier behaviours open. Those that take another course say that they may.
#[test]
fn a_link_of_an_earlier_behaviour_gives_its_trace_or_says_that_it_may_differ() {
    for (folder, wanted) in EARLIER {
        let equal = equal_traces(folder);
        assert!(equal >= wanted, "{folder}: {equal}");
    }
}

/// How many links of a folder give the trace that they gave.
fn equal_traces(folder: &str) -> usize {
    let mut equal = 0;
    for (name, file) in corpus(folder, "link") {
        let mut lines = file.lines();
        let link = lines.next().expect("a link");
        let wanted = lines.nth(1);
        let session =
            glassraft_share::read_session(link).unwrap_or_else(|error| panic!("{name}: {error}"));
        let recording = session.branches.recording();
        let played = Run::replay_from(&recording, session.may_differ())
            .unwrap_or_else(|error| panic!("{name}: {error}"));
        // What was played is a recording of this version.
        let found = trace(played.recording());
        if Some(found.as_str()) == wanted {
            equal += 1;
        } else {
            assert!(session.may_differ(), "{name}: it takes another course");
        }
    }
    equal
}

/// All files of earlier behaviours open with all their branches, and stay what they are when they are saved again.
#[test]
fn a_file_of_an_earlier_behaviour_opens_whole() {
    let folders = ["first", "second", "third", "fourth"];
    let files = folders.map(|folder| corpus(folder, "json")).concat();
    for (name, text) in &files {
        let session =
            glassraft_share::read_session(text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let mut again = String::new();
        session::write(&mut again, &session).expect("a string takes all");
        let again = session::read(&again).expect("it can be read");
        assert_eq!(again.may_differ(), session.may_differ(), "{name}");
        let saved = session.branches.clone();
        let updated = if saved.setup.behaviour > Behaviour::FIRST_EXACT {
            saved
        } else {
            let mut update = BranchUpdate::new(saved).expect("the branches are consistent");
            let updated = update
                .advance(|| false)
                .unwrap_or_else(|error| panic!("{name}: {error}"));
            updated.expect("it has come to the end")
        };
        let count = |branches: &SavedBranches| -> usize {
            branches
                .branches
                .iter()
                .map(|branch| branch.actions.len())
                .sum()
        };
        assert_eq!(
            count(&updated),
            count(&session.branches),
            "{name}: no action is lost"
        );
        let mut replay = updated.replay().expect("the branches are consistent");
        replay
            .advance(|| false)
            .unwrap_or_else(|error| panic!("{name}: {error}"));
        let run = replay.into_run().expect("it has come to the end");
        Branches::from_saved(&updated, run).unwrap_or_else(|error| panic!("{name}: {error}"));
    }
    assert!(files.len() >= 24, "{} files", files.len());
}

/// The uncompressed bytes of a link. A short link has none, and is returned itself.
fn opened(link: &str) -> Vec<u8> {
    forge::open(link).unwrap_or_else(|| link.into())
}

/// An old link or file is decoded and encoded again, with the same result. A file and its link
/// contain the same recording.
#[test]
fn written_texts_do_not_change() {
    let links = corpus("", "link");
    let read = |text: &str| glassraft_share::read(text).expect("the corpus can be read");
    for (name, file) in &links {
        let link = file.lines().next().expect("a link");
        let again = glassraft_share::link::encode(&read(link)).expect("it fits a link");
        assert!(opened(&again) == opened(link), "{name}: {again}");
    }
    let files = corpus("", "json");
    for (name, text) in &files {
        let link = links
            .iter()
            .find(|(link, _)| link == name)
            .and_then(|(_, file)| file.lines().next());
        assert!(read(text) == read(link.expect("a link")), "{name}");
        if FOREIGN.contains(&name.as_str()) {
            continue;
        }
        let mut again = String::new();
        if text.contains("glassraft_session") {
            let session = session::read(text).expect("it was read before");
            session::write(&mut again, &session).expect("a string takes all");
        } else {
            again = written(&scenario::read(text).expect("it was read before"));
        }
        assert_eq!(again, *text, "{name}");
    }
    assert!(files.len() >= 7, "{} files", files.len());
}

/// The names of all fields and enum values in a schema.
fn names(schema: &Value, found: &mut Vec<String>) {
    match schema {
        Value::Object(members) => {
            for (keyword, inner) in members {
                match (keyword.as_str(), inner) {
                    ("properties", Value::Object(fields)) => found.extend(fields.keys().cloned()),
                    ("enum", Value::Array(values)) => {
                        let names = values.iter().filter_map(Value::as_str);
                        found.extend(names.map(str::to_owned));
                    }
                    _ => {}
                }
                names(inner, found);
            }
        }
        Value::Array(list) => list.iter().for_each(|inner| names(inner, found)),
        _ => {}
    }
}

#[test]
fn the_corpus_holds_all_that_a_file_may_say() {
    let schema = include_str!("../../../docs/scenario.schema.json");
    let schema = serde_json::from_str(schema).expect("the schema is JSON");
    let files: String = corpus("", "json")
        .into_iter()
        .map(|(_, text)| text)
        .collect();
    let mut wanted = Vec::new();
    names(&schema, &mut wanted);
    wanted.retain(|name| !files.contains(&format!("\"{name}\"")));
    assert!(wanted.is_empty(), "not in the corpus: {wanted:?}");
}

/// Invalid texts give the errors in `refused.txt`. There each text is followed by a line with
/// `! ` and its error; an empty line separates the cases.
#[test]
fn refused_texts_have_an_error() {
    let path = folder().with_file_name("refused.txt");
    let file = fs::read_to_string(&path).expect("the corpus can be read");
    let mut found = Vec::new();
    for case in file.trim_end().split("\n\n") {
        let lines = case.lines().take_while(|line| !line.starts_with("! "));
        let text = lines.collect::<Vec<_>>().join("\n");
        let error = glassraft_share::read_session(&text).expect_err(&text);
        found.push(format!("{text}\n! {error}\n"));
    }
    let text_found = found.join("\n");
    if std::env::var_os("GLASSRAFT_ACCEPT").is_some() {
        fs::write(&path, &text_found).expect("a file can be written");
        return;
    }
    for (line, wanted) in text_found.lines().zip(file.lines()) {
        assert_eq!(line, wanted);
    }
}
