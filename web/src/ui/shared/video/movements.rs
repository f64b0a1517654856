//! The brief movements in a video's file. In the app, the browser plays them from the style sheet. A picture in a file has the same
//! rules, and halts each movement at the point that it has reached.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use glassraft_world::EventId;

use crate::session::PICTURE_MS;

/// How long the longest of these movements takes in the style sheets, in ms.
const MOVEMENT_MS: u32 = 450;

/// The movements of the latest picture, each with the time since it began, in ms.
#[derive(Default)]
pub(super) struct Movements(BTreeMap<EventId, u32>);

impl Movements {
    /// Divides the time for which a picture is shown into parts, each with its style rules and its length. `events` are the picture's
    /// movements, of which those that the picture before did not have begin now.
    pub(super) fn divide(&mut self, events: &[EventId], mut left_ms: u32) -> Vec<(String, u32)> {
        let with_age = |event: &EventId| (*event, self.0.get(event).copied().unwrap_or(0));
        self.0 = events.iter().map(with_age).collect();
        let mut parts = Vec::new();
        while left_ms > 0 {
            let rules = self.rules();
            let is_last = rules.is_empty() || left_ms < 2 * PICTURE_MS;
            let ms = if is_last { left_ms } else { PICTURE_MS };
            parts.push((rules, ms));
            left_ms -= ms;
            for age_ms in self.0.values_mut() {
                *age_ms += ms;
            }
        }
        parts
    }

    /// The style rules that halt the movements which are under way.
    fn rules(&self) -> String {
        let mut rules = String::new();
        for (EventId(event), age_ms) in self.0.iter().filter(|(_, age_ms)| **age_ms < MOVEMENT_MS) {
            let _ = write!(
                rules,
                "[data-movement='{event}']{{animation-delay:-{age_ms}ms!important}}"
            );
        }
        rules
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lengths(parts: &[(String, u32)]) -> Vec<u32> {
        parts.iter().map(|(_, ms)| *ms).collect()
    }

    #[test]
    fn a_movement_plays_once_and_leaves_the_length_of_the_video_alone() {
        let mut movements = Movements::default();
        assert_eq!(movements.divide(&[], 800), [(String::new(), 800)]);
        let crash = [EventId(7)];
        assert!(
            movements.divide(&crash, 50)[0]
                .0
                .contains("'7']{animation-delay:-0ms")
        );
        let held = movements.divide(&crash, 1_230);
        assert_eq!(lengths(&held), [50, 50, 50, 50, 50, 50, 50, 50, 830]);
        assert!(held[7].0.contains("-400ms") && held[8].0.is_empty());
        assert_eq!(movements.divide(&crash, 800), [(String::new(), 800)]);
    }
}
