//! Moves the keys and entries that nodes agree on to the parts that the nodes share.

use std::rc::Rc;
use std::sync::Arc;

use super::NodeFrame;
use super::shared_keyspace::{Keyspace, apply_all};

/// Moves the recent changes of a node to the map that it shares with others, as far as the
/// others have applied them, too. Nodes that lag far behind keep the old map.
#[cold]
pub(super) fn merge_keyspaces(nodes: &mut [Rc<NodeFrame>], node: usize) {
    let own = &nodes[node].keyspace;
    let base = own.base.clone();
    let recent = own.recent.clone();
    let mut common = recent.len();
    let mut sharing: Vec<usize> = Vec::new();
    for (index, other) in nodes.iter().enumerate() {
        let keyspace = &other.keyspace;
        if !keyspace.base.ptr_eq(&base) {
            continue;
        }
        let pairs = keyspace.recent.iter().zip(&recent);
        let equal = pairs.take_while(|(a, b)| Arc::ptr_eq(a, b)).count();
        if equal >= recent.len() / 2 {
            common = common.min(equal);
            sharing.push(index);
        }
    }
    // Release the other references, so that the map can be changed in place.
    for &index in &sharing {
        Rc::make_mut(&mut nodes[index]).keyspace.base = Keyspace::new();
    }
    let mut merged = base;
    apply_all(&mut merged, &recent[..common]);
    for index in sharing {
        let keyspace = &mut Rc::make_mut(&mut nodes[index]).keyspace;
        keyspace.base = merged.clone();
        keyspace.recent.drain(..common);
    }
}

/// Moves the recent entries of a node to the segment that it shares with others, as far as
/// the others have them, too. Nodes that lag far behind keep the old segment.
#[cold]
pub(super) fn merge_logs(nodes: &mut [Rc<NodeFrame>], node: usize) {
    let own = &nodes[node].log;
    let mut base = Rc::clone(&own.base);
    let recent = own.recent.clone();
    let mut before = own.before;
    let mut common = recent.len();
    let mut sharing: Vec<usize> = Vec::new();
    for (index, other) in nodes.iter().enumerate() {
        let log = &other.log;
        if !log.base.is_same(&base) {
            continue;
        }
        let pairs = log.recent.iter().zip(&recent);
        let equal = pairs.take_while(|(a, b)| a.ptr_eq(b)).count();
        if equal >= recent.len() / 2 {
            common = common.min(equal);
            before = before.min(log.before);
            sharing.push(index);
        }
    }
    // Release the other references, so that `make_mut` need not copy the segment.
    let empty = Rc::default();
    for &index in &sharing {
        Rc::make_mut(&mut nodes[index]).log.base = Rc::clone(&empty);
    }
    let merged = Rc::make_mut(&mut base);
    merged.entries.extend(recent[..common].iter().cloned());
    let compacted = usize::try_from(before - merged.before).unwrap_or(usize::MAX);
    if compacted > 0 {
        merged.entries = merged.entries.skip(compacted.min(merged.entries.len()));
        merged.before = before;
    }
    for index in sharing {
        let log = &mut Rc::make_mut(&mut nodes[index]).log;
        log.base = Rc::clone(&base);
        log.recent.drain(..common);
    }
}
