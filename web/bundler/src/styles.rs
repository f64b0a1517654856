//! The app's one style sheet.

use std::fs;
use std::path::Path;

use anyhow::Result;

use crate::files::rename_by_content;

/// Writes all style sheets as one file, because the browser draws nothing until it has the last of them. Returns the page
/// with the element for that file.
pub(crate) fn add(html: &str, styles: &str, base: &str, folder: &Path) -> Result<String> {
    fs::write(folder.join("style.css"), compact(styles))?;
    let hashed = rename_by_content(folder, "style.css")?;
    let element = format!(r#"<link rel="stylesheet" href="{base}{hashed}" /></head>"#);
    Ok(html.replacen("</head>", &element, 1))
}

/// Leaves out comments, indentation and empty lines, which are a fifth of the compressed file.
fn compact(styles: &str) -> String {
    let mut kept = String::new();
    let mut rest = styles;
    while let Some(start) = rest.find(['/', '"', '\'']) {
        kept.push_str(&rest[..start]);
        rest = &rest[start..];
        if let Some(comment) = rest.strip_prefix("/*") {
            rest = comment.split_once("*/").map_or("", |(_, after)| after);
        } else {
            let (token, after) = rest.split_at(token_length(rest));
            kept.push_str(token);
            rest = after;
        }
    }
    kept.push_str(rest);
    let lines = kept.lines().map(str::trim_ascii);
    lines
        .filter(|line| !line.is_empty())
        .flat_map(|line| [line, "\n"])
        .collect()
}

/// The length of the slash or the string with which a text begins.
fn token_length(text: &str) -> usize {
    let bytes = text.as_bytes();
    let mut length = 1;
    while bytes[0] != b'/' && length < bytes.len() {
        match bytes[length] {
            b'\\' => length += 2,
            quote if quote == bytes[0] => return length + 1,
            _ => length += 1,
        }
    }
    length.min(bytes.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_indentation_are_left_out_but_strings_are_kept() {
        let styles = "/* A node's\n   log. */\n\n.log {\n  grid-area: 1 / 2; /* \" */\n  content: \"/* \\\" */\";\n}\n";
        assert_eq!(
            compact(styles),
            ".log {\ngrid-area: 1 / 2;\ncontent: \"/* \\\" */\";\n}\n"
        );
    }
}
