//! Correct nodes are never blamed, whatever the network does and however a lab writes it down.

use std::collections::BTreeSet;

use glassraft_sample::{is_full, report, sample};
use glassraft_tests::chaos::Dice;
use glassraft_world::MessageKind;

use super::dialect::Dialect;
use super::disk::Persistent;
use super::goroutines::delay;
use super::judge;
use super::line::{Kind, Line};
use super::random_run::random_run;
use super::transcript::transcribe;

/// In very few runs, the requests do not reveal where the saved logs begin, for example because they carry hardly any
/// entries. The checker then knows the logs only from the messages, and says so.
const MAX_UNRECOGNISED_LOGS: usize = 3;

/// What the runs have contained.
#[derive(Debug, Default)]
struct Tally {
    lines: usize,
    handlers: usize,
    /// The handlers that began while another one of the same node was running.
    overlaps: usize,
    repeated_requests: usize,
    failed_calls: usize,
    crashes: usize,
    installed_snapshots: usize,
    /// The saves that have removed or replaced an entry after the snapshot.
    truncations: usize,
    applies: usize,
    /// The seeds of the runs whose saved logs were not recognised.
    unrecognised_logs: Vec<u64>,
}

impl Tally {
    fn add(&mut self, nodes: u8, lines: &[Line]) {
        let mut running = vec![0; nodes.into()];
        let mut saved = vec![None; nodes.into()];
        let mut received = BTreeSet::new();
        self.lines += lines.len();
        for line in lines {
            let open = &mut running[line.node.index()];
            match &line.kind {
                Kind::Recv { call } => {
                    self.handlers += 1;
                    self.overlaps += usize::from(*open > 0);
                    self.repeated_requests += usize::from(!received.insert(call));
                    *open += 1;
                }
                Kind::Reply { request, reply, .. } => {
                    let is_snapshot = request.kind == MessageKind::Snapshot;
                    self.installed_snapshots += usize::from(is_snapshot && !reply.reject);
                    *open -= 1;
                }
                Kind::Crash => {
                    self.crashes += 1;
                    *open = 0;
                }
                Kind::Save(state) => {
                    let before = saved[line.node.index()].replace(state);
                    self.truncations += usize::from(before.is_some_and(|it| truncates(it, state)));
                }
                Kind::Return { is_ok: false, .. } => self.failed_calls += 1,
                Kind::Apply(_) => self.applies += 1,
                _ => {}
            }
        }
    }

    fn assert_complete(&self) {
        let counts = [
            self.repeated_requests,
            self.failed_calls,
            self.crashes,
            self.installed_snapshots,
            self.truncations,
            self.applies,
        ];
        assert!(!counts.contains(&0), "{self:?}");
        // In real labs, about 3 % of the handlers overlap another.
        assert!(self.overlaps * 100 > self.handlers * 3, "{self:?}");
        assert!(
            self.unrecognised_logs.len() <= MAX_UNRECOGNISED_LOGS,
            "{self:?}"
        );
    }
}

fn truncates(before: &Persistent, after: &Persistent) -> bool {
    let mut entries = before.log.iter();
    entries.any(|entry| entry.index() > after.last_included_index && !after.log.contains(entry))
}

/// Whether a caveat only repeats what the lab does on purpose.
fn is_expected(caveat: &str, dialect: &Dialect) -> bool {
    !dialect.saves && caveat.starts_with("No node saved its state")
        || dialect.hides_no_ops && caveat.contains("as with no-op entries")
}

/// Random runs with crashes, partitions, lost and duplicated messages, snapshots and overlapping handlers show neither a
/// departure nor a violation, and not because the checker has given up on them.
#[test]
fn correct_nodes_are_never_blamed() {
    let mut tally = Tally::default();
    for seed in sample(25, 0..2_000) {
        let mut dice = Dice::new(seed);
        let run = random_run(seed, &mut dice);
        let nodes = run.setup().nodes;
        let mut lines = transcribe(&run);
        delay(&mut lines, dice.choose(&[0, 4, 20, 100]), &mut dice);
        let has_crashes = lines.iter().any(|line| line.kind == Kind::Crash);
        let dialect = Dialect::random(&mut dice, has_crashes);
        let mut verdict = judge(&dialect.write(nodes, &lines));
        verdict.caveats.retain(|it| !is_expected(it, &dialect));
        let is_about_log = |caveat: &mut String| caveat.contains("did not recognise the log");
        let unrecognised = verdict.caveats.extract_if(.., is_about_log);
        tally.unrecognised_logs.extend(unrecognised.map(|_| seed));
        assert!(
            verdict.is_clean() && verdict.caveats.is_empty(),
            "seed {seed}: {verdict:#?}\n{dialect:?}"
        );
        tally.add(nodes, &lines);
    }
    tally.assert_complete();
    if is_full() {
        report(&format!("has seen {tally:?}"));
    }
}
