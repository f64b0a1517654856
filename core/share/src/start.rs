//! Short links, for runs without actions: `nodes=5&seed=42`, or `system=redis&nodes=3&seed=1`.

use std::fmt;

use glassraft_base::text::shorten;
use glassraft_run::Recording;
use glassraft_run::systems;
use glassraft_world::{Setup, SetupError, SystemKind};

/// The start of a run with the default setup of a system, except for the number of nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Start {
    /// The system that runs. Links without one mean etcd.
    pub system: SystemKind,
    /// The number of nodes.
    pub nodes: u8,
    /// The seed of the run's random numbers.
    pub seed: u64,
}

impl Default for Start {
    fn default() -> Self {
        Self::of_system(SystemKind::Etcd)
    }
}

/// A short link is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum StartError {
    /// A part does not have the form `name=value`.
    NoValue { part: String },
    /// An unknown name.
    UnknownName { name: String },
    /// A name occurs twice.
    Twice { name: &'static str },
    /// There is no such system.
    System {
        /// The name found.
        found: String,
    },
    /// An invalid number of nodes.
    Nodes {
        /// The value found.
        found: String,
    },
    /// An invalid seed.
    Seed {
        /// The value found.
        found: String,
    },
}

impl fmt::Display for StartError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoValue { part } => write!(f, "`{part}' is not of the form name=value"),
            Self::UnknownName { name } => {
                write!(f, "`{name}' is not one of system, nodes, seed and run")
            }
            Self::Twice { name } => write!(f, "`{name}' occurs twice"),
            Self::System { found } => {
                let known = Vec::from_iter(systems::all().map(SystemKind::id));
                write!(
                    f,
                    "system is `{found}', but must be one of {}",
                    known.join(", ")
                )
            }
            Self::Nodes { found } => write!(f, "nodes is `{found}', but must be 1 to 15"),
            Self::Seed { found } => {
                write!(
                    f,
                    "seed is `{found}', but must be a number from 0 to 2^64 - 1"
                )
            }
        }
    }
}

impl std::error::Error for StartError {}

/// The maximum length of an invalid text in an error.
const MAX_QUOTED_CHARS: usize = 40;

impl Start {
    /// The first run of a system.
    #[must_use]
    pub fn of_system(system: SystemKind) -> Self {
        Self::new(&Setup::of_system(system), 1)
    }

    /// What a short link says of a run.
    #[must_use]
    pub fn new(setup: &Setup, seed: u64) -> Self {
        Self {
            system: setup.system,
            nodes: setup.nodes,
            seed,
        }
    }

    /// The start of a recording, if a short link can hold the whole recording: it has no actions,
    /// and only the number of nodes differs from the default setup.
    #[must_use]
    pub fn of(recording: &Recording) -> Option<Self> {
        let start = Self::new(&recording.setup, recording.seed);
        let is_all = recording.actions.is_empty()
            && start.setup().is_ok_and(|setup| setup == recording.setup);
        is_all.then_some(start)
    }

    /// The setup with this number of nodes.
    ///
    /// # Errors
    /// The number of nodes is invalid.
    pub fn setup(self) -> Result<Setup, SetupError> {
        let setup = Setup {
            nodes: self.nodes,
            ..Setup::of_system(self.system)
        };
        setup.validate()?;
        Ok(setup)
    }

    /// The fragment of a URL.
    #[must_use]
    pub fn to_fragment(self) -> String {
        let system = match self.system {
            SystemKind::Etcd => String::new(),
            other => format!("system={}&", other.id()),
        };
        format!("{system}nodes={}&seed={}", self.nodes, self.seed)
    }

    /// Reads the fragment of a URL. Missing values are taken from `default`.
    ///
    /// # Errors
    /// The first invalid part.
    pub fn parse(fragment: &str, default: Self) -> Result<Self, StartError> {
        let mut system = None;
        let mut nodes = None;
        let mut seed = None;
        for part in fragment.split('&').filter(|part| !part.is_empty()) {
            let (name, value) = part
                .split_once('=')
                .ok_or_else(|| StartError::NoValue { part: quoted(part) })?;
            match name {
                "system" => {
                    let known = systems::by_name(value).ok_or_else(|| StartError::System {
                        found: quoted(value),
                    })?;
                    set(&mut system, "system", known)?;
                }
                "nodes" => set(&mut nodes, "nodes", Self::parse_nodes(value)?)?,
                "seed" => set(&mut seed, "seed", Self::parse_seed(value)?)?,
                _ => {
                    return Err(StartError::UnknownName { name: quoted(name) });
                }
            }
        }
        let default = match system {
            Some(system) if system != default.system => Self {
                seed: default.seed,
                ..Self::of_system(system)
            },
            _ => default,
        };
        Ok(Self {
            system: default.system,
            nodes: nodes.unwrap_or(default.nodes),
            seed: seed.unwrap_or(default.seed),
        })
    }

    /// Parses a number of nodes.
    ///
    /// # Errors
    /// It is not a number from 1 to 15.
    pub fn parse_nodes(value: &str) -> Result<u8, StartError> {
        let wrong = || StartError::Nodes {
            found: quoted(value),
        };
        let nodes = value.parse().map_err(|_| wrong())?;
        let start = Self {
            nodes,
            ..Self::default()
        };
        start.setup().map_err(|_| wrong())?;
        Ok(nodes)
    }

    /// Parses a seed.
    ///
    /// # Errors
    /// It is not a number from 0 to 2^64 − 1.
    pub fn parse_seed(value: &str) -> Result<u64, StartError> {
        value.trim().parse().map_err(|_| StartError::Seed {
            found: quoted(value),
        })
    }
}

fn set<T>(place: &mut Option<T>, name: &'static str, value: T) -> Result<(), StartError> {
    match place.replace(value) {
        Some(_) => Err(StartError::Twice { name }),
        None => Ok(()),
    }
}

/// The start of a text, for an error.
pub(super) fn quoted(text: &str) -> String {
    shorten(text, MAX_QUOTED_CHARS)
}

#[cfg(test)]
mod tests {
    use super::*;

    const DEFAULT: Start = Start {
        system: SystemKind::Etcd,
        nodes: 5,
        seed: 1,
    };

    #[test]
    fn a_short_link_is_read_back() {
        for system in systems::all() {
            for (nodes, seed) in [(3, 0), (9, u64::MAX)] {
                let start = Start {
                    system,
                    nodes,
                    seed,
                };
                assert_eq!(Start::parse(&start.to_fragment(), DEFAULT), Ok(start));
            }
        }
    }

    #[test]
    fn omitted_parts_have_defaults() {
        assert_eq!(Start::parse("", DEFAULT), Ok(DEFAULT));
        let start = Start { seed: 7, ..DEFAULT };
        assert_eq!(Start::parse("seed=7", DEFAULT), Ok(start));
    }

    #[test]
    fn nonsense_is_an_error() {
        for fragment in [
            "nodes",
            "nodes=16",
            "nodes=0",
            "nodes=-1",
            "nodes=256",
            "nodes=1000000",
            "seed=",
            "seed=1e3",
            "seed=18446744073709551616",
            "seed=1&seed=2",
            "x=1",
            "%E0%A4%A&&==",
        ] {
            assert!(Start::parse(fragment, DEFAULT).is_err(), "{fragment}");
        }
    }
}
