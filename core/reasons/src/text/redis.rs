//! The clauses that only Redis has.

use glassraft_base::{Wording, wording};

use crate::reason::RedisReason;

pub(super) fn clause(reason: RedisReason) -> Wording {
    match reason {
        RedisReason::FirstPrimary => {
            wording!("it was set up as one, and the sentinels have promoted no other server")
        }
        RedisReason::ChosenByElected(node) => wording!(
            "the sentinels elected the one at {node} to lead a failover, and that one chose it",
            node = node
        ),
        RedisReason::ChosenOnOrder(node) => wording!(
            "the sentinel at {node} was told to fail over, and chose it",
            node = node
        ),
        RedisReason::TooFewSentinels => {
            wording!("no sentinel reaches the majority that a failover needs")
        }
        RedisReason::Unnoticed => wording!("no sentinel regards the last one as down yet"),
        RedisReason::TooFewAgree => {
            wording!("no sentinel knows of a quorum that regards the last one as down")
        }
        RedisReason::NoSentinelElected => {
            wording!("no sentinel has won the votes to lead a failover")
        }
        RedisReason::NoSuitableReplica(node) => wording!(
            "the sentinel at {node} found no replica that it could promote",
            node = node
        ),
        RedisReason::Promoting(node, replica) => wording!(
            "the sentinel at {node} has not finished promoting {replica}",
            node = node,
            replica = replica
        ),
        RedisReason::Replaced(primary) => wording!(
            "it still acts as a primary, although {primary} has replaced it",
            primary = primary
        ),
        RedisReason::NotCopied(primary) => wording!(
            "it has not copied the data of the primary {primary}",
            primary = primary
        ),
        RedisReason::Unwritten => wording!("none of the writes in its data has set that key"),
        RedisReason::Resynchronised(primary) => wording!(
            "Redis does not wait for its replicas, and the new primary {primary} never got that write",
            primary = primary
        ),
        RedisReason::Asynchronous => {
            wording!("a primary of Redis answers at once, without waiting for its replicas")
        }
    }
}
