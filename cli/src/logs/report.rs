//! The answers in English.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use glassraft_core::base::{NodeId, Wording};
use glassraft_core::logs::{
    Answers, Candidate, Cell, Example, Fate, Possibility, Reading, Row, Survival, Table, Verdict,
    Violation,
};
use glassraft_core::scene::Repair;
use glassraft_logs::{Names, configuration_text};

use super::storyboard::{self, listed, with_votes};
use crate::output;

const INDENT: &str = "  ";

/// How the table was read, and the three answers.
pub(super) fn report(reading: &Reading, answers: &Answers) -> String {
    let table = reading.table();
    let mut report = Report {
        table,
        names: Names::default(),
        text: format!("The table was read as `{table}'.\n\n"),
    };
    report.grid(reading, answers.possible());
    report.paragraphs(reading.remarks());
    // So far, the text has said which number each label has.
    report.names = Names::of(reading.labels());
    report.heading("Can Raft reach these logs?");
    report.possibility(answers);
    if !answers.candidates().is_empty() {
        report.heading("Who can become leader?");
        for candidate in answers.candidates() {
            report.wrapped(INDENT, &chances(table, candidate));
        }
        report.paragraphs(answers.elections());
    }
    if let Some(survival) = answers.survival() {
        report.heading("Which entries survive?");
        report.survival(survival);
        report.commit(answers);
    }
    report.section("Whose acknowledgements count?", answers.acknowledgements());
    report.section("What may the nodes apply?", answers.applications());
    if answers.survival().is_some() {
        report.repairs();
    }
    let reasons = table.ranking_reasons();
    if !reasons.is_empty() {
        report.section(
            "How up-to-date are the logs?",
            &[vec![table.ranking_line().into()], reasons].concat(),
        );
    }
    report.text
}

struct Report<'a> {
    table: &'a Table,
    names: Names,
    text: String,
}

impl Report<'_> {
    fn heading(&mut self, heading: &str) {
        self.text += &format!("\n{}\n", self.names.apply(heading));
    }

    /// Writes nothing if there is no sentence.
    fn section(&mut self, heading: &str, sentences: &[Wording]) {
        if !sentences.is_empty() {
            self.heading(heading);
        }
        for sentence in sentences {
            self.wrapped(INDENT, &sentence.to_string());
        }
    }

    fn line(&mut self, line: &str) {
        self.text += format!("{INDENT}{line}").trim_end();
        self.text.push('\n');
    }

    /// Writes a text whose first line begins with `start`, and aligns the other lines with it.
    fn wrapped(&mut self, start: &str, text: &str) {
        self.text += &output::wrapped(start, &self.names.apply(text));
    }

    fn paragraphs(&mut self, paragraphs: &[impl ToString]) {
        for paragraph in paragraphs {
            self.line("");
            self.wrapped(INDENT, &paragraph.to_string());
        }
    }

    /// The table with its indexes, where the cells of a violation are in brackets.
    fn grid(&mut self, reading: &Reading, possibility: &Possibility) {
        let table = self.table;
        let marked = match possibility {
            Possibility::No(violation) => violation.cells(),
            _ => &[],
        };
        let longest = table.rows().iter().filter_map(Row::log).map(<[_]>::len);
        let columns = longest.max().unwrap_or(0).max(1) as u64;
        let end = table.first_index() + columns;
        let is_stated = |cell| table.term_at(cell).is_some() && !table.is_guessed(cell);
        let indexes = (table.first_index()..end).filter(|&index| {
            index + 1 == end || table.nodes().any(|node| is_stated(Cell { node, index }))
        });
        let digits = table.highest_term().max(end - 1).to_string().len();
        let plain = |text: String| format!(" {text:>digits$} ");
        let header = indexes.clone().map(|index| plain(index.to_string()));
        let mut rows = vec![("index".to_owned(), header.collect::<String>())];
        for (node, row) in table.nodes().zip(table.rows()) {
            let cells = indexes.clone().filter_map(|index| {
                let cell = Cell { node, index };
                let term = table.term_at(cell)?;
                Some(if marked.contains(&cell) {
                    format!("[{term:>digits$}]")
                } else if table.is_guessed(cell) {
                    plain(".".to_owned())
                } else if table.configuration_at(cell).is_some() {
                    format!(" {term:>digits$}*")
                } else {
                    plain(term.to_string())
                })
            });
            let log = match row.log() {
                None => plain("?".to_owned()),
                Some([]) => plain("-".to_owned()),
                Some(_) => cells.collect(),
            };
            let label = match reading.labels().get(node.index()) {
                Some(Some(own)) if *own != node.to_string() => {
                    format!("{node} ({own})")
                }
                _ => node.to_string(),
            };
            rows.push((label, log));
        }
        let lengths = rows.iter().map(|(label, _)| label.chars().count());
        let width = lengths.max().unwrap_or(0);
        let full = rows[0].1.len();
        let notes = [String::new()]
            .into_iter()
            .chain(table.nodes().map(|node| note(table, node)));
        for ((label, log), note) in rows.iter().zip(notes) {
            self.line(&format!("{label:width$} {log:full$} {note}"));
        }
        if rows.iter().any(|(_, log)| log.contains('*')) {
            self.paragraphs(&["A star marks a configuration entry."]);
        }
    }

    fn possibility(&mut self, answers: &Answers) {
        let answer = match answers.possible() {
            Possibility::Yes(history) => match history.unshown_terms() {
                [] => "Yes.".to_owned(),
                [term] => format!(
                    "Yes, but the history needs a leader in term {term}, which the table does not show."
                ),
                terms => format!(
                    "Yes, but the history needs leaders in terms {}, which the table does not show.",
                    listed(&terms.iter().map(u64::to_string).collect::<Vec<_>>())
                ),
            },
            Possibility::No(violation) => refutation(violation),
            Possibility::Undecided { .. } => "No history was found.".to_owned(),
        };
        self.wrapped(INDENT, &answer);
        self.paragraphs(&answers.caveats());
        self.paragraphs(answers.assumptions());
        if let Possibility::Yes(history) = answers.possible() {
            self.example("This history leads to them", history.example());
        }
    }

    fn example(&mut self, title: &str, example: &Example) {
        let steps = storyboard::steps(example);
        if steps.is_empty() {
            return;
        }
        let first_index = self.table.first_index();
        let from = match first_index {
            1 => String::new(),
            _ => format!(" (the logs are shown from index {first_index})"),
        };
        self.paragraphs(&[format!("{title}{from}:")]);
        for (number, step) in (1..).zip(&steps) {
            self.wrapped(&format!("{INDENT}({number}) "), &step.caption);
        }
        self.line("");
        for line in storyboard::panels(example, &steps, first_index, &self.names) {
            self.line(&line);
        }
    }

    fn commit(&mut self, answers: &Answers) {
        let Some(found) = answers.committable() else {
            return;
        };
        self.heading(&format!(
            "What may {} commit with these replicas?",
            found.leader
        ));
        let first = self.table.first_index();
        self.line(&match found.index {
            None => "None of these entries.".to_owned(),
            Some(last) if last == first => format!("Entry {first}."),
            Some(last) if last == first + 1 => format!("Entries {first} and {last}."),
            Some(last) => format!("Entries {first} to {last}."),
        });
        self.paragraphs(found.reason().as_slice());
    }

    fn repairs(&mut self) {
        let [repairs, fast] = [false, true].map(|is_fast| Repair::all(self.table, is_fast));
        let Some(first) = repairs.first() else {
            return;
        };
        self.heading(&format!(
            "How does {} repair the other logs?",
            first.leader()
        ));
        self.line("Each pair is the prevLogIndex and prevLogTerm of a request.");
        let entry = |(index, term): &(u64, u64)| format!("({index},{term})");
        self.paragraphs(&Vec::from_iter(repairs.iter().zip(&fast).map(|(plain, other)| {
            let (node, accepted, log) = (plain.follower(), entry(&plain.accepted()), plain.log());
            if let Some(story) = plain.snapshot_story() {
                return story.to_string();
            }
            match plain.refused() {
                [] => format!("{node} accepts {accepted} and ends with {log}."),
                refused => format!(
                    "{node} refuses {}, accepts {accepted} and ends with {log}. Its nextIndex goes {}, or {} with the fast back-up.",
                    listed(&Vec::from_iter(refused.iter().map(entry))),
                    plain.next_indexes(),
                    other.next_indexes()
                ),
            }
        })));
    }

    fn survival(&mut self, survival: &Survival) {
        for caveat in survival.caveats() {
            self.wrapped(INDENT, &caveat.to_string());
        }
        let are_known = self.table.rows().iter().all(|row| row.log().is_some());
        let whatever = if are_known {
            ""
        } else {
            ", whatever the unknown logs hold"
        };
        self.paragraphs(&[match survival.safe_prefix() {
            0 if survival.is_exact() => "No entry is certain to survive.".to_owned(),
            0 => "The known logs do not show that any entry is certain to survive.".to_owned(),
            1 => format!("Entry 1 is certain to survive{whatever}."),
            2 => format!("Entries 1 and 2 are certain to survive{whatever}."),
            last => format!("Entries 1 to {last} are certain to survive{whatever}."),
        }]);
        let entries = entries(self.table);
        let with_fate = |fate: Fate| {
            let all = entries.iter();
            all.filter(move |(_, cells)| survival.fate(cells[0]) == Some(fate))
        };
        for (fate, sentence) in [
            (Fate::Depends, "The next leaders decide the fate of"),
            (
                Fate::Unknown,
                if are_known {
                    "This leaves open the fate of"
                } else {
                    "Since some logs are unknown, this leaves open the fate of"
                },
            ),
            (Fate::Doomed, "No future leader can keep"),
        ] {
            let found: Vec<(u64, u64)> = with_fate(fate).map(|(entry, _)| *entry).collect();
            if !found.is_empty() {
                self.wrapped(INDENT, &format!("{sentence} {}.", ranges(&found)));
            }
        }
        // The entry with the most replicas is the one whose loss surprises most.
        let widest = |fate| with_fate(fate).min_by_key(|(_, cells)| Reverse(cells.len()));
        let Some((&entry, cells)) = widest(Fate::Depends).or_else(|| widest(Fate::Doomed)) else {
            return;
        };
        let name = ranges(&[entry]);
        if let Some(loss) = survival.example_of_loss(cells[0]) {
            self.example(&format!("This is how {name} can be lost"), &loss);
        }
        if let Some(rescue) = survival.example_of_survival(cells[0]) {
            self.example(&format!("This is how {name} can be committed"), &rescue);
        }
    }
}

/// The configuration and the snapshot of a node, in a table that has such things.
fn note(table: &Table, node: NodeId) -> String {
    let configuration = table
        .configuration_of(node)
        .filter(|_| table.has_membership());
    let snapshot = table
        .row(node)
        .map(Row::snapshot)
        .filter(|&index| index > 0);
    let parts = [
        configuration.as_ref().map(configuration_text),
        snapshot.map(|index| format!("snapshot up to {index}")),
    ];
    Vec::from_iter(parts.into_iter().flatten()).join(", ")
}

fn refutation(violation: &Violation) -> String {
    let property = violation.property();
    let cells = match violation.cells().len() {
        0 => "",
        1 => " The entry in brackets above shows the violation.",
        _ => " The entries in brackets above show the violation.",
    };
    format!(
        "No. {violation}{cells} The violated property is {} (§{} of the paper). {}",
        property.name(),
        property.section(),
        property.rule()
    )
}

/// Whether a node can win, and why.
fn chances(table: &Table, candidate: &Candidate) -> String {
    if let Some(reason) = candidate.reason() {
        return reason.to_string();
    }
    let (node, voters) = (candidate.node(), candidate.voters());
    let row = table.row(node);
    let known = Wording::from(voters);
    let once_up = if row.is_some_and(Row::is_down) {
        " once it has restarted"
    } else {
        ""
    };
    match (candidate.can_win(), voters) {
        (Verdict::Yes, _) if voters.len() >= table.rows().len() / 2 => {
            format!("{node} can win{once_up}, {}.", with_votes(voters))
        }
        (Verdict::Yes, _) => format!(
            "{node} can win, but it needs more than {}.",
            own_and(voters)
        ),
        (Verdict::No, _) if row.is_some_and(Row::is_down) => {
            format!("{node} is down and cannot win.")
        }
        (Verdict::No, []) => {
            format!("{node} cannot win, because it cannot count on any other node's vote.")
        }
        (Verdict::No, _) => format!(
            "{node} cannot win, because it can count only on {}.",
            own_and(voters)
        ),
        (Verdict::Unknown, []) => format!("Whether {node} can win may depend on the unknown logs."),
        (Verdict::Unknown, _) => {
            format!(
                "Whether {node} can win may depend on the unknown logs, although {known} would vote for it."
            )
        }
    }
}

fn own_and(voters: &[NodeId]) -> String {
    match voters {
        [] => "its own vote".to_owned(),
        [voter] => format!("its own vote and that of {voter}"),
        _ => format!("its own vote and those of {}", Wording::from(voters)),
    }
}

/// The cells of each entry, by its term and index.
fn entries(table: &Table) -> BTreeMap<(u64, u64), Vec<Cell>> {
    let mut entries: BTreeMap<_, Vec<Cell>> = BTreeMap::new();
    for (node, row) in table.nodes().zip(table.rows()) {
        for (index, term) in (table.first_index()..).zip(row.log().unwrap_or_default()) {
            let cell = Cell { node, index };
            if !table.is_guessed(cell) {
                entries.entry((*term, index)).or_default().push(cell);
            }
        }
    }
    entries
}

/// Names entries that are sorted by term and index: `entry 3 of term 1 and entries 3 to 6 of term 2`.
fn ranges(entries: &[(u64, u64)]) -> String {
    let runs = entries.chunk_by(|one, next| (one.0, one.1 + 1) == *next);
    let names = runs.map(|run| match (run[0], run[run.len() - 1].1) {
        ((term, first), last) if first == last => format!("entry {first} of term {term}"),
        ((term, first), last) => format!("entries {first} to {last} of term {term}"),
    });
    listed(&names.collect::<Vec<_>>())
}
