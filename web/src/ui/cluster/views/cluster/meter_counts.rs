//! What a meter counts, and in which words: votes, replicas of an entry, confirmations of a read, or the followers of a leader.

use glassraft_base::{Configuration, NodeId, Role};
use glassraft_explanation::narration::{Subject, Tally};
use glassraft_raft::has_majority;
use glassraft_reasons::Question;
use glassraft_run::{Frame, NodeFrame, NodeState};

use crate::session::{View, WhyCommand};
use crate::texts::{self, phrase};
use crate::ui::cluster::entry_texts::{EntryId, keyed_value, value};
use crate::words;

use super::meter_drawing::{Part, RESERVED};
use super::meter_replicas::meter_of;

/// The most characters of a value that a meter shows.
const MAX_CHARS: usize = 9;

/// The length of the longest key that a meter names beside its value.
const MAX_KEY_CHARS: usize = 3;

/// The content of one meter.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Count {
    /// The CSS classes for what is counted, and for the colour of the result.
    pub(super) class: [&'static str; 2],
    /// The index of the entry, if replicas are counted.
    pub(super) index: Option<u64>,
    /// What a click on the meter asks.
    pub(super) question: WhyCommand,
    /// The ways to show the count, the fullest first.
    pub(super) forms: Vec<Vec<Part>>,
}

/// The votes that have arrived, in the order of their arrival.
pub(super) fn votes(frame: &Frame, node: &NodeFrame, role: Role) -> Count {
    let brief = boxes_with_tally(&node.configuration, &node.votes, &|tally| {
        count_line(briefly(tally))
    });
    let full = boxes_with_tally(&node.configuration, &node.votes, &|Tally { count, of }| {
        count_line(match role {
            Role::PreCandidate => phrase!(texts::views::PreVotes, count, of).text(),
            _ => phrase!(texts::views::Votes, count, of).text(),
        })
    });
    let is_elected = role == Role::Leader;
    let elected = vec![verdict(texts::views::elected(), is_elected)];
    let mut forms = vec![[&full[..], &elected].concat(), full];
    forms.extend(is_elected.then(|| [brief, elected].concat()));
    // Beside a working leader, the question is why this candidate does not win.
    let is_challenger = !is_elected && frame.followed_leader().is_some();
    let question = if is_challenger {
        Question::Vote(node.node)
    } else {
        Question::Leader
    };
    Count {
        class: ["votes", if is_elected { "yes" } else { "" }],
        index: None,
        question: WhyCommand::Ask(question),
        forms,
    }
}

/// The nodes that have an entry of the leader, and whether it is committed. `None` if no entry is being counted.
pub(super) fn replicas(view: &View, leader: &NodeFrame) -> Option<Count> {
    let meter = meter_of(view, leader.node)?;
    let system = view.setup.system;
    let entry = leader.entry(meter.index)?;
    let known = words::KnownKeys::of(&view.frame);
    let name = match Subject::of_entry(entry) {
        Subject::Empty(_) => texts::views::first_entry().to_owned(),
        // An entry that writes an empty value is named by its key.
        subject if subject.value() == Some(&[]) => {
            known.label(subject.written_key().unwrap_or_default(), MAX_CHARS)
        }
        // The meter has room only for a short key.
        subject
            if view.names_keys()
                && subject
                    .value()
                    .and(subject.written_key())
                    .is_some_and(|key| key.len() <= MAX_KEY_CHARS) =>
        {
            keyed_value(entry, &known, MAX_KEY_CHARS, MAX_CHARS).to_string()
        }
        _ => value(entry, &known, MAX_CHARS),
    };
    // A majority alone commits no entry of an older term (Raft §5.4.2), so the meter says if it counts one.
    let term = (entry.term() < leader.term)
        .then(|| words::views::of_term(view.voice, system, entry.term()));
    let is_older = term.is_some();
    let title = vec![Part::Text(
        format!("{name}{}", term.unwrap_or_default()),
        "name",
    )];
    let full = boxes_with_tally(
        &meter.configuration,
        &meter.nodes,
        &|Tally { count, of }| {
            count_line(if system.has_raft_log() {
                phrase!(texts::views::Acknowledged, count, of).text()
            } else {
                phrase!(texts::views::OnDisks, copies = count, of, system).text()
            })
        },
    );
    let named = boxes_with_tally(&meter.configuration, &meter.nodes, &|tally| {
        Part::NamedCount(name.clone(), briefly(tally))
    });
    let committed = vec![verdict(texts::views::committed(), meter.is_green)];
    // Where a long value has no room, the index of its row names the entry.
    let numbered = boxes_with_tally(&meter.configuration, &meter.nodes, &|tally| {
        Part::NamedCount(format!("#{}", meter.index), briefly(tally))
    });
    // A joint configuration has two tallies, so the entry is named once in a line of its own rather than in each tally.
    let is_joint = !meter.configuration.outgoing.is_empty();
    // Two lines are calmer than three, which only these cases need.
    let mut forms =
        Vec::from_iter((is_joint || is_older).then(|| [&full[..], &title, &committed].concat()));
    forms.extend((meter.is_green && !is_joint).then(|| [&named[..], &committed].concat()));
    // The commit matters more than the name of its entry, which stands out in the log.
    let brief = boxes_with_tally(&meter.configuration, &meter.nodes, &|_| {
        committed[0].clone()
    });
    forms.extend((meter.is_green && !is_joint).then_some(brief));
    forms.push([&full[..], &title].concat());
    if is_joint {
        forms.push([full, vec![Part::Text(format!("#{}", meter.index), "name")]].concat());
    } else {
        forms.extend([named, numbered]);
    }
    Some(Count {
        class: ["copies", if meter.is_green { "yes" } else { "" }],
        index: Some(meter.index),
        question: WhyCommand::Ask(EntryId::of(entry).question()),
        forms,
    })
}

/// The nodes that have confirmed a leader for a read.
pub(super) fn confirmations(leader: &NodeFrame, by: &[NodeId]) -> Count {
    let configuration = &leader.configuration;
    let name = texts::story_lines::meter_read();
    let full = boxes_with_tally(configuration, by, &|Tally { count, of }| {
        count_line(phrase!(texts::story_lines::MeterConfirmed, count, of).text())
    });
    let named = boxes_with_tally(configuration, by, &|tally| {
        Part::NamedCount(name.to_owned(), briefly(tally))
    });
    let is_confirmed = has_majority(configuration, |voter| by.contains(&voter));
    Count {
        class: ["confirmations", if is_confirmed { "yes" } else { "" }],
        index: None,
        question: WhyCommand::AskAboutClient(None),
        forms: vec![full, named],
    }
}

/// Who is in the term of one of two leaders, and whether it can commit.
pub(super) fn followers(view: &View, leader: &NodeFrame) -> Count {
    let frame = &view.frame;
    let tally = |group: &[NodeId], counts: &dyn Fn(&NodeFrame) -> bool| {
        Tally::of(group, |voter| {
            frame.node(voter).is_some_and(|node| counts(node))
        })
    };
    let is_majority = |counts: &dyn Fn(&NodeFrame) -> bool| {
        groups(&leader.configuration).all(|group| 2 * tally(group, counts).count > group.len())
    };
    let in_term = |node: &NodeFrame| node.role().is_some() && node.term == leader.term;
    let is_cut = |from, to| frame.links.get(from, to).cut;
    let answers = |node: &NodeFrame| {
        matches!(node.state, NodeState::Up(_))
            && node.term <= leader.term
            && !is_cut(leader.node, node.node)
            && !is_cut(node.node, leader.node)
    };
    // A majority can have the newest entry already, so that the leader only has to hear of it.
    let has_last = |node: &NodeFrame| {
        let entry = leader.entry(leader.commit + 1);
        entry.is_some_and(|entry| node.has_on_disk(entry.index(), entry.term()))
    };
    let can_commit = if is_majority(&answers) {
        matches!(leader.state, NodeState::Up(_)).then_some(true)
    } else if is_majority(&has_last) {
        None
    } else {
        Some(false)
    };
    let count = words::views::in_term(
        view.voice,
        view.setup.system,
        tally(&leader.configuration.voters, &in_term),
        leader.term,
    );
    let mut lines = vec![count_line(count)];
    lines.extend(can_commit.map(|can| verdict(words::views::can_commit(can), true)));
    Count {
        class: [
            "following",
            if can_commit == Some(true) {
                "yes"
            } else {
                "no"
            },
        ],
        index: None,
        question: WhyCommand::Ask(Question::Leader),
        forms: vec![lines],
    }
}

/// The voters of a configuration, followed by the outgoing ones during joint consensus.
fn groups(configuration: &Configuration) -> impl Iterator<Item = &[NodeId]> {
    let Configuration {
        voters, outgoing, ..
    } = configuration;
    [&voters[..], &outgoing[..]]
        .into_iter()
        .filter(|group| !group.is_empty())
}

/// The boxes of each group of voters, with their tally below. `say` puts the tally into words, except during joint consensus.
fn boxes_with_tally(
    configuration: &Configuration,
    counted: &[NodeId],
    say: &dyn Fn(Tally) -> Part,
) -> Vec<Part> {
    let parts = groups(configuration)
        .enumerate()
        .flat_map(|(place, group)| {
            let tally = Tally::of(group, |voter| counted.contains(&voter));
            let count = match place {
                0 if configuration.outgoing.is_empty() => say(tally),
                0 => count_line(
                    phrase!(texts::views::NewSide, voters = tally.count, of = tally.of).text(),
                ),
                _ => count_line(words::views::side(tally, true)),
            };
            let voters = counted
                .iter()
                .copied()
                .filter(|voter| group.contains(voter));
            [Part::Boxes(voters.collect(), tally.of), count]
        });
    parts.collect()
}

fn count_line(text: String) -> Part {
    Part::Text(text, "count")
}

fn briefly(tally: Tally) -> String {
    words::views::side(tally, false)
}

/// A line such as “elected”, which keeps its place while it is not true yet.
fn verdict(text: &str, is_true: bool) -> Part {
    Part::Text(text.to_owned(), if is_true { "verdict" } else { RESERVED })
}
