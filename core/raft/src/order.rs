//! What a user tells the cluster from outside: a table to start from, a setting, a hand-made message, or the next move
//! in a story.
//!
//! An order is recorded as the words of an [`Action::StartProgram`], so links and scenario files need no format of
//! their own for it. These words never change, and they leave nothing to a default or a search, so that a recorded run
//! always replays in the same way. An order starts no program, but takes effect like a fault.

use std::fmt;

use glassraft_base::NodeId;
use glassraft_logs::{Table, TableError};
use glassraft_world::{Action, ORDER_PROGRAM};

use crate::settings::Setting;

/// An order to a cluster of the paper's Raft. The cluster refuses one that makes no sense.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Order {
    /// The nodes take these states, before anything else has happened.
    Load(Vec<LoadedNode>),
    /// A setting changes for all nodes.
    Set(Setting),
    /// The node receives a request at once, and answers the node that it seems to be from.
    Hand {
        /// The supposed sender.
        from: NodeId,
        /// The request.
        request: Request,
    },
    /// The node times out until it is a candidate in a term.
    Stand {
        /// That term.
        term: u64,
        /// The nodes to which its last requests travel. All others are lost.
        asks: Vec<NodeId>,
    },
    /// The leader appends entries for which no client waits.
    Propose {
        /// The number of entries.
        count: u64,
    },
    /// The leader sends a follower AppendEntries.
    Replicate {
        /// The follower.
        to: NodeId,
        /// The last index to send; `None` for the end of the leader's log.
        through: Option<u64>,
        /// Whether a leader that does not send by itself stops after one message. Otherwise it goes on until the
        /// follower has accepted these entries.
        once: bool,
    },
    /// The network holds the node's next message to a peer until the user releases it.
    #[non_exhaustive]
    Hold {
        /// The peer.
        to: NodeId,
        /// How often the message can be released, because the network has duplicated it.
        copies: u64,
    },
    /// The leader appends an entry with another command than [`Self::Propose`] gives its index and term.
    ProposeRival,
}

/// A node in a table, with nothing left open.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LoadedNode {
    /// The terms of its entries, from index 1.
    pub log: Vec<u64>,
    /// Its currentTerm.
    pub term: u64,
    /// Its votedFor.
    pub vote: Option<NodeId>,
    /// Its commitIndex.
    pub commit: u64,
    /// If it leads, its nextIndex for each node, by [`NodeId::index`].
    pub next_index: Option<Vec<u64>>,
    /// Whether it has crashed.
    pub is_down: bool,
}

/// A hand-made request, with the fields of Figure 2.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Request {
    /// A leader's request.
    AppendEntries {
        /// The leader's term.
        term: u64,
        /// The index before the entries.
        prev_log_index: u64,
        /// The term at that index.
        prev_log_term: u64,
        /// The terms of the entries.
        entries: Vec<u64>,
        /// The leader's commitIndex.
        leader_commit: u64,
    },
    /// A candidate's request.
    RequestVote {
        /// The candidate's term.
        term: u64,
        /// The index of its last entry.
        last_log_index: u64,
        /// The term of that entry.
        last_log_term: u64,
    },
}

impl Order {
    /// Makes an [`Self::Hold`].
    #[doc(hidden)]
    #[must_use]
    pub fn hold(to: NodeId, copies: u64) -> Self {
        Self::Hold { to, copies }
    }

    /// The order to start from a table, with its unknown logs filled in and its defaults resolved.
    ///
    /// # Errors
    /// Real nodes cannot start from the table.
    pub fn load(table: &Table) -> Result<Self, TableError> {
        LoadedNode::rows_of(table).map(Self::Load)
    }

    /// The action that gives the order to a node.
    #[must_use]
    pub fn at(&self, node: NodeId) -> Action {
        let line = format!("{ORDER_PROGRAM} {self}");
        let words = line.split(' ').map(str::to_owned).collect();
        Action::StartProgram { node, words }
    }

    /// The action for an order to the whole cluster: [`Self::Load`] or [`Self::Set`].
    #[must_use]
    pub fn action(&self) -> Action {
        self.at(const { NodeId::new(1).expect("numbers start at 1") })
    }

    /// The order that an action gives, if it gives one.
    #[must_use]
    pub fn of(action: &Action) -> Option<Self> {
        let arguments = match action {
            Action::StartProgram { words, .. } if action.is_order() => &words[1..],
            _ => return None,
        };
        let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
        Some(match words[..] {
            ["load", ref rows @ ..] => {
                let rows = rows.iter().map(|row| LoadedNode::read(row));
                Self::Load(rows.collect::<Option<_>>()?)
            }
            ["set", name, value] => Self::Set(Setting::read(name, value)?),
            ["hand", from, ref request @ ..] => Self::Hand {
                from: NodeId::parse(from)?,
                request: Request::read(request)?,
            },
            ["stand", term, asks] => Self::Stand {
                term: number(term)?,
                asks: read_list(asks, NodeId::parse)?,
            },
            ["hold", to, copies] => Self::Hold {
                to: NodeId::parse(to)?,
                copies: number(copies)?,
            },
            ["propose-rival"] => Self::ProposeRival,
            ["propose", count] => Self::Propose {
                count: number(count)?,
            },
            [name @ ("replicate" | "replicate-once"), to, through] => Self::Replicate {
                to: NodeId::parse(to)?,
                through: read_optional(through, number)?,
                once: name == "replicate-once",
            },
            _ => return None,
        })
    }
}

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Load(rows) => {
                f.write_str("load")?;
                rows.iter().try_for_each(|row| write!(f, " {}", row.word()))
            }
            Self::Set(setting) => write!(f, "set {setting}"),
            Self::Hand { from, request } => write!(f, "hand {from} {}", request.words()),
            Self::Stand { term, asks } => write!(f, "stand {term} {}", list(asks)),
            Self::Hold { to, copies } => write!(f, "hold {to} {copies}"),
            Self::ProposeRival => f.write_str("propose-rival"),
            Self::Propose { count } => write!(f, "propose {count}"),
            Self::Replicate { to, through, once } => {
                let suffix = if *once { "-once" } else { "" };
                write!(f, "replicate{suffix} {to} {}", list(through.as_slice()))
            }
        }
    }
}

impl LoadedNode {
    pub(crate) fn rows_of(table: &Table) -> Result<Vec<Self>, TableError> {
        let starts = table.to_start()?;
        let rows = starts.iter().map(|start| Self {
            log: start.log().to_vec(),
            term: start.term(),
            vote: start.vote(),
            commit: start.commit(),
            next_index: start
                .leads()
                .then(|| table.nodes().map(|peer| start.next_index(peer)).collect()),
            is_down: start.is_down(),
        });
        Ok(rows.collect())
    }

    /// For example `1,2,4/4/n1/1/4,4,3/up`: the fields in their order.
    fn word(&self) -> String {
        let (log, vote) = (list(&self.log), list(self.vote.as_slice()));
        let next_index = list(self.next_index.as_deref().unwrap_or_default());
        let state = if self.is_down { "down" } else { "up" };
        let Self { term, commit, .. } = self;
        format!("{log}/{term}/{vote}/{commit}/{next_index}/{state}")
    }

    fn read(word: &str) -> Option<Self> {
        let fields: Vec<&str> = word.split('/').collect();
        let [log, term, vote, commit, next, state @ ("up" | "down")] = fields[..] else {
            return None;
        };
        Some(Self {
            log: read_list(log, number)?,
            term: number(term)?,
            vote: read_optional(vote, NodeId::parse)?,
            commit: number(commit)?,
            next_index: read_optional(next, |all| read_list(all, number))?,
            is_down: state == "down",
        })
    }
}

impl Request {
    fn words(&self) -> String {
        match self {
            Self::AppendEntries {
                term,
                prev_log_index,
                prev_log_term,
                entries,
                leader_commit,
            } => format!(
                "append-entries {term} {prev_log_index} {prev_log_term} {} {leader_commit}",
                list(entries)
            ),
            Self::RequestVote {
                term,
                last_log_index,
                last_log_term,
            } => format!("request-vote {term} {last_log_index} {last_log_term}"),
        }
    }

    fn read(words: &[&str]) -> Option<Self> {
        Some(match words {
            ["append-entries", term, index, log_term, entries, commit] => Self::AppendEntries {
                term: number(term)?,
                prev_log_index: number(index)?,
                prev_log_term: number(log_term)?,
                entries: read_list(entries, number)?,
                leader_commit: number(commit)?,
            },
            ["request-vote", term, index, log_term] => Self::RequestVote {
                term: number(term)?,
                last_log_index: number(index)?,
                last_log_term: number(log_term)?,
            },
            _ => return None,
        })
    }
}

/// Stands for an empty list or a missing value.
const NOTHING: &str = "-";

fn list<T: ToString>(items: &[T]) -> String {
    if items.is_empty() {
        return NOTHING.to_owned();
    }
    let items: Vec<String> = items.iter().map(T::to_string).collect();
    items.join(",")
}

fn number(word: &str) -> Option<u64> {
    word.parse().ok()
}

fn read_list<T>(word: &str, read: impl Fn(&str) -> Option<T>) -> Option<Vec<T>> {
    let items = word.split(',').filter(|_| word != NOTHING);
    items.map(read).collect()
}

/// `None` if the word cannot be read, and `Some(None)` if it stands for nothing.
fn read_optional<T>(word: &str, read: impl Fn(&str) -> Option<T>) -> Option<Option<T>> {
    if word == NOTHING {
        return Some(None);
    }
    read(word).map(Some)
}
