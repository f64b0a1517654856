//! Inspection of events: filters, fields, effects, and the history of a key.

use std::borrow::Cow;
use std::sync::Arc;

use glassraft_run::{
    EventClass, EventFilter, FilteredEvents, Run, TraceLimits, event_fields, text,
};
use glassraft_sample::sample_size;
use glassraft_tests::n;
use glassraft_world::{Event, EventId, EventKind, MessageKind, NodeEvent};

use super::{Dice, disturb, random_run, with_max_events};

const FILTERS: [EventFilter; 6] = [
    EventFilter {
        node: None,
        class: None,
        message: None,
    },
    class(EventClass::Role),
    class(EventClass::Fault),
    class(EventClass::Timer),
    EventFilter {
        node: None,
        class: None,
        message: Some(Cow::Borrowed(MessageKind::AppendResponse.name())),
    },
    class(EventClass::Request),
];

const fn class(class: EventClass) -> EventFilter {
    EventFilter {
        node: None,
        class: Some(class),
        message: None,
    }
}

/// The events that match a filter, in a search of the whole record.
fn matching_events(run: &Run, filter: &EventFilter) -> Vec<EventId> {
    let events = run.trace().since(EventId(0));
    let matching = events.filter(|(id, _)| filter.matches(run.trace(), *id));
    matching.map(|(id, _)| id).collect()
}

/// The list follows a run whose record drops its oldest events.
#[test]
fn a_filtered_list_contains_the_matching_events() {
    let mut run = random_run(3, 1_000, with_max_events(9_000));
    let mut lists: Vec<FilteredEvents> = FILTERS.into_iter().map(FilteredEvents::new).collect();
    let mut dice = Dice::new(3);
    while run.trace().len() < 40_000 {
        let events = run.trace().len() + 1_500;
        disturb(&mut run, &mut dice, events);
        for list in &mut lists {
            list.update(run.trace());
        }
    }
    assert!(run.trace().dropped() > 0, "the record has dropped events");
    for list in &lists {
        let filter = list.filter();
        let expected = matching_events(&run, filter);
        assert!(!list.is_empty(), "{filter:?}");
        assert_eq!(list.len(), expected.len(), "{filter:?}");
        for (index, id) in expected.iter().enumerate() {
            assert_eq!(list.get(index), Some(*id), "{filter:?}");
            assert_eq!(list.count_until(id.0), index, "{filter:?}");
            assert_eq!(list.count_until(id.0 + 1), index + 1, "{filter:?}");
        }
        assert_eq!(list.get(expected.len()), None);
        assert_eq!(list.count_until(u64::MAX), expected.len());
        assert_eq!(list.count_until(0), 0);
    }
}

/// The filter for a node matches messages at both ends. All conditions of a filter must be met.
#[test]
fn a_filter_can_combine_node_class_and_message_type() {
    let run = random_run(5, 6_000, TraceLimits::default());
    let filter = EventFilter {
        node: Some(n(2)),
        class: Some(EventClass::Message),
        message: Some(MessageKind::Append.name().into()),
    };
    let found = matching_events(&run, &filter);
    let mut ends = [0, 0];
    for id in &found {
        let event = run.trace().get(*id).expect("the event is kept");
        let (EventKind::Sent { packet, .. }
        | EventKind::Delivered { packet, .. }
        | EventKind::Lost { packet, .. }) = &event.kind
        else {
            panic!("not a message: {event:?}");
        };
        assert_eq!(packet.kind, MessageKind::Append);
        ends[0] += u32::from(packet.from == n(2));
        ends[1] += u32::from(packet.to == n(2));
    }
    assert!(ends[0] > 0 && ends[1] > 0, "{ends:?}");
    assert_eq!(ends[0] + ends[1], u32::try_from(found.len()).unwrap_or(0));
    assert!(!filter.is_unrestricted() && EventFilter::default().is_unrestricted());
}

/// The fields contain everything that the text trace says.
#[test]
fn every_event_has_a_class_and_fields() {
    let mut words = std::collections::BTreeSet::new();
    for seed in 0..6 {
        let run = random_run(seed, 20_000, TraceLimits::default());
        for (id, event) in run.trace().since(EventId(0)) {
            let first = EventClass::of(event);
            assert!(first.includes(event), "{event:?}");
            let (word, fields) = event_fields(event);
            words.insert(word);
            let line = text::line(id, event);
            let what = text::event_text(&event.kind);
            assert!(line.ends_with(&what));
            assert_eq!(what.split(' ').next(), Some(word), "{line}");
            for field in &fields {
                if let Some(other) = field.linked_event {
                    assert!(other < id, "{line}: {field:?}");
                    assert!(run.trace().get(other).is_some());
                }
            }
            check_numbers(event, &what);
        }
    }
    let all = [
        "started",
        "crashed",
        "halted",
        "timed-out",
        "timer-reset",
        "became",
        "voted",
        "appended",
        "synced",
        "committed",
        "applied",
        "configured",
        "compacted",
        "restored",
        "starting",
        "serves",
        "sent",
        "delivered",
        "lost",
        "rerouted",
        "requested",
        "answered",
        "failed",
        "acted",
    ];
    for word in all {
        assert!(
            words.contains(word),
            "no event has the word {word}: {words:?}"
        );
    }
}

/// Checks that every `name=number` of the text trace is also a field.
fn check_numbers(event: &Event, what: &str) {
    let is_plain = !matches!(
        event.kind,
        EventKind::Acted { .. } | EventKind::Requested { .. } | EventKind::Responded { .. }
    );
    let has_list = matches!(
        &event.kind,
        EventKind::Node {
            event: NodeEvent::Appended { .. }
                | NodeEvent::Applied { .. }
                | NodeEvent::Crashed(_)
                | NodeEvent::Configured { .. }
                | NodeEvent::Restored(_),
            ..
        }
    );
    if !is_plain || has_list {
        return;
    }
    let (_, fields) = event_fields(event);
    for part in what.split(' ').filter_map(|part| part.split_once('=')) {
        let (name, value) = part;
        let value = match (name, value) {
            ("arrives" | "expires", "-") => "-".to_owned(),
            ("arrives" | "expires", at) => format!("{at} µs"),
            ("reject", "1") => "yes".to_owned(),
            (_, value) => value.to_owned(),
        };
        let found = fields.iter().find(|field| field.name == name);
        assert_eq!(found.map(|field| &field.value), Some(&value), "{what}");
    }
}

#[test]
fn the_effects_of_an_event_are_the_events_it_causes() {
    let run = random_run(8, sample_size(1_500, 5_000), TraceLimits::default());
    let record = run.trace();
    let mut most = 0;
    for (id, _) in record.since(EventId(0)) {
        let (effects, more) = record.effects(id, 1_000);
        assert!(!more);
        let expected: Vec<EventId> = record
            .since(EventId(0))
            .filter(|(_, event)| event.cause() == Some(id))
            .map(|(effect, _)| effect)
            .collect();
        assert_eq!(effects, expected, "{}", id.0);
        most = most.max(effects.len());
        if effects.len() > 1 {
            assert_eq!(record.effects(id, 1), (vec![effects[0]], true));
        }
    }
    assert!(most > 3, "the largest number of effects is {most}");
}

/// At an earlier event, the history contains the versions that existed then.
#[test]
fn the_history_of_a_key_is_the_same_as_the_catalogs() {
    let mut versions_seen = 0;
    for seed in 0..4 {
        let run = random_run(seed, 6_000, TraceLimits::default());
        let events = run.trace().len();
        for node in &run.frame().nodes {
            let Some(catalog) = run.view(node.node).and_then(|view| view.catalog) else {
                continue;
            };
            for key in node.keyspace.keys() {
                let history = run.key_history(node.node, key, events);
                let mut held: Vec<_> = catalog.history(key).cloned().collect();
                held.reverse();
                let versions = history
                    .versions
                    .iter()
                    .map(|shown| Arc::clone(&shown.version));
                assert_eq!(
                    versions.collect::<Vec<_>>(),
                    held,
                    "seed {seed} {}",
                    node.node
                );
                assert!(!history.is_truncated);
                versions_seen += held.len();
                let Some(newest) = history.versions.first() else {
                    continue;
                };
                let before = run.key_history(node.node, key, newest.event.0);
                let since = run.trace().get(newest.event).map(|event| event.at);
                assert_eq!(since, Some(newest.at), "seed {seed}");
                assert!(
                    before
                        .versions
                        .iter()
                        .all(|shown| shown.event < newest.event)
                );
            }
        }
    }
    assert!(versions_seen > 40, "only {versions_seen} versions");
}
