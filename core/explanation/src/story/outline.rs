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
    /// The phases in their order. A straggler, such as a late acknowledgement, joins the phase to which it belongs.
    #[must_use]
    pub fn outline(&self) -> Vec<OutlineItem<'_>> {
        let mut items = Vec::new();
        for line in &self.lines {
            item_for(&mut items, Stage::of(&self.topic, &line.story_event))
                .lines
                .push(line);
        }
        for step in &self.ahead {
            item_for(&mut items, Stage::of_ahead(*step))
                .ahead
                .push(*step);
        }
        items
    }
}

fn item_for<'a, 'b>(items: &'b mut Vec<OutlineItem<'a>>, stage: Stage) -> &'b mut OutlineItem<'a> {
    let nearest = items
        .iter()
        .rposition(|item| item.stage == stage || item.stage.starts_over() || stage.starts_over());
    let place = nearest
        .filter(|found| items[*found].stage == stage)
        .unwrap_or(items.len());
    if place == items.len() {
        items.push(OutlineItem {
            stage,
            lines: Vec::new(),
            ahead: Vec::new(),
        });
    }
    &mut items[place]
}
