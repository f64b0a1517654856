//! The phases of a story are the captions of its video, so each needs the time to be read.

use glassraft_explanation::story::{Phase, Stories};
use glassraft_run::Run;
use glassraft_share::Position;

use crate::model::Speed;
use crate::session::cluster::captions::reading_time::reading_ms;
use crate::session::cluster::captions::told_phase::ToldPhase;
use crate::session::cluster::time::pace::whole_us;
use crate::texts::Voice;

use super::shots::Shot;

pub(super) fn reading_time_ms(run: &Run, phase: &Phase) -> u32 {
    let Some(told) = ToldPhase::new(run, phase.clone()) else {
        return 0;
    };
    let ms = reading_ms(
        &told.caption(Voice::Technical, run.setup()),
        Speed::default(),
    );
    u32::try_from(whole_us(1_000.0 * ms) / 1_000).unwrap_or(0)
}

/// Gives each phase a picture, and holds its longest picture until the caption has been read.
pub(super) fn wait_for_captions(run: &Run, stories: &Stories, shots: &mut Vec<Shot>) {
    let Some((start, end)) = shots
        .first()
        .map(Shot::moment)
        .zip(shots.last().map(Shot::moment))
    else {
        return;
    };
    let mut phases = Vec::from_iter(
        stories
            .phases()
            .until(end.events, end.at)
            .take_while(|phase| phase.at >= start.at),
    );
    phases.dedup_by_key(|phase| phase.at);
    let mut next = shots.len();
    for phase in phases {
        let Phase { events, at, .. } = *phase;
        let first = shots.partition_point(|shot| shot.moment.at < at);
        if first == next {
            shots.insert(first, Shot::at(Position { events, at }));
            next += 1;
        }
        let own = &mut shots[first..next];
        let missing_ms =
            reading_time_ms(run, phase).saturating_sub(own.iter().map(|shot| shot.ms).sum());
        if let Some(longest) = own.iter_mut().max_by_key(|shot| shot.ms) {
            longest.ms += missing_ms;
        }
        next = first;
    }
}
