//! Finds the links and redirects that lead nowhere.

use std::collections::{BTreeMap, BTreeSet};

use crate::links::{APP, resolve};
use crate::outline::address;
use crate::redirects::{Place, Redirect};

/// The links that lead nowhere. Each line of `released` has the address of a page, followed by its anchors.
pub(crate) fn broken_links(files: &BTreeMap<String, Vec<u8>>, released: &str) -> Vec<String> {
    let mut places = BTreeSet::new();
    let mut links = Vec::new();
    for (page, content) in files {
        places.insert((page.clone(), ""));
        if page.ends_with(".html")
            && let Ok(html) = str::from_utf8(content)
        {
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

/// The redirects of which an end is missing, or whose old anchor is also that of a heading or of another redirect.
pub(crate) fn broken_redirects(
    files: &BTreeMap<String, Vec<u8>>,
    table: &[Redirect],
) -> Vec<String> {
    let exists_once = |place: Place| {
        files.get(&address(place.file)).is_some_and(|content| {
            let html = str::from_utf8(content).unwrap_or_default();
            let found = values(html, " id=\"").filter(|id| *id == place.anchor);
            place.anchor.is_empty() || found.count() == 1
        })
    };
    table
        .iter()
        // The old page has a link to a place beside the code, which `broken_links` checks.
        .filter(|it| {
            !exists_once(it.old) || it.new.beside_the_code().is_none() && !exists_once(it.new)
        })
        .map(|it| format!("redirects.txt: {}", it.old.address()))
        .collect()
}

/// The links to old addresses. They work in the rendered manual, but lead nowhere in the repository.
pub(crate) fn outdated_links(files: &BTreeMap<String, Vec<u8>>, table: &[Redirect]) -> Vec<String> {
    let old = BTreeSet::from_iter(table.iter().map(|it| it.old.address()));
    let mut outdated = Vec::new();
    for (page, content) in files.iter().filter(|(page, _)| page.ends_with(".html")) {
        for link in values(str::from_utf8(content).unwrap_or_default(), " href=\"") {
            let (file, anchor) = link.split_at(link.find('#').unwrap_or(link.len()));
            if old.contains(&(resolve(page, file) + anchor)) {
                outdated.push(format!("{page}: {link} (see redirects.txt)"));
            }
        }
    }
    outdated
}

/// The values of an attribute in all tags. Examples of HTML are no tags, because their brackets are escaped.
fn values<'a>(html: &'a str, attribute: &'a str) -> impl Iterator<Item = &'a str> {
    html.split('<').filter_map(move |rest| {
        let (_, value) = rest.split_once('>')?.0.split_once(attribute)?;
        value.split('"').next()
    })
}
