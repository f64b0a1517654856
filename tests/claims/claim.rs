//! A message with a condition.

use glassraft_base::NodeId;

use super::message::Message;
use super::moment::Moment;

/// What must hold when a caption has one of some messages.
pub(super) struct Claim {
    /// The messages, each as `file/id(arguments)`, such as `phases/copies(leader, entry)`. `message.from` is an argument of the message
    /// that is itself the argument `message`. Conditions such as `led=yes` or `count!=0` may follow, to choose among the variants.
    ///
    /// An id stands for both voices, unless a claim names the one of the library: `library/log/applied`.
    pub(super) says: &'static [&'static str],
    /// The arguments are in the order in which `says` lists them.
    pub(super) holds: fn(&Moment<'_>, &Args<'_>) -> bool,
}

/// One item of [`Claim::says`].
pub(super) struct Signature {
    pub(super) id: &'static str,
    arguments: Vec<&'static str>,
    conditions: Vec<&'static str>,
}

impl Signature {
    pub(super) fn parse(text: &'static str) -> Self {
        let (id, rest) = text.split_once('(').expect(text);
        let (arguments, conditions) = rest.split_once(')').expect(text);
        Self {
            id,
            arguments: arguments.split_terminator(", ").collect(),
            conditions: conditions.split_whitespace().collect(),
        }
    }

    /// The listed arguments of a message with this id, if it meets the conditions.
    pub(super) fn arguments_of<'t>(&self, message: &'t Message) -> Option<Args<'t>> {
        let value = |name| {
            message
                .argument(name)
                .unwrap_or_else(|| panic!("{} has no argument {name}", self.id))
        };
        let is_met = |condition: &&'static str| match condition.split_once("!=") {
            Some((name, other)) => value(name) != other,
            None => condition
                .split_once('=')
                .is_some_and(|(name, wanted)| value(name) == wanted),
        };
        let is_variant = self.conditions.iter().all(is_met);
        is_variant.then(|| Args(self.arguments.iter().map(|name| value(name)).collect()))
    }
}

/// The arguments of a claim, as the reader sees them.
pub(super) struct Args<'t>(pub(super) Vec<&'t str>);

impl<'t> Args<'t> {
    /// The text of an argument, from 0. It is empty if this message of the claim has fewer arguments than another.
    pub(super) fn text(&self, place: usize) -> &'t str {
        self.0.get(place).copied().unwrap_or_default()
    }

    /// Whether an argument that selects a variant is `yes`.
    pub(super) fn is_yes(&self, place: usize) -> bool {
        self.text(place) == "yes"
    }

    /// A duration in whole milliseconds or seconds.
    pub(super) fn milliseconds(&self, place: usize) -> u64 {
        let (number, unit) = self
            .text(place)
            .split_once(' ')
            .expect("a duration has a unit");
        number.parse::<u64>().expect("the duration is whole") * if unit == "s" { 1_000 } else { 1 }
    }

    pub(super) fn node(&self, place: usize) -> NodeId {
        let number = self
            .text(place)
            .trim_start_matches('n')
            .parse()
            .ok()
            .and_then(NodeId::new);
        number.expect("the claim has a node there")
    }

    /// Nodes that are separated by commas and “and”.
    pub(super) fn nodes(&self, place: usize) -> Vec<NodeId> {
        let words = self.text(place).split([' ', ',']);
        let numbers = words.filter_map(|word| word.strip_prefix('n')?.parse().ok());
        numbers.filter_map(NodeId::new).collect()
    }

    pub(super) fn number(&self, place: usize) -> u64 {
        let text = self.text(place).to_lowercase();
        let word = NUMBERS.iter().position(|word| *word == text);
        match word {
            Some(word) => word as u64,
            None => text.parse().expect("the claim has a number there"),
        }
    }
}

/// Numbers as words.
const NUMBERS: [&str; 16] = [
    "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven",
    "twelve", "thirteen", "fourteen", "fifteen",
];
