//! The setting `vary`, which says what differs between the variants of a task.

use glassraft_base::NodeId;
use glassraft_world::SystemKind;

/// The values that the app's button writes, one after the other. A variant only rotates them, so that the same
/// clicks still write what the task asks for.
const BOOKS: [&str; 4] = ["dune", "emma", "solaris", "walden"];

/// The maximum number of keys and values that the setting can name.
const MAX_WORDS: usize = 16;

#[derive(Clone, Debug, Default)]
pub(super) struct Vary {
    pub(super) seed: bool,
    pub(super) nodes: bool,
    books: bool,
    /// The keys and values that get another number.
    pub(super) words: Vec<String>,
}

impl Vary {
    /// What varies if a file does not say. Redis and ZooKeeper prefer some nodes in their elections, so a goal that
    /// one node can reach may be impossible for another.
    pub(super) fn usual(system: SystemKind) -> Self {
        Self {
            seed: true,
            nodes: !matches!(system, SystemKind::Redis | SystemKind::ZooKeeper),
            ..Self::default()
        }
    }

    pub(super) fn parse(list: &str) -> Result<Self, String> {
        let mut vary = Self::default();
        for word in list.replace(',', " ").split_whitespace() {
            match word {
                "nothing" => {}
                "seed" => vary.seed = true,
                // Another node wins the first election only under another seed.
                "nodes" => (vary.seed, vary.nodes) = (true, true),
                "books" => vary.books = true,
                _ if NodeId::parse(word).is_some() => {
                    return Err(format!(
                        "`{word}' cannot vary on its own; write `vary: nodes'"
                    ));
                }
                _ => vary.words.push(word.to_owned()),
            }
        }
        if vary.words.len() > MAX_WORDS {
            return Err(format!("at most {MAX_WORDS} keys and values can vary"));
        }
        Ok(vary)
    }

    /// Each key and value with its replacement, for two random numbers.
    pub(super) fn replacements(&self, turn: u32, step: u32) -> Vec<(String, String)> {
        let rotated = BOOKS.iter().cycle().skip(turn as usize % BOOKS.len());
        let books = BOOKS.iter().zip(rotated).filter(|_| self.books);
        // All numbers grow by the same amount, so different keys stay different.
        let numbered = self
            .words
            .iter()
            .map(|word| (word.clone(), raised(word, 10 + step % 80)));
        books
            .map(|(old, new)| ((*old).to_owned(), (*new).to_owned()))
            .chain(numbered)
            .collect()
    }
}

/// Adds to the number at the end of a word, or appends a number if it has none.
fn raised(word: &str, amount: u32) -> String {
    let stem = word.trim_end_matches(|sign: char| sign.is_ascii_digit());
    match word[stem.len()..].parse::<u16>() {
        Ok(number) => format!("{stem}{}", u32::from(number) + amount),
        Err(_) => format!("{word}{amount}"),
    }
}
