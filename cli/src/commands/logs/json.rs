//! The answers as one line of JSON.

use glassraft_base::NodeId;
use glassraft_lessons::lesson::{Beat, ExampleScript};
use glassraft_logs::{Answers, Candidate, Cell, Example, Possibility, Reading, Survival, Verdict};
use serde::Serialize;

/// The answers about a table. The last two are `null` for an impossible table, because they presuppose a real cluster.
#[derive(Serialize)]
struct Report {
    /// Whether the table can arise. `None` if no history was found, although no property is violated.
    possible: Option<bool>,
    can_win: Option<Vec<u8>>,
    safe_prefix: Option<u64>,
    /// The nodes that win or lose depending on the unknown logs.
    may_win: Option<Vec<u8>>,
    /// Whether the safe prefix is exact. With unknown logs, it is only a lower bound.
    safe_prefix_is_exact: Option<bool>,
    table: String,
    /// What the text calls each node, if it has labels.
    #[serde(skip_serializing_if = "Option::is_none")]
    labels: Option<Vec<Option<String>>>,
    remarks: Vec<String>,
    /// All readings of an ambiguous text.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    readings: Vec<String>,
    assumptions: Vec<String>,
    caveats: Vec<String>,
    /// The last index that the leader may commit, or 0.
    may_commit: Option<u64>,
    /// The console lines that play the history on new nodes in manual mode.
    #[serde(skip_serializing_if = "Option::is_none")]
    script: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    violation: Option<Violation>,
    #[serde(skip_serializing_if = "Option::is_none")]
    unshown_terms: Option<Vec<u64>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    history: Option<Vec<Round>>,
    /// The nodes with known logs, the most up-to-date first, and ties together.
    ranking: Vec<Vec<u8>>,
    /// What each node needs in an election, if the table has configurations.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    majorities: Vec<Needs>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    elections: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    acknowledgements: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    applications: Vec<String>,
}

#[derive(Serialize)]
struct Needs {
    node: u8,
    may_stand: bool,
    /// The majorities that the node needs. A joint configuration has two, the old one first.
    needs: Vec<Majority>,
}

#[derive(Serialize)]
struct Majority {
    members: Vec<u8>,
    needed: usize,
    votes: Vec<u8>,
}

fn node_numbers(nodes: &[NodeId]) -> Vec<u8> {
    nodes.iter().map(|node| node.number()).collect()
}

fn needs(candidate: &Candidate) -> Needs {
    let all = candidate.majorities().iter().map(|majority| Majority {
        members: node_numbers(&majority.members),
        needed: majority.needed(),
        votes: node_numbers(&majority.present),
    });
    Needs {
        node: candidate.node().number(),
        may_stand: candidate.may_stand(),
        needs: all.collect(),
    }
}

#[derive(Serialize)]
struct Violation {
    property: &'static str,
    reason: String,
    cells: Vec<Place>,
}

#[derive(Serialize)]
struct Place {
    node: u8,
    index: u64,
}

#[derive(Serialize)]
struct Round {
    term: u64,
    leader: u8,
    voters: Vec<u8>,
    appends: u64,
    /// The logs at the end of the round, from index 1.
    logs: Vec<Vec<u64>>,
}

pub(super) fn json(reading: &Reading, answers: &Answers) -> String {
    let (possible, history, violation) = match answers.possible() {
        Possibility::Yes(history) => (Some(true), Some(history), None),
        Possibility::No(violation) => (Some(false), None, Some(violation)),
        Possibility::Undecided { .. } => (None, None, None),
    };
    let with_verdict = |verdict: Verdict| {
        let all = answers.candidates().iter();
        let found = all.filter(|candidate| candidate.can_win() == verdict);
        let numbers = found.map(|candidate| candidate.node().number());
        violation.is_none().then(|| numbers.collect())
    };
    let report = Report {
        possible,
        can_win: with_verdict(Verdict::Yes),
        safe_prefix: answers.survival().map(Survival::safe_prefix),
        may_win: with_verdict(Verdict::Unknown),
        safe_prefix_is_exact: answers.survival().map(Survival::is_exact),
        table: reading.table().to_string(),
        labels: Some(reading.labels().to_vec()).filter(|all| all.iter().any(Option::is_some)),
        remarks: texts(reading.remarks()),
        readings: reading.choices(),
        assumptions: texts(answers.assumptions()),
        caveats: texts(
            &[
                answers.caveats(),
                answers
                    .survival()
                    .map(Survival::caveats)
                    .unwrap_or_default(),
            ]
            .concat(),
        ),
        may_commit: answers.committable().map(|found| found.index.unwrap_or(0)),
        script: history.map(|found| {
            let members = reading.table().members().map(|nodes| {
                format!(
                    "set members {}\n",
                    Vec::from_iter(nodes.iter().map(NodeId::to_string)).join(" ")
                )
            });
            members
                .into_iter()
                .chain(
                    ExampleScript::of(found.example())
                        .beats()
                        .iter()
                        .map(Beat::lines),
                )
                .collect()
        }),
        violation: violation.map(|found| Violation {
            property: found.property().key(),
            reason: found.to_string(),
            cells: found.cells().iter().map(place).collect(),
        }),
        unshown_terms: history.map(|found| found.unshown_terms().to_vec()),
        history: history.map(|found| rounds(found.example())),
        ranking: reading
            .table()
            .ranking()
            .iter()
            .map(|tied| node_numbers(tied))
            .collect(),
        majorities: if reading.table().has_membership() {
            answers.candidates().iter().map(needs).collect()
        } else {
            Vec::new()
        },
        elections: texts(answers.elections()),
        acknowledgements: texts(answers.acknowledgements()),
        applications: texts(answers.applications()),
    };
    serde_json::to_string(&report).expect("numbers and texts can be written") + "\n"
}

fn texts(all: &[impl ToString]) -> Vec<String> {
    all.iter().map(ToString::to_string).collect()
}

fn place(cell: &Cell) -> Place {
    Place {
        node: cell.node.number(),
        index: cell.index,
    }
}

fn rounds(example: &Example) -> Vec<Round> {
    let rounds = example.rounds().iter().map(|round| Round {
        term: round.term(),
        leader: round.leader().number(),
        voters: round.voters().iter().copied().map(NodeId::number).collect(),
        appends: round.appends(),
        logs: round.logs_after().to_vec(),
    });
    rounds.collect()
}
