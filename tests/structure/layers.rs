//! The layers of `web/`, each of which uses only lower ones, and circles between the files of any crate.
//!
//! The layers of `core/` are crates, so the compiler holds their code to their manifests.
//!
//! A module is a file. It *uses* another module if its code or its tests name an item of that
//! module, in an import, a path or the arguments of a macro. Links in documentation do not count.
//!
//! Names are followed through imports and re-exports to the file that defines the item. So a
//! parent that only declares and re-exports its children uses none of them, and a child that
//! names a sibling through the parent uses the sibling. If the parent's own code uses a child,
//! this child must not use items of the parent.
//!
//! From outside a folder, a name also uses each module that re-exports it. So if the code in a
//! folder's `mod.rs` uses a file outside, this file must not import anything through that `mod.rs`.

use super::sources::{Mention, Module, ModulePath, Sources};
use std::collections::{BTreeMap, BTreeSet};

/// The modules of `web/session/`, lowest first.
pub(crate) const WEB: &[&str] = &["browser", "storage", "session"];

/// The maximum number of re-exports between an import and its item.
const MAX_HOPS: usize = 16;

type Modules = BTreeMap<ModulePath, Module>;

/// Complaints about modules that use a higher layer, and about modules that are in no layer.
pub(crate) fn upward_uses(sources: &Sources, layers: &[&str]) -> Vec<String> {
    let modules = sources.modules();
    let height = |name: &str| layers.iter().position(|layer| *layer == name);
    let mut complaints = BTreeSet::new();
    let root = &modules[&ModulePath::new()];
    for name in &root.declares {
        if height(name).is_none() {
            let file = &root.file;
            complaints.insert(format!(
                "{file}: {name} is no layer; the layers are {layers:?}"
            ));
        }
    }
    for (path, module) in &modules {
        let Some((own, own_height)) = path.first().and_then(|own| Some((own, height(own)?))) else {
            continue;
        };
        for mention in module.mentions.iter().chain(&module.exports) {
            let targets = [literal(path, mention), route(&modules, path, mention).pop()];
            for name in targets.iter().flatten().filter_map(|target| target.first()) {
                if height(name).is_some_and(|height| height > own_height) {
                    complaints.insert(format!(
                        "{}:{}: {own} must not use {name}, which is a higher layer: {}",
                        module.file,
                        mention.line,
                        mention.path.join("::")
                    ));
                }
            }
        }
    }
    complaints.into_iter().collect()
}

/// The modules that each module uses, with the line of the first use.
type Edges = BTreeMap<ModulePath, BTreeMap<ModulePath, String>>;

/// A complaint about the first circle between the files of a crate.
pub(crate) fn circles(sources: &Sources) -> Vec<String> {
    let modules = sources.modules();
    let mut edges = Edges::new();
    for (path, module) in &modules {
        let uses = edges.entry(path.clone()).or_default();
        let is_from_outside = |export: &&Mention| {
            let home = route(&modules, path, export).pop();
            home.is_some_and(|defining| !defining.starts_with(path))
        };
        let passed_on = module.exports.iter().filter(is_from_outside);
        for mention in module.mentions.iter().chain(passed_on) {
            for used in used_modules(&modules, path, mention) {
                let place = || format!("{}:{}", module.file, mention.line);
                uses.entry(used).or_insert_with(place);
            }
        }
    }
    let mut starts = edges.keys();
    let circle = starts.find_map(|start| shortest_path(&edges, start, start));
    Vec::from_iter(circle.map(|path| show(&edges, &path)))
}

fn show(edges: &Edges, circle: &[ModulePath]) -> String {
    let steps = circle.windows(2).map(|pair| {
        let user = &pair[0];
        let used = &pair[1];
        format!(
            "  {} uses {}, at {}",
            user.join("::"),
            used.join("::"),
            edges[user][used]
        )
    });
    format!("a circle:\n{}", steps.collect::<Vec<_>>().join("\n"))
}

/// A shortest path along the edges, of at least one step.
fn shortest_path(edges: &Edges, start: &ModulePath, end: &ModulePath) -> Option<Vec<ModulePath>> {
    let mut paths = vec![vec![start.clone()]];
    let mut seen = BTreeSet::new();
    while !paths.is_empty() {
        let mut longer = Vec::new();
        for path in paths {
            for next in edges.get(path.last()?).into_iter().flat_map(BTreeMap::keys) {
                let mut path = path.clone();
                path.push(next.clone());
                if next == end {
                    return Some(path);
                }
                if seen.insert(next) {
                    longer.push(path);
                }
            }
        }
        paths = longer;
    }
    None
}

/// The other modules that a mention uses: the one that defines the item, and those on the way that do not contain the user.
fn used_modules(modules: &Modules, user: &ModulePath, mention: &Mention) -> Vec<ModulePath> {
    let mut used = route(modules, user, mention);
    let home = used.pop().filter(|module| module != user);
    used.retain(|module| !user.starts_with(module));
    used.extend(home);
    used
}

/// The modules through which a mention leads, ending with the one that defines the item.
fn route(modules: &Modules, from: &ModulePath, mention: &Mention) -> Vec<ModulePath> {
    let mut passed = Vec::new();
    let mut next = literal(from, mention)
        .or_else(|| in_child(modules, from, mention))
        .or_else(|| imported(modules, from, mention));
    while let Some(place) = next
        && passed.len() < MAX_HOPS
    {
        let (module, item) = split(modules, &place);
        next = origin(modules, &module, &item);
        let is_imported = item
            .first()
            .is_some_and(|name| modules[&module].imports.contains_key(name));
        passed.push(module);
        if is_imported && next.is_none() {
            // The item belongs to another crate, and the user's parents merely pass it on.
            passed.retain(|through| !from.starts_with(through));
        }
    }
    passed
}

/// The absolute path from which a module has imported an item, if that lies within the crate.
fn origin(modules: &Modules, module: &ModulePath, item: &[String]) -> Option<ModulePath> {
    let (name, rest) = item.split_first()?;
    let import = Mention {
        path: [modules[module].imports.get(name)?.as_slice(), rest].concat(),
        inside: Vec::new(),
        line: 0,
    };
    literal(module, &import).or_else(|| in_child(modules, module, &import))
}

/// The absolute path of a mention that starts with a child module. A single name can be a variable instead.
fn in_child(modules: &Modules, from: &ModulePath, mention: &Mention) -> Option<ModulePath> {
    let (first, rest) = mention.path.split_first()?;
    let mut place: ModulePath = from.iter().chain(&mention.inside).cloned().collect();
    place.push(first.clone());
    let is_child = !rest.is_empty() && modules.contains_key(&place);
    is_child.then(|| [place.as_slice(), rest].concat())
}

/// The absolute path of a mention that starts with an imported name. A single one in lower case can be a variable instead.
fn imported(modules: &Modules, from: &ModulePath, mention: &Mention) -> Option<ModulePath> {
    match mention.path.as_slice() {
        [only] if only.starts_with(char::is_lowercase) => None,
        names => origin(modules, from, names),
    }
}

/// The absolute path of a mention that starts with `crate`, `super` or `self`.
fn literal(from: &ModulePath, mention: &Mention) -> Option<ModulePath> {
    let mut place: ModulePath = from.iter().chain(&mention.inside).cloned().collect();
    let mut names = mention.path.iter().peekable();
    match names.next()?.as_str() {
        "crate" => place.clear(),
        "self" => {}
        "super" => {
            place.pop();
        }
        _ => return None,
    }
    while names.next_if(|name| *name == "super").is_some() {
        place.pop();
    }
    place.extend(names.cloned());
    Some(place)
}

/// Splits a path into the longest prefix that is a module, and the rest.
fn split(modules: &Modules, path: &ModulePath) -> (ModulePath, Vec<String>) {
    let lengths = (0..=path.len()).rev();
    let length = lengths
        .into_iter()
        .find(|length| modules.contains_key(&path[..*length]))
        .unwrap_or(0);
    (path[..length].to_vec(), path[length..].to_vec())
}

#[cfg(test)]
mod tests {
    use super::*;

    const LAYERS: &[&str] = &["etcd_api", "raft_log", "world"];

    fn core(files: &[(&str, &str)]) -> Sources {
        let named: Vec<_> = files
            .iter()
            .map(|(name, text)| (format!("core/src/{name}"), *text))
            .collect();
        let borrowed: Vec<_> = named
            .iter()
            .map(|(name, text)| (name.as_str(), *text))
            .collect();
        Sources::made_up(&borrowed)
    }

    /// The complaints if a file of the log has this text.
    fn in_log(text: &str) -> Vec<String> {
        let sources = core(&[
            (
                "lib.rs",
                "pub mod raft_log; pub mod etcd_api; pub mod world; pub use world::World;",
            ),
            ("etcd_api.rs", "pub struct Key;"),
            (
                "world/mod.rs",
                "mod time; pub use time::Time; pub struct World;",
            ),
            ("world/time.rs", "pub struct Time;"),
            ("raft_log/mod.rs", "mod store;"),
            ("raft_log/store.rs", text),
        ]);
        upward_uses(&sources, LAYERS)
    }

    #[test]
    fn using_a_lower_layer_is_allowed() {
        let text = "use crate::etcd_api::Key; /// See [`crate::world::World`].\n struct A(super::super::etcd_api::Key);";
        assert_eq!(in_log(text), [""; 0]);
    }

    #[test]
    fn every_notation_of_an_upward_use_is_found() {
        for text in [
            "use crate::world::World;",
            "use crate::{etcd_api::Key, world::{self, World}};",
            "use crate::world::*;",
            "use super::super::world as above;",
            "pub(crate) use crate::world::Time;",
            "fn f() -> crate::world::World { todo() }",
            "fn f(x: Vec<crate::world::World>) {}",
            "fn f() { println!(\"{}\", [crate::world::now()]) }",
            "macro_rules! m { () => { $crate::world::World } }",
            "use crate::World;",
            "mod tests { use super::super::super::world::World; }",
        ] {
            assert!(!in_log(text).is_empty(), "{text}");
        }
    }

    #[test]
    fn a_complaint_names_file_and_line() {
        let said = in_log("\n\nuse crate::world::World;");
        assert_eq!(
            said,
            [
                "core/src/raft_log/store.rs:3: raft_log must not use world, which is a higher layer: crate::world::World"
            ]
        );
    }

    #[test]
    fn a_module_without_a_layer_is_found() {
        let sources = core(&[("lib.rs", "mod etcd_api; mod util;")]);
        assert_eq!(upward_uses(&sources, LAYERS).len(), 1);
    }

    /// The circles in a layer of three files.
    fn in_world(parent: &str, first: &str, second: &str) -> Vec<String> {
        let sources = core(&[
            ("lib.rs", "pub mod world;"),
            ("world/mod.rs", parent),
            ("world/first.rs", first),
            ("world/second.rs", second),
        ]);
        circles(&sources)
    }

    #[test]
    fn re_exports_make_no_circle() {
        let parent = "mod first; mod second; pub use first::A; pub use second::B; pub struct Own;";
        assert_eq!(
            in_world(
                parent,
                "use super::Own; pub struct A;",
                "use super::A; pub struct B;"
            ),
            [""; 0]
        );
    }

    #[test]
    fn a_parent_that_uses_a_child_makes_no_circle_by_itself() {
        let parent = "mod first; use first::A; pub struct World(A);";
        assert_eq!(
            in_world(parent, "pub struct A;", "use super::World;"),
            [""; 0]
        );
    }

    #[test]
    fn another_crate_that_the_parent_passes_on_makes_no_circle() {
        let parent = "mod first; use other as lower; pub struct World(first::A);";
        assert_eq!(
            in_world(parent, "use super::lower::B; pub struct A;", ""),
            [""; 0]
        );
        assert_eq!(
            in_world(parent, "use super::World; pub struct A;", "").len(),
            1
        );
    }

    #[test]
    fn a_circle_of_siblings_is_found_also_through_the_parent() {
        let parent = "mod first; mod second; pub use first::A; pub use second::B;";
        let said = in_world(
            parent,
            "use super::B; pub struct A;",
            "use super::first::A; pub struct B;",
        );
        let circle = "a circle:\n  world::first uses world::second, at core/src/world/first.rs:1\n  world::second uses world::first, at core/src/world/second.rs:1";
        assert_eq!(said, [circle]);
    }

    #[test]
    fn a_circle_between_modules_at_the_top_of_a_crate_is_found() {
        let sources = core(&[
            ("main.rs", "mod first; mod second;"),
            ("first.rs", "use crate::second::B; pub struct A;"),
            ("second.rs", "use crate::first::A; pub struct B;"),
        ]);
        assert_eq!(circles(&sources).len(), 1);
    }

    /// The circles between a file and a folder beside it, which re-exports an item of its only child.
    fn with_folder(options: &str, folder: &str, child: &str) -> Vec<String> {
        circles(&core(&[
            ("main.rs", "mod options; mod attached;"),
            ("options.rs", &format!("pub struct Options; {options}")),
            (
                "attached/mod.rs",
                &format!("mod access; pub use access::Access; {folder}"),
            ),
            ("attached/access.rs", &format!("pub struct Access; {child}")),
        ]))
    }

    #[test]
    fn a_circle_through_a_folder_is_found_in_every_notation() {
        let back = "use crate::options::Options;";
        for options in [
            "use crate::attached::Access;",
            "pub use crate::attached::Access;",
            "use crate::attached; fn f(_: attached::Access) {}",
            "fn f(_: super::attached::Access) {}",
        ] {
            assert_eq!(with_folder(options, "", ""), [""; 0], "{options}");
            assert_eq!(with_folder(options, back, "").len(), 1, "{options}");
            assert_eq!(with_folder(options, "", back).len(), 1, "{options}");
        }
    }

    #[test]
    fn a_circle_of_parent_and_child_is_found() {
        let child = "impl super::World { fn f() {} } pub fn g() {} pub struct A;";
        for parent in [
            "mod first; pub struct World; fn f() { first::g() }",
            "mod first; use self::first::g; pub struct World;",
            "mod first; pub use first::A; pub struct World(A);",
        ] {
            assert_eq!(in_world(parent, child, "").len(), 1, "{parent}");
        }
    }
}
