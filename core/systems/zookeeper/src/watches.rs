//! The watches of the clients that are connected to a server.

use std::collections::BTreeSet;

use imbl::OrdMap;

use super::ids::SessionId;
use super::request::{WatchEvent, WatchMode};
use super::tree::{Fired, Path, parent};

/// The watches of one kind, by path and session.
type Table = OrdMap<(Path, SessionId), WatchMode>;

/// All watches at a server. Copies share what does not change.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Watches {
    /// The watches on the data of nodes, and on whether they exist.
    data: Table,
    /// The watches on lists of children.
    children: Table,
}

impl Watches {
    /// The number of watches. A watch that was set with `addWatch` counts twice, as it is on the data and on the children.
    #[must_use]
    pub fn len(&self) -> usize {
        self.data.len() + self.children.len()
    }

    /// Whether there is no watch.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The watches on data, with their path and session.
    pub fn on_data(&self) -> impl Iterator<Item = (&Path, SessionId, WatchMode)> {
        let watches = self.data.iter();
        watches.map(|((path, session), mode)| (path, *session, *mode))
    }

    /// The watches on lists of children, with their path and session.
    pub fn on_children(&self) -> impl Iterator<Item = (&Path, SessionId, WatchMode)> {
        let watches = self.children.iter();
        watches.map(|((path, session), mode)| (path, *session, *mode))
    }

    pub(super) fn watch_data(&mut self, path: &Path, session: SessionId) {
        let key = (Path::clone(path), session);
        self.data.entry(key).or_insert(WatchMode::Once);
    }

    pub(super) fn watch_children(&mut self, path: &Path, session: SessionId) {
        let key = (Path::clone(path), session);
        self.children.entry(key).or_insert(WatchMode::Once);
    }

    /// Adds a watch that stays.
    pub(super) fn add(&mut self, path: &Path, session: SessionId, mode: WatchMode) {
        self.data.insert((Path::clone(path), session), mode);
        self.children.insert((Path::clone(path), session), mode);
    }

    /// Removes the watches of a session on a node. Returns whether there were any.
    pub(super) fn remove(&mut self, path: &Path, session: SessionId) -> bool {
        let key = (Path::clone(path), session);
        let had_data = self.data.remove(&key).is_some();
        self.children.remove(&key).is_some() || had_data
    }

    /// Removes all watches of a session.
    pub(super) fn forget(&mut self, session: SessionId) {
        for table in [&mut self.data, &mut self.children] {
            let keys = table.keys().filter(|(_, owner)| *owner == session);
            for key in keys.cloned().collect::<Vec<_>>() {
                table.remove(&key);
            }
        }
    }

    /// The sessions to notify of an event, each once. Their one-time watches for the event are removed.
    pub(super) fn fire(&mut self, (event, path): &Fired) -> BTreeSet<SessionId> {
        let is_about_children = *event == WatchEvent::NodeChildrenChanged;
        let mut heard = BTreeSet::new();
        if !is_about_children {
            heard.extend(take(&mut self.data, path, false));
        }
        if is_about_children || *event == WatchEvent::NodeDeleted {
            heard.extend(take(&mut self.children, path, is_about_children));
        }
        heard
    }

    /// The number of sessions with watches on data, and the number of paths that they watch.
    pub(super) fn summary(&self) -> (usize, usize) {
        let watched: BTreeSet<&Path> = self.on_data().map(|(path, ..)| path).collect();
        let sessions: BTreeSet<SessionId> = self.on_data().map(|(_, session, _)| session).collect();
        (sessions.len(), watched.len())
    }
}

/// The sessions that watch a node, or one above it recursively. A recursive watch never reports that a
/// list of children has changed.
fn take(table: &mut Table, path: &Path, is_about_children: bool) -> Vec<SessionId> {
    let mut found = Vec::new();
    let mut place = Path::clone(path);
    loop {
        let from_here = table.range((Path::clone(&place), SessionId::default())..);
        let here = from_here.take_while(|((watched, _), _)| *watched == place);
        for ((_, session), mode) in here {
            let is_recursive = *mode == WatchMode::Recursive;
            if (is_recursive && !is_about_children) || (!is_recursive && place == *path) {
                found.push((*session, *mode));
            }
        }
        if &*place == "/" {
            break;
        }
        place = parent(&place).into();
    }
    for (session, mode) in &found {
        if *mode == WatchMode::Once {
            table.remove(&(Path::clone(path), *session));
        }
    }
    found.into_iter().map(|(session, _)| session).collect()
}
