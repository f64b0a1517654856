//! Peer URLs as etcd validates them (`client/pkg/types/urls.go`, `NewURLs`).

/// Validates and sorts URLs.
pub fn parse_urls(texts: impl IntoIterator<Item = impl AsRef<str>>) -> Result<Vec<String>, String> {
    let mut urls = texts
        .into_iter()
        .map(|text| parse_url(text.as_ref().trim()))
        .collect::<Result<Vec<_>, _>>()?;
    urls.sort_unstable();
    Ok(urls)
}

fn parse_url(text: &str) -> Result<String, String> {
    let (typed_scheme, address) = text.split_once("://").unwrap_or_default();
    let scheme = typed_scheme.to_ascii_lowercase();
    let (host, path) = address.split_at(address.find('/').unwrap_or(address.len()));
    let colons = host.matches(':').count();
    let error = if !matches!(&scheme[..], "http" | "https" | "unix" | "unixs") {
        "URL scheme must be http, https, unix, or unixs"
    } else if colons != 1 && !(colons > 1 && host.contains("]:")) {
        "URL address does not have the form \"host:port\""
    } else if !path.is_empty() {
        "URL must not contain a path"
    } else {
        return Ok(format!("{scheme}://{address}"));
    };
    Err(format!("{error}: {text}"))
}
