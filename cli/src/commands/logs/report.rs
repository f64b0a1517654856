//! Lays out the report about a table in English.

use glassraft_base::{NodeId, Wording};
use glassraft_lessons::what_if::{
    Answered, Asked, Chance, Commit, Pace, Prospect, Reach, RepairKind, Repaired, Report, Survivors,
};
use glassraft_logs::{Cell, Fate, Names, Reading, Row, Table, Violation, configuration_text};

use super::storyboard::{self, with_votes};
use crate::output::{self, listed};

const INDENT: &str = "  ";

/// How the table was read, and the three answers.
pub(super) fn report(reading: &Reading, answered: &Answered) -> String {
    let Answered { table, report, .. } = answered;
    let mut layout = Layout {
        answered,
        names: Names::default(),
        text: format!("The table was read as `{table}'.\n\n"),
    };
    layout
        .text
        .extend(other_readings(reading).map(|sentence| sentence + "\n\n"));
    layout.grid(reading, &report.reach);
    layout.paragraphs(reading.remarks());
    // The text above has explained which node each label stands for, so the rest can call the nodes by their labels.
    layout.names = Names::of(reading.labels());
    layout.heading("Can Raft reach these logs?");
    layout.possibility(report);
    let prospects = Vec::from_iter(report.prospects.iter().map(chances));
    layout.section("Who can become leader?", &prospects);
    layout.paragraphs(&report.elections);
    if let Some(survivors) = &report.survivors {
        layout.heading("Which entries survive?");
        layout.survival(survivors);
    }
    if let Some(commit) = &report.commit {
        layout.commit(commit);
    }
    layout.section("Whose acknowledgements count?", &report.acknowledgements);
    layout.section("What may the nodes apply?", &report.applications);
    layout.repairs(&report.repairs);
    if let Some(ranking) = &report.ranking {
        let lines = [vec![ranking.line.as_str().into()], ranking.reasons.clone()];
        layout.section("How up-to-date are the logs?", &lines.concat());
    }
    layout.text
}

struct Layout<'a> {
    answered: &'a Answered,
    names: Names,
    text: String,
}

impl Layout<'_> {
    fn heading(&mut self, heading: &str) {
        self.text += &format!("\n{}\n", self.names.apply(heading));
    }

    /// Writes a heading and its sentences, or nothing if there is no sentence.
    fn section(&mut self, heading: &str, sentences: &[impl ToString]) {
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
    fn grid(&mut self, reading: &Reading, reach: &Reach) {
        let table = &self.answered.table;
        let marked = match reach {
            Reach::No(violation) => violation.cells(),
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

    fn possibility(&mut self, report: &Report) {
        let answer = match &report.reach {
            Reach::Yes { unshown_terms, .. } => match &unshown_terms[..] {
                [] => "Yes.".to_owned(),
                [term] => format!(
                    "Yes, but the history needs a leader in term {term}, which the table does not show."
                ),
                terms => format!(
                    "Yes, but the history needs leaders in terms {}, which the table does not show.",
                    listed(&terms.iter().map(u64::to_string).collect::<Vec<_>>())
                ),
            },
            Reach::No(violation) => refutation(violation),
            Reach::Undecided => "No history was found.".to_owned(),
        };
        self.wrapped(INDENT, &answer);
        self.paragraphs(&report.caveats);
        self.paragraphs(&report.assumptions);
        self.example("This history leads to them", Asked::History);
    }

    fn example(&mut self, title: &str, asked: Asked) {
        let Some(example) = self.answered.example(asked) else {
            return;
        };
        let steps = self.answered.storyboard(asked, &example, Pace::Brief);
        let first_index = self.answered.table.first_index();
        let from = match first_index {
            1 => String::new(),
            _ => format!(" (the logs are shown from index {first_index})"),
        };
        self.paragraphs(&[format!("{title}{from}:")]);
        for (number, step) in (1..).zip(&steps) {
            self.wrapped(&format!("{INDENT}({number}) "), &storyboard::caption(step));
        }
        self.line("");
        for line in storyboard::panels(&example, &steps, first_index, &self.names) {
            self.line(&line);
        }
    }

    fn commit(&mut self, found: &Commit) {
        self.heading(&format!(
            "What may {} commit with these replicas?",
            found.leader
        ));
        let first = self.answered.table.first_index();
        self.line(&match found.index {
            None => "None of these entries.".to_owned(),
            Some(last) if last == first => format!("Entry {first}."),
            Some(last) if last == first + 1 => format!("Entries {first} and {last}."),
            Some(last) => format!("Entries {first} to {last}."),
        });
        self.paragraphs(found.reason.as_slice());
    }

    fn repairs(&mut self, repairs: &[Repaired]) {
        let Some(first) = repairs.first() else {
            return;
        };
        self.heading(&format!(
            "How does {} repair the other logs?",
            first.plain.leader()
        ));
        self.line("Each pair is the prevLogIndex and prevLogTerm of a request.");
        self.paragraphs(&Vec::from_iter(repairs.iter().map(repair)));
    }

    fn survival(&mut self, survivors: &Survivors) {
        for caveat in &survivors.caveats {
            self.wrapped(INDENT, &caveat.to_string());
        }
        let are_known = self.answered.report.are_logs_known;
        let whatever = if are_known {
            ""
        } else {
            ", whatever the unknown logs hold"
        };
        self.paragraphs(&[match survivors.safe_prefix {
            0 if !survivors.is_open => "No entry is certain to survive.".to_owned(),
            0 => "The known logs do not show that any entry is certain to survive.".to_owned(),
            1 => format!("Entry 1 is certain to survive{whatever}."),
            2 => format!("Entries 1 and 2 are certain to survive{whatever}."),
            last => format!("Entries 1 to {last} are certain to survive{whatever}."),
        }]);
        for (fate, entries) in &survivors.uncertain {
            let sentence = match fate {
                Fate::Depends => "The next leaders decide the fate of",
                Fate::Doomed => "No future leader can keep",
                _ if are_known => "This leaves open the fate of",
                _ => "Since some logs are unknown, this leaves open the fate of",
            };
            self.wrapped(INDENT, &format!("{sentence} {}.", ranges(entries)));
        }
        if let Some((term, cell)) = survivors.at_risk {
            let how = format!("This is how {} can be", ranges(&[(term, cell.index)]));
            self.example(&format!("{how} lost"), Asked::Loss(cell));
            self.example(&format!("{how} committed"), Asked::Survival(cell));
        }
    }
}

fn repair(repaired: &Repaired) -> String {
    let plain = &repaired.plain;
    let entry = |(index, term): &(u64, u64)| format!("({index},{term})");
    let node = plain.follower();
    let accepted = entry(&plain.accepted());
    let log = plain.log();
    match &repaired.repair_kind {
        RepairKind::Snapshot(story) => story.to_string(),
        RepairKind::Accepts => format!("{node} accepts {accepted} and ends with {log}."),
        RepairKind::BacksUp | RepairKind::BacksUpAlike => format!(
            "{node} refuses {}, accepts {accepted} and ends with {log}. Its nextIndex goes {}, or {} with the fast back-up.",
            listed(&Vec::from_iter(plain.refused().iter().map(entry))),
            plain.next_indexes(),
            repaired.fast.next_indexes()
        ),
    }
}

/// The configuration and the snapshot of a node, in a table that has such things.
fn note(table: &Table, node: NodeId) -> String {
    let configuration = if table.has_membership() {
        table.configuration_of(node)
    } else {
        None
    };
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
fn chances(prospect: &Prospect) -> String {
    if let Some(reason) = &prospect.reason {
        return reason.to_string();
    }
    let node = prospect.node;
    let voters = &prospect.voters[..];
    let known = Wording::from(voters);
    let loses = |why: &str| format!("{node} cannot win, because it {why}.");
    match (prospect.chance, voters) {
        (Chance::Down, _) => format!("{node} is down and cannot win."),
        (Chance::Wins, _) => format!("{node} can win, {}.", with_votes(voters)),
        (Chance::Loses, []) => loses("cannot count on any other node's vote"),
        (Chance::Loses, [_]) => loses(&format!(
            "can count only on its own vote and that of {known}"
        )),
        (Chance::Loses, _) => loses(&format!(
            "can count only on its own vote and those of {known}"
        )),
        (Chance::Open, []) => format!("Whether {node} can win may depend on the unknown logs."),
        (Chance::Open, _) => format!(
            "Whether {node} can win may depend on the unknown logs, although {known} would vote for it."
        ),
    }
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

/// What else the text of a table can mean.
pub(crate) fn other_readings(reading: &Reading) -> Option<String> {
    let others = reading.choices().get(1..)?.join("' or `");
    Some(format!(
        "It can also be read as `{others}'. If you meant that, write it in this way."
    ))
}
