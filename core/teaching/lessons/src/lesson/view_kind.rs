//! The view that a lesson or a task chooses: its setting `picture:`, and a lesson's console line `picture`.

use glassraft_world::SystemKind;

/// A view of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum ViewKind {
    /// The nodes with their links and catalogs.
    #[default]
    Cluster,
    /// The Raft logs, one above the other.
    Logs,
    /// A sequence diagram of the messages.
    Sequence,
    /// The roles as a state diagram.
    Roles,
}

impl ViewKind {
    /// All views.
    pub const ALL: &'static [Self] = &[Self::Cluster, Self::Logs, Self::Sequence, Self::Roles];

    /// The view's name in lessons and addresses.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Logs => "logs",
            Self::Sequence => "sequence",
            Self::Roles => "roles",
        }
    }

    /// The view with this name.
    #[must_use]
    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|known| known.name() == name)
    }

    /// Whether the view can show a run of a system.
    #[must_use]
    pub fn can_show(self, system: SystemKind) -> bool {
        match self {
            Self::Logs => system.has_raft_log(),
            Self::Roles => matches!(system, SystemKind::Etcd | SystemKind::Raft),
            _ => true,
        }
    }

    /// Reads the name of a view that has to suit all of these systems.
    pub(crate) fn read(name: &str, systems: &[SystemKind]) -> Result<Self, String> {
        let picture = Self::parse(name).ok_or_else(|| {
            format!("`{name}' is not a view; choose cluster, logs, sequence or roles")
        })?;
        match systems.iter().find(|system| !picture.can_show(**system)) {
            // The Cluster view shows the roles too, and takes over in the other systems.
            Some(system) if picture != Self::Roles => Err(format!(
                "the view `{name}' shows the logs of Raft, etcd or Consul, so it cannot show {}",
                system.name()
            )),
            _ => Ok(picture),
        }
    }
}
