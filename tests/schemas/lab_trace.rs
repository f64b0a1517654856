//! The published schema of the traces of labs, against the reader.

use serde_json::{Value, json};

use crate::by_hand::{Lab, read};

const MANUAL: &str = include_str!("../../docs/formats.md");

/// The schema accepts the manual's example and every kind of event, and requires the same fields as the reader.
#[test]
fn the_example_fits_the_schema() {
    let schema = serde_json::from_str(include_str!("../../docs/lab-trace.schema.json")).unwrap();
    let validator = jsonschema::validator_for(&schema).unwrap();
    let example = MANUAL.lines().filter(|line| line.starts_with("{\"t\""));
    let mut lab = Lab::working();
    lab.event("apply", 0, json!({"index": 1, "command": 101}));
    lab.event("snapshot", 0, json!({"index": 1}));
    lab.event("crash", 0, json!({}));
    let text = lab.text();
    for line in example.chain(text.lines()) {
        let event: Value = serde_json::from_str(line).unwrap();
        assert!(validator.is_valid(&event), "{line}");
        for field in [
            "ev", "nodes", "node", "id", "to", "rpc", "ok", "index", "failed",
        ] {
            let mut without = event.clone();
            if without.as_object_mut().unwrap().remove(field).is_some() {
                assert!(!validator.is_valid(&without), "{without}");
                assert!(
                    read(format!("{text}{without}\n").as_bytes(), &[]).is_err(),
                    "{without}"
                );
            }
        }
    }
}
