//! The files of the app, which this program serves.

use std::sync::OnceLock;

use axum::Router;
use axum::body::Bytes;
use axum::http::{HeaderMap, HeaderValue, StatusCode, Uri, header};
use axum::response::{IntoResponse as _, Redirect, Response};
use axum::routing::{MethodRouter, get};
use glassraft_hosting::files::{INDEX, cache_control, local_page, media_type, name_in};
use glassraft_hosting::{Folder, gzip, one_file};

use crate::embedded::{Embedded, Files};

const NO_PAGE: &str = "\
This debug build loads the app from the clone, where it has not been built yet. Run `cargo run' to build it.\n";

/// The variable that names another folder for a debug build, such as `dist/`.
const OTHER_FOLDER: &str = "GLASSRAFT_DIST";

/// Reads one of the app's files, compressed with gzip.
fn read_compressed(name: &str) -> Option<Bytes> {
    static FOLDER: OnceLock<Folder> = OnceLock::new();
    static ONE_FILE: OnceLock<Option<Bytes>> = OnceLock::new();
    if name == one_file::NAME {
        // The app in one file is seldom wanted, and embedding it would put a second copy of the app into the program.
        let make = || {
            let whole = one_file::make(|part| gzip::decompress(&read_compressed(part)?).ok());
            Some(gzip::compress_quickly(whole.ok()?.as_bytes()).into())
        };
        return ONE_FILE.get_or_init(make).clone();
    }
    match Embedded::get().files {
        Files::Inside(files) => {
            let (_, bytes) = files.iter().find(|(known, _)| *known == name)?;
            Some(Bytes::from_static(bytes))
        }
        Files::Folder(usual) => {
            let path = || std::env::var_os(OTHER_FOLDER).unwrap_or_else(|| usual.into());
            let folder = FOLDER.get_or_init(|| Folder::new(path().into()));
            folder.read_compressed(name).map(Bytes::from_owner)
        }
    }
}

/// The pages of the manual.
pub(crate) fn manual() -> Router {
    manual_through(get(async |uri: Uri, wishes| {
        response(&name_in(uri.path()), "", &wishes)
    }))
}

/// Sends the requests for the manual to a handler.
pub(crate) fn manual_through<S: Clone + Send + Sync + 'static>(
    handler: MethodRouter<S>,
) -> Router<S> {
    Router::new()
        // Without the slash, the page's relative links would miss the folder.
        .route("/manual", get(async || Redirect::temporary("/manual/")))
        .route("/manual/", handler.clone())
        .route("/manual/{*name}", handler)
}

/// Saved links name a separate page for Redis, ZooKeeper and Consul. Browsers keep the fragment of an address that has moved.
pub(crate) fn former_pages() -> Router {
    let moved = get(async |uri: Uri| {
        let query = uri.query().map(|text| format!("?{text}"));
        Redirect::temporary(&format!("/{}", query.unwrap_or_default()))
    });
    let paths = ["/systems", "/systems/", "/systems/index.html"].into_iter();
    paths.fold(Router::new(), |router, path| {
        router.route(path, moved.clone())
    })
}

/// The response to a request for a file, which has the headers `wishes`. `head` is added to the head of the page.
pub(crate) fn response(name: &str, head: &str, wishes: &HeaderMap) -> Response {
    let mut encodings = wishes.get_all(header::ACCEPT_ENCODING).iter();
    let accepts_gzip = encodings.any(|value| value.to_str().is_ok_and(gzip::is_accepted));
    let Some(body) = body(name, head, accepts_gzip) else {
        let is_built = read_compressed(INDEX).is_some();
        let text = if is_built { "Not Found\n" } else { NO_PAGE };
        return (StatusCode::NOT_FOUND, text).into_response();
    };
    let mut headers = HeaderMap::new();
    let mut add = |key, value| headers.insert(key, HeaderValue::from_static(value));
    add(header::CONTENT_TYPE, media_type(name));
    add(header::CACHE_CONTROL, cache_control(name));
    add(header::VARY, "Accept-Encoding");
    if accepts_gzip {
        add(header::CONTENT_ENCODING, "gzip");
    }
    (headers, body).into_response()
}

fn body(name: &str, head: &str, wants_gzip: bool) -> Option<Bytes> {
    let stored = read_compressed(name)?;
    if wants_gzip && name != INDEX {
        return Some(stored);
    }
    let mut content = gzip::decompress(&stored).ok()?;
    if name == INDEX {
        content = local_page(&content, head);
    }
    if wants_gzip {
        content = gzip::compress(&content);
    }
    Some(content.into())
}
