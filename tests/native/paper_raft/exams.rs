//! A table that is taken from a run has all that the run's nodes hold.

use glassraft_console::{BlockingConsole, current_table};
use glassraft_logs::Table;
use glassraft_raft::Settings;
use glassraft_run::Run;
use glassraft_share::TableStart;
use glassraft_world::SystemKind;
use glassraft_world::orders::Setting;

fn start(table: Table) -> Run {
    let manual = Settings::default()
        .with(Setting::Timers(false))
        .with(Setting::Sending(false));
    let text = table.to_string();
    TableStart::new(table, 1)
        .with_settings(manual)
        .run()
        .unwrap_or_else(|error| panic!("{text}: {error}"))
}

#[test]
fn nodes_that_start_from_the_table_of_a_run_are_as_in_that_run() {
    let five = "1 1 1 - -; members n1 n2 n3; n1 leads";
    for (text, lines) in [
        (
            "11 1 1 11 -; members n1 n2 n3; entry 2 is n1 n2 n3 + n3 n4 n5",
            "",
        ),
        ("112222 11222 11; n1 leads; n1 snapshot 4", ""),
        ("112222 11222 11; n1 leads; n1 snapshot 4", "replicate n3"),
        ("snapshot(110,3)3 snapshot(110,3) snapshot(100,2)", ""),
        ("1133 1133 1133 11 1; n1 leads; matchIndex 4 2 2 0", ""),
        (
            "11 11 1; n1 leads term 1; n1 commit 2; n1 lastApplied 1; n3 is candidate term 2",
            "",
        ),
        (
            "111 111 111; n1 leads; commit 3",
            "snapshot n2 through 2 crash / restart n2",
        ),
        (
            five,
            "set sending on / reconfigure n1 n4 n5 / run 2s / snapshot n4",
        ),
        (
            five,
            "set sending on / reconfigure n1 n2 n3 n4 / run 2s / snapshot n1 n2 n3 n4",
        ),
    ] {
        let mut console = BlockingConsole::with_run(start(text.parse().expect(text)));
        for line in lines.split_terminator(" / ") {
            let output = console.run_line(line).unwrap_or_default();
            assert!(output.ends_with("[exit 0]\n"), "{output}");
        }
        let taken = current_table(SystemKind::Raft, console.run().frame()).expect(text);
        let again = start(taken.to_string().parse().expect(text));
        for node in taken.nodes() {
            let [before, after] = [console.run(), &again].map(|run| {
                let real = run.real_raft_node(node).unwrap();
                let own = run.frame().node(node).unwrap();
                let members = (!real.log.is_empty()).then(|| own.configuration.clone());
                let matched = if text.contains("matchIndex") {
                    real.match_index
                } else {
                    None
                };
                (
                    real.log,
                    real.term,
                    real.vote,
                    real.commit,
                    real.applied,
                    real.snapshot,
                    matched,
                    own.role(),
                    members,
                )
            });
            assert_eq!(before, after, "{text} / {lines}: {node} in {taken}");
        }
    }
}
