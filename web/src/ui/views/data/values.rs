//! What each node has of a key, as a text, and whether that is the newest value.

use std::borrow::Cow;
use std::rc::Rc;

use glassraft_base::Role;
use glassraft_base::etcd_api::lock_name;
use glassraft_base::kubernetes::{self, Head};
use glassraft_explanation::narration::Subject;
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::SystemKind;

use crate::texts;
use crate::words::{self, beginning, ending};

use super::super::text_width::{bold_em, halves, letters, text_em};
use super::services::Instance;

/// The shortest cut of a value.
const MIN_CHARS: usize = 2;

/// What a node has of a key.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::ui::views) struct ShownValue {
    pub(in crate::ui::views) text: String,
    /// Whether the text stands for no value.
    pub(in crate::ui::views) is_absent: bool,
    pub(in crate::ui::views) freshness: Freshness,
}

/// How a value compares with those of other running nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::ui::views) enum Freshness {
    /// All have the same.
    #[default]
    Same,
    New,
    Old,
}

type Held<'a> = Option<Cow<'a, [u8]>>;

/// What all nodes have of one key.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::views) struct KeyValues {
    /// What the label says, and the kind of an object of Kubernetes.
    pub(in crate::ui::views) name: Rc<[u8]>,
    pub(in crate::ui::views) kind: Option<Rc<str>>,
    /// One for each node.
    pub(in crate::ui::views) values: Vec<ShownValue>,
}

impl KeyValues {
    pub(in crate::ui::views) fn of(
        frame: &Frame,
        system: SystemKind,
        key: &[u8],
        max_chars: usize,
    ) -> Self {
        WholeValues::of(frame, system, key).cut(max_chars)
    }

    /// The same, with values that are cut until letters of this size fit into `room`.
    pub(in crate::ui::views) fn fitting(
        frame: &Frame,
        system: SystemKind,
        key: &[u8],
        (room, font): (f64, f64),
        has_two_lines: bool,
    ) -> Self {
        let whole = WholeValues::of(frame, system, key);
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

    pub(in crate::ui::views) fn of_service(frame: &Frame, service: &Instance) -> Self {
        let health = || frame.nodes.iter().map(|server| service.health(server));
        let held: Vec<Held<'_>> = health()
            .map(|status| Some(status?.as_bytes().into()))
            .collect();
        let shown = health().zip(freshness(frame, SystemKind::Consul, &held));
        let values = shown.map(|(status, freshness)| ShownValue {
            text: status.unwrap_or(words::views::absent(false)).to_owned(),
            is_absent: status.is_none(),
            freshness,
        });
        Self {
            name: service.label().into_bytes().into(),
            kind: None,
            values: values.collect(),
        }
    }

    pub(in crate::ui::views) fn widest_em(&self) -> f64 {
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
    fn of(frame: &'a Frame, system: SystemKind, key: &[u8]) -> Self {
        let held: Vec<Held<'_>> = frame.nodes.iter().map(|node| node.held(key)).collect();
        let (kind, name) = if frame.has_kubernetes() {
            label_of_object(key, &held)
        } else {
            (None, label(key))
        };
        let shown = held.iter().zip(freshness(frame, system, &held));
        let values = shown
            .zip(&frame.nodes)
            .map(|((value, freshness), node)| ShownValue {
                is_absent: value.is_none(),
                text: match value {
                    Some(_) => node
                        .has_lock(key)
                        .map_or(texts::views::empty(), words::views::locked)
                        .to_owned(),
                    None => words::views::absent(was_deleted(node, key)).to_owned(),
                },
                freshness,
            })
            .collect();
        let legible = legible(frame, key, &held);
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
pub(in crate::ui::views) fn more_keys(count: usize, room_em: f64) -> String {
    let whole = Some(words::views::more_keys(count, false));
    whole
        .filter(|text| text_em(text) <= room_em)
        .unwrap_or_else(|| format!("+{count}"))
}

/// What the label of a key says. The key of a lock ends with the identifier of a lease, which says nothing to a reader.
fn label(key: &[u8]) -> Rc<[u8]> {
    lock_name(key).unwrap_or(key).into()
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
            kubernetes::name_of(key).map_or_else(|| label(key), |name| name.as_bytes().into()),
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

fn freshness(frame: &Frame, system: SystemKind, held: &[Held<'_>]) -> Vec<Freshness> {
    let variants = variants(held);
    let nodes = || frame.nodes.iter().zip(&variants);
    let running = || nodes().filter(|(node, _)| node.role().is_some());
    // An old primary of Redis loses its writes, however many it has, also once it knows the new epoch.
    let epoch = |node: &NodeFrame| {
        if system == SystemKind::Redis {
            (node.term, node.role() == Some(Role::Leader))
        } else {
            (0, false)
        }
    };
    let newest = running()
        .max_by_key(|(node, _)| (epoch(node), node.applied_index()))
        .map(|(_, value)| value);
    let differs = running().any(|(_, value)| Some(value) != newest);
    let of = |(node, value): (&Rc<NodeFrame>, &usize)| {
        if !differs || node.role().is_none() {
            Freshness::Same
        } else if Some(value) == newest {
            Freshness::New
        } else {
            Freshness::Old
        }
    };
    nodes().map(of).collect()
}

/// Whether the last entry about a key deletes what an earlier one has written. A write alone does not say that the node
/// ever had the key: it can have a condition.
fn was_deleted(node: &NodeFrame, key: &[u8]) -> bool {
    let entries = node.newest_entries();
    let applied = entries.filter(|entry| entry.index() <= node.applied_index());
    let mut subjects = applied
        .map(Subject::of_entry)
        .filter(|subject| subject.written_key() == Some(key));
    let deletes = |subject: Subject| {
        matches!(subject, Subject::Delete(_) | Subject::Command(_)) && subject.value().is_none()
    };
    subjects.next().is_some_and(deletes) && subjects.any(|subject| subject.value().is_some())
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
            let row = KeyValues::of(console.run().frame(), SystemKind::Etcd, b"/k", 5);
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
