//! What the store keeps of a run that the user will return to.

use crate::model::PictureChoice;
use crate::session::state::Session;

/// The run behind the editor or a practice question, while a lesson about either has its place.
pub(super) struct CoveredRun {
    pub(super) session: Session,
    /// The id under which it is saved.
    pub(super) id: Option<String>,
    pub(super) playing: bool,
    pub(super) picture_choice: PictureChoice,
}
