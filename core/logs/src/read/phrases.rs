//! Recognises the phrases for configurations, snapshots and matchIndex, which hold lists of their own.

use super::tokens::{Kind, Token, is_plain_name};

pub(super) const MEMBERS: &str = "members membership voters config configuration conf cfg";
const LINKS: &str = "is are was were holds has contains the of";
const JOINT: &str = "joint coldnew";
const SNAPSHOT: &str = "snapshot snapshots snap snapshotted compacted lastincludedindex";

/// The names of some nodes.
pub(super) type Names = Vec<Token>;

/// What an entry does to the members. A list that is left out follows from the rest of the table.
#[derive(Clone, Debug)]
pub(super) enum Change {
    Joint(Option<Names>, Option<Names>),
    Plain(Option<Names>),
    /// The entry holds the first members.
    Old(Option<Names>),
    Add(Names),
    Remove(Names),
}

/// A setting about configurations.
#[derive(Clone, Debug)]
pub(super) enum Members {
    /// The first members, and those that they are to become.
    Lists(Option<Names>, Option<Names>),
    /// An entry by its index and term. Without an index, it is the last that the named nodes share.
    Entry(Option<u64>, Option<u64>, Change),
}

/// The rest of a line. A method that returns `None` may have moved it, unless it is called through `attempt`.
#[derive(Clone, Copy)]
pub(super) struct Cursor<'a>(pub &'a [Token]);

impl<'a> Cursor<'a> {
    fn attempt<T>(&mut self, read: impl FnOnce(&mut Self) -> Option<T>) -> Option<T> {
        let mut ahead = *self;
        let found = read(&mut ahead)?;
        *self = ahead;
        Some(found)
    }

    fn take(&mut self, fits: &dyn Fn(&Token) -> bool) -> Option<&'a Token> {
        self.0.first().filter(|first| fits(first))?;
        self.0.split_off_first()
    }

    /// Takes one of some words or signs.
    fn one(&mut self, words: &str, signs: &str) -> Option<&'a Token> {
        self.take(&|next| next.is_word(words) || next.is_sign(signs))
    }

    /// Takes all of these words and signs that follow, and says whether there were any.
    fn skip(&mut self, words: &str, signs: &str) -> bool {
        std::iter::from_fn(|| self.one(words, signs)).count() > 0
    }

    fn number(&mut self) -> Option<u64> {
        self.take(&Token::is_number).map(Token::value)
    }

    fn name(&mut self) -> Option<&'a Token> {
        self.skip("server servers node nodes", "");
        self.take(&|next| next.is_number() || next.kind == Kind::Word && is_plain_name(next))
    }

    /// Reads names such as `n1 n2 n3`, `{1,2,3}`, `123`, `S1-S3` or `a, b and c`.
    fn names(&mut self) -> Option<Names> {
        let is_enclosed = self.one("", "([").is_some();
        let mut names: Names = Vec::new();
        while let Some((is_range, name)) = self.attempt(|ahead| {
            let is_range = !names.is_empty() && ahead.skip("", "-.");
            let is_listed = !names.is_empty() && ahead.skip("and", ",\t");
            let name = ahead.name()?;
            // In `members n1, n2, n1 leads`, the last name begins another setting.
            let is_subject = is_listed && names.iter().any(|known| known.text == name.text);
            (!is_subject).then_some((is_range, name))
        }) {
            let (stem, last) = name.text.split_at(name.text.char_indices().last()?.0);
            let named = |text| Token {
                text,
                ..name.clone()
            };
            if is_range {
                let range =
                    names.pop()?.text.pop()?..=last.chars().next().filter(char::is_ascii)?;
                names.extend(range.map(|end| named(format!("{stem}{end}"))));
            } else if name.is_number() {
                names.extend(name.text.chars().map(|digit| named(digit.to_string())));
            } else {
                names.push(name.clone());
            }
        }
        (!names.is_empty() && (!is_enclosed || self.one("", ")]").is_some())).then_some(names)
    }

    /// A list, and a second one after a plus or an arrow.
    fn lists(&mut self) -> Option<(Names, Option<Names>)> {
        self.skip(LINKS, ":=\t");
        self.skip("from old", ":=");
        let first = self.names()?;
        let second = self.attempt(|ahead| {
            let is_linked = ahead.skip("to and become becomes change changes new", "+-=>→⇒∪&/,:");
            (is_linked || ahead.0.first()?.is_sign("([")).then(|| ahead.names())?
        });
        Some((first, second))
    }

    /// Whether `C_old`, `C_new`, `C_old,new` or `C_{old,new}` mentions the old members, and the new ones.
    fn symbol(&mut self) -> Option<(bool, bool)> {
        if self.skip(JOINT, "") {
            return Some((true, true));
        }
        // With a space, `C (old)` is a node with a remark.
        let is_enclosed = self.one("c", "").is_some();
        if is_enclosed {
            self.take(&|open| open.is_sign("(") && !open.is_apart)?;
        }
        let first = self.one(if is_enclosed { "old new" } else { "cold cnew" }, "")?;
        let is_old = first.is_word("old cold");
        let is_new = !is_old
            || self
                .attempt(|ahead| {
                    ahead.skip("", ",+/");
                    ahead.one("new", "")
                })
                .is_some();
        (!is_enclosed || self.one("", ")").is_some()).then_some((is_old, is_new))
    }

    /// A change, and whether a word says that it is one.
    fn change(&mut self) -> Option<(Change, bool)> {
        self.attempt(|ahead| {
            ahead.one("a", "")?;
            ahead
                .0
                .first()
                .filter(|next| next.is_word(JOINT) || next.is_word(MEMBERS))
        });
        let is_called = self.skip(MEMBERS, "");
        if self.one("add adds added adding addserver", "+").is_some() {
            return Some((Change::Add(self.names()?), true));
        }
        if self
            .one("remove removes removed removing removeserver", "-")
            .is_some()
        {
            return Some((Change::Remove(self.names()?), true));
        }
        let symbol = self.attempt(Self::symbol);
        self.skip(MEMBERS, "");
        self.skip("consensus entry", "");
        let change = match (symbol, self.attempt(Self::lists)) {
            (Some((_, false)), Some((_, Some(_)))) | (None, None) => return None,
            (Some((_, false)), lists) => Change::Old(lists.map(|both| both.0)),
            (_, Some((old, Some(new)))) => Change::Joint(Some(old), Some(new)),
            (Some((true, _)), lists) => Change::Joint(None, lists.map(|both| both.0)),
            (_, lists) => Change::Plain(lists.map(|both| both.0)),
        };
        Some((change, is_called || symbol.is_some()))
    }

    /// A change in brackets after the term of its entry. Mere numbers are members only in braces that touch the term,
    /// and one name is a label.
    pub(super) fn mark(&mut self) -> Option<Change> {
        let all = self.0;
        self.one("", "([")?;
        let (change, is_called) = self.change()?;
        self.one("", ")]")?;
        match &change {
            // After a space, the brackets say which configuration the node uses.
            Change::Old(_) if all[0].is_apart => return None,
            Change::Plain(Some(names)) if all[0].is_brace() && !all[0].is_apart => {
                let is_new = |at: usize| names[..at].iter().all(|name| name.text != names[at].text);
                return (0..names.len()).all(is_new).then_some(change);
            }
            _ => {}
        }
        let inside = &all[..all.len() - self.0.len()];
        let words = inside
            .iter()
            .filter(|token| token.kind == Kind::Word && !token.is_word("server node"))
            .count();
        (words > usize::from(!is_called) || inside.iter().any(|token| token.is_sign("+>→")))
            .then_some(change)
    }

    /// An index and maybe a term: `3`, `3 of term 2`, `(3,2)` or `(index 3, term 2)`.
    fn position(&mut self) -> Option<(u64, Option<u64>)> {
        let links =
            "at up to through until last included index idx entry entries lastincludedindex";
        self.skip(links, ":=@≤<");
        let is_enclosed = self.one("", "([").is_some();
        self.skip(links, ":=");
        let first = self.number()?;
        let end = self.attempt(|ahead| {
            (first == 1 && ahead.skip("to through", "-.")).then(|| ahead.number())?
        });
        let term = self.attempt(|ahead| {
            ahead.skip("of from in with and last included", ",");
            let is_called = ahead.skip("term lastincludedterm", "@");
            ahead.skip("", ":=");
            if !is_called && !is_enclosed {
                return None;
            }
            ahead.number()
        });
        (!is_enclosed || self.one("", ")]").is_some()).then_some((end.unwrap_or(first), term))
    }

    /// The last entry of a snapshot.
    pub(super) fn snapshot(&mut self) -> Option<(u64, Option<u64>)> {
        self.one("a", "");
        self.one(SNAPSHOT, "")?;
        self.skip("of with is covers covering its log", "");
        self.position()
    }

    /// A whole setting about configurations.
    pub(super) fn members(&mut self) -> Option<Members> {
        let entry = self.attempt(|ahead| {
            ahead.one("entry index", "")?;
            let (index, term) = ahead.position()?;
            let is_linked = ahead.skip(LINKS, ":=");
            let has_word = ahead.0.first()?.kind == Kind::Word;
            let (change, is_called) = ahead.change()?;
            (is_linked || is_called && has_word).then_some(Members::Entry(
                Some(index),
                term,
                change,
            ))
        });
        entry
            .or_else(|| {
                self.attempt(|ahead| {
                    let (change, _) = ahead.change().filter(|found| found.1)?;
                    ahead.skip("is", "");
                    ahead.one("at in", "@")?;
                    let (index, term) = ahead.position()?;
                    Some(Members::Entry(Some(index), term, change))
                })
            })
            .or_else(|| {
                self.attempt(|ahead| {
                    ahead.one("has have holds hold", "")?;
                    ahead.skip("the", "");
                    ahead.0.first().filter(|next| next.kind == Kind::Word)?;
                    let (change, is_called) = ahead.change()?;
                    (is_called && !matches!(change, Change::Old(_)))
                        .then_some(Members::Entry(None, None, change))
                })
            })
            .or_else(|| {
                let is_new = match self.attempt(Self::symbol) {
                    Some((_, is_new)) => is_new,
                    None => {
                        let age = self.one("first initial old new", "");
                        self.one(MEMBERS, "")?;
                        age.is_some_and(|word| word.is_word("new"))
                    }
                };
                Some(match self.lists()? {
                    (new, None) if is_new => Members::Lists(None, Some(new)),
                    (old, new) => Members::Lists(Some(old), new),
                })
            })
    }

    /// The values after `matchIndex`, each with its peer if that is named: `4 3 2`, `[n2]=4`, `n2 4 n3 3` or `4 for n2`.
    pub(super) fn match_indexes(&mut self) -> Option<Vec<(Option<Token>, u64)>> {
        self.one("match matchindex matchindexes matchindices", "")?;
        self.skip("index indexes", "");
        let is_peer = |next: &Token| next.kind == Kind::Word && is_plain_name(next);
        let mut values = Vec::new();
        while let Some(value) = self.attempt(|ahead| {
            ahead.skip(
                "is are of for and",
                if values.is_empty() {
                    ":=([]\t|,"
                } else {
                    ",\t|"
                },
            );
            // In `[2]=4` and `{2: 4}`, a number names the peer.
            let peer = ahead.take(&is_peer).or_else(|| {
                ahead.attempt(|key| {
                    let number = key.name()?;
                    key.one("", "]");
                    key.one("", ":=").map(|_| number)
                })
            });
            if peer.is_some() {
                ahead.skip("is", ")]:=");
            }
            let index = ahead.number()?;
            let later = ahead.attempt(|rest| {
                rest.one("for", "")?;
                if peer.is_some() {
                    return None;
                }
                rest.take(&is_peer)
            });
            Some((peer.or(later).cloned(), index))
        }) {
            values.push(value);
        }
        Some(values).filter(|all| !all.is_empty())
    }
}
