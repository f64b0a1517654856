//! A built app on disk, which may be replaced while it is being served.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, OnceLock};
use std::time::SystemTime;

use crate::files::{self, INDEX};
use crate::gzip;
use crate::request::Request;
use crate::response::Response;

/// A file that the first request for it compresses, while the others wait.
type Compressed = Arc<OnceLock<Option<Arc<[u8]>>>>;

/// The folder of a built app.
#[derive(Debug)]
pub struct Folder {
    path: PathBuf,
    /// The cache of compressed files by name, each with its modification time. It holds no file that left the folder before the last
    /// request.
    compressed: Mutex<BTreeMap<String, (SystemTime, Compressed)>>,
}

impl Folder {
    /// The app in this folder, which need not exist yet.
    pub fn new(path: PathBuf) -> Self {
        Self {
            path,
            compressed: Mutex::default(),
        }
    }

    /// The content of a file.
    pub fn read(&self, name: &str) -> Option<Vec<u8>> {
        fs::read(self.file(name)?).ok()
    }

    /// The content of a file in gzip. Each version of it is compressed once.
    pub fn read_compressed(&self, name: &str) -> Option<Arc<[u8]>> {
        let written = self.written(name)?;
        let mut known = self.compressed.lock().expect("nothing panics with it");
        known.retain(|other, (time, _)| self.written(other) == Some(*time));
        let entry = known.entry(name.to_owned());
        let (_, file) = entry.or_insert_with(|| (written, Arc::default())).clone();
        drop(known);
        file.get_or_init(|| Some(gzip::compress_quickly(&self.read(name)?).into()))
            .clone()
    }

    /// Whether the app has the file that a request asks for.
    pub fn has(&self, request: &Request) -> bool {
        self.written(&files::name_in(&request.path)).is_some()
    }

    /// The name that a file beside the page has with its hash.
    pub fn hashed_name(&self, name: &str) -> Option<String> {
        let (stem, extension) = name.rsplit_once('.')?;
        let is_it = |other: &String| {
            other
                .rsplit_once('-')
                .is_some_and(|(start, end)| start == stem && end.ends_with(extension))
        };
        let entries = fs::read_dir(&self.path).ok()?.flatten();
        entries
            .filter_map(|entry| entry.file_name().into_string().ok())
            .find(is_it)
    }

    /// Answers a request of this machine's browser.
    pub fn answer(&self, request: &Request) -> Response {
        if request.path == "/manual" {
            // Without the slash, the page's relative links would miss the folder.
            return Response::redirect("/manual/");
        }
        let name = files::name_in(&request.path);
        let Some(tag) = self.entity_tag(&name) else {
            return Response::not_found();
        };
        let file = |content: Arc<[u8]>| Response::file(files::media_type(&name), content);
        let found = if request.has_version(&tag) {
            Some(Response::not_modified())
        } else if name == INDEX {
            let page = self.read(INDEX);
            page.map(|html| file(files::local_page(&html, "").into()))
        } else if request.accepts_gzip {
            let compressed = self.read_compressed(&name);
            compressed.map(|content| file(content).with("Content-Encoding", "gzip"))
        } else {
            self.read(&name).map(|content| file(content.into()))
        };
        found.map_or_else(Response::not_found, |response| {
            response
                .with("Cache-Control", files::cache_control(&name))
                .with("ETag", tag)
                .with("Vary", "Accept-Encoding")
        })
    }

    /// Identifies the version of a file. The tag is weak, because it also stands for the compressed content.
    fn entity_tag(&self, name: &str) -> Option<String> {
        let written = self.written(name)?.duration_since(SystemTime::UNIX_EPOCH);
        Some(format!(
            "W/\"{:x}\"",
            written.unwrap_or_default().as_nanos()
        ))
    }

    fn file(&self, name: &str) -> Option<PathBuf> {
        files::is_inside(name).then(|| self.path.join(name))
    }

    fn written(&self, name: &str) -> Option<SystemTime> {
        fs::metadata(self.file(name)?).ok()?.modified().ok()
    }
}
