//! A recording as columns of bytes, and back.

use serde::{Deserialize, Serialize};

use crate::limits::{LimitChecker, LimitError, MAX_ACTIONS};
use glassraft_base::Behaviour;
use glassraft_run::{RecordedAction, Recording};

use super::action::{ActionReader, ActionWriter};
use super::bytes::{put, take};
use super::error::{DecodeError, unreadable};
use super::predictor::Predictor;
use super::settings::{self, Setting};
use super::texts::TextReader;

/// How many low bytes of each time go into a column of their own.
const LOW_BYTES: usize = 2;
const LOW_BITS: u32 = 16;

/// The part before the columns.
#[derive(Debug, Serialize, Deserialize)]
struct Head<'a> {
    /// The number of the recording's [`Behaviour`].
    behaviour: u32,
    seed: u64,
    settings: Vec<Setting>,
    /// The number of actions.
    actions: u32,
    /// All texts that the actions refer to.
    texts: &'a [u8],
}

/// The bytes of a recording in three pieces: head, stamps, actions. Each piece has bytes of one
/// kind, which are compressed with a code of their own.
pub(crate) fn write(recording: &Recording) -> Result<[Vec<u8>; 3], DecodeError> {
    let found = recording.actions.len() as u64;
    let too_many = |_| DecodeError::Limit(LimitError::Actions { found });
    let actions = u32::try_from(found).map_err(too_many)?;
    let mut writer = ActionWriter::default();
    for recorded in &recording.actions {
        writer.write(recorded.step, &recorded.action);
    }
    let head = Head {
        behaviour: recording.setup.behaviour.0,
        seed: recording.seed,
        settings: settings::of_setup(&recording.setup),
        actions,
        texts: &writer.texts.into_list(),
    };
    let mut head_bytes = Vec::new();
    put(&mut head_bytes, &head);
    Ok([head_bytes, write_stamps(&recording.actions), writer.bytes])
}

/// The times and steps of actions. The low bits of times are noise, which would disturb the
/// compression of the high bits.
fn write_stamps(actions: &[RecordedAction]) -> Vec<u8> {
    let mut low = Vec::new();
    let mut high = Vec::new();
    let mut steps = Vec::new();
    let mut predictor = Predictor::default();
    let mut last_at = 0;
    for recorded in actions {
        let later = recorded.at.wrapping_sub(last_at);
        last_at = recorded.at;
        low.extend_from_slice(&later.to_le_bytes()[..LOW_BYTES]);
        put(&mut high, &(later >> LOW_BITS));
        put(&mut steps, &predictor.encode(recorded.at, recorded.step));
    }
    [low, high, steps].concat()
}

/// Reads a recording, and checks it against the limits.
pub(crate) fn read(bytes: &[u8]) -> Result<Recording, DecodeError> {
    // The behaviour is read on its own first: for a later one, the rest may have another format.
    let behaviour = take(&mut { bytes })
        .map(Behaviour)
        .ok_or_else(|| unreadable("head", None))?;
    if behaviour > Behaviour::PRESENT {
        return Err(DecodeError::Behaviour { found: behaviour });
    }
    let mut rest = bytes;
    let head: Head<'_> = take(&mut rest).ok_or_else(|| unreadable("head", None))?;
    let setup = settings::to_setup(&head.settings, behaviour)?;
    setup
        .validate()
        .map_err(|error| DecodeError::Limit(LimitError::Setup(error)))?;
    let count = usize::try_from(head.actions).unwrap_or(usize::MAX);
    if count > MAX_ACTIONS {
        let found = head.actions.into();
        return Err(DecodeError::Limit(LimitError::Actions { found }));
    }
    // Each action takes at least one byte, so a larger count is wrong, and is refused before memory is allocated for it.
    if count > rest.len() {
        return Err(unreadable("list of actions", None));
    }
    let stamps = read_stamps(&mut rest, count)?;
    let mut reader = ActionReader::new(rest, TextReader::new(head.texts));
    let mut checker = LimitChecker::new(Some(&setup));
    let mut actions = Vec::with_capacity(count);
    for (place, (step, at)) in stamps.into_iter().enumerate() {
        let action = reader
            .read(step)
            .ok_or_else(|| unreadable("action", Some(place)))?;
        let recorded = RecordedAction { step, at, action };
        checker.check(&recorded).map_err(|(what, allowed)| {
            DecodeError::Limit(LimitError::Action {
                place,
                what,
                allowed,
            })
        })?;
        actions.push(recorded);
    }
    let left = reader.rest.len() + reader.texts.left();
    if left > 0 {
        return Err(DecodeError::Trailing { bytes: left });
    }
    Ok(Recording {
        setup,
        seed: head.seed,
        actions,
    })
}

/// The step and the time of each action.
fn read_stamps(rest: &mut &[u8], count: usize) -> Result<Vec<(u64, u64)>, DecodeError> {
    let low_parts = rest
        .split_off(..count * LOW_BYTES)
        .ok_or_else(|| unreadable("times", None))?;
    let mut stamps = Vec::with_capacity(count);
    let mut now = 0_u64;
    for (place, low) in low_parts.as_chunks::<LOW_BYTES>().0.iter().enumerate() {
        let high: u64 = take(rest).ok_or_else(|| unreadable("time", Some(place)))?;
        let later = high
            .checked_mul(1 << LOW_BITS)
            .map(|high| high | u64::from(u16::from_le_bytes(*low)));
        let sum = later.and_then(|later| now.checked_add(later));
        now = sum.ok_or_else(|| unreadable("time", Some(place)))?;
        stamps.push((0, now));
    }
    let mut predictor = Predictor::default();
    for (place, (step, at)) in stamps.iter_mut().enumerate() {
        let difference = take(rest).ok_or_else(|| unreadable("step", Some(place)))?;
        *step = predictor.decode(*at, difference);
    }
    Ok(stamps)
}
