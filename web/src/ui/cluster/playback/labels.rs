//! The marks above the timeline. Their labels do not overlap.

use glassraft_base::{Micros, NodeId};
use glassraft_run::{MarkKind, MarkedAction};
use glassraft_world::EventId;

use crate::session::ShownMark;
use crate::texts::{self, Phrase, phrase};
use crate::words::ask::MAX_KEY_CHARS;
use crate::words::{beginning, key_label, keyed_writes};

/// The approximate width of a letter, in CSS pixels.
const LETTER_PX: f64 = 7.2;

/// The minimum distance between two labels, in CSS pixels.
const GAP_PX: f64 = 8.0;

/// A mark with its position. Only marks that have room get a text.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Mark {
    pub(super) event: EventId,
    pub(super) x: f64,
    pub(super) text: Option<String>,
    pub(super) class: &'static str,
}

/// The marks, at most one per pixel. Elections and faults get their labels before commits.
pub(super) fn marks(all: &[ShownMark], x: impl Fn(Micros) -> f64) -> Vec<Mark> {
    let mut marks: Vec<(Mark, Option<String>)> = Vec::new();
    for shown in all {
        let (text, class) = label(shown);
        let x = x(shown.mark.at).round();
        let is_new = |(last, _): &(Mark, _)| (last.x, last.class) != (x, class);
        if marks.last().is_none_or(is_new) {
            let mark = Mark {
                event: shown.mark.event,
                x,
                text: None,
                class,
            };
            marks.push((mark, text));
        }
    }
    let mut taken: Vec<(f64, f64)> = Vec::new();
    for commits in [false, true] {
        for (mark, text) in &mut marks {
            if (mark.class == COMMIT) != commits {
                continue;
            }
            let Some(text) = text.take() else { continue };
            let end = mark.x + room_for(&text);
            if taken.iter().all(|(from, to)| end <= *from || *to <= mark.x) {
                taken.push((mark.x, end));
                mark.text = Some(text);
            }
        }
    }
    marks.into_iter().map(|(mark, _)| mark).collect()
}

/// Whether a text that ends at `x` stays clear of the left edge and of the marks' labels.
pub(super) fn fits_before(x: f64, text: &str, marks: &[Mark]) -> bool {
    let start = x - room_for(text);
    let is_clear = |mark: &Mark| {
        mark.text
            .as_ref()
            .is_none_or(|label| mark.x + 1.0 >= x || mark.x + room_for(label) <= start)
    };
    start >= 0.0 && marks.iter().all(is_clear)
}

fn room_for(text: &str) -> f64 {
    texts::width(text) as f64 * LETTER_PX + GAP_PX
}

/// The maximum length of a committed value.
const MAX_VALUE_CHARS: usize = 12;

/// The class of a commit.
const COMMIT: &str = "commit";

fn label(shown: &ShownMark) -> (Option<String>, &'static str) {
    let node = shown.mark.node;
    let (text, class) = match shown.mark.kind {
        // The bar names the leader.
        MarkKind::Elected { .. } => (Some("♛".into()), "elected"),
        MarkKind::Crashed | MarkKind::Halted(_) => {
            (Some(texts::playback::crashed(node)), "crashed")
        }
        MarkKind::Restarted => (Some(texts::playback::restarted(node)), "restarted"),
        MarkKind::Overwritten { from } => (
            Some(phrase!(texts::playback::Overwritten, index = from, node)),
            "crashed",
        ),
        MarkKind::Action(action) => (action_label(action, node), "fault"),
        MarkKind::Committed { .. } => {
            let value = shown.value.as_ref().map(|value| {
                let text = beginning(value, MAX_VALUE_CHARS);
                match &shown.key {
                    Some(key) if !text.is_empty() => {
                        keyed_writes::briefly(&key_label(key, MAX_KEY_CHARS), &text)
                    }
                    _ => text,
                }
            });
            (value.map(texts::playback::committed), COMMIT)
        }
    };
    (text.map(|text| text.text()), class)
}

fn action_label(action: MarkedAction, node: NodeId) -> Option<Phrase> {
    Some(match action {
        MarkedAction::Paused => texts::playback::paused(node),
        MarkedAction::Resumed => texts::playback::resumed(node),
        MarkedAction::Disk => texts::playback::disk_changed(node),
        MarkedAction::Clock => texts::playback::clock_changed(node),
        MarkedAction::Link => texts::playback::link_changed().into(),
        MarkedAction::Partition => texts::playback::partitioned().into(),
        MarkedAction::Heal => texts::playback::healed().into(),
        MarkedAction::Message => return None,
        MarkedAction::Workload => texts::playback::clients_changed().into(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use glassraft_base::NodeId;
    use glassraft_run::TimelineMark;

    fn shown(at: u64, kind: MarkKind) -> ShownMark {
        let mark = TimelineMark {
            event: EventId(at),
            at,
            node: NodeId::new(1).unwrap(),
            kind,
        };
        let value = matches!(kind, MarkKind::Committed { .. }).then(|| b"dune".as_slice().into());
        ShownMark {
            mark,
            value,
            key: None,
        }
    }

    #[test]
    fn labels_do_not_overlap() {
        let elected = |at| shown(at, MarkKind::Elected { term: 12 });
        let all: Vec<ShownMark> = (0..100).map(|index| elected(index * 7)).collect();
        let marks = marks(&all, |at| at as f64);
        assert_eq!(marks.len(), 100);
        let labelled: Vec<_> = marks.iter().filter(|mark| mark.text.is_some()).collect();
        assert!(labelled.len() > 3);
        for pair in labelled.windows(2) {
            let letters = pair[0].text.as_ref().map_or(0, |text| text.chars().count());
            assert!(pair[0].x + letters as f64 * LETTER_PX <= pair[1].x);
        }
    }

    #[test]
    fn an_election_gets_its_label_before_a_commit() {
        let commit = shown(0, MarkKind::Committed { index: 2 });
        let all = [commit, shown(5, MarkKind::Elected { term: 1 })];
        let marks = marks(&all, |at| at as f64);
        let has_text = marks.iter().map(|mark| mark.text.is_some());
        assert_eq!(has_text.collect::<Vec<_>>(), [false, true]);
    }

    #[test]
    fn commits_of_one_pixel_are_one() {
        let commit = |index| shown(index, MarkKind::Committed { index });
        let all: Vec<ShownMark> = (0..1_000).map(commit).collect();
        assert_eq!(marks(&all, |at| at as f64 / 100.0).len(), 11);
    }
}
