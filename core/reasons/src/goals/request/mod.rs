//! Why a client is waiting, or why it got its answer.

mod answered;
mod call;
mod confirmation;
mod paper_raft;
mod waiting;

pub(crate) use call::Call;
pub use call::is_timeout;

use glassraft_base::RequestId;

use crate::analysis::Analysis;
use crate::answer::Claim;
use crate::question::{Moment, UnknownSubject};

pub(super) fn answer(
    moment: Moment<'_>,
    id: RequestId,
) -> Result<(Claim, Analysis), UnknownSubject> {
    let call = Call::find(moment, id).ok_or(UnknownSubject::Request(id))?;
    Ok(match &call.end {
        Some(end) => answered::answer(moment, &call, end),
        None => (Claim::Waits, waiting::analyse(moment, &call)),
    })
}
