//! How the many items of a node's menu are grouped.

use crate::model::{MenuAction, MenuTarget};
use crate::texts::menu;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Section {
    /// The most common actions, which are buttons at the top.
    Common,
    /// Rows that are always in sight.
    Plain,
    Network,
    Machine,
    Settings,
}

impl Section {
    pub(super) const ALL: [Self; 5] = [
        Self::Common,
        Self::Plain,
        Self::Network,
        Self::Machine,
        Self::Settings,
    ];

    /// The section of an action in a menu. Only that of a node is long enough to have several.
    pub(super) fn of(target: MenuTarget, action: MenuAction) -> Self {
        use MenuAction as A;
        if !matches!(target, MenuTarget::Node(_)) {
            return Self::Plain;
        }
        match action {
            A::Crash
            | A::Restart
            | A::Wipe
            | A::Pause
            | A::Resume
            | A::Campaign
            | A::TransferLeadership
            | A::Isolate
            | A::Reconnect => Self::Common,
            A::CutOutgoing | A::Join(_) | A::Links | A::HandMessage => Self::Network,
            A::DiskSlow
            | A::DiskDefault
            | A::DiskFull(_)
            | A::DiskSettings
            | A::TakeSnapshot
            | A::CrashInSnapshot
            | A::ClockFast
            | A::ClockDefault
            | A::ClockSettings => Self::Machine,
            A::TakeLeadership
            | A::ElectionTimeout
            | A::Member(_)
            | A::ChangeMembers
            | A::NodeSettings => Self::Settings,
            _ => Self::Plain,
        }
    }

    /// The title under which the section is folded; `None` if it is always open.
    pub(super) fn title(self) -> Option<&'static str> {
        match self {
            Self::Common | Self::Plain => None,
            Self::Network => Some(menu::network()),
            Self::Machine => Some(menu::machine()),
            Self::Settings => Some(menu::membership()),
        }
    }
}
