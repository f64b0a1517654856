//! Which faults the systems are designed to survive, and which lie outside their model.
//!
//! Every action has a class, and the matches here have no wildcards, so a new kind of action does not compile until it has one.
//! Likewise, a new [`Fault`] does not compile until the random runs draw it (`core/run/src/soak/faults.rs`).

use glassraft_base::{NodeId, Wording, wording};

use crate::orders::Order;
use crate::{Action, ClockChange, DiskChange, LinkChange, MessageFault, ProgramAction, SystemKind};

/// What an action means for the guarantees of a system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActionClass {
    /// The action is a request, a repair, or a part of the experiment's setup, such as a broken rule or a table to start from.
    NoFault,
    /// Every property must hold in spite of this fault.
    Tolerated(Fault),
    /// This fault may violate a property, although every node follows the rules.
    OutsideModel(OutsideFault),
}

macro_rules! faults {
    ($($name:ident),+) => {
        /// A fault that every system has to survive, if it can occur there.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Fault {
            $($name),+
        }

        impl Fault {
            /// Every such fault.
            pub const ALL: &[Self] = &[$(Self::$name),+];
        }
    };
}

faults! {
    Crash, CrashInSnapshot, Pause, SlowDisk, FullDisk, ClockDrift, ClockJump,
    Partition, CutLink, SlowLink, LossyLink, DuplicatingLink, ReorderingLink, NarrowLink,
    EarlyMessage, LostMessage, DuplicatedMessage, DelayedMessage, HeldMessage,
    ForcedElection, ChangedTimeout, LeadershipTransfer, MembershipChange, ChangedOptions,
    ClientExit, ClientPause
}

/// A fault that breaks an assumption of its system. The random runs leave these out, and a verdict names them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OutsideFault {
    /// A disk reports a sync that it has not done.
    LyingDisk,
    /// A member returns without what it had stored.
    WipedDisk,
    /// A cluster is restored from a backup, or forced to start without its other members.
    NewCluster,
    /// A node receives a message that no other node has sent.
    ForgedMessage,
    /// Redis gets a new primary by `SENTINEL FAILOVER` or `REPLICAOF`, for which the sentinels are not asked.
    ForcedFailover,
    /// A clock of Consul runs fast or jumps, and so shortens lock delays.
    FastClock,
}

impl OutsideFault {
    /// A few words that can follow the name of a violated property.
    #[must_use]
    pub fn label(self) -> Wording {
        match self {
            Self::LyingDisk => wording!("after a disk lied"),
            Self::WipedDisk => wording!("after a disk was wiped"),
            Self::NewCluster => wording!("after a new cluster was founded"),
            Self::ForgedMessage => wording!("after a hand-made message"),
            Self::ForcedFailover => wording!("after a forced failover"),
            Self::FastClock => wording!("after a clock ran fast"),
        }
    }

    /// What has happened to these nodes, and why the guarantees do not cover it.
    #[must_use]
    pub fn describe(self, nodes: &[NodeId]) -> String {
        let (fault, assumption) = match self {
            Self::LyingDisk => ("crashed with a lying disk", "synced data survives a crash"),
            Self::WipedDisk => (
                "restarted with a wiped disk",
                "a node remembers what it has acknowledged",
            ),
            Self::NewCluster => (
                "founded a new cluster",
                "a quorum of the old members agrees to every change",
            ),
            Self::ForgedMessage => ("received a hand-made message", "no message is forged"),
            Self::ForcedFailover => (
                "got an order to change the primary",
                "a majority of the sentinels authorises each failover",
            ),
            Self::FastClock => ("had a fast clock", "lock delays are measured correctly"),
        };
        format!(
            "{} {fault}, whereas the guarantees assume that {assumption}",
            Wording::from(nodes)
        )
    }
}

impl ActionClass {
    /// What an action means for the guarantees of a system.
    #[must_use]
    pub fn of(system: SystemKind, action: &Action) -> Self {
        use ActionClass::{NoFault, OutsideModel, Tolerated};
        match action {
            Action::Crash { .. } => Tolerated(Fault::Crash),
            Action::Pause { .. } => Tolerated(Fault::Pause),
            Action::Wipe { .. } => OutsideModel(OutsideFault::WipedDisk),
            Action::Disk { change, .. } => match change {
                DiskChange::Sync(_) => Tolerated(Fault::SlowDisk),
                DiskChange::Full(true) => Tolerated(Fault::FullDisk),
                DiskChange::Lies(true) => OutsideModel(OutsideFault::LyingDisk),
                DiskChange::Full(false) | DiskChange::Lies(false) => NoFault,
            },
            Action::Clock { change, .. } => match change {
                ClockChange::Rate(1..) | ClockChange::Jump(_) if system == SystemKind::Consul => {
                    OutsideModel(OutsideFault::FastClock)
                }
                ClockChange::Rate(_) => Tolerated(Fault::ClockDrift),
                ClockChange::Jump(_) => Tolerated(Fault::ClockJump),
            },
            Action::Partition { .. } => Tolerated(Fault::Partition),
            Action::Link { change, .. } => match change {
                LinkChange::Cut(false) => NoFault,
                LinkChange::Cut(true) => Tolerated(Fault::CutLink),
                LinkChange::Latency(_) => Tolerated(Fault::SlowLink),
                LinkChange::Loss(_) => Tolerated(Fault::LossyLink),
                LinkChange::Duplicate(_) => Tolerated(Fault::DuplicatingLink),
                LinkChange::Reorder(_) => Tolerated(Fault::ReorderingLink),
                LinkChange::Bandwidth(_) => Tolerated(Fault::NarrowLink),
            },
            Action::Message { fault, .. } => match fault {
                MessageFault::Deliver => Tolerated(Fault::EarlyMessage),
                MessageFault::Drop => Tolerated(Fault::LostMessage),
                MessageFault::Duplicate => Tolerated(Fault::DuplicatedMessage),
                MessageFault::Delay(_) => Tolerated(Fault::DelayedMessage),
                MessageFault::Hold => Tolerated(Fault::HeldMessage),
                MessageFault::Release => NoFault,
            },
            Action::Campaign { .. } => Tolerated(Fault::ForcedElection),
            Action::ElectionTimeout { .. } | Action::TimeoutRange(_) => {
                Tolerated(Fault::ChangedTimeout)
            }
            Action::TransferLeader { .. } => Tolerated(Fault::LeadershipTransfer),
            Action::Join { .. } | Action::Reconfigure { .. } => Tolerated(Fault::MembershipChange),
            Action::Options { .. } => Tolerated(Fault::ChangedOptions),
            Action::Restore { .. } | Action::NewCluster { .. } => {
                OutsideModel(OutsideFault::NewCluster)
            }
            Action::CancelRequest { .. } | Action::CloseStream { .. } => {
                Tolerated(Fault::ClientExit)
            }
            Action::StartProgram { words, .. }
            | Action::Program {
                input: ProgramAction::Line(words),
                ..
            } if system == SystemKind::Redis && forces_failover(words) => {
                OutsideModel(OutsideFault::ForcedFailover)
            }
            Action::Program { input, .. } => match input {
                ProgramAction::Interrupt | ProgramAction::Kill => Tolerated(Fault::ClientExit),
                ProgramAction::Pause => Tolerated(Fault::ClientPause),
                ProgramAction::Line(_) | ProgramAction::Resume => NoFault,
            },
            Action::Order { order, .. } => Self::of_order(order),
            Action::StartProgram { .. }
            | Action::Reseed { .. }
            | Action::Dial(_)
            | Action::Memo { .. }
            | Action::Request { .. }
            | Action::WithToken { .. }
            | Action::External { .. }
            | Action::OpenStream { .. }
            | Action::SendOnStream { .. }
            | Action::Workload { .. }
            | Action::Output { .. }
            | Action::Restart { .. }
            | Action::Resume { .. }
            | Action::Heal => NoFault,
        }
    }

    fn of_order(order: &Order) -> Self {
        use ActionClass::{NoFault, OutsideModel, Tolerated};
        match order {
            Order::Hand { .. } => OutsideModel(OutsideFault::ForgedMessage),
            Order::Stand { .. } => Tolerated(Fault::ForcedElection),
            Order::Hold { .. } => Tolerated(Fault::HeldMessage),
            Order::CrashInSnapshot => Tolerated(Fault::CrashInSnapshot),
            Order::Timeouts(_) => Tolerated(Fault::ChangedTimeout),
            Order::Reconfigure(_) | Order::AddMember(_) | Order::RemoveMember(_) => {
                Tolerated(Fault::MembershipChange)
            }
            Order::Load(_)
            | Order::Members(_)
            | Order::Set(_)
            | Order::Defer(_)
            | Order::Propose { .. }
            | Order::ProposeRival
            | Order::Replicate { .. }
            | Order::Snapshot(_) => NoFault,
        }
    }
}

/// Whether the words of a command for Redis choose a primary by hand.
fn forces_failover(words: &[String]) -> bool {
    let [.., name, first, second] = words else {
        return false;
    };
    let command = [name, first, second].map(|word| word.to_lowercase());
    matches!(
        command.each_ref().map(String::as_str),
        ["sentinel", "failover", _] | ["replicaof" | "slaveof", "no", "one"]
    )
}
