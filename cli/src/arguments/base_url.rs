//! The option `--base-url`, which turns the fragments that a subcommand prints into whole addresses.

use clap::{Arg, ArgMatches};

use super::declare::option;
use super::values::value;

/// The address of a copy of the app, without a fragment, if the user has named one.
#[derive(Clone, Debug, Default)]
pub(crate) struct BaseUrl(Option<String>);

impl BaseUrl {
    pub(crate) fn option() -> Arg {
        option("base-url", "URL").value_parser(Self::parse).help(
            "Print whole links to the app at this address. Otherwise, a link is only the end of an address.",
        )
    }

    pub(crate) fn read(matches: &ArgMatches) -> Self {
        value(matches, "base-url").unwrap_or_default()
    }

    /// Parses an address and drops its fragment, which belongs to some other run if the address was copied from the browser.
    fn parse(text: &str) -> Result<Self, String> {
        let address = text.trim().split('#').next().unwrap_or_default();
        let is_whole = address.split_once("://").is_some_and(|(scheme, rest)| {
            ["http", "https", "file"].contains(&&*scheme.to_lowercase()) && !rest.is_empty()
        });
        if !is_whole || address.contains(char::is_control) {
            return Err(format!(
                "`{text}' is not a whole address, such as https://example.org/raft/"
            ));
        }
        Ok(Self(Some(address.replace(' ', "%20"))))
    }

    pub(crate) fn is_given(&self) -> bool {
        self.0.is_some()
    }

    /// The whole address, or else the fragment with its `#`.
    pub(crate) fn or_hash(&self, fragment: &str) -> String {
        format!("{}#{fragment}", self.0.as_deref().unwrap_or_default())
    }

    /// The whole address, or else the fragment alone.
    pub(crate) fn or_bare(&self, fragment: &str) -> String {
        if self.is_given() {
            self.or_hash(fragment)
        } else {
            fragment.to_owned()
        }
    }

    /// Resolves a fragment with its `#`, or a path beside the app, such as a page of the manual.
    pub(crate) fn join(&self, relative: &str) -> String {
        let Some(base) = &self.0 else {
            return relative.to_owned();
        };
        if let Some(fragment) = relative.strip_prefix('#') {
            return self.or_hash(fragment);
        }
        let path = base.split('?').next().unwrap_or_default();
        let folder = match path.rsplit_once('/') {
            Some((start, last)) if last.is_empty() || last.ends_with(".html") => start,
            _ => path,
        };
        format!("{folder}/{relative}")
    }
}

#[cfg(test)]
mod tests {
    use super::BaseUrl;

    #[test]
    fn the_manual_is_beside_the_app_however_its_address_ends() {
        for start in ["http://localhost:8080", "http://localhost/raft"] {
            for end in ["", "/", "/index.html", "/?from=a/b", "/#seed=7", "/# "] {
                let base = BaseUrl::parse(&format!("{start}{end}")).unwrap();
                assert_eq!(
                    base.join("manual/a.html#b"),
                    format!("{start}/manual/a.html#b")
                );
            }
        }
    }
}
