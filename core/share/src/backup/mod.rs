//! A backup of a real etcd: what it has, and a simulated cluster that starts with it.

mod fit;
mod outline;
mod packing;
mod storage;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use serde::{Deserialize, Serialize};

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{CLUSTER_TOKEN, RestoreConfig};
use glassraft_catalog::Catalog;
use glassraft_catalog::bbolt::{Database, FileError};
use glassraft_run::{Recording, Run};
use glassraft_world::{Action, Setup};

pub use fit::Fit;
pub use outline::{Group, KeyRow, MAX_GROUPS, MAX_ROWS, Outline, Usage};
pub use packing::{Packing, unpack};
pub use storage::Storage;

/// The size of the cluster. The run records the snapshot once for each node.
const NODES: u8 = 3;

/// What is kept of a backup. `glassraft open` sends it to the app as JSON, which is no format for saving.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Backup {
    /// The name of the backup's file.
    pub name: String,
    pub outline: Outline,
    pub fit: Fit,
    #[serde(default)]
    storage: Storage,
    /// What the cluster starts with, in base64.
    snapshot: String,
}

impl Backup {
    /// Reads what `etcdctl snapshot save` has written. With `keys_only`, the cluster gets empty values.
    ///
    /// # Errors
    /// The file is damaged, or is not etcd's.
    pub fn read(name: &str, file: Bytes, keys_only: bool) -> Result<Self, FileError> {
        let file_bytes = file.len() as u64;
        let database = Database::open(file.clone())?;
        let stored = Catalog::from_file(file)?;
        let outline = Outline::of(&stored, file_bytes);
        let storage = Storage::of(&database, &stored.catalog, &outline);
        let (snapshot, fit) = Fit::of(stored, keys_only);
        Ok(Self {
            name: name.to_owned(),
            outline,
            fit,
            storage,
            snapshot: STANDARD.encode(snapshot),
        })
    }

    /// What fills the backup's file, and whether etcd would restore it.
    #[must_use]
    pub fn storage(&self) -> Storage {
        self.storage
    }

    /// The backup as JSON, for the app.
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Reads what [`Self::to_json`] has written.
    #[must_use]
    pub fn from_json(text: &str) -> Option<Self> {
        serde_json::from_str(text).ok()
    }

    /// A run in which all nodes are restored from the backup, and start; `None` if its text was changed.
    #[must_use]
    pub fn recording(&self) -> Option<Recording> {
        let config = Box::new(RestoreConfig {
            snapshot: STANDARD.decode(&self.snapshot).ok()?.into(),
            members: NodeId::first(NODES).collect(),
            token: CLUSTER_TOKEN.to_owned(),
        });
        let setup = Setup {
            nodes: NODES,
            ..Setup::default()
        };
        let mut run = Run::new(setup, 1).ok()?;
        for node in NodeId::first(NODES) {
            let config = config.clone();
            for action in [
                Action::Crash { node },
                Action::Wipe { node },
                Action::Restore { node, config },
            ] {
                run.act(action).ok()?;
            }
        }
        for node in NodeId::first(NODES) {
            run.act(Action::Restart { node }).ok()?;
        }
        Some(run.recording().clone())
    }
}
