//! What a node of another system than etcd holds.

use std::any::{Any, TypeId};
use std::fmt;
use std::rc::Rc;

use bytes::Bytes;

use super::Wording;

/// What the program on a node holds, as frames show it. Each system has a type of its own, whose
/// copies share what does not change.
pub trait NodeContents: Any + fmt::Debug {
    /// A line for the trace.
    fn summary(&self) -> String;

    /// Everything that the node holds, for tables with a column for each node. There are at most `max` facts of each group.
    fn facts(&self, max: usize) -> Vec<Fact>;

    /// The value of a key; `None` if the node does not have it.
    fn value(&self, key: &str) -> Option<String>;

    /// Whether the node is part of a cluster that serves its clients.
    fn is_ready(&self) -> bool;

    /// Whether two nodes' contents are of the same type and equal.
    fn equals(&self, other: &dyn NodeContents) -> bool;

    /// The complete contents, if this value is only a placeholder that builds them on demand.
    fn in_full(&self) -> Option<&dyn NodeContents> {
        None
    }

    /// The type of [`Self::in_full`], which is known without building it.
    fn full_type(&self) -> Option<TypeId> {
        None
    }

    /// The keys that clients have written; `None` if the node has no store.
    fn key_store(&self) -> Option<&dyn KeyStore> {
        None
    }
}

/// The keys of a node of another system than etcd.
pub trait KeyStore: Any {
    /// The keys that may have changed since an earlier state of this store, or all of them if there is none. States share
    /// their memory, so this costs little more than the changes.
    fn keys_changed_since(&self, earlier: Option<&dyn Any>) -> Vec<Bytes>;

    /// The index of the entry that has written the value of a key.
    fn written_at(&self, key: &str) -> Option<u64>;
}

/// Something that a node holds, in the words of its system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact {
    /// The group that the fact belongs to, such as "Keys". All facts of a group follow each other.
    pub group: Wording,
    /// The name of the fact, which is the same on all nodes.
    pub name: Wording,
    /// The value that this node has for the fact.
    pub value: Wording,
}

impl Fact {
    /// A fact.
    pub fn new(group: Wording, name: impl Into<Wording>, value: impl Into<Wording>) -> Self {
        Self {
            group,
            name: name.into(),
            value: value.into(),
        }
    }
}

/// The contents of a node. Clones share them.
#[derive(Clone, Debug)]
pub struct Contents(Rc<dyn NodeContents>);

impl Contents {
    /// Shared contents.
    #[must_use]
    pub fn new(contents: impl NodeContents) -> Self {
        Self(Rc::new(contents))
    }

    /// Whether the contents are of this type. Unlike [`Self::get`], this never builds contents that are made on demand.
    #[must_use]
    pub fn is<T: NodeContents>(&self) -> bool {
        (&*self.0 as &dyn Any).is::<T>()
    }

    /// The contents, if they are of this type.
    #[must_use]
    pub fn get<T: NodeContents>(&self) -> Option<&T> {
        let contents = if self.0.full_type() == Some(TypeId::of::<T>()) {
            self.0.in_full()?
        } else {
            &*self.0
        };
        (contents as &dyn Any).downcast_ref()
    }

    /// A line for the trace.
    #[must_use]
    pub fn summary(&self) -> String {
        self.0.summary()
    }

    /// Everything that the node holds, with at most `max` facts of each group.
    #[must_use]
    pub fn facts(&self, max: usize) -> Vec<Fact> {
        self.0.facts(max)
    }

    /// The keys that clients have written; `None` if the node has no store.
    #[must_use]
    pub fn key_store(&self) -> Option<&dyn KeyStore> {
        self.0.key_store()
    }

    /// The names of the facts that are keys. The other facts describe the server and its clients.
    #[must_use]
    pub fn keys(&self, max: usize) -> Vec<String> {
        let names = self.facts(max).into_iter().map(|it| it.name.to_string());
        names.filter(|name| self.value(name).is_some()).collect()
    }

    /// The value of a key; `None` if the node does not have it.
    #[must_use]
    pub fn value(&self, key: &str) -> Option<String> {
        self.0.value(key)
    }

    /// Whether the node is part of a cluster that serves its clients.
    #[must_use]
    pub fn is_ready(&self) -> bool {
        self.0.is_ready()
    }
}

impl PartialEq for Contents {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0) || self.0.equals(other.0.in_full().unwrap_or(&*other.0))
    }
}
