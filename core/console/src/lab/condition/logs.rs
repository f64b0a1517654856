//! The conditions `logs = 124 12 13` and `log n2 = 12`, which compare logs with the terms of their entries.

use std::fmt;

use glassraft_base::{NodeId, Wording, wording};
use glassraft_run::{Frame, NodeFrame};

use crate::lab::arguments::{Arguments, LabError};
use crate::logs::{first_shown, terms_from};
use crate::notation;

const LOG: &str = "a log, such as 1124, [9,10,10], - for an empty one, or ? for any";

/// The logs that nodes are expected to have, whether they are running or not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ExpectedLogs {
    whose: Whose,
    /// The expected terms for each node that is meant; `None` accepts any log.
    logs: Vec<Option<Vec<u64>>>,
    /// The index of the first entry of each expected log.
    first_index: u64,
    is_equal: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Whose {
    All,
    Node(NodeId),
    /// The leader at the time of the evaluation.
    Leader,
}

impl ExpectedLogs {
    /// The rest of `logs = LOG… [from INDEX]`, or of `log NODE = LOG [from INDEX]`.
    pub(super) fn parse(args: &mut Arguments<'_>, is_about_all: bool) -> Result<Self, LabError> {
        let whose = if is_about_all {
            Whose::All
        } else if args.take("leader") {
            Whose::Leader
        } else {
            Whose::Node(args.node()?)
        };
        let is_equal = args.equality()?;
        let mut logs = vec![args.parse(LOG, pattern)?];
        let is_log = |word: &str| !word.starts_with(char::is_alphabetic);
        while is_about_all && args.peek().is_some_and(is_log) {
            logs.push(args.parse(LOG, pattern)?);
        }
        let first_index = if args.take("from") {
            args.take("index");
            args.parse("an index from 1 on", |word| {
                word.parse().ok().filter(|index| *index > 0)
            })?
        } else {
            1
        };
        Ok(Self {
            whose,
            logs,
            first_index,
            is_equal,
        })
    }

    fn nodes<'a>(&self, frame: &'a Frame) -> Vec<&'a NodeFrame> {
        let one = match self.whose {
            Whose::All => return frame.nodes.iter().map(|node| &**node).collect(),
            Whose::Node(node) => frame.node(node),
            Whose::Leader => frame.leader(),
        };
        one.map(|node| &**node).into_iter().collect()
    }

    /// Whether the logs are as expected. With the wrong number of logs, or with compacted entries, neither `=` nor `!=` holds.
    pub(super) fn holds(&self, frame: &Frame) -> bool {
        let nodes = self.nodes(frame);
        let known = nodes
            .iter()
            .zip(&self.logs)
            .filter_map(|(node, log)| Some((node, log.as_ref()?)));
        let matches = known.map(|(node, log)| {
            let reaches = node.last_index() + 1 >= self.first_index;
            Some(reaches && terms_from(node, self.first_index)?.eq(log.iter().copied()))
        });
        let all: Option<Vec<bool>> = matches.collect();
        nodes.len() == self.logs.len()
            && all.is_some_and(|each| each.contains(&false) != self.is_equal)
    }

    /// Says what the logs are.
    pub(super) fn seen(&self, frame: &Frame) -> Wording {
        let nodes = self.nodes(frame);
        let first = first_shown(nodes.iter().copied()).max(self.first_index);
        let each = nodes.iter().map(|node| {
            let terms: Vec<u64> = terms_from(node, first).into_iter().flatten().collect();
            notation::log(&terms)
        });
        let terms = each.collect::<Vec<_>>().join(" ");
        let logs = match first {
            1 => Wording::from(terms),
            _ => wording!("{logs} from index {index}", logs = terms, index = first),
        };
        match (self.whose, &nodes[..]) {
            (Whose::All, _) => wording!("the logs are {logs}", logs = logs),
            (_, [node]) => wording!("the log of {node} is {log}", node = node.node, log = logs),
            (Whose::Node(node), _) => wording!("there is no {node}", node = node),
            (Whose::Leader, _) => wording!("there is no leader"),
        }
    }
}

fn pattern(word: &str) -> Option<Option<Vec<u64>>> {
    match word {
        "?" => Some(None),
        _ => notation::parse_log(word).map(Some),
    }
}

/// The condition as it is typed.
impl fmt::Display for ExpectedLogs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.whose {
            Whose::All => f.write_str("logs")?,
            Whose::Node(node) => write!(f, "log {node}")?,
            Whose::Leader => f.write_str("log leader")?,
        }
        f.write_str(if self.is_equal { " =" } else { " !=" })?;
        for log in &self.logs {
            write!(
                f,
                " {}",
                log.as_deref().map_or("?".to_owned(), notation::log)
            )?;
        }
        match self.first_index {
            1 => Ok(()),
            index => write!(f, " from {index}"),
        }
    }
}
