//! A lecture that has been read and checked.

use super::part::Part;

/// A lecture whose parts can all be presented.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lecture {
    pub(super) title: String,
    /// The parts, beginning with the title slide.
    pub(super) parts: Vec<Part>,
}

impl Lecture {
    /// The title.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.title
    }

    /// The parts in their order, beginning with the title slide.
    #[must_use]
    pub fn parts(&self) -> &[Part] {
        &self.parts
    }

    /// How long the lecture is planned to take.
    #[must_use]
    pub fn minutes(&self) -> u32 {
        let last = self.parts.last();
        last.map_or(0, |part| part.planned_s.end.div_ceil(60))
    }
}
