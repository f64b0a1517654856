//! Which changes a component hears of, and when.

/// How much has changed. Each kind includes those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Change {
    /// Only time has passed.
    Time,
    /// There were routine events, such as heartbeats.
    Traffic,
    /// There is a new view.
    State,
}

/// The part of the page to which the components within this context belong. After a slow action, each part draws in a frame of its own.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Part {
    #[default]
    Main,
    /// What stands beside the picture, and may follow it by a frame.
    Aside,
}
