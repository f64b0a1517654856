//! What each node has of a key, as a text, and whether that is the newest value.

use std::borrow::Cow;
use std::rc::Rc;

use glassraft_base::etcd_api::lock_name;
use glassraft_base::kubernetes::{self, Head};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::LogEntry;

use crate::texts;
use crate::words::{self, beginning, ending};

use super::super::text_width::{bold_em, halves, letters, text_em};
use super::services::Instance;

/// The minimum number of characters to which a value is shortened.
const MIN_CHARS: usize = 2;

/// How many digits of its lease the label of a lock shows.
const LEASE_DIGITS: usize = 2;

/// How much of a value a screen reader says.
const MAX_SPOKEN_CHARS: usize = 80;

/// What a node has of a key.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::ui::cluster::views) struct ShownValue {
    pub(in crate::ui::cluster::views) text: String,
    /// The value for screen readers, which is not cut to the width of a column. `None` if the text only describes it.
    pub(in crate::ui::cluster::views) spoken: Option<String>,
    /// Whether the text stands for no value.
    pub(in crate::ui::cluster::views) is_absent: bool,
    pub(in crate::ui::cluster::views) freshness: Freshness,
    pub(in crate::ui::cluster::views) source: Option<Source>,
}

/// The entry that has written or deleted a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::ui::cluster::views) struct Source {
    pub(in crate::ui::cluster::views) index: u64,
    /// The term of the entry; `None` once a snapshot has replaced the entry.
    pub(in crate::ui::cluster::views) term: Option<u64>,
}

/// How a value compares with the newest committed one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::ui::cluster::views) enum Freshness {
    #[default]
    Same,
    /// The value is the newest, and some running node still lacks it.
    New,
    Old,
}

type Held<'a> = Option<Cow<'a, [u8]>>;

/// What all nodes have of one key.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::cluster::views) struct KeyValues {
    /// What the label says, and the kind of an object of Kubernetes.
    pub(in crate::ui::cluster::views) name: Rc<[u8]>,
    pub(in crate::ui::cluster::views) kind: Option<Rc<str>>,
    /// The value at each node.
    pub(in crate::ui::cluster::views) values: Vec<ShownValue>,
}

impl KeyValues {
    pub(in crate::ui::cluster::views) fn of(frame: &Frame, key: &[u8], max_chars: usize) -> Self {
        WholeValues::of(frame, key).cut(max_chars)
    }

    /// What all nodes have of a key, with the values cut until letters of this size fit into `room`.
    pub(in crate::ui::cluster::views) fn fitting(
        frame: &Frame,
        key: &[u8],
        (room, font): (f64, f64),
        has_two_lines: bool,
    ) -> Self {
        let whole = WholeValues::of(frame, key);
        let cut = |chars| whole.cut(chars);
        let fits = |line: &str| bold_em(line.trim_end()) * font <= room;
        let in_line = letters(room, font);
        let can_be_broken = |row: &Self| {
            row.values.iter().all(|value| {
                fits(&value.text)
                    || halves(&value.text).is_some_and(|lines| lines.into_iter().all(fits))
            })
        };
        let mut shorter = (MIN_CHARS..=in_line + 1).rev().map(cut);
        has_two_lines
            .then(|| cut(2 * in_line))
            .filter(can_be_broken)
            .or_else(|| shorter.find(|row| row.values.iter().all(|value| fits(&value.text))))
            .unwrap_or_else(|| cut(in_line))
    }

    pub(in crate::ui::cluster::views) fn of_service(frame: &Frame, service: &Instance) -> Self {
        let health = || frame.nodes.iter().map(|server| service.health(server));
        let held: Vec<Held<'_>> = health()
            .map(|status| Some(status?.as_bytes().into()))
            .collect();
        let shown = health().zip(freshness(frame, &held));
        let values = shown.map(|(status, freshness)| ShownValue {
            text: status.unwrap_or(words::views::absent(false)).to_owned(),
            is_absent: status.is_none(),
            freshness,
            source: None,
            spoken: status.map(str::to_owned),
        });
        Self {
            name: service.label().into_bytes().into(),
            kind: None,
            values: values.collect(),
        }
    }

    pub(in crate::ui::cluster::views) fn widest_em(&self) -> f64 {
        let widths = self.values.iter().map(|value| text_em(&value.text));
        widths.fold(0.5, f64::max)
    }
}

/// The values of a key before they are cut. They can be megabytes long, so they are not compared again for each cut.
struct WholeValues<'a> {
    /// The row with the texts that stand for empty and absent values.
    blank: KeyValues,
    legible: Vec<Held<'a>>,
    variants: Vec<usize>,
}

impl<'a> WholeValues<'a> {
    fn of(frame: &'a Frame, key: &[u8]) -> Self {
        let held: Vec<Held<'_>> = frame.nodes.iter().map(|node| node.held(key)).collect();
        let (kind, name) = if frame.has_kubernetes() {
            label_of_object(key, &held)
        } else {
            (None, label(key, &held))
        };
        let shown = held.iter().zip(freshness(frame, &held));
        let mut values: Vec<_> = shown
            .zip(&frame.nodes)
            .map(|((value, freshness), node)| {
                blank_value(frame, node, key, value.is_none(), freshness)
            })
            .collect();
        let legible = legible(frame, key, &held);
        for (value, whole) in values.iter_mut().zip(&legible) {
            value.spoken = whole
                .as_ref()
                .filter(|bytes| !bytes.is_empty())
                .map(|bytes| words::readable(bytes, MAX_SPOKEN_CHARS));
        }
        Self {
            blank: KeyValues { name, kind, values },
            variants: variants(&legible),
            legible,
        }
    }

    /// The row with texts of at most `max_chars`. They are cut at their ends, but if they differ only there, at their
    /// beginnings.
    fn cut(&self, max_chars: usize) -> KeyValues {
        let cut = |cut: fn(&[u8], usize) -> String| {
            let text = |value: &Held<'_>| Some(cut(value.as_ref()?, max_chars));
            self.legible.iter().map(text).collect::<Vec<_>>()
        };
        let mut texts = cut(beginning);
        if variants(&texts) != self.variants {
            texts = cut(ending);
        }
        let mut row = self.blank.clone();
        for (value, text) in row.values.iter_mut().zip(texts) {
            if let Some(text) = text.filter(|text| !text.is_empty()) {
                value.text = text;
            }
        }
        row
    }
}

/// Numbers the distinct values in the order of their appearance, and returns the number of each value.
fn variants<T: PartialEq>(values: &[T]) -> Vec<usize> {
    let mut distinct = Vec::new();
    let number = |value| {
        let known = distinct.iter().position(|other| *other == value);
        known.unwrap_or_else(|| {
            distinct.push(value);
            distinct.len() - 1
        })
    };
    values.iter().map(number).collect()
}

/// “+ 2 keys”, or “+2” if that is too wide.
pub(in crate::ui::cluster::views) fn more_keys(count: usize, room_em: f64) -> String {
    let whole = Some(texts::views::more_keys(count).text());
    whole
        .filter(|text| text_em(text) <= room_em)
        .unwrap_or_else(|| format!("+{count}"))
}

/// What the label of a key says. The key of a lock has no value and ends with a lease, of which the last digits say enough.
fn label(key: &[u8], held: &[Held<'_>]) -> Rc<[u8]> {
    match lock_name(key) {
        Some(name) if held.iter().flatten().all(|value| value.is_empty()) => {
            [name, "/…".as_bytes(), &key[key.len() - LEASE_DIGITS..]]
                .concat()
                .into()
        }
        _ => key.into(),
    }
}

/// The kind and the name of an object of Kubernetes.
fn label_of_object(key: &[u8], held: &[Held<'_>]) -> (Option<Rc<str>>, Rc<[u8]>) {
    let values = held.iter().flatten();
    let mut heads = values.filter_map(|value| Head::read(key, value));
    match heads.next() {
        Some(head) => (Some(head.kind.into()), head.name.into_bytes().into()),
        // A deleted object has left its key.
        None => (
            None,
            kubernetes::name_of(key)
                .map_or_else(|| label(key, held), |name| name.as_bytes().into()),
        ),
    }
}

/// The values as people read them: of an object of Kubernetes one fact, or else the revision of its last change. That is
/// also shown if the fact does not tell an old object from a new one.
fn legible<'a>(frame: &Frame, key: &[u8], held: &[Held<'a>]) -> Vec<Held<'a>> {
    let mut values = held.iter().flatten();
    if !values.any(|value| Head::read(key, value).is_some()) {
        return held.to_vec();
    }
    let facts: Vec<Option<String>> = held
        .iter()
        .map(|value| words::kubernetes::known_fact(value.as_ref()?))
        .collect();
    let present = held.iter().zip(&facts).filter(|(value, _)| value.is_some());
    let (objects, their_facts): (Vec<_>, Vec<_>) = present.unzip();
    let hides_difference = variants(&objects) != variants(&their_facts);
    let shown = frame
        .nodes
        .iter()
        .zip(facts)
        .zip(held)
        .map(|((node, fact), value)| {
            value.as_ref()?;
            let text = fact.filter(|_| !hides_difference).or_else(|| {
                let version = node.keyspace.get(key)?;
                Some(texts::panel::revision(version.kv.mod_revision).text())
            });
            Some(text.unwrap_or_default().into_bytes().into())
        });
    shown.collect()
}

/// What a node shows for a key if its value is empty or absent.
fn blank_value(
    frame: &Frame,
    node: &NodeFrame,
    key: &[u8],
    is_absent: bool,
    compared: Freshness,
) -> ShownValue {
    if is_absent && !node.has_catalog() {
        return ShownValue {
            is_absent,
            ..ShownValue::default()
        };
    }
    let freshness = if frame.is_ahead(node, key) {
        Freshness::Same
    } else {
        compared
    };
    let written_at = if is_absent {
        frame.deleted_at(node, key)
    } else {
        frame.written_at(node, key)
    };
    let source = written_at.map(|index| Source {
        index,
        term: node.entry(index).map(LogEntry::term),
    });
    let text = match (is_absent, source, freshness) {
        (false, ..) => node
            .has_lock(key)
            .map_or(texts::views::empty(), words::views::locked),
        (true, None, Freshness::Old) => texts::catalog::not_yet(),
        (true, ..) => words::views::absent(source.is_some()),
    };
    ShownValue {
        text: text.to_owned(),
        is_absent,
        freshness,
        source,
        spoken: None,
    }
}

fn freshness(frame: &Frame, held: &[Held<'_>]) -> Vec<Freshness> {
    let variants = variants(held);
    let newest = frame
        .newest_catalog()
        .map(|node| variants[node.node.index()]);
    let is_old =
        |node: &NodeFrame| node.has_catalog() && Some(variants[node.node.index()]) != newest;
    let is_spreading = frame
        .nodes
        .iter()
        .any(|node| node.role().is_some() && is_old(node));
    let of = |node: &Rc<NodeFrame>| {
        if is_old(node) {
            Freshness::Old
        } else if is_spreading && node.role().is_some() && node.has_catalog() {
            Freshness::New
        } else {
            Freshness::Same
        }
    };
    frame.nodes.iter().map(of).collect()
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use glassraft_console::BlockingConsole;
    use glassraft_world::{Setup, SystemKind};

    use super::Freshness::{New, Old, Same};
    use super::{KeyValues, variants};

    #[test]
    fn a_cut_keeps_the_end_at_which_the_values_differ() {
        for (second, expected) in [
            ("volume-1", [("volum…", Same), ("volum…", Same)]),
            ("volume-2", [("…ume-1", Old), ("…ume-2", New)]),
            ("chapter-1", [("volum…", Old), ("chapt…", New)]),
        ] {
            let mut console = BlockingConsole::new(Setup::of_system(SystemKind::Etcd), 7).unwrap();
            console.run_line("until leader; etcdctl put /k volume-1; sleep 1");
            console.run_line("partition n1 | n2 n3 n4 n5");
            console.run_line("until leader with majority; sleep 1");
            console.run_line(&format!("n2$ etcdctl put /k {second}"));
            assert_eq!(console.first_failure(), None);
            let row = KeyValues::of(console.run().frame(), b"/k", 5);
            let shown = [0, 1].map(|node| (&*row.values[node].text, row.values[node].freshness));
            assert_eq!(shown, expected, "seed 7, {second}");
        }
    }

    #[test]
    fn equal_values_have_the_same_number() {
        assert_eq!(variants(&["b", "a", "b", "c", "a"]), [0, 1, 0, 2, 1]);
    }

    #[test]
    fn nodes_that_agree_need_one_comparison_each() {
        #[derive(Clone, Copy)]
        struct Counted<'a>(&'a Cell<usize>);

        impl PartialEq for Counted<'_> {
            fn eq(&self, _: &Self) -> bool {
                self.0.update(|count| count + 1);
                true
            }
        }

        let comparisons = Cell::new(0);
        assert_eq!(variants(&[Counted(&comparisons); 15]), [0; 15]);
        assert_eq!(comparisons.get(), 14);
    }
}
