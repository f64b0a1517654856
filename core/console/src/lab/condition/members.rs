//! The conditions `members = n1 n2 n3`, `members = n1 n2 n3 + n3 n4 n5` and `joint`, which look at a node's configuration.

use std::fmt;

use glassraft_base::{Configuration, NodeId};

use crate::lab::arguments::{Arguments, LabError};
use crate::notation;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ExpectedMembers {
    /// Any joint configuration.
    Joint,
    /// These voters, or any others. Learners are not compared.
    Voters {
        wanted: Configuration,
        is_equal: bool,
    },
}

impl ExpectedMembers {
    /// The rest of `members = NODES [+ NODES]`.
    pub(super) fn parse(args: &mut Arguments<'_>) -> Result<Self, LabError> {
        let is_equal = args.equality()?;
        let mut wanted = Configuration {
            voters: sorted_nodes(args)?,
            ..Configuration::default()
        };
        if args.take("+") {
            wanted.outgoing = std::mem::replace(&mut wanted.voters, sorted_nodes(args)?);
        }
        Ok(Self::Voters { wanted, is_equal })
    }

    pub(super) fn holds(&self, found: &Configuration) -> bool {
        match self {
            Self::Joint => !found.outgoing.is_empty(),
            Self::Voters { wanted, is_equal } => {
                let is_same = found.voters == wanted.voters && found.outgoing == wanted.outgoing;
                is_same == *is_equal
            }
        }
    }
}

fn sorted_nodes(args: &mut Arguments<'_>) -> Result<Vec<NodeId>, LabError> {
    let mut nodes = args.nodes(|_| true)?;
    nodes.sort();
    Ok(nodes)
}

/// The condition as it is typed.
impl fmt::Display for ExpectedMembers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Joint => f.write_str("joint"),
            Self::Voters { wanted, is_equal } => {
                let sign = if *is_equal { "=" } else { "!=" };
                write!(f, "members {sign} {}", notation::members(wanted))
            }
        }
    }
}
