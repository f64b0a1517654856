use std::fs;
use std::path::Path;

use tempfile::TempDir;

use crate::{Fingerprint, SOURCES, entries, verify};

fn write(root: &Path, name: &str, text: &str) {
    let file = root.join(name);
    fs::create_dir_all(file.parent().unwrap()).unwrap();
    fs::write(file, text).unwrap();
}

/// A repository with one source, and an app in `dist/` that was built from it.
fn built() -> TempDir {
    let folder = TempDir::new().unwrap();
    let root = folder.path();
    write(root, "core/src/lib.rs", "one");
    write(
        root,
        "dist/index.html",
        r#"<script src="./app.js"></script></head>"#,
    );
    write(root, "dist/app.js", "");
    Fingerprint::of(root)
        .unwrap()
        .stamp(&root.join("dist"))
        .unwrap();
    folder
}

fn assert_refused(reason: &str, change: impl FnOnce(&Path)) {
    let folder = built();
    change(folder.path());
    let error = verify(folder.path(), &folder.path().join("dist")).unwrap_err();
    assert!(error.to_string().contains(reason), "{error}");
}

#[test]
fn an_app_fits_another_copy_of_its_sources() {
    let first = built();
    let second = built();
    for unrelated in ["README.md", "core/.DS_Store", "core/src/lib.rs~"] {
        write(second.path(), unrelated, "more");
    }
    verify(second.path(), &first.path().join("dist")).unwrap();
}

#[test]
fn an_app_from_other_sources_is_refused() {
    for changed in ["core/src/lib.rs", "docs/exercises/new.md", "Cargo.lock"] {
        assert_refused("other sources", |root| write(root, changed, "two"));
    }
    assert_refused("other sources", |root| {
        fs::rename(root.join("core"), root.join("web")).unwrap();
    });
}

#[test]
fn a_folder_without_a_whole_app_is_refused() {
    assert_refused("does not say", |root| {
        write(root, "dist/index.html", "</head>");
    });
    for name in ["index.html", "app.js"] {
        assert_refused(name, |root| {
            fs::remove_file(root.join("dist").join(name)).unwrap();
        });
    }
}

#[test]
fn every_source_exists() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    for source in SOURCES {
        assert!(root.join(source).exists(), "{source}");
    }
}

#[test]
fn a_listing_omits_what_editors_and_file_managers_leave_behind() {
    let folder = TempDir::new().unwrap();
    let names = "b.md a.md .DS_Store ._a.md .a.md.swp a.md.swp .#a.md #a.md# a.md~ Thumbs.db";
    for name in names.split(' ') {
        write(folder.path(), name, "");
    }
    let sources = ["a.md", "b.md"].map(|name| folder.path().join(name));
    assert_eq!(entries(folder.path()).unwrap(), sources);
}
