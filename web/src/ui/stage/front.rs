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
use crate::ui::widgets::{Pip, meter, meter_width, pips, px};
use crate::words;

use super::appearance::is_outdated;
use super::content::Content;
use super::first_click::{label, use_first_click};
use super::geometry::Area;
use super::layout::Layout;
use super::text_width::text_em;

/// The longest value that is named.
const MAX_CHARS: usize = 9;

/// Names need pips of this width.
const NAMED_PX: f64 = 20.0;

/// Lines with smaller letters are broken.
const SMALLEST_LETTERS_PX: f64 = 10.0;

/// Smaller pips cannot be counted.
const SMALLEST_PX: f64 = 4.5;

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

/// Voters that have something in common, and lines about it.
#[derive(Clone, Debug, PartialEq)]
struct Majority {
    /// During joint consensus, two majorities count.
    tallies: Vec<Tally>,
    lines: Vec<Line>,
    /// What the colour says.
    class: &'static str,
}

#[derive(Clone, Debug, Default, PartialEq)]
struct Line {
    name: String,
    text: String,
    class: &'static str,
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
        let room = room(layout, node, *props.lifts.get(node)?)?;
        Some(html! { <g key={node} data-testid={format!("front-{}", node + 1)}>{ draw(layout, &front, room) }</g> })
    });
    html! { <g class="fronts"><g>{ for drawn }</g><>{ label }</></g> }
}

fn label_at(props: &FrontsProps, leader: usize, system: SystemKind) -> Option<Html> {
    let room = room(&props.layout, leader, *props.lifts.get(leader)?)?;
    label(system, room)
}

/// The place between a raised node and its log.
fn room(layout: &Layout, node: usize, lift: f64) -> Option<Area> {
    let (center, column) = (layout.center(node, lift)?, layout.columns.get(node)?);
    let row = layout.rows.get(column.row)?;
    let y = center.y + layout.measures.radius * 1.3;
    Some(Area {
        x: column.x + 4.0,
        y,
        width: column.width - 8.0,
        height: row.log - 4.0 - y,
    })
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
    let count = words::stage::in_term(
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
        text: words::stage::can_commit(can_commit).to_owned(),
        class: "verdict",
        ..Line::default()
    });
    let count = Line {
        text: count,
        ..Line::default()
    };
    Majority {
        tallies,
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
        Subject::Empty(_) => texts::stage::first_entry().to_owned(),
        // An empty value is known by its key.
        _ if subject.value() == Some(&[]) => {
            words::ending(subject.written_key().unwrap_or_default(), MAX_CHARS)
        }
        _ => value(entry, MAX_CHARS),
    };
    let tallies = tallies(leader, &has_entry, frame);
    let lines = vec![
        Line {
            name,
            text: if has_terms {
                words::stage::of_term(view.voice, view.setup.system_kind(), entry.term())
            } else {
                String::new()
            },
            class: "",
        },
        Line {
            text: phrase!(
                texts::stage::OnDisks,
                copies = tallies[0].count,
                of = tallies[0].of,
                system = view.setup.system_kind()
            )
            .text(),
            ..Line::default()
        },
    ];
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

fn draw(layout: &Layout, front: &Front, room: Area) -> Html {
    match front {
        Front::Votes(pips) => draw_votes(layout, pips, room),
        Front::Majority(majority) => draw_majority(layout, majority, room),
    }
}

fn centred(pips: &[(Pip, String)], size: (f64, f64), middle: f64, y: f64, class: Classes) -> Html {
    let x = middle - meter_width(pips.len(), size) / 2.0;
    html! { <g {class} transform={format!("translate({x:.1} {y:.1})")}>{ meter(pips, size) }</g> }
}

fn draw_votes(layout: &Layout, pips: &[(Pip, String)], room: Area) -> Html {
    let count = pips.len().max(1) as f64;
    let width = (room.width / count * 0.8)
        .min(room.height * 0.62)
        .min(layout.measures.log * 1.7);
    let is_named = width >= NAMED_PX;
    let size = (width, if is_named { width * 1.05 } else { width });
    let name = |name: &String| {
        if is_named {
            name.clone()
        } else {
            String::new()
        }
    };
    let pips: Vec<_> = pips
        .iter()
        .map(|(pip, of)| (pip.clone(), name(of)))
        .collect();
    let middle = room.middle();
    centred(&pips, size, middle.x, middle.y, classes!("votes"))
}

/// A line as several ones, if it is too long.
fn broken_line(line: &Line, room_em: f64) -> Vec<Line> {
    if text_em(&format!("{}{}", line.name, line.text)) <= room_em {
        return vec![line.clone()];
    }
    let mut parts = vec![line.name.clone()];
    let mut start = String::new();
    for word in texts::unbreakable(line.text.trim_start()) {
        if text_em(&format!("{start}{word}")) > room_em {
            parts.push(std::mem::take(&mut start).trim_end().to_owned());
        }
        start.push_str(word);
    }
    parts.push(start);
    let class = line.class;
    let lines = parts.into_iter().enumerate().map(|(place, part)| {
        let (name, text) = if place == 0 {
            (part, String::new())
        } else {
            (String::new(), part)
        };
        Line { name, text, class }
    });
    lines
        .filter(|shorter| !(shorter.name.is_empty() && shorter.text.is_empty()))
        .collect()
}

/// The lines as one, if they are about the same.
fn joined(lines: &[Line]) -> Vec<Line> {
    let [first, rest @ ..] = lines else {
        return Vec::new();
    };
    if rest.iter().any(|line| line.class != first.class) {
        return lines.to_vec();
    }
    let mut one = first.clone();
    for line in rest {
        one.text = format!("{} {}{}", one.text, line.name, line.text);
    }
    vec![one]
}

/// The height of a row of boxes, and of a line, as parts of a box and of its letters.
const BOXES_HEIGHT: f64 = 1.4;

const LINE_HEIGHT: f64 = 1.28;

/// The lines, and above them as many boxes as have room.
fn draw_majority(layout: &Layout, majority: &Majority, room: Area) -> Html {
    let Majority {
        tallies,
        lines: whole,
        class,
    } = majority;
    let middle = room.middle().x;
    let most = tallies.iter().map(|tally| tally.of).max().unwrap_or(1) as f64;
    let pip = (room.width / most * 0.78)
        .min(room.width * 0.13)
        .min(layout.measures.log * 1.25)
        .min(room.height * 0.26 / tallies.len() as f64);
    // Many voters are only counted.
    let has_boxes = pip >= SMALLEST_PX;
    let boxes = if has_boxes {
        BOXES_HEIGHT * pip * tallies.len() as f64
    } else {
        0.0
    };
    let letters = |lines: &[Line], line: &Line| {
        let height = (room.height - boxes) / lines.len() as f64 / LINE_HEIGHT;
        let width = room.width / text_em(&format!("{}{}", line.name, line.text));
        width.min(height).min(layout.measures.log)
    };
    let smallest = |lines: &[Line]| {
        let sizes = lines.iter().map(|line| letters(lines, line));
        sizes.fold(f64::MAX, f64::min)
    };
    let broken: Vec<Line> = whole
        .iter()
        .flat_map(|line| broken_line(line, room.width / SMALLEST_LETTERS_PX))
        .collect();
    let one = joined(whole);
    // On a low stage, one line has larger letters.
    let lines = if smallest(&one) > smallest(&broken) {
        one
    } else {
        broken
    };
    let mut y = room.y;
    let mut parts = Vec::new();
    for tally in tallies.iter().filter(|_| has_boxes) {
        let class = classes!("copies", *class);
        let center_y = y + pip * 0.6;
        parts.push(centred(&pips(*tally), (pip, pip), middle, center_y, class));
        y += pip * BOXES_HEIGHT;
    }
    let line_height =
        ((room.height - boxes) / lines.len() as f64).min(layout.measures.log * LINE_HEIGHT);
    for line in &lines {
        let font = letters(&lines, line);
        let y_middle = px(y + line_height / 2.0);
        y += line_height;
        let Line {
            name,
            text,
            class: of,
        } = line;
        parts.push(html! {
            <text class={classes!(*of, *class)} x={px(middle)} y={y_middle} dy="0.36em" font-size={px(font)}>
                if !name.is_empty() { <tspan class="name">{ name }</tspan> }{ text }
            </text>
        });
    }
    parts.into_iter().collect()
}
