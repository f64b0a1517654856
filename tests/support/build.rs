//! Generates a test for each script in `tests/scripts/`, so that test runners list and filter them like
//! other tests.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

use glassraft_sources::entries;

fn main() -> io::Result<()> {
    println!("cargo:rerun-if-changed=support/build.rs");
    let mut folders: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let root = Path::new("scripts");
    for folder in entries(root)? {
        println!("cargo:rerun-if-changed={}", folder.display());
        if !folder.is_dir() {
            continue;
        }
        let scripts = folders.entry(stem(&folder)).or_default();
        for file in entries(&folder)? {
            if file
                .extension()
                .is_some_and(|extension| extension == "script")
            {
                scripts.push(stem(&file));
            }
        }
    }
    println!("cargo:rerun-if-changed={}", root.display());
    let mut code = String::new();
    for (folder, scripts) in folders {
        code += &format!("mod {} {{\n", folder.replace('-', "_"));
        for script in scripts {
            let name = script.replace('-', "_");
            code += &format!(
                "    #[test]\n    fn {name}() {{\n        super::check(\"{folder}\", \"{script}\");\n    }}\n"
            );
        }
        code.push_str("}\n");
    }
    let out = env::var_os("OUT_DIR").ok_or_else(|| io::Error::other("cargo sets OUT_DIR"))?;
    fs::write(PathBuf::from(out).join("scripts.rs"), code)
}

fn stem(path: &Path) -> String {
    let stem = path.file_stem().unwrap_or_default();
    stem.to_string_lossy().into_owned()
}
