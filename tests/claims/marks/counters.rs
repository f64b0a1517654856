//! The boxes below a leader or a candidate: votes, acknowledgements of an entry, and who follows each of two leaders.

use std::sync::LazyLock;

use glassraft_base::{NodeId, Role};
use glassraft_explanation::narration::Subject;
use glassraft_explanation::stop::{Highlight, Meter};
use glassraft_run::{Frame, NodeFrame, NodeState, Run};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{EventId, EventKind, NodeEvent, Packet, SystemKind};
use regex::Regex;
use scraper::ElementRef;

use super::super::moment::is_majority;
use super::element::{attribute, ensure, has, inside, is_part_of, node_in, texts};
use super::logs::names;
use super::nodes::is_outdated;
use super::rendered::{Rendered, delivered, is_acknowledged};

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    for front in rendered.read("[data-testid^='front-']") {
        let node = node_in(front, "data-testid")
            .and_then(|node| rendered.frame.node(node))
            .ok_or("a counter of no node")?;
        // Where a column is narrow, lines are broken.
        let said = texts(front, ".count, .verdict").join(" ");
        let result = if has(front, ".votes") {
            check_votes(front, &said, rendered, node)
        } else if has(front, ".confirmations") {
            check_confirmations(front, &said, rendered, node)
        } else if has(front, ".copies") {
            check_copies(front, &said, rendered, node)
        } else {
            check_followers(front, &said, rendered, node)
        };
        result.map_err(|error| format!("below {}: {error}", node.node))?;
    }
    Ok(())
}

static COUNT: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r"\d+ of \d+").expect("the expression is valid"));

/// Each group of voters has a box for each of them. Exactly those that count are filled, named and counted in words.
fn check_meters(
    front: ElementRef<'_>,
    said: &str,
    node: &NodeFrame,
    counts: &dyn Fn(NodeId) -> bool,
) -> Result<(), String> {
    let meters = inside(front, ".meter");
    let numbers: Vec<_> = COUNT.find_iter(said).collect();
    let groups = [&node.configuration.voters, &node.configuration.outgoing];
    for (place, group) in groups
        .into_iter()
        .filter(|group| !group.is_empty())
        .enumerate()
    {
        let counted: Vec<_> = group.iter().filter(|voter| counts(**voter)).collect();
        let expected = format!("{} of {}", counted.len(), group.len());
        let is_said = numbers.get(place).map(|number| number.as_str() == expected);
        let is_drawn = meters.get(place).map(|meter| {
            let names = texts(*meter, ".pip.on text");
            let is_named = |voter: &&NodeId| {
                names.contains(&voter.to_string()) || names.contains(&voter.number().to_string())
            };
            (
                inside(*meter, ".pip.on").len(),
                inside(*meter, ".pip").len(),
            ) == (counted.len(), group.len())
                && (!has(*meter, "text") || counted.iter().all(is_named))
        });
        ensure(
            is_said.or(is_drawn) == Some(true) && is_drawn != Some(false),
            || format!("“{said}”, but {counted:?} count"),
        )?;
    }
    Ok(())
}

/// The meter is green, and may say this word, exactly if the matter is decided.
fn check_verdict(front: ElementRef<'_>, word: &str, is_decided: bool) -> Result<(), String> {
    let is_said_rightly = texts(front, ".verdict")
        .iter()
        .all(|verdict| is_decided && verdict == word);
    ensure(has(front, ".yes") == is_decided && is_said_rightly, || {
        format!("“{word}” is {is_decided}, but the meter disagrees")
    })
}

/// The claims of the caption judge who has confirmed the leader, so the meter only has to agree with it.
fn check_confirmations(
    front: ElementRef<'_>,
    said: &str,
    rendered: &Rendered<'_>,
    leader: &NodeFrame,
) -> Result<(), String> {
    let Some(Meter::Confirmations(by)) = rendered.view.stop().and_then(|stop| stop.meter.as_ref())
    else {
        return Err("the stop is about no read".to_owned());
    };
    check_meters(front, said, leader, &|voter| by.contains(&voter))?;
    check_verdict(
        front,
        "confirmed",
        is_majority(&leader.configuration, |voter| by.contains(&voter)),
    )
}

fn check_votes(
    front: ElementRef<'_>,
    said: &str,
    rendered: &Rendered<'_>,
    node: &NodeFrame,
) -> Result<(), String> {
    let has_voted = |voter: NodeId| {
        let is_vote = |packet: &Packet| {
            packet.kind.is_vote() && packet.from == voter && u64::from(packet.term) >= node.term
        };
        node.votes.contains(&voter)
            && (voter == node.node || delivered(rendered, node.node, 0).any(is_vote))
    };
    let is_asking_first = node.role() == Some(Role::PreCandidate);
    ensure(
        !said.contains("votes") || said.contains("pre-") == is_asking_first,
        || format!("“{said}”"),
    )?;
    check_meters(front, said, node, &has_voted)?;
    check_verdict(front, "elected", node.role() == Some(Role::Leader))
}

/// “3 of 5 acknowledged”, “emma (term 2)”, “committed”. Systems without a Raft log count the copies instead.
fn check_copies(
    front: ElementRef<'_>,
    said: &str,
    rendered: &Rendered<'_>,
    leader: &NodeFrame,
) -> Result<(), String> {
    let index = attribute(front, "data-counted").parse().unwrap_or(0);
    let system = rendered.view.setup.system;
    let entry = leader.entry(index).ok_or("it counts no entry of its log")?;
    let title = texts(front, ".name").join(" ");
    let subject = Subject::of_entry(entry);
    let named = said.rsplit_once(": ").map_or(&*title, |(name, _)| name);
    // A line can also break after the ellipsis within a shortened word.
    let whole = named.replace("… ", "…").replace("…(", "… (");
    let (name, term) = whole.rsplit_once(" (").unwrap_or((&whole, ""));
    let is_only_verdict = said == "committed" && title.is_empty();
    let is_named = is_only_verdict
        || !name.is_empty()
            && (name == format!("#{index}") || names(name, entry) || is_key(name, entry));
    ensure(
        is_named && (term.is_empty() || term.ends_with(&format!(" {})", entry.term()))),
        || format!("“{named}” is not entry {index}"),
    )?;
    let counts = |voter: NodeId| {
        rendered.frame.node(voter).is_some_and(|node| match system {
            _ if system.has_raft_log() => is_acknowledged(rendered, leader, voter, index),
            // The primary has sent it all its data at once.
            SystemKind::Redis if index < node.first_index => subject
                .written_key()
                .is_none_or(|key| node.held(key) == leader.held(key)),
            // In Redis, the epoch of a copy is that of its replica.
            SystemKind::Redis => {
                node.synced >= index
                    && node
                        .entry(index)
                        .is_some_and(|own| own.data() == entry.data())
            }
            _ => node.has_on_disk(index, entry.term()),
        })
    };
    ensure(
        system.has_raft_log() || !said.contains("acknowledged"),
        || format!("“{said}” counts copies"),
    )?;
    // A new configuration is committed by a majority of the previous one.
    let committing = rendered.view.stop().filter(|stop| {
        stop.node() == leader.node && matches!(stop.highlights[0], Highlight::Counted(_))
    });
    check_meters(
        front,
        said,
        committing.map_or(leader, |stop| &stop.was),
        &counts,
    )?;
    check_verdict(
        front,
        "committed",
        system != SystemKind::Redis && index <= leader.commit,
    )
}

/// An entry that writes an empty value is named by its key.
fn is_key(name: &str, entry: &LogEntry) -> bool {
    let subject = Subject::of_entry(entry);
    let key = subject.written_key();
    subject.value() == Some(&[]) && key.is_some_and(|key| is_part_of(name, key))
}

/// “1 of 5 in term 1”, “cannot commit”: both are shown while there are two leaders.
fn check_followers(
    front: ElementRef<'_>,
    said: &str,
    Rendered { frame, run, .. }: &Rendered<'_>,
    leader: &NodeFrame,
) -> Result<(), String> {
    let voters: Vec<_> = leader
        .configuration
        .voters
        .iter()
        .filter_map(|voter| frame.node(*voter))
        .collect();
    let in_term = voters
        .iter()
        .filter(|voter| voter.role().is_some() && voter.term == leader.term);
    let count = in_term.count();
    let expected = format!(
        "{count} of {} in term {}",
        leader.configuration.voters.len(),
        leader.term
    );
    let said = said.replace("tenure", "term");
    let verdict = said.strip_prefix(&expected).map(str::trim);
    ensure(verdict.is_some(), || format!("“{said}”, but {expected}"))?;
    ensure(!has(front, ".pip"), || {
        format!("“{said}” has boxes, but counts no replicas")
    })?;
    let is_cut = |a, b| frame.links.get(a, b).cut || frame.links.get(b, a).cut;
    let answers = |voter: &&&std::rc::Rc<NodeFrame>| {
        voter.node == leader.node
            || matches!(voter.state, NodeState::Up(_))
                && voter.term <= leader.term
                && !is_cut(voter.node, leader.node)
    };
    let has_majority =
        2 * voters.iter().filter(answers).count() > leader.configuration.voters.len();
    let can_commit = has_majority && matches!(leader.state, NodeState::Up(Role::Leader));
    match verdict {
        Some("can commit") => ensure(can_commit, || "it cannot commit".to_owned()),
        Some("cannot commit") => {
            ensure(!has_majority, || "it can commit".to_owned())?;
            let commits = is_outdated(frame, leader) && will_commit(run, frame, leader.node);
            ensure(!commits, || "it will commit".to_owned())
        }
        None | Some("") => Ok(()),
        Some(other) => Err(format!("“{other}”")),
    }
}

/// Whether a leader commits anything more before it steps down.
fn will_commit(run: &Run, frame: &Frame, leader: NodeId) -> bool {
    let events = (frame.events..run.trace().len()).filter_map(|id| run.trace().get(EventId(id)));
    let mut own = events.filter_map(|event| match &event.kind {
        EventKind::Node { node, event } if *node == leader => Some(event),
        _ => None,
    });
    let next = own.find(|event| {
        matches!(
            event,
            NodeEvent::Committed { .. } | NodeEvent::Became { .. } | NodeEvent::Crashed(_)
        )
    });
    matches!(next, Some(NodeEvent::Committed { .. }))
}
