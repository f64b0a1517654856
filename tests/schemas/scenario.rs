//! The published schema of scenario files, against the reader.

use std::collections::BTreeSet;

use glassraft_share::{Scenario, scenario};
use glassraft_tests::recordings::{self, Random};
use jsonschema::Validator;
use serde_json::{Value, json};

fn schema() -> Value {
    let schema = include_str!("../../docs/scenario.schema.json");
    serde_json::from_str(schema).expect("the schema is JSON")
}

fn validator() -> Validator {
    jsonschema::validator_for(&schema()).expect("the schema is valid")
}

/// The first error of a value, with its path.
fn complaint(validator: &Validator, value: &Value) -> Option<String> {
    let error = validator.validate(value).err()?;
    Some(format!("{}: {error}", error.instance_path()))
}

/// All keywords in a schema and in its subschemas.
fn keywords<'s>(schema: &'s Value, found: &mut BTreeSet<&'s str>) {
    for (keyword, inner) in schema.as_object().into_iter().flatten() {
        found.insert(keyword);
        match (keyword.as_str(), inner) {
            ("properties" | "$defs", Value::Object(schemas)) => {
                schemas.values().for_each(|part| keywords(part, found));
            }
            ("oneOf", Value::Array(schemas)) => {
                schemas.iter().for_each(|part| keywords(part, found));
            }
            ("items", part) => keywords(part, found),
            _ => {}
        }
    }
}

/// A validator passes over keywords that it does not know, so a misspelt one would go unnoticed.
#[test]
fn no_keyword_is_misspelt() {
    const KNOWN: [&str; 21] = [
        "$defs",
        "$ref",
        "$schema",
        "additionalProperties",
        "const",
        "default",
        "description",
        "enum",
        "items",
        "maxItems",
        "maxLength",
        "maxProperties",
        "maximum",
        "minProperties",
        "minimum",
        "oneOf",
        "pattern",
        "properties",
        "required",
        "title",
        "type",
    ];
    let schema = schema();
    let mut found = BTreeSet::new();
    keywords(&schema, &mut found);
    assert!(found.into_iter().eq(KNOWN));
}

/// A file with many random actions.
fn any_file(seed: u64) -> Value {
    let mut random = Random::new(seed);
    let recording = recordings::any(&mut random, 40);
    let mut text = String::new();
    let scenario = Scenario {
        title: Some("any".to_owned()),
        description: Some("of all".to_owned()),
        recording,
    };
    scenario::write(&mut text, &scenario).expect("a string takes all");
    serde_json::from_str(&text).expect("a scenario is JSON")
}

fn is_read(value: &Value) -> Result<(), String> {
    scenario::read(&value.to_string())
        .map(drop)
        .map_err(|error| error.to_string())
}

#[test]
fn written_files_follow_the_schema() {
    let schema = schema();
    let validator = validator();
    let mut seen = BTreeSet::new();
    for seed in 0..60 {
        let file = any_file(seed);
        assert_eq!(complaint(&validator, &file), None, "seed {seed}");
        for action in file["actions"].as_array().expect("a list") {
            seen.extend(action.as_object().expect("an object").keys().cloned());
        }
    }
    let known: BTreeSet<String> = schema["$defs"]["action"]["properties"]
        .as_object()
        .expect("an object")
        .keys()
        .cloned()
        .collect();
    assert_eq!(seen, known, "every action of the schema was written");
}

/// The JSON pointers of all parts of a value.
fn places(value: &Value, at: String, found: &mut Vec<String>) {
    match value {
        Value::Object(object) => {
            for (name, part) in object {
                places(part, format!("{at}/{name}"), found);
            }
        }
        Value::Array(list) => {
            for (place, part) in list.iter().enumerate() {
                places(part, format!("{at}/{place}"), found);
            }
        }
        _ => {}
    }
    found.push(at);
}

/// One part of a valid file is changed at a time. If the schema refuses the result, so must the
/// reader. The schema must refuse every unknown field of its own objects.
#[test]
fn the_reader_takes_nothing_that_the_schema_refuses() {
    let validator = validator();
    let mut refused = 0;
    let mut taken = 0;
    for seed in 0..4 {
        let mut random = Random::new(1_000 + seed);
        let file = any_file(seed);
        let mut all = Vec::new();
        places(&file, String::new(), &mut all);
        for _ in 0..150 {
            let place = &all[random.index(all.len())];
            let mut changed = file.clone();
            let target = changed.pointer_mut(place).expect("the place is there");
            let is_new_name = random.chance(30) && target.is_object();
            if is_new_name && let Some(object) = target.as_object_mut() {
                object.insert("novel".to_owned(), json!(1));
            } else {
                let values = [
                    json!(null),
                    json!(-1),
                    json!(3),
                    json!(1.5),
                    json!("n1"),
                    json!("x"),
                    json!([]),
                    json!({}),
                    json!(true),
                    json!(1_u64 << 40),
                    json!(u64::MAX),
                ];
                *target = values[random.index(values.len())].clone();
            }
            let complaint = complaint(&validator, &changed);
            let read = is_read(&changed);
            // The schema does not describe etcd's messages, but the reader does.
            let is_message = ["/call/", "/open/", "/say/"]
                .iter()
                .any(|action| place.contains(&format!("{action}message")));
            let is_known = is_message && read.is_err();
            assert!(
                !is_new_name || complaint.is_some() || is_known,
                "seed {seed}: a new name at {place}"
            );
            match (complaint, read) {
                (Some(_), Err(_)) => refused += 1,
                (None, Ok(())) => taken += 1,
                // The reader also checks conditions between fields, like the order of steps.
                (None, Err(_)) => {}
                (Some(complaint), Ok(())) => {
                    panic!("seed {seed}: {place} was taken against the schema: {complaint}")
                }
            }
        }
    }
    assert!(
        refused > 200 && taken > 10,
        "{refused} refused, {taken} taken"
    );
}
