//! The fields of an object, one in a line, as `kubectl get -o yaml` prints them.

use std::fmt::Write as _;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use serde_json::Value;

/// Formats an object with one field on each line, and omits `managedFields`, as `kubectl` does. Like `kubectl describe`, it shows only
/// the sizes of a secret's values, because the screen may be projected in front of a class.
#[must_use]
pub fn outline(object: &Value) -> String {
    let mut text = String::new();
    if object["kind"] == "Secret" {
        let mut object = object.clone();
        if let Some(data) = object.get_mut("data").and_then(Value::as_object_mut) {
            data.values_mut().for_each(hide);
        }
        // kubectl's annotation repeats the values.
        let annotations = object.pointer_mut("/metadata/annotations");
        if let Some(annotations) = annotations.and_then(Value::as_object_mut) {
            annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
        }
        add(&mut text, &object, 0);
    } else {
        add(&mut text, object, 0);
    }
    text
}

fn hide(value: &mut Value) {
    let bytes = BASE64_STANDARD.decode(value.as_str().unwrap_or_default());
    *value = format!("{} bytes", bytes.map_or(0, |bytes| bytes.len())).into();
}

/// Adds the fields of an object, or the elements of a list.
fn add(text: &mut String, value: &Value, indent: usize) {
    match value {
        Value::Object(fields) => {
            for (name, field) in fields.iter().filter(|(name, _)| *name != "managedFields") {
                let _ = write!(text, "{:indent$}{name}:", "");
                // The dashes of a list stand below the name.
                let inner = if field.is_array() { indent } else { indent + 2 };
                match in_line(field) {
                    Some(line) => {
                        let _ = writeln!(text, " {line}");
                    }
                    None => {
                        text.push('\n');
                        add(text, field, inner);
                    }
                }
            }
        }
        Value::Array(elements) => {
            for element in elements {
                let start = text.len();
                match in_line(element) {
                    Some(element) => {
                        let _ = writeln!(text, "{:indent$}  {element}", "");
                    }
                    None => add(text, element, indent + 2),
                }
                // The dash takes the place of a blank.
                if text.len() > start + indent {
                    text.replace_range(start + indent..=start + indent, "-");
                }
            }
        }
        _ => {}
    }
}

/// A value that has room beside its name. Texts of one line stand without quotes.
fn in_line(value: &Value) -> Option<String> {
    match value {
        Value::Object(fields) if !fields.is_empty() => None,
        Value::Array(elements) if !elements.is_empty() => None,
        Value::String(text) if !text.is_empty() && !text.chars().any(char::is_control) => {
            Some(text.clone())
        }
        value => Some(value.to_string()),
    }
}
