//! Partial credit for an attempt at a task.

/// How far an attempt came at its best moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Credit {
    /// The number of the task's goals.
    pub goals: usize,
    /// The number of goals that held from the start, such as "no node crashes".
    pub given: usize,
    /// The most goals that held at once.
    pub held: usize,
}

impl Credit {
    /// The share of `points` that the attempt has earned, rounded. A goal that held from the start earns nothing, but
    /// losing it cancels one that was reached.
    #[must_use]
    pub fn share_of(self, points: u32) -> u32 {
        let beyond_given = |count: usize| count.saturating_sub(self.given) as u64;
        let reached = beyond_given(self.held);
        let needed = beyond_given(self.goals);
        let share = (u64::from(points) * reached + needed / 2).checked_div(needed);
        share
            .and_then(|it| u32::try_from(it).ok())
            .unwrap_or(points)
    }
}
