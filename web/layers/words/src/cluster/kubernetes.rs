//! Objects of Kubernetes.

use glassraft_base::NodeId;
use glassraft_base::kubernetes::{self, Head, ObjectWrite};

use crate::texts::kubernetes as texts;
use crate::texts::{Argument, Phrase, Piece, phrase, told};

/// The [`known_fact`] of an object, or else its name, or else its kind; `None` if the value is not an object.
pub fn fact(value: &[u8]) -> Option<String> {
    let Head { kind, name, .. } = Head::read(b"", value)?;
    let name = if name.is_empty() { kind } else { name };
    Some(known_fact(value).unwrap_or(name))
}

/// What people ask about an object, such as `5 replicas`; `None` for the kinds that have no such fact.
pub fn known_fact(value: &[u8]) -> Option<String> {
    kubernetes::fact(value).as_ref().map(told)
}

/// An object as kubectl names it: `Deployment default/web`.
pub fn name(head: &Head) -> String {
    let Head {
        kind,
        namespace,
        name,
        ..
    } = head;
    match &namespace[..] {
        "" => format!("{kind} {name}"),
        namespace => format!("{kind} {namespace}/{name}"),
    }
}

/// What a write is for: `update Deployment web`.
pub(crate) fn purpose(write: &ObjectWrite) -> String {
    let Head { kind, name, .. } = &write.head;
    phrase!(
        texts::Purpose,
        kind,
        object = name,
        verb = Argument::Choice(write.verb())
    )
    .text()
}

pub(crate) fn requested(node: NodeId, write: &ObjectWrite, is_down: bool) -> Phrase {
    let kind = &write.head.kind;
    let object = object(write);
    match write.revision {
        0 => phrase!(texts::AsksToCreate, node, kind, object, is_down),
        revision => phrase!(texts::AsksToWrite, node, kind, object, revision, is_down),
    }
}

pub(crate) fn applied(node: NodeId, write: &ObjectWrite) -> Phrase {
    let kind = &write.head.kind;
    let object = object(write);
    match known_fact(&write.value) {
        Some(fact) => phrase!(
            texts::AppliedFact,
            node,
            kind,
            object,
            fact = Piece::Strong(fact)
        ),
        None => phrase!(texts::Applied, node, kind, object),
    }
}

pub(crate) fn conflict(node: NodeId, write: &ObjectWrite) -> Phrase {
    match write.revision {
        0 => phrase!(texts::Exists, object = object(write), node),
        revision => phrase!(texts::HasChanged, object = object(write), revision, node),
    }
}

/// The first step on the way of an object.
pub(crate) fn condition(write: &ObjectWrite, node: NodeId) -> Phrase {
    let object = object(write);
    match write.revision {
        0 => phrase!(texts::CreateAt, node, object),
        revision => phrase!(texts::WriteAt, node, object, revision),
    }
}

/// Why Kubernetes writes with a condition.
pub fn why_condition(write: &ObjectWrite) -> Phrase {
    match write.revision {
        0 => texts::why_create(object(write)),
        revision => phrase!(texts::WhyWrite, object = object(write), revision),
    }
}

/// The name of the written object.
fn object(write: &ObjectWrite) -> Piece {
    Piece::Strong(write.head.name.clone())
}
