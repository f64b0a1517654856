//! Which message of `web/texts/` tells an event.

use glassraft_base::{Configuration, HaltReason, NodeId};
use glassraft_explanation::narration::Sentence;

use crate::cluster::captions::{actions, clients, elections, events, log, situation};
use crate::cluster::programs::workloads;
use crate::cluster::systems;
use crate::cluster::views::message;
use crate::texts::{Argument, Phrase, Voice, list, phrase, sentences};

pub(crate) fn sentence(voice: Voice, sentence: &Sentence) -> Phrase {
    match sentence {
        Sentence::StartedElection { .. }
        | Sentence::StartedPreVote { .. }
        | Sentence::Voted { .. }
        | Sentence::GotVote { .. }
        | Sentence::RejectedVote { .. }
        | Sentence::Elected { .. }
        | Sentence::LostQuorum { .. }
        | Sentence::SteppedDown { .. } => elections::sentence(voice, sentence),
        Sentence::Proposed { .. }
        | Sentence::Persisted { .. }
        | Sentence::TruncatedLog { .. }
        | Sentence::Committed { .. }
        | Sentence::Applied { .. }
        | Sentence::Conflict { .. }
        | Sentence::CaughtUp { .. }
        | Sentence::CompactedLog { .. }
        | Sentence::RestoredSnapshot { .. } => log::sentence(voice, sentence),
        Sentence::Requested { .. }
        | Sentence::Responded { .. }
        | Sentence::RequestFailed { .. }
        | Sentence::LeaseExpired { .. }
        | Sentence::StartedKeepAlive { .. }
        | Sentence::StartedWatch { .. }
        | Sentence::ReceivedWatchEvents { .. }
        | Sentence::StreamBroke { .. }
        | Sentence::StreamEnded { .. } => clients::sentence(voice, sentence),
        Sentence::ClusterStarted { nodes } => sentences::cluster_started(voice, *nodes),
        Sentence::Crashed {
            node,
            led,
            lost_entries: 0,
        } => phrase!(sentences::Crashed, voice, node = *node, led = *led),
        Sentence::Crashed {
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
        Sentence::Restarted { node, last: 0, .. } => sentences::restarted_empty(voice, *node),
        Sentence::Restarted {
            node, has_catalog, ..
        } => phrase!(
            sentences::Restarted,
            voice,
            node = *node,
            has_catalog = *has_catalog
        ),
        Sentence::Halted { node, reason } => match reason {
            HaltReason::Removed => sentences::removed(voice, *node),
            HaltReason::DiskFull => sentences::disk_full(voice, *node),
            HaltReason::LogLost => sentences::log_lost(voice, *node),
        },
        Sentence::MembershipChanged {
            node,
            configuration,
        } => configured(voice, *node, configuration),
        Sentence::MessageLost {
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
        Sentence::Acted { action } => actions::acted(voice, action),
        Sentence::Quiet(of) => situation::quiet(voice, of),
        Sentence::MessageSent { packet, to } => events::sent(voice, packet, to),
        Sentence::Routine(event) => events::routine(voice, event),
        Sentence::Logged { node, line } => systems::logged(*node, line),
        Sentence::StaleReply { node, stale } => workloads::stale(*node, stale),
        Sentence::Program { node, event } => systems::program(*node, event),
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
