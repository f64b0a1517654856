//! The figures of a test of programs that a lesson limits.

use glassraft_maelstrom::figures::Figure;

use super::parse::Lesson;

impl Lesson {
    /// Whether a condition in the console lines of the lesson limits this figure, as `expect max-latency < 600ms` does.
    #[must_use]
    pub fn limits(&self, figure: Figure) -> bool {
        let played = self.steps.iter().flat_map(|step| {
            let reveal = step.question.iter().flat_map(|it| &it.reveal.commands);
            step.part.commands.iter().chain(reveal)
        });
        let mut commands = self.preparation.iter().chain(played);
        commands.any(|command| glassraft_console::limited_figures(&command.text).contains(&figure))
    }
}
