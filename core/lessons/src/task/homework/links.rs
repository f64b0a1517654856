//! Finds links in a text: bare, in addresses, in HTML, or inside the address of a mail filter.

use glassraft_share::link;

/// The parameters with which a link begins.
const FIRST: [&str; 3] = ["task=", "run=", "modified-raft="];

/// The parameters that can follow.
const LATER: [&str; 6] = [
    "run=",
    "modified-raft=",
    "at=",
    "system=",
    "nodes=",
    "seed=",
];

/// The maximum number of links in one row. Later ones are left out.
const MAX_LINKS: usize = 200;

/// The fragments of the links in a text. One that is only the beginning of another is left out: platforms show a long
/// address shortened.
pub(super) fn find(text: &str) -> Vec<String> {
    let plain = link::unescaped(text);
    let mut links: Vec<&str> = Vec::new();
    for word in plain.split(|sign: char| !is_in_address(sign)) {
        let fragment = word.rsplit('#').next().unwrap_or(word);
        if !FIRST.iter().any(|name| fragment.starts_with(name)) {
            continue;
        }
        let link = known_parameters(fragment).trim_end_matches('.');
        if !links.iter().any(|known| known.starts_with(link)) {
            links.retain(|known| !link.starts_with(known));
            links.push(link);
        }
        if links.len() == MAX_LINKS {
            break;
        }
    }
    links.into_iter().map(str::to_owned).collect()
}

/// Whether a word is an address or a link.
pub(super) fn is_address(word: &str) -> bool {
    word.contains("://") || word.contains('=')
}

fn is_in_address(sign: char) -> bool {
    sign.is_ascii_alphanumeric() || "-_.=&#?".contains(sign)
}

/// A fragment up to the first parameter that no link has.
fn known_parameters(fragment: &str) -> &str {
    let is_foreign = |(place, _): &(usize, &str)| {
        let rest = &fragment[place + 1..];
        !LATER.iter().any(|name| rest.starts_with(name))
    };
    let end = fragment.match_indices(['&', '?']).find(is_foreign);
    end.map_or(fragment, |(place, _)| &fragment[..place])
}
