//! What `index.html` and `Trunk.toml` say of the app.
//!
//! Elements `<link data-trunk rel="…" href="…">` name its files. The one for Rust names the program itself, which
//! is compiled before.

use anyhow::{Context as _, Result, bail};

/// The beginning of the elements that name files.
const ELEMENT: &str = "<link data-trunk";

/// What is done with a file.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Kind {
    /// The file is the page's icon.
    Icon,
    /// The file is a style sheet of the page.
    Style,
    /// The file is copied under its own name.
    Copy,
}

/// A file that belongs to the app.
#[derive(Debug, PartialEq)]
pub(crate) struct Asset<'a> {
    pub(crate) kind: Kind,
    /// The file's path from the root of the repository.
    pub(crate) file: &'a str,
    /// The subfolder of the app that the file is copied to, or `None` for the app's own folder.
    pub(crate) folder: Option<&'a str>,
}

/// Puts the result of `place` where the page names a file, and the script at the end of its head.
pub(crate) fn fill(
    html: &str,
    script: &str,
    mut place: impl FnMut(&Asset<'_>) -> Result<String>,
) -> Result<String> {
    let mut parts = html.split(ELEMENT);
    let mut filled = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (element, rest) = part.split_once('>').context("an element without an end")?;
        if let Some(asset) = read(element)? {
            filled.push_str(&place(&asset)?);
        }
        filled.push_str(rest);
    }
    let (head, body) = filled.split_once("</head>").context("no </head>")?;
    Ok(format!("{head}{script}\n  </head>{body}"))
}

/// The file that an element names. `None` for the program.
fn read(element: &str) -> Result<Option<Asset<'_>>> {
    let attribute = |name: &str| {
        let mut words = element.split_whitespace();
        words.find_map(|word| {
            let value = word.strip_prefix(name)?.strip_prefix("=\"")?;
            value.split('"').next()
        })
    };
    let kind = match attribute("rel") {
        Some("rust") => return Ok(None),
        Some("icon") => Kind::Icon,
        Some("css") => Kind::Style,
        Some("copy-file") => Kind::Copy,
        other => bail!("index.html: rel={other:?} is not known here"),
    };
    Ok(Some(Asset {
        kind,
        file: attribute("href").with_context(|| format!("no href in {element}"))?,
        folder: attribute("data-target-path"),
    }))
}

/// The element that loads the program: the `pattern_script` of `Trunk.toml`.
pub(crate) fn script(settings: &str, base: &str, js: &str, wasm: &str) -> Result<String> {
    let mut lines = settings.lines();
    let pattern = lines
        .find_map(|line| line.strip_prefix("pattern_script = '")?.strip_suffix('\''))
        .context("Trunk.toml has no line pattern_script = '…'")?;
    let values = [("{base}", base), ("{js}", js), ("{wasm}", wasm)];
    let fill = |text: String, (name, value)| text.replace(name, value);
    Ok(values.into_iter().fold(pattern.to_owned(), fill))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_take_the_place_of_their_elements() {
        let html = "<head>\n<link data-trunk rel=\"css\" href=\"a/b.css\" />\n\
            <link data-trunk rel=\"copy-file\" href=\"c.html\" data-target-path=\"old\" />\n\
            <link data-trunk rel=\"rust\" href=\"web/Cargo.toml\"\n data-bin=\"page\" />\n</head><body>";
        let mut found = Vec::new();
        let filled = fill(html, "<script>", |asset| {
            found.push(format!("{asset:?}"));
            Ok(format!("[{}]", asset.file))
        })
        .unwrap();
        assert!(
            filled.starts_with("<head>\n[a/b.css]\n[c.html]\n"),
            "{filled}"
        );
        assert!(filled.ends_with("<script>\n  </head><body>"), "{filled}");
        assert_eq!(found.len(), 2);
        assert!(found[1].contains("Some(\"old\")"), "{found:?}");
    }

    #[test]
    fn an_unknown_element_is_an_error() {
        let html = "<head><link data-trunk rel=\"sass\" href=\"a.scss\" /></head>";
        assert!(fill(html, "", |_| Ok(String::new())).is_err());
    }

    #[test]
    fn the_script_is_that_of_the_settings() {
        let settings =
            "[build]\npattern_script = '<script src=\"{base}a.js\" data-js=\"{base}{js}\">'\n";
        let script = script(settings, "./", "b.js", "b.wasm").unwrap();
        assert_eq!(script, "<script src=\"./a.js\" data-js=\"./b.js\">");
    }
}
