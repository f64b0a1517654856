//! Why a client is waiting, or why it got its answer.

mod answered;
mod confirmation;
mod paper_raft;
mod waiting;

use glassraft_base::RequestId;

use crate::analysis::Analysis;
use crate::answer::Claim;
use crate::call::Call;
use crate::forecast::Goal;
use crate::question::{Moment, UnknownSubject};
use crate::reason::Unknown;

pub(super) fn answer(
    moment: Moment<'_>,
    id: RequestId,
) -> Result<(Claim, Analysis), UnknownSubject> {
    let Some(call) = Call::find(moment, id) else {
        let is_forgotten = !moment.sees_whole_run() && id.0 <= moment.frame.requests_started;
        let found = (Claim::GotResponse, Analysis::unknown(Unknown::NotRecorded));
        return is_forgotten
            .then_some(found)
            .ok_or(UnknownSubject::Request(id));
    };
    Ok(match &call.end {
        Some(end) => answered::answer(moment, &call, end),
        None => (
            Claim::Waits,
            waiting::analyse(moment, &call).towards(Goal::Response(call.clone())),
        ),
    })
}
