//! A story as a short list with one item for each phase.

use super::recorded_story::Story;
use super::remaining_steps::Ahead;
use super::stage::Stage;
use super::story_event::Line;

/// What has happened in one phase, and what it still lacks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutlineItem<'a> {
    pub stage: Stage,
    pub lines: Vec<&'a Line>,
    pub ahead: Vec<Ahead>,
}

impl Story {
    /// The phases in their order, with all lines in the order of their events. A straggler, such as a late acknowledgement, is
    /// therefore listed in the phase in which it arrives.
    #[must_use]
    pub fn outline(&self) -> Vec<OutlineItem<'_>> {
        let mut items: Vec<OutlineItem<'_>> = Vec::new();
        for line in &self.lines {
            let stage = Stage::of(&self.topic, &line.story_event);
            let has_passed = place_of(&items, stage).is_some();
            match items.last_mut() {
                Some(last) if has_passed => last.lines.push(line),
                _ => items.push(OutlineItem {
                    stage,
                    lines: vec![line],
                    ahead: Vec::new(),
                }),
            }
        }
        for step in &self.ahead {
            let stage = Stage::of_ahead(*step);
            match place_of(&items, stage) {
                Some(place) => items[place].ahead.push(*step),
                None => items.push(OutlineItem {
                    stage,
                    lines: Vec::new(),
                    ahead: vec![*step],
                }),
            }
        }
        items
    }
}

/// The place of the item for a stage, unless the story has started over since.
fn place_of(items: &[OutlineItem<'_>], stage: Stage) -> Option<usize> {
    let nearest = items
        .iter()
        .rposition(|item| item.stage == stage || item.stage.starts_over() || stage.starts_over());
    nearest.filter(|place| items[*place].stage == stage)
}
