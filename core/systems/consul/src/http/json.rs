//! The objects of the HTTP interface that differ from the state, and the layout of JSON.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::state::{Check, KeyEntry, NodeEntry, Service, base64_text};

/// A key with its entry.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub(crate) struct KeyPair {
    pub(crate) lock_index: u64,
    pub(crate) key: String,
    pub(crate) flags: u64,
    #[serde(with = "base64_text")]
    pub(crate) value: String,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(crate) session: String,
    pub(crate) create_index: u64,
    pub(crate) modify_index: u64,
}

impl KeyPair {
    pub(super) fn new(key: &str, entry: &KeyEntry) -> Self {
        Self {
            lock_index: entry.lock_index,
            key: key.to_owned(),
            flags: entry.flags,
            value: (*entry.value).to_owned(),
            session: (*entry.session.clone().unwrap_or_default()).to_owned(),
            create_index: entry.create_index,
            modify_index: entry.modify_index,
        }
    }
}

/// An instance of a service with its node and checks.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub(crate) struct NodeHealth {
    pub(crate) node: NodeEntry,
    pub(crate) service: Service,
    pub(crate) checks: Vec<Check>,
}

/// The servers (`/v1/operator/raft/configuration`).
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub(crate) struct Peers {
    pub(crate) servers: Vec<Peer>,
    pub(crate) index: u64,
}

/// A server.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub(crate) struct Peer {
    #[serde(rename = "ID")]
    pub(crate) id: String,
    pub(crate) node: String,
    pub(crate) address: String,
    pub(crate) leader: bool,
    pub(crate) protocol_version: String,
    pub(crate) voter: bool,
}

/// Keys with their entries, as JSON knows them.
pub(super) fn pairs(pairs: &[(Rc<str>, Rc<KeyEntry>)]) -> Vec<KeyPair> {
    let pairs = pairs.iter();
    pairs.map(|(key, entry)| KeyPair::new(key, entry)).collect()
}

pub(crate) fn to_json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("the objects have only text keys")
}

/// Lays compact JSON out in lines.
pub(crate) fn indented(json: &str, indent: &str) -> String {
    let mut text = String::new();
    let mut depth = 0;
    let mut is_string = false;
    let mut is_escaped = false;
    let mut characters = json.chars().peekable();
    while let Some(character) = characters.next() {
        if is_string {
            text.push(character);
            is_string = is_escaped || character != '"';
            is_escaped = !is_escaped && character == '\\';
            continue;
        }
        match character {
            '{' | '[' => {
                text.push(character);
                let end = if character == '{' { '}' } else { ']' };
                if let Some(end) = characters.next_if_eq(&end) {
                    text.push(end);
                    continue;
                }
                depth += 1;
                text += &format!("\n{}", indent.repeat(depth));
            }
            '}' | ']' => {
                depth -= 1;
                text += &format!("\n{}{character}", indent.repeat(depth));
            }
            ',' => text += &format!(",\n{}", indent.repeat(depth)),
            ':' => text += ": ",
            _ => {
                is_string = character == '"';
                text.push(character);
            }
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::indented;

    #[test]
    fn strings_are_not_laid_out() {
        let json = r#"[{"a":"x,\"{","b":[]}]"#;
        let lines = ["[", " {", r#"  "a": "x,\"{","#, r#"  "b": []"#, " }", "]"];
        assert_eq!(indented(json, " "), lines.join("\n"));
    }
}
