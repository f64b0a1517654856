//! A story as a short list with one item for each phase.

use super::phases::Course;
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

impl Course {
    /// The stages that have begun, each with what has happened in it according to the first of the stories that has a part in it. A
    /// straggler, such as a late acknowledgement, is listed with its own stage.
    #[must_use]
    pub fn outline<'a>(&self, stories: &[&'a Story]) -> Vec<OutlineItem<'a>> {
        let begun = &self.stages[..self.begun];
        let place_of = |story: &Story, line: &Line| {
            let stage = Stage::of(&story.topic, &line.story_event);
            let by_time = begun.iter().rposition(|own| own.first <= line.event)?;
            let own = begun[..=by_time]
                .iter()
                .rposition(|other| other.stage == stage);
            Some(own.unwrap_or(by_time))
        };
        let items = begun.iter().enumerate().map(|(place, own)| {
            let mut of_each = stories.iter().map(|story| {
                Vec::from_iter(
                    story
                        .lines
                        .iter()
                        .filter(|line| place_of(story, line) == Some(place)),
                )
            });
            OutlineItem {
                stage: own.stage,
                lines: of_each.find(|lines| !lines.is_empty()).unwrap_or_default(),
                ahead: Vec::new(),
            }
        });
        items.collect()
    }
}

impl Story {
    /// The outline of a story whose [`Course`] is not known, with all lines in the order of their events. A straggler, such as a late
    /// acknowledgement, is therefore listed in the phase in which it arrives.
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
