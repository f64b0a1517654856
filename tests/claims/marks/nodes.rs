//! The nodes: their names, roles, terms, crowns and timers, and what a screen reader says of them.

use std::rc::Rc;

use glassraft_base::Role;
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{Action, Event, EventId, EventKind, NodeEvent, SystemKind};
use scraper::ElementRef;

use super::element::{attribute, ensure, has, has_class, inside, texts};
use super::rendered::Rendered;

pub(super) fn check(rendered: &Rendered<'_>) -> Result<(), String> {
    let shown = rendered.read(".card-head");
    ensure(shown.len() == rendered.frame.nodes.len(), || {
        format!("{} nodes are shown", shown.len())
    })?;
    for (element, node) in shown.into_iter().zip(&rendered.frame.nodes) {
        let name = node.node;
        check_shape(element, rendered, node).map_err(|error| format!("{name}: {error}"))?;
        check_lines(element, rendered.frame, node).map_err(|error| format!("{name}: {error}"))?;
        check_spoken(element, rendered, node).map_err(|error| format!("{name}: {error}"))?;
    }
    Ok(())
}

/// A leader of an older term than that of another leader.
pub(super) fn is_outdated(frame: &Frame, node: &NodeFrame) -> bool {
    let leads = |one: &NodeFrame| one.role() == Some(Role::Leader);
    let mut others = frame.nodes.iter();
    leads(node) && others.any(|other| leads(other) && other.term > node.term)
}

/// A viewer takes a crown for a leader, a hollow one for a leader that was replaced, hatching for a process that stands
/// still, and a diamond for a candidate.
fn check_shape(
    element: ElementRef<'_>,
    rendered: &Rendered<'_>,
    node: &NodeFrame,
) -> Result<(), String> {
    let lesson = rendered.view.throttled.lesson.as_ref();
    let focus = lesson.and_then(|lesson| lesson.focus.as_ref()?.get(lesson.current));
    let frame = rendered.frame;
    let role = if focus.is_none_or(|named| !named.hides_roles) {
        node.role()
    } else {
        None
    };
    let is_candidate = matches!(role, Some(Role::Candidate | Role::PreCandidate));
    let marks = [
        (
            "a crown",
            has(element, ".crown"),
            role == Some(Role::Leader),
        ),
        (
            "a hollow crown",
            has_class(element, "outdated"),
            is_outdated(frame, node),
        ),
        (
            "the sign of a pause",
            has(element, ".stopped") && has(element, ".pause"),
            matches!(node.state, NodeState::Paused(_)),
        ),
        (
            "the shape of a candidate",
            has(element, ".body.candidate, .body.pre-candidate"),
            is_candidate,
        ),
        (
            "a golden head",
            has_class(element, "leader"),
            role.is_some() && node.state == NodeState::Up(Role::Leader),
        ),
        (
            "the shape of a crashed node",
            has(element, ".body.crashed"),
            node.state == NodeState::Down,
        ),
    ];
    for (mark, is_shown, is_so) in marks {
        ensure(is_shown == is_so, || {
            format!("{mark} is shown: {is_shown}, but it is {:?}", node.state)
        })?;
    }
    Ok(())
}

const LEADERS: [&str; 3] = ["leader", "head", "primary"];

/// The words for what a node is, of all systems and voices.
fn role_words(frame: &Frame, node: &NodeFrame) -> &'static [&'static str] {
    // The node that has applied most knows the current configuration.
    let ahead = frame
        .nodes
        .iter()
        .filter(|other| other.applied > node.applied);
    let is_voter = ahead
        .max_by_key(|other| other.applied)
        .is_some_and(|other| other.configuration.voters.contains(&node.node));
    let is_learner = node.configuration.learners.contains(&node.node) && !is_voter;
    let is_left_out = |by: &NodeFrame| !by.configuration.is_voter(node.node);
    match node.state {
        NodeState::Paused(_) => &["paused"],
        NodeState::Down => &["crashed"],
        NodeState::Removed => &["removed"],
        NodeState::Up(Role::Leader) => &LEADERS,
        NodeState::Up(Role::Candidate) => &["candidate", "applicant"],
        NodeState::Up(Role::PreCandidate) => &["pre-candidate", "canvassing"],
        NodeState::Up(Role::Follower) if is_learner => &["learner"],
        NodeState::Up(Role::Follower)
            if node.has_paper_raft()
                && (is_left_out(node) || frame.leader().is_some_and(|it| is_left_out(it))) =>
        {
            &["non-member", "follower"]
        }
        NodeState::Up(Role::Follower) if node.configuration.voters.is_empty() => &["joining"],
        NodeState::Up(Role::Follower) => &["follower", "assistant", "replica"],
    }
}

/// Whether a text names the term of a node.
fn is_term(text: &str, node: &NodeFrame) -> bool {
    let words = text.split_once(' ');
    words.is_some_and(|(word, number)| {
        ["term", "tenure", "epoch"].contains(&word) && number == node.term.to_string()
    })
}

fn check_lines(element: ElementRef<'_>, frame: &Frame, node: &NodeFrame) -> Result<(), String> {
    let names = texts(element, ".name");
    ensure(names == [node.node.to_string()], || {
        format!("its name is {names:?}")
    })?;
    let details = texts(element, ".detail");
    for detail in &details {
        let roles = role_words(frame, node);
        let is_old_leader = detail.split_once("old ").is_some_and(|(state, leader)| {
            let state = state.trim();
            LEADERS.contains(&leader) && (state.is_empty() || roles.contains(&state))
        });
        let is_role = roles.contains(&detail.as_str()) || is_old_leader;
        ensure(is_role || is_term(detail, node), || {
            format!(
                "“{detail}”, but it is {:?} in term {}",
                node.state, node.term
            )
        })?;
    }
    let has_colour = |term: &ElementRef<'_>| {
        node.term == 0 || has_class(*term, &format!("term-{}", node.term % 8))
    };
    ensure(inside(element, ".of-term").iter().all(has_colour), || {
        "its term has another colour".to_owned()
    })?;
    // No other word stands in place of the term.
    let has_term = details.iter().any(|detail| is_term(detail, node));
    let is_redis = node
        .contents
        .as_ref()
        .is_some_and(glassraft_base::Contents::is::<glassraft_redis::RedisContents>);
    ensure(!(is_redis && has_term), || {
        "a server of Redis has no term".to_owned()
    })?;
    let mut around = element.ancestors().filter_map(scraper::ElementRef::wrap);
    let is_untaught = around.any(|outer| {
        outer
            .value()
            .classes()
            .any(|class| class == "without-terms")
    });
    ensure(!(is_untaught && has_term), || {
        "the lesson has yet to explain terms".to_owned()
    })?;
    let needs_term =
        !is_untaught && !is_redis && node.role().is_some() && node.term > 0 && !details.is_empty();
    ensure(has_term || !needs_term, || {
        format!("no term in {details:?}")
    })?;
    Ok(())
}

/// Up to which entry a node's log is committed: as it knows itself or, if it is down, as it knew when it crashed,
/// provided that its disk has kept those entries.
pub(super) fn known_commit(rendered: &Rendered<'_>, node: &NodeFrame) -> u64 {
    if node.role().is_some() {
        return node.commit;
    }
    let nodes = rendered.frame.nodes.iter();
    let ever: Vec<Rc<NodeFrame>> = nodes
        .filter_map(|other| at_highest_commit(rendered, other, rendered.frame.events))
        .collect();
    let term = |of: &NodeFrame, index| of.entry(index).map(LogEntry::term);
    let replaced = before_new_disks(rendered);
    let knows = |index: &u64| {
        replaced
            .iter()
            .any(|other| other.commit >= *index && term(node, *index) == term(other, *index))
            || ever.iter().any(|other| {
                let is_compacted = *index < node.first_index.max(other.first_index);
                other.commit >= *index
                    && (is_compacted || term(node, *index) == term(other, *index))
            })
    };
    let is_crash = |id: &u64| {
        let event = rendered.run.trace().get(EventId(*id));
        matches!(event.map(|it| &it.kind), Some(EventKind::Node { node: at, event: NodeEvent::Crashed(_) }) if *at == node.node)
    };
    let before = (0..rendered.frame.events)
        .rfind(is_crash)
        .and_then(|id| rendered.run.frame_after(id).ok());
    let at_crash = before.map_or(0, |then| then.nodes[node.node.index()].commit);
    if rendered.view.setup.system == SystemKind::Redis {
        // A server has executed every entry that it holds, even if a longer history once had another entry at that index.
        return node.last_index().min(at_crash);
    }
    let committed = (node.commit + 1..=node.last_index().min(at_crash)).take_while(knows);
    committed.last().unwrap_or(node.commit)
}

/// Each node whose disk has been replaced, as it was at its last commit before that.
fn before_new_disks(rendered: &Rendered<'_>) -> Vec<Rc<NodeFrame>> {
    let events = rendered.run.trace().since(EventId(0));
    let past = events.take_while(|(id, _)| id.0 < rendered.frame.events);
    past.filter(|(_, event)| is_new_disk(event))
        .filter_map(|(id, event)| {
            at_highest_commit(rendered, rendered.frame.node(event.node())?, id.0)
        })
        .collect()
}

fn is_new_disk(event: &Event) -> bool {
    let EventKind::Acted { action, .. } = &event.kind else {
        return false;
    };
    matches!(**action, Action::Wipe { .. } | Action::NewCluster { .. })
}

/// A node as it was when its commit index was highest on its last disk, which may have been before a crash.
fn at_highest_commit(
    rendered: &Rendered<'_>,
    node: &NodeFrame,
    before: u64,
) -> Option<Rc<NodeFrame>> {
    let events = rendered.run.trace().since(EventId(0)).rev();
    let commit = |event: &Event| match event.kind {
        EventKind::Node {
            event: NodeEvent::Committed { index },
            ..
        } => Some(index),
        _ => None,
    };
    let own = events.filter(|(id, event)| id.0 < before && event.node() == node.node);
    let on_disk = own
        .skip_while(|(_, event)| commit(event).is_none())
        .take_while(|(_, event)| !is_new_disk(event));
    let (_, last) = on_disk
        .filter_map(|(id, event)| Some((commit(event)?, id)))
        .max()?;
    let then = rendered.run.frame_after(last.0 + 1).ok()?;
    then.nodes.get(node.node.index()).cloned()
}

/// A screen reader says the visible texts first, and then: “2 entries, 1 committed”.
fn check_spoken(
    element: ElementRef<'_>,
    rendered: &Rendered<'_>,
    node: &NodeFrame,
) -> Result<(), String> {
    let frame = rendered.frame;
    let spoken = attribute(inside(element, ".node")[0], "aria-label");
    let wrong = |what: &str| Err(format!("{what} is wrong in “{spoken}”"));
    let lines = [inside(element, ".name"), inside(element, ".detail")].concat();
    let visible: Vec<String> = lines.into_iter().map(super::element::text).collect();
    if !spoken.starts_with(&visible.join(" ")) {
        return wrong("the beginning");
    }
    if spoken.contains(" old ") != is_outdated(frame, node) {
        return wrong("the age of its term");
    }
    if !role_words(frame, node)
        .iter()
        .any(|word| spoken.contains(word))
    {
        return wrong("the role");
    }
    // Redis commits nothing.
    let is_redis = rendered.run.setup().system == SystemKind::Redis;
    let count = node.log.len();
    let last_committed = known_commit(rendered, node).min(node.last_index());
    let committed = (last_committed + 1).saturating_sub(node.first_index);
    let entries = match (count, committed) {
        (0, _) => "no entries".to_owned(),
        (1, _) if is_redis => "1 entry".to_owned(),
        (_, _) if is_redis => format!("{count} entries"),
        (1, 0) => "1 entry, not committed".to_owned(),
        (1, _) => "1 entry, committed".to_owned(),
        (_, 0) => format!("{count} entries, none committed"),
        (_, committed) if committed == count as u64 => format!("{count} entries, all committed"),
        (_, committed) => format!("{count} entries, {committed} committed"),
    };
    let facts = spoken
        .split("; ")
        .map(|part| part.rsplit_once(", ").map_or(part, |_| part));
    if !facts.into_iter().any(|fact| fact.ends_with(&entries)) {
        return wrong("the number of entries");
    }
    Ok(())
}
