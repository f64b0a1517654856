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

    pub(crate) fn text(&self, text: &str) -> String {
        let mut renamed = String::with_capacity(text.len());
        let mut at = 0;
        while let Some(sign) = text[at..].chars().next() {
            let (before, rest) = text.split_at(at);
            if !before.ends_with(continues_word)
                && let Some((length, replacement)) = self.word(rest).or_else(|| self.lease(rest))
            {
                renamed.push_str(&replacement);
                at += length;
            } else {
                renamed.push(sign);
                at += sign.len_utf8();
            }
        }
        renamed
    }

    /// The length of the word at the start of a text, and its replacement.
    fn word(&self, text: &str) -> Option<(usize, String)> {
        self.words.iter().find_map(|(word, replacement)| {
            let is_whole = !text.strip_prefix(word)?.starts_with(continues_word);
            is_whole.then(|| (word.len(), replacement.clone()))
        })
    }

    /// Renames the identifier of an etcd lease at the start of a text, such as `0100000000000002`, which begins with the
    /// number of the node that granted it.
    fn lease(&self, text: &str) -> Option<(usize, String)> {
        let word = text.split(|sign| !continues_word(sign)).next()?;
        if word.len() != 16 {
            return None;
        }
        let id = u64::from_str_radix(word, 16).ok()?;
        let [node, 0, _, 0, 0, 0, _, _] = id.to_be_bytes() else {
            return None;
        };
        Some((2, format!("{:02x}", self.node(NodeId::new(node)?).number())))
    }
}

/// Only ASCII letters and digits continue a word, because Japanese has no spaces around one.
fn continues_word(sign: char) -> bool {
    sign.is_ascii_alphanumeric()
}
