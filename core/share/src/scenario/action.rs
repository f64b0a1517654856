//! Actions in a scenario file, as `{"crash": {"node": "n1"}}`.
//!
//! [`Action`] itself says how most of them are written. What clients send has a shorter form, which is here. The names
//! of variants and fields are part of the file format.

use std::fmt;

use serde::de::value::MapAccessDeserializer;
use serde::de::{Error, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::value::RawValue;

use glassraft_base::etcd_api::gateway::{
    UnmarshalError, parse_stream_request, stream_request_json,
};
use glassraft_base::etcd_api::{CLUSTER_TOKEN, Request, RestoreConfig, StreamRequest};
use glassraft_base::json::{self, Number64};
use glassraft_base::{NodeId, RequestId};
use glassraft_run::text::stored_words;
use glassraft_world::Action;

use super::request::{
    FileCall, FileDeleteRange, FileMembers, FilePut, FileRange, Timeout, raw, unknown_name,
};
use super::values::{Field, Text, is_default};

/// An action as a file has it.
#[derive(Debug, Serialize)]
#[serde(untagged)]
pub(crate) enum FileAction {
    Short(ShortAction),
    Plain(Action),
}

/// An action that has a shorter form in files.
#[derive(Debug, Serialize, Deserialize)]
#[serde(
    rename_all = "snake_case",
    deny_unknown_fields,
    expecting = "an object"
)]
pub(crate) enum ShortAction {
    Put(#[serde(deserialize_with = "json::object")] FilePut),
    Range(#[serde(deserialize_with = "json::object")] FileRange),
    DeleteRange(#[serde(deserialize_with = "json::object")] FileDeleteRange),
    Members(#[serde(deserialize_with = "json::object")] FileMembers),
    Call(#[serde(deserialize_with = "json::object")] FileCall),
    Open {
        node: NodeId,
        call: String,
        #[serde(default)]
        message: Option<Box<RawValue>>,
    },
    Say {
        stream: Number64,
        call: String,
        #[serde(default)]
        message: Option<Box<RawValue>>,
    },
    As {
        token: String,
        #[serde(deserialize_with = "json::object")]
        action: Box<FileAction>,
    },
    External {
        #[serde(default, skip_serializing_if = "is_default")]
        requires_leader: bool,
        #[serde(deserialize_with = "json::object")]
        action: Box<FileAction>,
    },
    Restore {
        node: NodeId,
        members: Vec<NodeId>,
        #[serde(default = "default_token", skip_serializing_if = "is_default_token")]
        token: String,
        snapshot: Text,
    },
}

fn default_token() -> String {
    CLUSTER_TOKEN.to_owned()
}

fn is_default_token(token: &str) -> bool {
    token == CLUSTER_TOKEN
}

impl<'de> Deserialize<'de> for FileAction {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(ActionVisitor)
    }
}

#[derive(Debug)]
struct ActionVisitor;

impl<'de> Visitor<'de> for ActionVisitor {
    type Value = FileAction;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<FileAction, A::Error> {
        let key: Option<String> = map.next_key()?;
        let name = key.ok_or_else(|| A::Error::custom("the action's name is missing"))?;
        let short = json::variants::<ShortAction>();
        let plain = json::variants::<Action>();
        let is_in = |names: &[&str]| names.contains(&&*name);
        let is_short = is_in(short);
        let is_plain = is_in(plain);
        if !is_short && !is_plain {
            let known = [short, plain].concat().join("`, `");
            return Err(A::Error::custom(format_args!(
                "unknown variant `{name}`, expected one of `{known}`"
            )));
        }
        let field = MapAccessDeserializer::new(Field {
            name: Some(name),
            map: &mut map,
        });
        if is_short {
            ShortAction::deserialize(field).map(FileAction::Short)
        } else {
            Action::deserialize(field).map(FileAction::Plain)
        }
    }
}

impl From<Action> for FileAction {
    fn from(action: Action) -> Self {
        Self::Short(match action {
            Action::Request {
                node,
                request,
                timeout_us,
            } => ShortAction::of_request(node, request, Timeout(timeout_us)),
            Action::WithToken { token, action } => ShortAction::As {
                token,
                action: Box::new((*action).into()),
            },
            Action::External {
                action,
                requires_leader,
            } => ShortAction::External {
                requires_leader,
                action: Box::new((*action).into()),
            },
            Action::OpenStream { node, request } => ShortAction::Open {
                node,
                call: request.label().to_owned(),
                message: raw(stream_request_json(&request)),
            },
            Action::SendOnStream { stream, request } => ShortAction::Say {
                stream: Number64(stream.0),
                call: request.label().to_owned(),
                message: raw(stream_request_json(&request)),
            },
            Action::Restore { node, config } => ShortAction::Restore {
                node,
                members: config.members,
                token: config.token,
                snapshot: Text(config.snapshot),
            },
            _ if let Some(words) = stored_words::write(&action) => {
                let node = action.node();
                return Self::Plain(Action::StartProgram { node, words });
            }
            plain => return Self::Plain(plain),
        })
    }
}

impl ShortAction {
    fn of_request(node: NodeId, request: Request, timeout_us: Timeout) -> Self {
        match request {
            Request::Put(put) => Self::Put(FilePut::new(node, put, timeout_us)),
            Request::Range(range) => Self::Range(FileRange::new(node, range, timeout_us)),
            Request::DeleteRange(delete) => {
                Self::DeleteRange(FileDeleteRange::new(node, delete, timeout_us))
            }
            request if request.is_about_members() => {
                Self::Members(FileMembers::new(node, request, timeout_us))
            }
            request => Self::Call(FileCall::new(node, &request, timeout_us)),
        }
    }
}

/// Fails if a message of etcd's gateway is invalid. The error has the path to it.
impl TryFrom<FileAction> for Action {
    type Error = UnmarshalError;

    fn try_from(file: FileAction) -> Result<Self, UnmarshalError> {
        let short = match file {
            FileAction::Plain(Action::StartProgram { node, words }) => {
                return Ok(stored_words::read(node, words));
            }
            FileAction::Plain(action) => return Ok(action),
            FileAction::Short(short) => short,
        };
        let convert = |action: Box<FileAction>, path: &str| {
            let converted = Self::try_from(*action).map_err(|error| error.inside(path))?;
            Ok(Box::new(converted))
        };
        Ok(match short {
            ShortAction::Put(put) => put.into(),
            ShortAction::Range(range) => range.into(),
            ShortAction::DeleteRange(delete) => delete.into(),
            ShortAction::Members(members) => members.into(),
            ShortAction::Call(call) => call.try_into()?,
            ShortAction::As { token, action } => Self::WithToken {
                token,
                action: convert(action, "as.action")?,
            },
            ShortAction::External {
                requires_leader,
                action,
            } => Self::External {
                requires_leader,
                action: convert(action, "external.action")?,
            },
            ShortAction::Open {
                node,
                call,
                message,
            } => Self::OpenStream {
                node,
                request: stream_request(&call, message.as_deref())
                    .map_err(|error| error.inside("open"))?,
            },
            ShortAction::Say {
                stream,
                call,
                message,
            } => Self::SendOnStream {
                stream: RequestId(stream.0),
                request: stream_request(&call, message.as_deref())
                    .map_err(|error| error.inside("say"))?,
            },
            ShortAction::Restore {
                node,
                members,
                token,
                snapshot,
            } => Self::Restore {
                node,
                config: Box::new(RestoreConfig {
                    snapshot: snapshot.0,
                    members,
                    token,
                }),
            },
        })
    }
}

fn stream_request(call: &str, message: Option<&RawValue>) -> Result<StreamRequest, UnmarshalError> {
    let known = StreamRequest::LABELS;
    let number = known
        .iter()
        .position(|label| *label == call)
        .and_then(|number| u8::try_from(number).ok())
        .ok_or_else(|| unknown_name("stream", call, &known))?;
    parse_stream_request(number, message.unwrap_or(RawValue::NULL))
        .map_err(|error| error.inside("message"))
}
