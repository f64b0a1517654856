//! The colours of the lanes, their chips and bars, and the bands across them.

use std::collections::BTreeMap;

use glassraft_base::NodeId;
use glassraft_explanation::story::CourseStage;
use glassraft_run::NodeState;

use crate::claims::marks::element::{attribute, ensure, has, has_class, inside, text, texts};
use crate::texts::duration;

use super::diagram::{Diagram, event_in, numbers};

/// An event that changes the state or the term of a node.
#[derive(Clone, Copy, Debug)]
struct Change {
    event: u64,
    state: NodeState,
    term: u64,
}

fn runs(state: NodeState) -> bool {
    matches!(state, NodeState::Up(_) | NodeState::Paused(_))
}

/// The changes of each node up to the shown moment, beginning with its oldest recorded state.
fn changes(diagram: &Diagram<'_>) -> BTreeMap<NodeId, Vec<Change>> {
    let oldest = diagram.run.trace().dropped();
    let mut frame = diagram.run.frame_after(oldest).expect("it is recorded");
    let mut changes = BTreeMap::<NodeId, Vec<Change>>::new();
    let mut events = diagram.since(oldest);
    loop {
        for node in &frame.nodes {
            let known = changes.entry(node.node).or_default();
            let state = node.state;
            let term = node.term;
            if known
                .last()
                .is_none_or(|last| (last.state, last.term) != (state, term))
            {
                let event = frame.events.saturating_sub(1);
                known.push(Change { event, state, term });
            }
        }
        match events.next() {
            Some((_, event)) => frame.apply(event),
            None => return changes,
        }
    }
}

pub(super) fn check(diagram: &Diagram<'_>) -> Result<(), String> {
    for (node, changes) in changes(diagram) {
        lane(diagram, node, &changes).map_err(|error| format!("the lane of {node} {error}"))?;
    }
    bands(diagram)
}

fn lane(diagram: &Diagram<'_>, node: NodeId, changes: &[Change]) -> Result<(), String> {
    let parts = diagram.all(&format!(".flow .lane[data-node='{}']", node.number()));
    let Some(first) = parts.first().map(|part| event_in(*part, "data-since")) else {
        return ensure(!changes.iter().any(|change| runs(change.state)), || {
            "is missing".into()
        });
    };
    let start = changes.partition_point(|change| change.event <= first) - 1;
    ensure(parts.len() == changes.len() - start, || {
        format!("has {} parts for {:?}", parts.len(), &changes[start..])
    })?;
    let mut reached = None;
    for (part, place) in parts.into_iter().zip(start..) {
        let Change { event, state, term } = changes[place];
        let colour = if term > 0 {
            format!(" term-{}", term % 8)
        } else {
            String::new()
        };
        let class = match state {
            NodeState::Up(role) => format!("lane {}{colour}", role.name()),
            NodeState::Paused(role) => format!("lane {} paused{colour}", role.name()),
            NodeState::Down => "lane down".to_owned(),
            NodeState::Removed => "lane removed".to_owned(),
        };
        let [x, y, end] = numbers(part, "d")[..] else {
            return Err("is not level".into());
        };
        ensure(attribute(part, "class") == class, || {
            format!("is not “{class}” at event {event}")
        })?;
        let is_joined = reached
            .replace(end)
            .is_none_or(|before| before == x || x < diagram.visible.start);
        ensure(is_joined && diagram.height(node) == Some(y), || {
            format!("jumps at event {event}")
        })?;
        // A chip that the left edge would cut stands before it.
        if x > diagram.visible.start + 25.0 {
            diagram.found(event, x)?;
            sign(diagram, &changes[..=place], y)?;
        }
    }
    Ok(())
}

/// The last of these changes has a chip if the node enters a term, a bar if it stops, and otherwise nothing.
fn sign(diagram: &Diagram<'_>, changes: &[Change], y: f64) -> Result<(), String> {
    let (now, earlier) = changes.split_last().expect("there is a change");
    let ran_in = earlier
        .iter()
        .rfind(|change| runs(change.state))
        .map(|change| change.term);
    let enters = runs(now.state) && now.term > 0 && ran_in != Some(now.term);
    let stops = !runs(now.state) && earlier.last().is_some_and(|before| runs(before.state));
    let signs = diagram.all(&format!(".signs g[data-event='{}']", now.event));
    let chips = signs
        .iter()
        .flat_map(|each| inside(*each, ".term-chip text"));
    let drawn: Vec<_> = chips
        .map(|chip| (text(chip), numbers(chip, "y")[0]))
        .collect();
    let wanted = Vec::from_iter(enters.then(|| (now.term.to_string(), y)));
    let has_bar = signs.iter().any(|each| has(*each, ".crash"));
    ensure(drawn == wanted && has_bar == stops, || {
        format!("has the wrong sign for {now:?}")
    })
}

/// A band says how much time lies between the events on its two sides, and nothing that is drawn happens within it.
fn bands(diagram: &Diagram<'_>) -> Result<(), String> {
    let drawn = diagram.visible_events();
    for band in diagram.all(".band") {
        let since = event_in(band, "data-since");
        let Some(from) = (since >= diagram.run.trace().dropped()).then(|| diagram.event(since).at)
        else {
            continue;
        };
        let until = band
            .attr("data-until")
            .map(|_| event_in(band, "data-until"));
        let to = until.map_or(diagram.view.now, |event| diagram.event(event).at);
        let is_empty = drawn
            .iter()
            .all(|event| *event <= since || until.is_some_and(|end| *event >= end));
        ensure(is_empty && to - from >= 50_000, || {
            format!("there is no wait after event {since}")
        })?;
        let x = numbers(inside(band, "rect")[0], "x")[0];
        let width = numbers(inside(band, "rect")[0], "width")[0];
        let is_inside = diagram.visible.start < x - width && x + 2.0 * width < diagram.visible.end;
        let label = texts(band, "text");
        ensure(
            label == [duration(to - from)] || label.is_empty() && !is_inside,
            || {
                format!(
                    "the band after event {since} says {label:?} for {} µs",
                    to - from
                )
            },
        )?;
        diagram.check_between(since, until, x)?;
    }
    Ok(())
}

/// The bands of the phases are stages of the panel's list, and each has the events of its time.
pub(super) fn check_phases(diagram: &Diagram<'_>) -> Result<(), String> {
    for band in diagram.all(".phase-band") {
        let name = attribute(band, "data-stage");
        let course = diagram
            .view
            .throttled
            .insight
            .course
            .as_ref()
            .ok_or("the panel lists no phases")?;
        let is_drawn = |own: &CourseStage| {
            own.at == event_in(band, "data-since") && format!("{:?}", own.stage) == name
        };
        let place = course
            .stages
            .iter()
            .position(is_drawn)
            .ok_or(format!("the panel does not list {name}"))?;
        let is_present = place + 1 == course.begun && diagram.view.outcome().is_none();
        ensure(has_class(band, "present") == is_present, || {
            format!("{name} is the present phase: {is_present}")
        })?;
        let end = course
            .stages
            .get(place + 1)
            .map(|next| next.at)
            .or(course.ends_at);
        let times = course.stages[place].at..end.unwrap_or(u64::MAX);
        let [x, width] = ["x", "width"].map(|side| numbers(inside(band, "rect")[0], side)[0]);
        for event in diagram.events_between(x..x + width) {
            ensure(times.contains(&diagram.event(event).at), || {
                format!("event {event} is not of the phase {name}")
            })?;
        }
    }
    Ok(())
}
