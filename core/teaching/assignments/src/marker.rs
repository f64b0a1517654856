//! The loop that marks a class, whether it was set a single task or an assignment.
//!
//! Replaying the students' runs takes long, so the loop works in slices, between which the app can respond.

use crate::review::Review;

/// A table of marks that is being filled.
pub(crate) trait Marker {
    /// Whether the table has all its rows.
    fn is_done(&self) -> bool;

    /// Where an unfinished replay is kept until the next slice.
    fn playing(&mut self) -> &mut Option<Review>;

    /// Marks the next piece of work, or returns the run that has to be replayed first.
    fn begin_next(&mut self) -> Option<Review>;

    /// Marks the piece of work whose replay has ended or failed.
    fn end_replay(&mut self, replayed: Result<&Review, String>);

    /// Notes in each row whether another student has handed in the same run. This is called once, when all rows are there.
    fn compare_rows(&mut self);
}

/// Marks until `over_budget` returns true. Returns whether all rows are done.
pub(crate) fn advance(marker: &mut impl Marker, mut over_budget: impl FnMut() -> bool) -> bool {
    while !marker.is_done() {
        if let Some(mut review) = marker.playing().take().or_else(|| marker.begin_next()) {
            match review.advance() {
                Ok(false) => *marker.playing() = Some(review),
                Ok(true) => marker.end_replay(Ok(&review)),
                Err(reason) => marker.end_replay(Err(reason)),
            }
        }
        if marker.is_done() {
            marker.compare_rows();
        } else if over_budget() {
            break;
        }
    }
    marker.is_done()
}
