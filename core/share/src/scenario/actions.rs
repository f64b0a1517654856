//! The list of actions in a scenario file, with one line for each action.

use std::fmt;

use serde::de::value::MapAccessDeserializer;
use serde::de::{Error, MapAccess, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

use crate::limits::{LimitChecker, MAX_ACTIONS};
use glassraft_base::Micros;
use glassraft_base::etcd_api::gateway::UnmarshalError;
use glassraft_run::RecordedAction;

use super::action::FileAction;
use super::values::Field;

/// An action with its step and time, as `{"step": 1, "at_us": 2, "heal": {}}`.
#[derive(Debug, Serialize)]
pub(crate) struct ActionLine {
    step: u64,
    at_us: Micros,
    #[serde(flatten)]
    action: FileAction,
}

impl From<RecordedAction> for ActionLine {
    fn from(recorded: RecordedAction) -> Self {
        Self {
            step: recorded.step,
            at_us: recorded.at,
            action: recorded.action.into(),
        }
    }
}

impl TryFrom<ActionLine> for RecordedAction {
    type Error = UnmarshalError;

    fn try_from(line: ActionLine) -> Result<Self, UnmarshalError> {
        Ok(Self {
            step: line.step,
            at: line.at_us,
            action: line.action.try_into()?,
        })
    }
}

/// This is implemented by hand, because derived code would buffer a flattened field, and its errors would have no line number.
impl<'de> Deserialize<'de> for ActionLine {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(ActionLineVisitor)
    }
}

#[derive(Debug)]
struct ActionLineVisitor;

impl<'de> Visitor<'de> for ActionLineVisitor {
    type Value = ActionLine;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an action: {\"step\": …, \"at_us\": …, \"NAME\": {…}}")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<ActionLine, A::Error> {
        let mut step = None;
        let mut at_us = None;
        let mut action = None;
        while let Some(name) = map.next_key::<String>()? {
            match &*name {
                "step" => set(&mut step, "step", map.next_value()?)?,
                "at_us" => set(&mut at_us, "at_us", map.next_value()?)?,
                _ if action.is_some() => {
                    return Err(A::Error::custom(format_args!(
                        "unexpected key `{name}': an action consists of step, at_us and one name"
                    )));
                }
                _ => {
                    let field = Field {
                        name: Some(name),
                        map: &mut map,
                    };
                    action = Some(FileAction::deserialize(MapAccessDeserializer::new(field))?);
                }
            }
        }
        Ok(ActionLine {
            action: action.ok_or_else(|| A::Error::custom("the action's name is missing"))?,
            step: step.ok_or_else(|| A::Error::missing_field("step"))?,
            at_us: at_us.ok_or_else(|| A::Error::missing_field("at_us"))?,
        })
    }
}

fn set<T, E: Error>(field: &mut Option<T>, name: &'static str, value: T) -> Result<(), E> {
    match field.replace(value) {
        Some(_) => Err(E::duplicate_field(name)),
        None => Ok(()),
    }
}

/// For `#[serde(deserialize_with)]`: reads actions, and checks them against the limits of a shared recording, or of a
/// live run.
pub(super) fn read_actions<'de, const IS_LIVE: bool, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Vec<RecordedAction>, D::Error> {
    deserializer.deserialize_seq(ActionsVisitor::<IS_LIVE>)
}

#[derive(Debug)]
struct ActionsVisitor<const IS_LIVE: bool>;

impl<const IS_LIVE: bool> ActionsVisitor<IS_LIVE> {
    const MOST: usize = if IS_LIVE {
        glassraft_run::MAX_ACTIONS
    } else {
        MAX_ACTIONS
    };
}

impl<'de, const IS_LIVE: bool> Visitor<'de> for ActionsVisitor<IS_LIVE> {
    type Value = Vec<RecordedAction>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a list of at most {} actions", Self::MOST)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Vec<RecordedAction>, A::Error> {
        // The setup may follow later in the file, so ticks of clock jumps are not counted here.
        let mut checker = if IS_LIVE {
            LimitChecker::for_run_log(None)
        } else {
            LimitChecker::new(None)
        };
        let mut actions = Vec::new();
        while let Some(line) = items.next_element::<ActionLine>()? {
            let place = actions.len();
            if place == Self::MOST {
                return Err(A::Error::invalid_length(place + 1, &self));
            }
            let recorded = RecordedAction::try_from(line)
                .map_err(|error| A::Error::custom(format_args!("[{place}].{error}")))?;
            checker.check(&recorded).map_err(|(what, allowed)| {
                A::Error::custom(format_args!("[{place}]: {what} must be {allowed}"))
            })?;
            actions.push(recorded);
        }
        Ok(actions)
    }
}
