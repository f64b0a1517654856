//! The page that stands in for the app until it is built.

use glassraft_hosting::files::media_type;
use glassraft_hosting::{Request, Response};

use crate::progress::Progress;

const PAGE: &[u8] = include_bytes!("page.html");
const SCRIPT: &[u8] = include_bytes!("script.js");
const SCALES: &[u8] = include_bytes!("../../../style/scales.css");
const FILM: &[u8] = include_bytes!("../../../../docs/pictures/failover.gif");

/// Answers a request, unless it is one for the finished app. Until then, each of the app's addresses has the status 503.
pub(crate) fn answer(request: &Request, progress: &Progress) -> Option<Response> {
    let response = match request.path.as_str() {
        "/building/progress" => Response::file(
            "text/plain; charset=utf-8",
            progress.next_report().into_bytes(),
        ),
        path @ "/building/script.js" => Response::file(media_type(path), SCRIPT),
        path @ "/building/scales.css" => Response::file(media_type(path), SCALES),
        path @ "/building/failover.gif" => Response::file(media_type(path), FILM),
        _ if progress.is_ready() => return None,
        _ => Response::file(media_type("page.html"), PAGE).unavailable(),
    };
    Some(response.with("Cache-Control", "no-store"))
}
