//! The lessons, tasks and labs' traces of the destination *Learn*.

pub(crate) mod coursework;
pub(crate) mod lab_trace;
mod lesson;
mod lesson_opening;
pub(crate) mod lesson_preparation;
pub(crate) mod lesson_progress;
pub(crate) mod lesson_view;
pub(crate) mod side_by_side;
mod task;
pub(crate) mod task_progress;
