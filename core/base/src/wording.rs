//! A few English words that the command line prints as they are, and that the app can translate.
//!
//! As with gettext, the English template is the key of its translations: `web/texts/de/core.po`. A test finds each
//! `wording!` in the sources, so its template must be a literal.

use std::fmt;

use super::NodeId;

/// Words with arguments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wording {
    /// English with a `{name}` for each argument.
    Template(&'static str, Vec<(&'static str, Wording)>),
    /// A text that is the same in every language: a name, a value or a whole number.
    Literal(String),
    /// A number that may have a decimal point, with its unit.
    Amount(String),
    /// A list of nodes, such as `n1, n2 and n3`.
    Nodes(Vec<NodeId>),
}

/// `wording!("{node} leads", node = id)`.
#[macro_export]
macro_rules! wording {
    ($template:literal $(, $name:ident = $value:expr)* $(,)?) => {
        $crate::Wording::Template(
            $template,
            vec![$((stringify!($name), $crate::Wording::from($value))),*],
        )
    };
}

impl Wording {
    /// Puts arguments into a template. Each is written by `write`, and a `{name}` in one stays as it is.
    pub fn fill(
        template: &str,
        arguments: &[(&str, Self)],
        write: impl Fn(&Self) -> String,
    ) -> String {
        let mut parts = template.split('{');
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let (name, rest) = part.split_once('}').unwrap_or(("", part));
            let argument = arguments.iter().find(|(known, _)| *known == name);
            filled.extend(argument.map(|(_, value)| write(value)));
            filled.push_str(rest);
        }
        filled
    }
}

/// Prints the wording in English.
impl fmt::Display for Wording {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Template(template, arguments) => {
                f.write_str(&Self::fill(template, arguments, Self::to_string))
            }
            Self::Literal(text) | Self::Amount(text) => f.write_str(text),
            Self::Nodes(nodes) => {
                let names: Vec<String> = nodes.iter().map(NodeId::to_string).collect();
                match &names[..] {
                    [first @ .., last] if !first.is_empty() => {
                        write!(f, "{} and {last}", first.join(", "))
                    }
                    _ => f.write_str(&names.concat()),
                }
            }
        }
    }
}

impl From<&[NodeId]> for Wording {
    fn from(nodes: &[NodeId]) -> Self {
        Self::Nodes(nodes.to_vec())
    }
}

macro_rules! literals {
    ($($kind:ty),+) => {
        $(impl From<$kind> for Wording {
            fn from(value: $kind) -> Self {
                Self::Literal(value.to_string())
            }
        })+
    };
}

literals!(&str, String, NodeId, u64, i64, usize);
