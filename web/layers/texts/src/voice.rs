//! The two ways in which a run can be told.

/// The voice of the narration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Voice {
    /// The terms of Raft and etcd.
    #[default]
    Technical,
    /// The story of a library with a head librarian, assistants, cards and a catalog.
    Library,
}

impl Voice {
    /// All voices, in the order in which the app offers them.
    pub const ALL: [Self; 2] = [Self::Technical, Self::Library];

    /// The name in local storage.
    pub fn name(self) -> &'static str {
        match self {
            Self::Technical => "technical",
            Self::Library => "library",
        }
    }
}
