//! Reads the arguments of the lab's commands one after the other.

use std::str::FromStr;

use crate::notation;
use glassraft_base::stdio::CommandOutput;
use glassraft_base::{Micros, NodeId};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::DurationRange;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LabError {
    pub(crate) message: String,
    /// The exit status: 2 for invalid arguments, 1 if the command is impossible now.
    exit: i32,
}

impl LabError {
    /// The error for invalid arguments.
    pub(crate) fn usage(message: impl Into<String>) -> Self {
        Self {
            message: message.into(),
            exit: 2,
        }
    }

    /// The error for one invalid argument. `expected` describes valid ones.
    pub(crate) fn invalid(word: &str, expected: &str) -> Self {
        Self::usage(format!("`{word}' is not {expected}"))
    }

    /// The error for a command whose arguments are valid, but which is impossible now.
    pub(crate) fn failed(message: impl Into<String>) -> Self {
        Self {
            message: message.into(),
            exit: 1,
        }
    }

    pub(crate) fn into_output(self, command: &str) -> CommandOutput {
        let help = match self.exit {
            2 => format!("\nSee `help {command}' for usage."),
            _ => String::new(),
        };
        CommandOutput::failure(format!("{command}: {}{help}", self.message), self.exit)
    }
}

/// The arguments that are not read yet.
#[derive(Clone, Debug)]
pub(crate) struct Arguments<'a> {
    rest: &'a [String],
    /// The nodes that arguments can name.
    frame: &'a Frame,
}

impl<'a> Arguments<'a> {
    pub(crate) fn new(words: &'a [String], frame: &'a Frame) -> Self {
        Self { rest: words, frame }
    }

    pub(crate) fn frame(&self) -> &'a Frame {
        self.frame
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.rest.is_empty()
    }

    pub(crate) fn peek(&self) -> Option<&'a str> {
        self.rest.first().map(String::as_str)
    }

    pub(crate) fn next(&mut self) -> Option<&'a str> {
        let (first, rest) = self.rest.split_first()?;
        self.rest = rest;
        Some(first)
    }

    /// Skips the next argument if it is `word`. Returns whether it was.
    pub(crate) fn take(&mut self, word: &str) -> bool {
        let is_next = self.peek() == Some(word);
        if is_next {
            self.next();
        }
        is_next
    }

    /// Parses the next argument. `expected` describes valid ones.
    pub(crate) fn parse<T>(
        &mut self,
        expected: &str,
        parse: impl FnOnce(&'a str) -> Option<T>,
    ) -> Result<T, LabError> {
        let parsed = self
            .peek()
            .and_then(parse)
            .ok_or_else(|| self.expected(expected))?;
        self.next();
        Ok(parsed)
    }

    pub(crate) fn word(&mut self, expected: &str) -> Result<&'a str, LabError> {
        self.parse(expected, Some)
    }

    pub(crate) fn number<T: FromStr>(&mut self, expected: &str) -> Result<T, LabError> {
        self.parse(expected, |word| word.parse().ok())
    }

    /// Reads `=` or `!=`, and returns whether it was the first.
    pub(crate) fn equality(&mut self) -> Result<bool, LabError> {
        self.parse("`=' or `!='", |sign| match sign {
            "=" | "==" => Some(true),
            "!=" => Some(false),
            _ => None,
        })
    }

    pub(crate) fn time_us(&mut self) -> Result<Micros, LabError> {
        let expected = "a duration of up to 24h with a unit, such as 500ms, 3s or 1m";
        self.parse(expected, notation::parse_time_us)
    }

    pub(crate) fn time_range(&mut self) -> Result<DurationRange, LabError> {
        let expected = "a duration or range of up to 1h, such as 50ms or 40ms..120ms";
        self.parse(expected, notation::parse_range)
    }

    /// The error for the next argument, or for its absence.
    pub(crate) fn expected(&self, expected: &str) -> LabError {
        match self.peek() {
            Some(word) => LabError::invalid(word, expected),
            None => LabError::usage(format!("missing argument: {expected}")),
        }
    }

    /// Checks that no argument is left.
    pub(crate) fn end(&self) -> Result<(), LabError> {
        match self.peek() {
            Some(word) => Err(LabError::usage(format!("unexpected argument `{word}'"))),
            None => Ok(()),
        }
    }

    /// One node of the cluster: `n1` or `leader`.
    pub(crate) fn node(&mut self) -> Result<NodeId, LabError> {
        if self.take("leader") {
            return self.leader();
        }
        if self.is_empty() {
            return Err(self.expected("a node"));
        }
        let node = self.parse("a node (n1, n2, … or leader)", NodeId::parse)?;
        self.known(node)
    }

    pub(crate) fn leader(&self) -> Result<NodeId, LabError> {
        let leader = self.frame.leader().map(|leader| leader.node);
        leader.ok_or_else(|| LabError::failed("there is currently no leader"))
    }

    fn known(&self, node: NodeId) -> Result<NodeId, LabError> {
        if self.frame.node(node).is_some() {
            return Ok(node);
        }
        let nodes = self.frame.nodes.len();
        Err(LabError::usage(format!(
            "there is no node {node} (the nodes are n1 to n{nodes})"
        )))
    }

    /// One node or more: `n1 n2`, `n1,n2`, `leader`, `followers`, or `all`, which means the
    /// nodes that `is_in_all` accepts.
    pub(crate) fn nodes(
        &mut self,
        is_in_all: fn(&NodeFrame) -> bool,
    ) -> Result<Vec<NodeId>, LabError> {
        if self.is_empty() {
            let message = "expected at least one node, such as n1 n2, leader or all";
            return Err(LabError::usage(message));
        }
        let mut nodes: Vec<NodeId> = Vec::new();
        while let Some(word) = self.peek() {
            let named = match word {
                "all" => self.nodes_where(is_in_all),
                "followers" => {
                    let leader = self.frame.leader().map(|node| node.node);
                    self.nodes_where(|node| node.role().is_some() && Some(node.node) != leader)
                }
                "leader" => vec![self.leader()?],
                _ => match word.split(',').map(NodeId::parse).collect() {
                    Some(named) => named,
                    None => break,
                },
            };
            if named.is_empty() {
                return Err(LabError::failed(format!(
                    "`{word}' does not currently match any node"
                )));
            }
            self.next();
            for node in named {
                if !nodes.contains(&self.known(node)?) {
                    nodes.push(node);
                }
            }
        }
        if nodes.is_empty() {
            return Err(self.expected("a node (n1, n2, …, leader, followers or all)"));
        }
        Ok(nodes)
    }

    pub(crate) fn nodes_where(&self, is_wanted: impl Fn(&NodeFrame) -> bool) -> Vec<NodeId> {
        let nodes = self.frame.nodes.iter().filter(|node| is_wanted(node));
        nodes.map(|node| node.node).collect()
    }

    /// Whether the arguments between here and `later` name more than one node, or one twice.
    pub(crate) fn names_several_nodes(&self, later: &Self) -> bool {
        let read = &self.rest[..self.rest.len() - later.rest.len()];
        let names = read.iter().flat_map(|word| word.split(','));
        names.take(2).count() > 1
    }
}
