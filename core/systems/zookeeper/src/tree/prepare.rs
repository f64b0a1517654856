//! How the leader turns a request into a change. It decides on the tree after all changes that it has
//! proposed, the uncommitted ones included.

use std::rc::Rc;

use crate::ids::SessionId;
use crate::request::{CreateMode, ErrorCode, Write};

use super::change::{Change, Operation};
use super::data_tree::DataTree;
use super::paths::{CONFIGURATION, is_permanent, parent};
use super::znode::{Lifetime, Path, Znode};

impl DataTree {
    /// The change that a request results in. A refusal is a change, too, and has a number.
    pub(crate) fn prepare(
        &self,
        session: SessionId,
        xid: u64,
        time_ms: u64,
        write: &Write,
    ) -> Change {
        let mut change = Change {
            zxid: self.zxid.next(),
            session,
            xid,
            time_ms,
            client: None,
            operation: Operation::Refuse(vec![ErrorCode::SessionExpired]),
        };
        let is_open = self.session(session).is_some();
        let operation = match write {
            Write::CreateSession(timeout_ms) => Ok(Operation::CreateSession(*timeout_ms)),
            Write::DeleteContainer(path) => self.prepare_delete(path, None),
            _ if !is_open => return change,
            Write::Multi(parts) => {
                change.operation = self.clone().prepare_all(&change, parts);
                return change;
            }
            write => self.prepare_one(session, write),
        };
        change.operation = operation.unwrap_or_else(|code| Operation::Refuse(vec![code]));
        change
    }

    /// Tries the parts of a multi one after the other on a copy of the tree.
    fn prepare_all(&mut self, change: &Change, parts: &[Write]) -> Operation {
        let mut operations = Vec::new();
        for (index, part) in parts.iter().enumerate() {
            match self.prepare_one(change.session, part) {
                Ok(operation) => {
                    self.execute(change, &operation, &mut Vec::new());
                    operations.push(operation);
                }
                Err(code) => {
                    let mut codes = vec![ErrorCode::RolledBack; index];
                    codes.push(code);
                    codes.resize(parts.len(), ErrorCode::RuntimeInconsistency);
                    return Operation::Refuse(codes);
                }
            }
        }
        Operation::Multi(operations)
    }

    fn prepare_one(&self, session: SessionId, write: &Write) -> Result<Operation, ErrorCode> {
        match write {
            Write::Create {
                path,
                data,
                mode,
                is_sequential,
            } => Ok(Operation::Create {
                path: self.new_path(path, *is_sequential)?,
                data: data.clone(),
                lifetime: match mode {
                    CreateMode::Persistent => Lifetime::Persistent,
                    CreateMode::Ephemeral => Lifetime::Ephemeral(session),
                    CreateMode::Container => Lifetime::Container,
                    CreateMode::Ttl => return Err(ErrorCode::Unimplemented),
                },
            }),
            Write::Delete { path, version } => self.prepare_delete(path, *version),
            Write::SetData {
                path,
                data,
                version,
            } => {
                self.get(path).ok_or(ErrorCode::NoNode)?;
                if **path == *CONFIGURATION {
                    return Err(ErrorCode::NoAuth);
                }
                self.expect(path, *version)?;
                Ok(Operation::SetData(Rc::clone(path), data.clone()))
            }
            Write::Check { path, version } => {
                self.expect(path, *version)?;
                Ok(Operation::Check(Rc::clone(path)))
            }
            Write::Reconfigure => Err(ErrorCode::ReconfigDisabled),
            Write::CloseSession => Ok(Operation::CloseSession),
            Write::Multi(_) | Write::CreateSession(_) | Write::DeleteContainer(_) => {
                Err(ErrorCode::Unimplemented)
            }
        }
    }

    /// The path of a node that can be created.
    fn new_path(&self, path: &Path, is_sequential: bool) -> Result<Path, ErrorCode> {
        if parent(path) == CONFIGURATION {
            return Err(ErrorCode::NoAuth);
        }
        let parent = self.get(parent(path)).ok_or(ErrorCode::NoNode)?;
        let path = if is_sequential {
            format!("{path}{:010}", parent.children_created).into()
        } else {
            Rc::clone(path)
        };
        if self.get(&path).is_some() {
            return Err(ErrorCode::NodeExists);
        }
        match parent.lifetime {
            Lifetime::Ephemeral(_) => Err(ErrorCode::NoChildrenForEphemerals),
            Lifetime::Persistent | Lifetime::Container => Ok(path),
        }
    }

    fn prepare_delete(&self, path: &Path, version: Option<u32>) -> Result<Operation, ErrorCode> {
        if is_permanent(path) {
            return Err(ErrorCode::BadArguments);
        }
        let node = self.expect(path, version)?;
        if node.children.is_empty() {
            Ok(Operation::Delete(Rc::clone(path)))
        } else {
            Err(ErrorCode::NotEmpty)
        }
    }

    /// The node, if its data has this version.
    fn expect(&self, path: &Path, version: Option<u32>) -> Result<&Znode, ErrorCode> {
        let node = self.get(path).ok_or(ErrorCode::NoNode)?;
        let is_expected = version.is_none_or(|version| version == node.version);
        is_expected.then_some(node).ok_or(ErrorCode::BadVersion)
    }
}
