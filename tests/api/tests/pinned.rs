//! Guards the committed lists, because deleting a line of the released one would silence the API check.

use sha2::{Digest as _, Sha256};

const RELEASED: &str = include_str!("../released.txt");
const GROWTH: &str = include_str!("../growth.txt");

/// The length and the SHA-256 of the list at commit 5c03181e. Later facts are appended below these lines.
const PINNED_LINES: usize = 11_581;
const PINNED_HASH: &str = "2eef4d7d288cb0b3e4067b6bc0c8e0cfa0ff1f533e7858c0d0126df1767e79c0";

/// The hash of the pinned lines, whichever line ends the checkout has given them.
fn hash(list: &str) -> String {
    let mut hasher = Sha256::new();
    for line in list.lines().take(PINNED_LINES) {
        hasher.update(line);
        hasher.update("\n");
    }
    format!("{:x}", hasher.finalize())
}

#[test]
fn the_released_lines_are_unchanged() {
    assert_eq!(
        hash(RELEASED),
        PINNED_HASH,
        "Programs rely on the first {PINNED_LINES} lines of tests/api/released.txt, so restore them."
    );
}

#[test]
fn the_hash_ignores_line_ends_and_appended_facts() {
    let mut lines: Vec<&str> = RELEASED.lines().collect();
    lines.extend(["", "world::later mod"]);
    assert_eq!(hash(&lines.join("\r\n")), hash(RELEASED));
}

#[test]
fn the_hash_notices_a_changed_or_deleted_line() {
    for index in [0, PINNED_LINES - 1] {
        let mut lines: Vec<&str> = RELEASED.lines().collect();
        lines[index] = "world::other mod";
        assert_ne!(hash(&lines.join("\n")), hash(RELEASED));
        lines.remove(index);
        assert_ne!(hash(&lines.join("\n")), hash(RELEASED));
    }
}

#[test]
fn the_list_of_growth_stays_empty() {
    for line in GROWTH.lines() {
        assert!(
            line.is_empty() || line.starts_with('#'),
            "No closed type may grow, but tests/api/growth.txt lists {line}"
        );
    }
}
