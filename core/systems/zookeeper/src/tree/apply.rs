//! How a change is applied.

use std::rc::Rc;

use bytes::Bytes;

use crate::ids::SessionId;
use crate::request::{ErrorCode, Response, WatchEvent};

use super::change::{Change, Operation};
use super::data_tree::DataTree;
use super::paths::{name, parent};
use super::znode::{Lifetime, Path, Znode};

/// What watches may report.
pub(crate) type Fired = (WatchEvent, Path);

impl DataTree {
    /// Applies the next change. Returns the response for its client.
    pub(crate) fn apply(
        &mut self,
        change: &Change,
        fired: &mut Vec<Fired>,
    ) -> Result<Response, ErrorCode> {
        self.zxid = change.zxid;
        self.changes += 1;
        self.indexes.record(change.zxid.0, self.changes);
        match &change.operation {
            Operation::Refuse(codes) => match codes[..] {
                [code] => Err(code),
                _ => Ok(Response::Multi(codes.iter().copied().map(Err).collect())),
            },
            operation => Ok(self.execute(change, operation, fired)),
        }
    }

    /// Applies an operation, which the leader has found to be possible.
    pub(super) fn execute(
        &mut self,
        change: &Change,
        operation: &Operation,
        fired: &mut Vec<Fired>,
    ) -> Response {
        match operation {
            Operation::Create {
                path,
                data,
                lifetime,
            } => {
                let node = Znode::new(data.clone(), *lifetime, change.zxid, change.time_ms);
                self.insert(Rc::clone(path), node);
                fired.push((WatchEvent::NodeCreated, Rc::clone(path)));
                fired.push((WatchEvent::NodeChildrenChanged, parent(path).into()));
                return Response::Created(Rc::clone(path));
            }
            Operation::Delete(path) => self.delete(change, path, fired),
            Operation::SetData(path, data) => {
                return self.set_data(change, path, data.as_ref(), fired);
            }
            Operation::Multi(operations) => {
                let operations = operations.iter();
                let responses = operations.map(|part| Ok(self.execute(change, part, fired)));
                return Response::Multi(responses.collect());
            }
            Operation::CreateSession(timeout_ms) => {
                self.sessions.insert(change.session, *timeout_ms);
            }
            Operation::CloseSession => {
                self.sessions.remove(&change.session);
                for path in self.ephemerals_of(change.session) {
                    self.delete(change, &path, fired);
                }
            }
            Operation::Check(_) | Operation::Refuse(_) => {}
        }
        Response::Done
    }

    /// The ephemeral nodes of a session.
    pub(crate) fn ephemerals_of(&self, session: SessionId) -> Vec<Path> {
        let first = (session, Path::from(""));
        let from_here = self.ephemerals.range(first..);
        let own = from_here.take_while(|(owner, _)| *owner == session);
        own.map(|(_, path)| Rc::clone(path)).collect()
    }

    fn set_data(
        &mut self,
        change: &Change,
        path: &Path,
        data: Option<&Bytes>,
        fired: &mut Vec<Fired>,
    ) -> Response {
        let Some(node) = self.nodes.get_mut(path).map(Rc::make_mut) else {
            return Response::Done;
        };
        node.data = data.cloned();
        node.version += 1;
        node.modified = change.zxid;
        node.modified_ms = change.time_ms;
        fired.push((WatchEvent::NodeDataChanged, Rc::clone(path)));
        Response::Stat(node.stat())
    }

    /// Adds a node and tells its parent.
    pub(super) fn insert(&mut self, path: Path, node: Znode) {
        if let Lifetime::Ephemeral(session) = node.lifetime {
            self.ephemerals.insert((session, Rc::clone(&path)));
        }
        if &*path != "/"
            && let Some(parent) = self.nodes.get_mut(parent(&path)).map(Rc::make_mut)
        {
            parent.children.insert(name(&path).into());
            parent.children_created += 1;
            parent.children_modified = node.created;
        }
        self.nodes.insert(path, Rc::new(node));
    }

    fn delete(&mut self, change: &Change, path: &Path, fired: &mut Vec<Fired>) {
        let Some(node) = self.nodes.remove(path) else {
            return;
        };
        if let Lifetime::Ephemeral(session) = node.lifetime {
            self.ephemerals.remove(&(session, Rc::clone(path)));
        }
        if let Some(parent) = self.nodes.get_mut(parent(path)).map(Rc::make_mut) {
            parent.children.remove(name(path));
            parent.children_modified = change.zxid;
        }
        fired.push((WatchEvent::NodeDeleted, Rc::clone(path)));
        fired.push((WatchEvent::NodeChildrenChanged, parent(path).into()));
    }
}
