//! The front of a raised column: there a majority is counted, of votes, of copies, or of those who follow.

use std::rc::Rc;

use glassraft_core::base::{Configuration, NodeId, Role};
use glassraft_core::narration::{Sentence, Subject, Tally};
use glassraft_core::trace::{Frame, NodeFrame, NodeState, Votes};
use glassraft_core::world::SystemKind;
use yew::prelude::*;

use crate::session::{View, use_view};
use crate::texts::{self, phrase};
use crate::ui::entries::value;
use crate::ui::views::appearance::is_outdated;
use crate::ui::views::geometry::Area;
use crate::ui::widgets::Pip;
use crate::words;

use super::content::Content;
use super::counter::{Line, Majority, draw_majority, draw_votes};
use super::first_click::{label, use_first_click};
use super::layout::Layout;

/// The longest value that is named.
const MAX_CHARS: usize = 9;

#[derive(PartialEq, Properties)]
pub(super) struct FrontsProps {
    pub(super) layout: Rc<Layout>,
    pub(super) content: Rc<Content>,
    /// By [`NodeId::index`].
    pub(super) lifts: Rc<[f64]>,
}

/// What is counted.
#[derive(Clone, Debug, PartialEq)]
enum Front {
    /// The votes for a candidate, in the order in which they arrive.
    Votes(Vec<(Pip, String)>),
    Majority(Majority),
}

#[component]
pub(super) fn Fronts(props: &FrontsProps) -> Html {
    let has_terms = props.content.has_terms;
    let fronts = use_view(move |view| fronts(view, has_terms));
    let is_first_click = use_first_click();
    let (leader, system) = use_view(|view| {
        let leader = view.frame.leader().map(|leader| leader.node.index());
        (leader, view.setup.system_kind())
    });
    let layout = &props.layout;
    let label = leader
        .filter(|leader| is_first_click && fronts.iter().all(|(node, _)| node != leader))
        .and_then(|leader| label_at(props, leader, system));
    let drawn = fronts.into_iter().filter_map(|(node, front)| {
        let room = layout.front(node, *props.lifts.get(node)?)?;
        let counter = match front {
            Front::Votes(pips) => draw_votes(&layout.measures, &pips, room),
            Front::Majority(majority) => draw_majority(&layout.measures, &majority, room),
        }?;
        Some(html! { <g key={node} data-testid={format!("front-{}", node + 1)}>{ counter }</g> })
    });
    html! { <g class="fronts"><g>{ for drawn }</g><>{ label }</></g> }
}

fn label_at(props: &FrontsProps, leader: usize, system: SystemKind) -> Option<Html> {
    let room = props.layout.front(leader, *props.lifts.get(leader)?)?;
    // Its tip points at the leader from below.
    label(
        system,
        Area {
            y: room.y + 6.0,
            height: room.height - 6.0,
            ..room
        },
    )
}

fn fronts(view: &View, has_terms: bool) -> Vec<(usize, Front)> {
    let nodes = view.frame.nodes.iter();
    let fronts = nodes.filter_map(|node| Some((node.node.index(), front(view, node, has_terms)?)));
    fronts.collect()
}

fn front(view: &View, node: &NodeFrame, has_terms: bool) -> Option<Front> {
    let frame = &view.frame;
    match node.role()? {
        Role::Follower => None,
        Role::Candidate | Role::PreCandidate => Some(Front::Votes(votes(frame, node))),
        Role::Leader => {
            let told = view
                .throttled
                .caption
                .as_ref()
                .map(|caption| &caption.sentence);
            let is_elected = matches!(told, Some(Sentence::Elected { node: elected, term })
                if (*elected, *term) == (node.node, node.term));
            if is_elected && !node.votes.is_empty() {
                return Some(Front::Votes(votes(frame, node)));
            }
            let copies = || copies(view, node, told, has_terms);
            let majority = if !has_two_leaders(view) {
                copies()
            } else if is_outdated(frame, node) {
                Some(followers(view, node))
            } else {
                copies().or_else(|| Some(followers(view, node)))
            };
            majority.map(Front::Majority)
        }
    }
}

fn votes(frame: &Frame, candidate: &NodeFrame) -> Vec<(Pip, String)> {
    let Votes { arrived, under_way } = frame.votes(candidate.node);
    let named = |pip: Pip| move |node: NodeId| (pip.clone(), node.to_string());
    let missing = std::iter::repeat((Pip::Off, String::new()));
    arrived
        .into_iter()
        .map(named(Pip::On))
        .chain(under_way.into_iter().map(named(Pip::Pending)))
        .chain(missing)
        .take(candidate.configuration.voters.len())
        .collect()
}

/// The other systems have other rules for what is committed.
fn is_raft(view: &View) -> bool {
    view.setup.system_kind().has_raft_log()
}

/// Whether two nodes lead, of which only one can commit.
fn has_two_leaders(view: &View) -> bool {
    let mut nodes = view.frame.nodes.iter();
    is_raft(view) && nodes.any(|node| is_outdated(&view.frame, node))
}

/// The voters of a leader's configuration with a property; during joint consensus also those of the outgoing one.
fn tallies(
    leader: &NodeFrame,
    is_counted: &dyn Fn(&NodeFrame) -> bool,
    frame: &Frame,
) -> Vec<Tally> {
    let Configuration {
        voters, outgoing, ..
    } = &*leader.configuration;
    let is_counted = |node: NodeId| frame.node(node).is_some_and(|node| is_counted(node));
    [voters, outgoing]
        .into_iter()
        .filter(|group| !group.is_empty())
        .map(|group| Tally::of(group, is_counted))
        .collect()
}

fn is_majority(tallies: &[Tally]) -> bool {
    tallies.iter().all(|tally| tally.count >= tally.majority())
}

/// Who is in the term of one of two leaders, and whether it can commit.
fn followers(view: &View, leader: &NodeFrame) -> Majority {
    let frame = &view.frame;
    let in_term = |node: &NodeFrame| node.role().is_some() && node.term == leader.term;
    let is_cut = |from, to| frame.links.get(from, to).cut;
    let answers = |node: &NodeFrame| {
        matches!(node.state, NodeState::Up(_))
            && node.term <= leader.term
            && !is_cut(leader.node, node.node)
            && !is_cut(node.node, leader.node)
    };
    // A majority can have the newest entry already, so that the leader only has to hear of it.
    let last = leader.last_index();
    let has_last = |node: &NodeFrame| {
        let entry = leader.entry(leader.commit + 1);
        entry.is_some_and(|entry| node.has_on_disk(entry.index(), entry.term()))
    };
    let can_commit = if is_majority(&tallies(leader, &answers, frame)) {
        matches!(leader.state, NodeState::Up(_)).then_some(true)
    } else if last > leader.commit && is_majority(&tallies(leader, &has_last, frame)) {
        None
    } else {
        Some(false)
    };
    let tallies = tallies(leader, &in_term, frame);
    let count = words::views::in_term(
        view.voice,
        view.setup.system_kind(),
        tallies[0],
        leader.term,
    );
    let class = match can_commit {
        Some(true) => "yes",
        Some(false) => "no",
        None => "",
    };
    let verdict = can_commit.map(|can_commit| Line {
        text: words::views::can_commit(can_commit).to_owned(),
        class: "verdict",
        ..Line::default()
    });
    let count = Line {
        text: count,
        ..Line::default()
    };
    Majority {
        // Boxes stand for replicas only.
        tallies: Vec::new(),
        lines: [count].into_iter().chain(verdict).collect(),
        class,
    }
}

/// The entry whose copies are counted: the one that the sentence is about, or else the newest.
fn counted(frame: &Frame, leader: &NodeFrame, told: Option<&Sentence>) -> u64 {
    let last = leader.last_index();
    let index = match told {
        Some(Sentence::Persisted { node, .. }) => frame.node(*node).map(|node| node.synced),
        Some(Sentence::Committed { node, .. }) => frame.node(*node).map(|node| node.commit),
        _ => None,
    };
    index
        .filter(|index| (1..=last).contains(index))
        .unwrap_or(last)
}

/// The copies of an entry, until all running nodes have applied it.
fn copies(
    view: &View,
    leader: &NodeFrame,
    told: Option<&Sentence>,
    has_terms: bool,
) -> Option<Majority> {
    let frame = &view.frame;
    let index = counted(frame, leader, told);
    let entry = leader.entry(index)?;
    let subject = Subject::of_entry(entry);
    if frame.is_background(&subject) {
        return None;
    }
    let has_entry = |node: &NodeFrame| match view.setup.system_kind() {
        // Replicas number copied commands with their own epoch.
        SystemKind::Redis => match node.entry(index) {
            Some(own) => node.synced >= index && own.data() == entry.data(),
            // A full resynchronisation brings the data without the commands.
            None => {
                let has_value = |key| node.held(key) == leader.held(key);
                index < node.first_index && subject.written_key().is_none_or(has_value)
            }
        },
        _ => node.has_on_disk(index, entry.term()),
    };
    let is_done = |node: &Rc<NodeFrame>| {
        node.role().is_none() || has_entry(node) && node.applied_index() >= index
    };
    if leader.configuration.voters.len() < 2 || frame.nodes.iter().all(is_done) {
        return None;
    }
    let name = match subject {
        Subject::Empty(_) => texts::views::first_entry().to_owned(),
        // An empty value is known by its key.
        _ if subject.value() == Some(&[]) => {
            words::ending(subject.written_key().unwrap_or_default(), MAX_CHARS)
        }
        _ => value(entry, MAX_CHARS),
    };
    let tallies = tallies(leader, &has_entry, frame);
    let mut lines = vec![
        Line {
            name,
            text: if has_terms {
                words::views::of_term(view.voice, view.setup.system_kind(), entry.term())
            } else {
                String::new()
            },
            class: "",
        },
        Line {
            text: phrase!(
                texts::views::OnDisks,
                copies = tallies[0].count,
                of = tallies[0].of,
                system = view.setup.system_kind()
            )
            .text(),
            ..Line::default()
        },
    ];
    if tallies.len() > 1 {
        // Each of two majorities has its count beside its boxes.
        lines.pop();
    }
    // Copies alone commit no entry of an older term (Raft §5.4.2).
    let can_commit = !is_raft(view) || entry.term() == leader.term || index <= leader.commit;
    Some(Majority {
        class: if can_commit && is_majority(&tallies) {
            "yes"
        } else {
            ""
        },
        tallies,
        lines,
    })
}
