//! Which message of `web/texts/` tells an event.

use glassraft_base::{Configuration, HaltReason, NodeId};
use glassraft_explanation::narration::Caption;

use crate::cluster::captions::{actions, clients, elections, events, log, situation};
use crate::cluster::programs::workloads;
use crate::cluster::systems;
use crate::cluster::views::message;
use crate::texts::{Argument, Phrase, Voice, list, phrase, sentences};

pub(crate) fn sentence(voice: Voice, caption: &Caption) -> Phrase {
    match caption {
        Caption::StartedElection { .. }
        | Caption::StartedPreVote { .. }
        | Caption::Voted { .. }
        | Caption::GotVote { .. }
        | Caption::RejectedVote { .. }
        | Caption::Elected { .. }
        | Caption::LostQuorum { .. }
        | Caption::SteppedDown { .. } => elections::sentence(voice, caption),
        Caption::Proposed { .. }
        | Caption::Persisted { .. }
        | Caption::TruncatedLog { .. }
        | Caption::Committed { .. }
        | Caption::Applied { .. }
        | Caption::Conflict { .. }
        | Caption::CaughtUp { .. }
        | Caption::CompactedLog { .. }
        | Caption::RestoredSnapshot { .. } => log::sentence(voice, caption),
        Caption::Requested { .. }
        | Caption::Responded { .. }
        | Caption::ListedMembers { .. }
        | Caption::RequestFailed { .. }
        | Caption::LeaseExpired { .. }
        | Caption::StartedKeepAlive { .. }
        | Caption::StartedWatch { .. }
        | Caption::ReceivedWatchEvents { .. }
        | Caption::StreamBroke { .. }
        | Caption::StreamEnded { .. } => clients::sentence(voice, caption),
        Caption::ClusterStarted { nodes } => sentences::cluster_started(voice, *nodes),
        Caption::Crashed {
            node,
            led,
            lost_entries: 0,
        } => phrase!(sentences::Crashed, voice, node = *node, led = *led),
        Caption::Crashed {
            node,
            led,
            lost_entries,
        } => phrase!(
            sentences::CrashedWithLoss,
            voice,
            node = *node,
            entries = *lost_entries,
            led = *led
        ),
        Caption::Restarted { node, last: 0, .. } => sentences::restarted_empty(voice, *node),
        Caption::Restarted {
            node, has_catalog, ..
        } => phrase!(
            sentences::Restarted,
            voice,
            node = *node,
            has_catalog = *has_catalog
        ),
        Caption::Halted { node, reason } => match reason {
            HaltReason::Removed => sentences::removed(voice, *node),
            HaltReason::DiskFull => sentences::disk_full(voice, *node),
            HaltReason::LogLost => sentences::log_lost(voice, *node),
        },
        Caption::MembershipChanged {
            node,
            configuration,
        } => configured(voice, *node, configuration),
        Caption::MessageLost {
            from,
            to,
            kind,
            reason,
        } => {
            let kind = message(voice, *kind);
            let reason = Argument::Choice(reason.name());
            phrase!(
                sentences::MessageLost,
                voice,
                kind,
                from = *from,
                to = *to,
                reason
            )
        }
        Caption::Acted { action } => actions::acted(voice, action),
        Caption::Quiet(of) => situation::quiet(voice, of),
        Caption::MessageSent { packet, to } => events::sent(voice, packet, to),
        Caption::Routine(event) => events::routine(voice, event),
        Caption::Logged { node, line } => systems::logged(*node, line),
        Caption::StaleReply { node, stale } => workloads::stale(*node, stale),
        Caption::Program { node, event } => systems::program(*node, event),
    }
}

fn configured(voice: Voice, node: NodeId, configuration: &Configuration) -> Phrase {
    let Configuration {
        voters,
        outgoing,
        learners,
    } = configuration;
    let is_new = |voter: &NodeId| !outgoing.contains(voter);
    let new: Vec<NodeId> = voters.iter().copied().filter(is_new).collect();
    let only_adds = !new.is_empty() && new.len() + outgoing.len() == voters.len();
    let names = |nodes: &[NodeId]| list(nodes.iter().copied());
    match (outgoing.len(), learners.len()) {
        (0, 0) => phrase!(
            sentences::Members,
            voice,
            node,
            voters = names(voters),
            voting = voters.len()
        ),
        (0, learning) => phrase!(
            sentences::MembersAndLearners,
            voice,
            node,
            voters = names(voters),
            learners = names(learners),
            voting = voters.len(),
            learning
        ),
        // If voters are only added, the sentence just names them, and does not bring up the two majorities of joint consensus.
        _ if only_adds => sentences::new_voters(voice, names(&new)),
        _ => phrase!(
            sentences::JointConsensus,
            voice,
            old = names(outgoing),
            new = names(voters)
        ),
    }
}
