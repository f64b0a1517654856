//! Why a client is waiting, or why it got its answer.

mod answered;
mod confirmation;
mod paper_raft;
mod waiting;

use glassraft_world::EventId;

use crate::analysis::Analysis;
use crate::answer::Claim;
use crate::call::Call;
use crate::forecast::Goal;
use crate::question::{Moment, UnknownSubject};
use crate::reason::Unknown;

pub(super) fn answer(
    moment: Moment<'_>,
    sent_in: EventId,
) -> Result<(Claim, Analysis), UnknownSubject> {
    if !moment.recalls(sent_in) {
        return Ok((Claim::GotResponse, Analysis::unknown(Unknown::NotRecorded)));
    }
    let call = Call::find(moment, sent_in).ok_or(UnknownSubject::Request(sent_in))?;
    Ok(match &call.end {
        Some(end) => answered::answer(moment, &call, end),
        None => (
            Claim::Waits,
            waiting::analyse(moment, &call).towards(Goal::Response(call.clone())),
        ),
    })
}
