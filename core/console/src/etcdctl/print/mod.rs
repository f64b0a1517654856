//! Prints responses in the formats of `-w` (`etcdctl/ctlv3/command/printer*.go`).
//!
//! `simple` is the default. `json` is Go's JSON of the messages (`glassraft_base::etcd_api::gateway`),
//! `fields` prints one field a line, and only a few commands support `table`.

mod endpoints;
mod fields;
mod files;
mod lease_json;
mod simple;
mod table;

use prost::Message as _;
use serde_json::{Map, Value, json};

use glassraft_base::etcd_api::{Response, ResponseHeader, WatchResponse, go_json};
use glassraft_base::stdio::CommandOutput;

use super::exit::{BAD_ARGS, BAD_FEATURE};
use super::flags::FlagSet;

pub(crate) use endpoints::{EndpointHealth, EndpointResponse};
pub(crate) use fields::alarm_name;
pub(crate) use files::SnapshotStatus;
pub(crate) use simple::revoked_text;

/// A value of `-w`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Format {
    #[default]
    Simple,
    Json,
    Fields,
    Protobuf,
    Table,
}

const FORMATS: [(&str, Format); 5] = [
    ("simple", Format::Simple),
    ("json", Format::Json),
    ("fields", Format::Fields),
    ("protobuf", Format::Protobuf),
    ("table", Format::Table),
];

impl Format {
    /// The error of a command that does not support the format.
    fn unsupported(self) -> CommandOutput {
        let known = FORMATS.iter().find(|(_, format)| *format == self);
        let name = known.map_or("", |(name, _)| name);
        let message = format!("Error: {name} not supported as output format");
        CommandOutput::failure(message, BAD_FEATURE)
    }
}

/// The text of a response in the format `simple`.
#[derive(Clone, Debug)]
pub(crate) enum ResponseText {
    /// The content of the response.
    Response,
    /// A fixed text.
    Text(String),
    /// A fixed text in all formats.
    Always(String),
    /// A member ID and what happened to it: `Member ID added to cluster ID`.
    Member(u64, &'static str),
    /// The permissions of the role with this name.
    Role(String),
    /// The roles of the user with this name.
    User(String),
    /// A lease with its keys.
    LeaseWithKeys,
}

/// Formats the responses of one command.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Printer {
    format: Format,
    /// Whether to print keys, values and IDs in hexadecimal.
    hex: bool,
    /// Whether to print values without their keys.
    value_only: bool,
    /// Whether to print only the number of keys.
    count_only: bool,
}

/// A formatted text, or the error of an unsupported format.
type Formatted = Result<String, CommandOutput>;

impl Printer {
    pub(crate) fn new(flags: &FlagSet) -> Result<Self, CommandOutput> {
        let name = flags.get("write-out").unwrap_or("simple");
        let known = FORMATS.iter().find(|(known, _)| *known == name);
        let unknown = || CommandOutput::failure("Error: unsupported output format", BAD_FEATURE);
        let (_, format) = *known.ok_or_else(unknown)?;
        Ok(Self {
            format,
            hex: flags.is_set("hex"),
            value_only: flags.is_set("print-value-only"),
            count_only: flags.is_set("count-only"),
        })
    }

    pub(crate) fn is_simple(self) -> bool {
        self.format == Format::Simple
    }

    pub(crate) fn response(self, response: &Response, text: &ResponseText) -> Formatted {
        if let ResponseText::Always(text) = text {
            return Ok(text.clone());
        }
        match (self.format, response) {
            (Format::Simple, _) => Ok(self.simple(response, text)),
            (Format::Json, _) => Ok(self.response_json(response)),
            (Format::Fields, _) => {
                fields::response(response, self.hex).ok_or_else(|| self.format.unsupported())
            }
            (Format::Protobuf, _) => Ok(String::from_utf8_lossy(&response.encode()).into_owned()),
            (Format::Table, Response::MemberList(list)) => Ok(table::members(&list.members)),
            (Format::Table, _) => Err(self.format.unsupported()),
        }
    }

    /// The events of a watch.
    pub(crate) fn watch(self, response: &WatchResponse) -> Formatted {
        // If the server refuses a watch, etcd's client reports nothing else (`client/v3/watch.go`,
        // `addSubstream`).
        let is_refused = response.created && response.canceled;
        let refused = WatchResponse {
            header: Some(ResponseHeader::default()),
            canceled: true,
            ..WatchResponse::default()
        };
        let response = if is_refused { &refused } else { response };
        match self.format {
            Format::Simple => Ok(self.events(&response.events)),
            Format::Fields => Ok(fields::watch(response, self.hex)),
            Format::Json => {
                let events: Vec<_> = response.events.iter().map(go_json::event).collect();
                Ok(json!({
                    "Header": go_json::header(&response.header.clone().unwrap_or_default()),
                    "Events": if is_refused { Value::Null } else { events.into() },
                    "CompactRevision": response.compact_revision,
                    "Canceled": response.canceled,
                    "Created": response.created,
                    "CancelReason": response.cancel_reason,
                })
                .to_string())
            }
            Format::Protobuf => Ok(String::from_utf8_lossy(&response.encode_to_vec()).into_owned()),
            Format::Table => Err(self.format.unsupported()),
        }
    }

    /// Checks that `--count-only` is used with the format `fields`, and `--print-value-only` with `simple`.
    pub(crate) fn check_flags_of_get(self) -> Result<(), CommandOutput> {
        if self.count_only && self.format != Format::Fields {
            let message = "Error: --count-only is only for `--write-out=fields`";
            return Err(CommandOutput::failure(message, BAD_ARGS));
        }
        if self.value_only && !self.is_simple() {
            let message = "Error: print-value-only is only for `--write-out=simple`";
            return Err(CommandOutput::failure(message, BAD_ARGS));
        }
        Ok(())
    }

    fn response_json(self, response: &Response) -> String {
        let mut object =
            lease_json::object(response).unwrap_or_else(|| go_json::response(response));
        let is_about_members = matches!(
            response,
            Response::MemberAdd(_)
                | Response::MemberList(_)
                | Response::MemberPromote(_)
                | Response::MemberRemove(_)
                | Response::MemberUpdate(_)
        );
        if self.hex && is_about_members {
            ids_in_hex(&mut object);
        }
        Value::Object(object).to_string()
    }
}

/// Replaces the IDs of a response about members by their hexadecimal texts. Other responses keep the numbers
/// (`printer_json.go`).
fn ids_in_hex(object: &mut Map<String, Value>) {
    for (name, value) in object {
        match value {
            Value::Object(inner) => ids_in_hex(inner),
            Value::Array(list) => {
                let objects = list.iter_mut().filter_map(Value::as_object_mut);
                objects.for_each(ids_in_hex);
            }
            Value::Number(id) if matches!(&name[..], "cluster_id" | "member_id" | "ID") => {
                *value = format!("{:x}", id.as_u64().unwrap_or_default()).into();
            }
            _ => {}
        }
    }
}
