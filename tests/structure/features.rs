//! What a plain `cargo test` compiles, compared with the tests of the whole workspace.

use std::collections::BTreeSet;
use std::process::Command;

use serde_json::Value;

use super::sources::root;

/// Each library that `cargo test` compiles with these options, as its package and its features.
fn libraries(options: &[&str]) -> BTreeSet<(String, String)> {
    // The graph is an unstable feature. This call builds nothing, so no build script sees the variable.
    let output = Command::new(env!("CARGO"))
        .args(["test", "--locked", "-Zunstable-options", "--unit-graph"])
        .args(options)
        .env("RUSTC_BOOTSTRAP", "1")
        .current_dir(root())
        .output()
        .expect("cargo starts");
    let graph: Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stderr)));
    let units = graph["units"].as_array().expect("a graph has units");
    let described = |unit: &Value| (unit["pkg_id"].to_string(), unit["features"].to_string());
    units.iter().map(described).collect()
}

#[test]
fn the_workspace_reuses_what_cargo_test_has_built() {
    let whole = libraries(&["--workspace"]);
    for (package, features) in libraries(&[]) {
        let same = whole.iter().filter(|(other, _)| *other == package);
        let wanted = Vec::from_iter(same.map(|(_, theirs)| theirs));
        assert!(
            wanted.contains(&&features),
            "{package} has {features} in `cargo test`, but {wanted:?} in the workspace; \
             add the difference to tests/features/Cargo.toml"
        );
    }
}

#[test]
fn cargo_test_needs_no_compiler_for_protobuf_or_c() {
    let (plain, whole) = (libraries(&[]), libraries(&["--workspace"]));
    for caller in ["#prost-build@", "#cc@"] {
        let is_caller = |(package, _): &(String, String)| package.contains(caller);
        assert!(whole.iter().any(is_caller), "{caller} has another name");
        assert!(!plain.iter().any(is_caller), "`cargo test` builds {caller}");
    }
}
