//! The front of a raised column: there a majority is counted, of votes, of acknowledgements, or of those who follow.

use std::rc::Rc;

use glassraft_base::{Configuration, NodeId, Role};
use glassraft_explanation::narration::{Sentence, Subject, Tally};
use glassraft_explanation::stop::{Highlight, Meter};
use glassraft_explanation::story::Stage;
use glassraft_raft::has_majority;
use glassraft_run::{NodeFrame, NodeState};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::session::{View, use_view};
use crate::texts::{self, phrase};
use crate::ui::cluster::entry_texts::{keyed_value, value};
use crate::ui::cluster::views::appearance::is_outdated;
use crate::ui::cluster::views::geometry::Area;
use crate::words;

use super::meter_drawing::{self, Part, RESERVED};
use super::layout::Layout;
use super::meter_replicas::meter_of;
use super::status::Status;
use super::status_label;

/// The longest value that is named.
const MAX_CHARS: usize = 9;
const MAX_KEY_CHARS: usize = 3;

#[derive(PartialEq, Properties)]
pub(super) struct FrontsProps {
    pub(super) layout: Rc<Layout>,
    /// By [`NodeId::index`].
    pub(super) lifts: Rc<[f64]>,
}

/// What is counted.
#[derive(Clone, Debug, PartialEq)]
struct Front {
    /// What is counted, and what the colour says.
    class: [&'static str; 2],
    /// The index of the entry, if replicas are counted.
    index: Option<u64>,
    /// The ways to show it, the fullest first.
    forms: Vec<Vec<Part>>,
}

#[component]
pub(super) fn Fronts(props: &FrontsProps) -> Html {
    let fronts = use_view(|view| {
        view.frame
            .nodes
            .iter()
            .map(|node| (node.node, front(view, node), Status::of(view, node)))
            .collect::<Vec<_>>()
    });
    let measures = &props.layout.measures;
    let drawn = fronts.into_iter().filter_map(|(node, front, status)| {
        let room = props.layout.front(node.index(), *props.lifts.get(node.index())?)?;
        let meter_height = if front.is_some() { (room.height - measures.status).max(meter_drawing::ONE_ROW_EM * measures.least) } else { 0.0 };
        let below_meter = Area { y: room.y + meter_height, height: room.height - meter_height, ..room };
        let mut label = status.and_then(|own| status_label::draw(own, node, measures, below_meter));
        let meter = front.and_then(|Front { class: [kind, colour], index, forms }| {
            let beside = label.as_ref().and_then(|_| meter_drawing::draw_with_names(measures, &forms, Area { height: meter_height, ..room }));
            // The label gives way to the meter if they cannot both be read.
            label.take_if(|_| beside.is_none());
            let counter = beside.or_else(|| meter_drawing::draw(measures, &forms, room))?;
            Some(html! {
                <g data-testid={format!("front-{}", node.number())} data-counted={index.map(|counted| counted.to_string())}>
                    <g class={classes!(kind, colour)}>{ counter }</g>
                </g>
            })
        });
        Some(html! { <g key={node.number()}>{ meter }{ label }</g> })
    });
    html! { <g class="fronts">{ for drawn }</g> }
}

pub(super) fn has_meter(view: &View, node: &NodeFrame) -> bool {
    front(view, node).is_some() || Status::of(view, node).is_some()
}

fn front(view: &View, node: &NodeFrame) -> Option<Front> {
    let frame = &view.frame;
    // The other systems have other rules for what is committed.
    let has_two_leaders = || {
        view.setup.system_kind().has_raft_log()
            && frame.nodes.iter().any(|other| is_outdated(frame, other))
    };
    let own = view.stop().filter(|stop| stop.node() == node.node);
    match node.role()? {
        Role::Follower => None,
        // Redis counts nothing, and the servers of ZooKeeper show their own votes.
        _ if view.setup.system_kind() == SystemKind::Redis => None,
        _ if view.setup.system_kind() == SystemKind::ZooKeeper => copies(view, node),
        Role::Leader
            if let Some(Meter::Confirmations(by)) = own.and_then(|stop| stop.meter.as_ref()) =>
        {
            Some(confirmations(node, by))
        }
        Role::Leader
            if own.is_some_and(|stop| matches!(stop.highlights[0], Highlight::Counted(_))) =>
        {
            copies(view, node)
        }
        // A deposed leader can still commit what a majority had acknowledged before.
        Role::Leader if is_told_to_commit(view, node) => copies(view, node),
        Role::Leader if has_two_leaders() && is_outdated(frame, node) => {
            Some(followers(view, node))
        }
        Role::Leader if !is_newly_elected(view, node) => {
            copies(view, node).or_else(|| has_two_leaders().then(|| followers(view, node)))
        }
        role => Some(votes(node, role)),
    }
}

/// Whether the caption of the present phase is about a commit at this node.
fn is_told_to_commit(view: &View, node: &NodeFrame) -> bool {
    let told = view
        .throttled
        .insight
        .phase
        .as_ref()
        .filter(|it| matches!(it.phase.stage, Stage::Majority | Stage::Answer));
    told.and_then(|it| it.stop.as_ref())
        .is_some_and(|stop| stop.node() == node.node && stop.is.commit > stop.was.commit)
}

/// Whether a leader still shows its votes: until it appends a client's entry, or the first follower hears from it.
fn is_newly_elected(view: &View, leader: &NodeFrame) -> bool {
    if let Some(meter) = view.stop().and_then(|stop| stop.meter.as_ref()) {
        return *meter == Meter::Votes(leader.node) && leader.votes.len() > 1;
    }
    if view.outcome().is_some() {
        return false;
    }
    if let Some(phase) = view.phase() {
        return phase.stage == Stage::Winner && leader.votes.len() > 1;
    }
    let told = view
        .throttled
        .caption
        .as_ref()
        .map(|caption| &caption.sentence);
    let is_told = matches!(told, Some(Sentence::Elected { node, term }) if (*node, *term) == (leader.node, leader.term));
    let mut others = view
        .frame
        .nodes
        .iter()
        .filter(|other| other.node != leader.node);
    let is_known =
        others.any(|other| other.leader == Some(leader.node) && other.term == leader.term);
    let newest = leader
        .entry(leader.last_index())
        .filter(|entry| entry.term() == leader.term);
    let has_committed = newest.is_some_and(|entry| entry.index() <= leader.commit);
    leader.votes.len() > 1
        && !matches!(told, Some(Sentence::Persisted { .. }))
        && (is_told || !is_known && !has_committed && view.setup.system_kind().has_raft_log())
        && newest.is_none_or(|entry| matches!(Subject::of_entry(entry), Subject::Empty(_)))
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

/// The boxes of each group of voters with their count below, which `say` words unless there are two groups.
fn meters(
    configuration: &Configuration,
    counted: &[NodeId],
    say: &dyn Fn(Tally) -> String,
) -> Vec<Part> {
    let parts = groups(configuration)
        .enumerate()
        .flat_map(|(place, group)| {
            let tally = Tally::of(group, |voter| counted.contains(&voter));
            let count = match place {
                0 if configuration.outgoing.is_empty() => say(tally),
                0 => phrase!(texts::views::NewSide, voters = tally.count, of = tally.of).text(),
                _ => words::views::side(tally, true),
            };
            let voters = counted
                .iter()
                .copied()
                .filter(|voter| group.contains(voter));
            [
                Part::Boxes(voters.collect(), tally.of),
                Part::Text(count, "count"),
            ]
        });
    parts.collect()
}

fn briefly(tally: Tally) -> String {
    words::views::side(tally, false)
}

fn verdict(text: &str, is_true: bool) -> Part {
    Part::Text(text.to_owned(), if is_true { "verdict" } else { RESERVED })
}

/// The votes that have arrived, in the order of their arrival.
fn votes(node: &NodeFrame, role: Role) -> Front {
    let brief = meters(&node.configuration, &node.votes, &briefly);
    let full = meters(
        &node.configuration,
        &node.votes,
        &|Tally { count, of }| match role {
            Role::PreCandidate => phrase!(texts::views::PreVotes, count, of).text(),
            _ => phrase!(texts::views::Votes, count, of).text(),
        },
    );
    let is_elected = role == Role::Leader;
    let elected = vec![verdict(texts::views::elected(), is_elected)];
    let mut forms = vec![[&full[..], &elected].concat(), full];
    forms.extend(is_elected.then(|| [brief, elected].concat()));
    Front {
        class: ["votes", if is_elected { "yes" } else { "" }],
        index: None,
        forms,
    }
}

/// The nodes that have confirmed a leader for a read.
fn confirmations(leader: &NodeFrame, by: &[NodeId]) -> Front {
    let (configuration, name) = (&leader.configuration, texts::story_lines::meter_read());
    let full = meters(configuration, by, &|Tally { count, of }| {
        phrase!(texts::story_lines::MeterConfirmed, count, of).text()
    });
    let named = meters(configuration, by, &|tally| {
        format!("{name}: {}", briefly(tally))
    });
    let is_confirmed = has_majority(configuration, |voter| by.contains(&voter));
    Front {
        class: ["confirmations", if is_confirmed { "yes" } else { "" }],
        index: None,
        forms: vec![full, named],
    }
}

/// Who is in the term of one of two leaders, and whether it can commit.
fn followers(view: &View, leader: &NodeFrame) -> Front {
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
        view.setup.system_kind(),
        tally(&leader.configuration.voters, &in_term),
        leader.term,
    );
    let mut lines = vec![Part::Text(count, "count")];
    lines.extend(can_commit.map(|can| verdict(words::views::can_commit(can), true)));
    Front {
        class: [
            "following",
            if can_commit == Some(true) {
                "yes"
            } else {
                "no"
            },
        ],
        index: None,
        forms: vec![lines],
    }
}

fn copies(view: &View, leader: &NodeFrame) -> Option<Front> {
    let (meter, system) = (meter_of(view, leader.node)?, view.setup.system_kind());
    let entry = leader.entry(meter.index)?;
    let name = match Subject::of_entry(entry) {
        Subject::Empty(_) => texts::views::first_entry().to_owned(),
        // An empty value is known by its key.
        subject if subject.value() == Some(&[]) => {
            words::ending(subject.written_key().unwrap_or_default(), MAX_CHARS)
        }
        // The meter has room only for a short key.
        subject
            if view.names_keys()
                && subject
                    .value()
                    .and(subject.written_key())
                    .is_some_and(|key| key.len() <= MAX_KEY_CHARS) =>
        {
            keyed_value(entry, MAX_KEY_CHARS, MAX_CHARS)
        }
        _ => value(entry, MAX_CHARS),
    };
    // A majority alone commits no entry of an older term (Raft §5.4.2), so the meter says if it counts one.
    let term = (entry.term() < leader.term)
        .then(|| words::views::of_term(view.voice, system, entry.term()));
    let title = vec![Part::Text(
        format!("{name}{}", term.unwrap_or_default()),
        "name",
    )];
    let full = meters(
        &meter.configuration,
        &meter.nodes,
        &|Tally { count, of }| {
            if system.has_raft_log() {
                phrase!(texts::views::Acknowledged, count, of).text()
            } else {
                phrase!(texts::views::OnDisks, copies = count, of, system).text()
            }
        },
    );
    let named = meters(&meter.configuration, &meter.nodes, &|tally| {
        format!("{name}: {}", briefly(tally))
    });
    let committed = vec![verdict(texts::views::committed(), meter.is_green)];
    // Where a long value has no room, the index of its row names the entry.
    let numbered = meters(&meter.configuration, &meter.nodes, &|tally| {
        format!("#{}: {}", meter.index, briefly(tally))
    });
    let mut forms = vec![[&full[..], &title, &committed].concat()];
    // The two counts of a joint configuration leave the name to the title.
    let is_joint = !meter.configuration.outgoing.is_empty();
    forms.extend((meter.is_green && !is_joint).then(|| [&named[..], &committed].concat()));
    forms.push([&full[..], &title].concat());
    if is_joint {
        forms.push([full, vec![Part::Text(format!("#{}", meter.index), "name")]].concat());
    } else {
        forms.extend([named, numbered]);
    }
    Some(Front {
        class: ["copies", if meter.is_green { "yes" } else { "" }],
        index: Some(meter.index),
        forms,
    })
}
