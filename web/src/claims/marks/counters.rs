//! The boxes below a leader or a candidate: votes, copies of an entry, and who follows each of two leaders.

use glassraft_core::base::{NodeId, Role};
use glassraft_core::narration::Subject;
use glassraft_core::raft_log::LogEntry;
use glassraft_core::trace::{Frame, NodeFrame, NodeState, Run};
use glassraft_core::world::{EventId, EventKind, MessageKind, NodeEvent, SystemKind};
use scraper::ElementRef;

use super::element::{ensure, has, inside, is_part_of, node_in, texts};
use super::logs::names;
use super::nodes::is_outdated;
use super::rendered::Rendered;

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    for front in rendered.read("[data-testid^='front-']") {
        let node = node_in(front, "data-testid")
            .and_then(|node| rendered.frame.node(node))
            .ok_or("a counter of no node")?;
        // Where a column is narrow, lines are broken.
        let said = texts(front, ":scope > text").join(" ");
        let result = match &inside(front, ".votes")[..] {
            [votes] => check_votes(*votes, rendered, node),
            _ if has(front, ".vote-count") => {
                let voters = node.configuration.voters.len();
                let count = rendered.frame.votes(node.node).arrived.len().min(voters);
                ensure(said == format!("{count} of {voters}"), || {
                    format!("“{said}”, but it has {count} votes")
                })
            }
            _ if said.contains(" in t") => check_followers(front, &said, rendered, node),
            _ => check_copies(front, &said, rendered, node),
        };
        result.map_err(|error| format!("below {}: {error}", node.node))?;
    }
    Ok(())
}

/// A filled box is a vote that has arrived, and a dashed one is under way.
fn check_votes(
    votes: ElementRef<'_>,
    rendered: &Rendered<'_>,
    node: &NodeFrame,
) -> Result<(), String> {
    let boxes = inside(votes, ".pip").len();
    let voters = node.configuration.voters.len();
    ensure(boxes == voters, || {
        format!("{boxes} boxes for {voters} voters")
    })?;
    for name in texts(votes, ".pip.on text") {
        let is_own = name == node.node.to_string();
        ensure(
            is_own || has_voted(rendered.run, rendered.frame, &name, node),
            || format!("{name} has not voted for it"),
        )?;
    }
    for name in texts(votes, ".pip.pending text") {
        let is_under_way = rendered.frame.in_flight.iter().any(|flight| {
            let packet = &flight.packet;
            is_vote(packet.kind)
                && !packet.reject
                && packet.to == node.node
                && packet.from.to_string() == name
        });
        ensure(is_under_way, || format!("no vote of {name} is under way"))?;
    }
    Ok(())
}

fn is_vote(kind: MessageKind) -> bool {
    matches!(
        kind,
        MessageKind::VoteResponse | MessageKind::PreVoteResponse
    )
}

fn has_voted(run: &Run, frame: &Frame, voter: &str, node: &NodeFrame) -> bool {
    let mut events = (0..frame.events)
        .rev()
        .filter_map(|id| run.trace().get(EventId(id)));
    events.any(|event| match &event.kind {
        EventKind::Delivered { packet, .. } => {
            is_vote(packet.kind)
                && !packet.reject
                && packet.to == node.node
                && packet.from.to_string() == voter
                && u64::from(packet.term) >= node.term
        }
        _ => false,
    })
}

/// “emma (term 2)”, “on 3 of 5 disks”, and as many filled boxes.
fn check_copies(
    front: ElementRef<'_>,
    said: &str,
    Rendered { frame, view, .. }: &Rendered<'_>,
    leader: &NodeFrame,
) -> Result<(), String> {
    let name = texts(front, ".name").concat();
    // During joint consensus, each row of boxes has a count of its own.
    let (joint, outgoing) = (texts(front, ".joint"), &leader.configuration.outgoing);
    let (count, of) = match &joint[..] {
        [] if outgoing.is_empty() => {
            numbers(said.rsplit_once(" on ").map_or("", |(_, copies)| copies))
        }
        [new, _] if new.ends_with(" new") => numbers(new),
        _ => return Err(format!("the majorities are labelled {joint:?}")),
    };
    let term = said
        .split_once("(term ")
        .and_then(|(_, term)| numbers(term).0);
    let is_named = |entry: &&LogEntry| {
        let is_empty = matches!(Subject::of_entry(entry), Subject::Empty(_));
        let has_name = match name.as_str() {
            "no-op" => is_empty,
            name => !is_empty && (names(name, entry) || is_key(name, entry)),
        };
        has_name && term.is_none_or(|term| entry.term() == term)
    };
    let entries = || leader.newest_entries().filter(is_named);
    let is_counted = |entry: &LogEntry| {
        let has_copy = |voter: &&NodeId| {
            let node = frame.node(**voter);
            node.is_some_and(|node| {
                // In Redis, the epoch of a copy is that of its replica.
                let same = |own: &LogEntry| own.data() == entry.data();
                match view.setup.system_kind() {
                    // The primary has sent it all its data at once.
                    SystemKind::Redis if entry.index() < node.first_index => {
                        let subject = Subject::of_entry(entry);
                        let key = subject.written_key();
                        key.is_none_or(|key| node.held(key) == leader.held(key))
                    }
                    SystemKind::Redis => {
                        node.synced >= entry.index() && node.entry(entry.index()).is_some_and(same)
                    }
                    _ => node.has_on_disk(entry.index(), entry.term()),
                }
            })
        };
        let voters = &leader.configuration.voters;
        let copies = voters.iter().filter(has_copy).count() as u64;
        let of_old = format!(
            "{} of {} old",
            outgoing.iter().filter(has_copy).count(),
            outgoing.len()
        );
        (Some(copies), Some(voters.len() as u64)) == (count, of)
            && joint.last().is_none_or(|old| *old == of_old)
    };
    ensure(!name.is_empty(), || format!("“{said}” names no entry"))?;
    ensure(entries().any(is_counted), || {
        format!("“{said}” counts no entry of its log")
    })?;
    let is_raft = view.setup.system_kind().has_raft_log();
    let can_commit = entries().any(|entry| {
        is_counted(entry) && (entry.term() == leader.term || entry.index() <= leader.commit)
    });
    // Copies commit no entry of an older term, so their boxes are not green.
    let is_green = !inside(front, ".copies.yes").is_empty();
    ensure(!is_green || !is_raft || can_commit, || {
        format!("the boxes of “{said}” are green, but copies do not commit it")
    })?;
    let boxes = inside(front, ".copies");
    let filled = boxes
        .first()
        .map(|boxes| inside(*boxes, ".pip.on").len() as u64);
    ensure(filled.is_none() || filled == count, || {
        format!("{filled:?} boxes are filled, but the text is “{said}”")
    })
}

/// An entry that writes an empty value is named by its key.
fn is_key(name: &str, entry: &LogEntry) -> bool {
    let subject = Subject::of_entry(entry);
    let key = subject.written_key();
    subject.value() == Some(&[]) && key.is_some_and(|key| is_part_of(name, key))
}

/// The numbers in a text.
fn numbers(text: &str) -> (Option<u64>, Option<u64>) {
    let words = text.split(|letter: char| !letter.is_ascii_digit());
    let mut numbers = words.filter_map(|word| word.parse().ok());
    (numbers.next(), numbers.next())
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
