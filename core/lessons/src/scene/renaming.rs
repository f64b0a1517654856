//! The nodes, keys and values that a variant of a task has in place of those in its file.

use glassraft_base::NodeId;

/// Replaces whole words, all at once, so that two words can swap places. The default changes nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Renaming {
    /// The nodes that take the roles of n1, n2 and so on. It is a permutation of the first nodes.
    cast: Vec<NodeId>,
    /// Each word with its replacement, the longest first. No word is empty.
    words: Vec<(String, String)>,
}

impl Renaming {
    pub(crate) fn new(cast: Vec<NodeId>, mut words: Vec<(String, String)>) -> Self {
        for (role, node) in (1..).zip(&cast) {
            // A sentence may begin with a capital letter.
            for letter in ['n', 'N'] {
                words.push((
                    format!("{letter}{role}"),
                    format!("{letter}{}", node.number()),
                ));
            }
        }
        words.sort_by_key(|(word, _)| std::cmp::Reverse(word.len()));
        Self { cast, words }
    }

    /// The node that takes the role of a node in the file.
    pub(crate) fn node(&self, role: NodeId) -> NodeId {
        self.cast.get(role.index()).copied().unwrap_or(role)
    }

    /// The index of the node in the file whose role a node takes.
    pub(crate) fn role_index(&self, node: NodeId) -> usize {
        let place = self.cast.iter().position(|other| *other == node);
        place.unwrap_or(node.index())
    }

    /// Only ASCII letters and digits continue a word, because Japanese has no spaces around one.
    pub(crate) fn text(&self, text: &str) -> String {
        let continues = |sign: char| sign.is_ascii_alphanumeric();
        let (mut renamed, mut at) = (String::with_capacity(text.len()), 0);
        while let Some(sign) = text[at..].chars().next() {
            let begins_here = |(word, _): &&(String, String)| {
                let after = text[at..].strip_prefix(word);
                after.is_some_and(|rest| {
                    !rest.starts_with(continues) && !text[..at].ends_with(continues)
                })
            };
            if let Some((word, replacement)) = self.words.iter().find(begins_here) {
                renamed.push_str(replacement);
                at += word.len();
            } else {
                renamed.push(sign);
                at += sign.len_utf8();
            }
        }
        renamed
    }
}
