//! Finds the links that lead nowhere.

use std::collections::{BTreeMap, BTreeSet};

use crate::links::{APP, resolve};

/// Each line of `released` has the address of a page, followed by its anchors.
pub(crate) fn broken_links(files: &BTreeMap<String, Vec<u8>>, released: &str) -> Vec<String> {
    let (mut places, mut links) = (BTreeSet::new(), Vec::new());
    for (page, content) in files {
        places.insert((page.clone(), ""));
        if let (true, Ok(html)) = (page.ends_with(".html"), str::from_utf8(content)) {
            places.extend(values(html, " id=\"").map(|id| (page.clone(), id)));
            let targets = values(html, " href=\"").chain(values(html, " src=\""));
            links.extend(targets.map(|link| (page.as_str(), link.to_owned())));
        }
    }
    for line in released.lines().filter(|line| !line.starts_with('#')) {
        let (page, anchors) = line.split_once(' ').unwrap_or((line, ""));
        let promised = anchors.split(' ');
        links.extend(promised.map(|anchor| ("released.txt", format!("{page}#{anchor}"))));
    }
    let mut broken = Vec::new();
    for (page, link) in &links {
        let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
        let path = resolve(page, file);
        if !file.contains("://") && path != APP && !places.contains(&(path, anchor)) {
            broken.push(format!("{page}: {link}"));
        }
    }
    broken
}

/// The values of an attribute in all tags. Examples of HTML are no tags, because their brackets are escaped.
fn values<'a>(html: &'a str, attribute: &'a str) -> impl Iterator<Item = &'a str> {
    html.split('<').filter_map(move |rest| {
        let (_, value) = rest.split_once('>')?.0.split_once(attribute)?;
        value.split('"').next()
    })
}
