//! What the name of one of the app's files says about how to send it.

/// The page itself.
pub const INDEX: &str = "index.html";

/// The least number of hexadecimal digits that make a hash, as in `web/static/offline.js`.
const HASH_DIGITS: usize = 8;

/// The file that the path of an address asks for, which for a folder is its index.
pub fn name_in(path: &str) -> String {
    let index = if path.ends_with('/') { INDEX } else { "" };
    format!("{}{index}", path.trim_start_matches('/'))
}

/// Whether a name cannot lead out of the app's folder.
pub fn is_inside(name: &str) -> bool {
    let is_plain =
        |part: &str| !part.is_empty() && !part.starts_with('.') && !part.contains(['\\', ':']);
    name.split('/').all(is_plain)
}

/// The value of the header `Content-Type`.
pub fn media_type(name: &str) -> &'static str {
    match extension(name) {
        "html" => "text/html; charset=utf-8",
        "css" => "text/css",
        "js" => "text/javascript",
        "json" => "application/json",
        "wasm" => "application/wasm",
        "png" => "image/png",
        "gif" => "image/gif",
        "svg" => "image/svg+xml",
        _ => "application/octet-stream",
    }
}

/// The folder in which the page of an unfinished app names the files that are still being made.
pub const LATER: &str = "later/";

/// The value of the header `Cache-Control`. A file with a hash in its name never changes, so browsers may keep it.
pub fn cache_control(name: &str) -> &'static str {
    let begins_with_hash = |rest: &str| {
        let (digits, _) = rest.split_once(['.', '_']).unwrap_or_default();
        digits.len() >= HASH_DIGITS && digits.bytes().all(|digit| digit.is_ascii_hexdigit())
    };
    // The manual's folders hold files under the names that people gave them.
    if !name.contains('/') && name.split('-').skip(1).any(begins_with_hash) {
        "max-age=31536000, immutable"
    } else {
        "no-cache"
    }
}

/// Adapts the page to a server on this machine, and adds `head` to its head.
///
/// Other programs use the same address, so the page must not install its service worker there. A leading slash in the
/// address of its script tells `web/static/start.js` so.
pub fn local_page(html: &[u8], head: &str) -> Vec<u8> {
    String::from_utf8_lossy(html)
        .replacen("<head>", &format!("<head>{head}"), 1)
        .replace("data-js=\"./", "data-js=\"/")
        .into_bytes()
}

fn extension(name: &str) -> &str {
    name.rsplit_once('.').map_or("", |(_, ending)| ending)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_files_with_a_hash_are_kept() {
        for (name, is_kept) in [
            ("glassraft_bg-0123456789abcdef.wasm", true),
            ("texts-pt-BR-0123456789abcdef.json", true),
            ("glassraft-web-123456789abcdef_bg.wasm", true),
            ("index.html", false),
            ("start.js", false),
            ("texts-de.json", false),
            ("0123456789abcdef.js", false),
            ("manual/source/trace-20260101.json", false),
        ] {
            assert_eq!(cache_control(name) != "no-cache", is_kept, "{name}");
        }
    }

    #[test]
    fn no_name_leads_out_of_the_folder() {
        assert!(is_inside(&name_in("/")) && is_inside(&name_in("/manual/pictures/a.png")));
        for path in ["/../a", "/a/../../b", "/a//b", "/..\\a", "/c:/a", "/.git/a"] {
            assert!(!is_inside(&name_in(path)), "{path}");
        }
    }
}
