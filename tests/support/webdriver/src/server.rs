//! A stand-in for a static web host, with the built page below a sub-path.

use anyhow::{Context, Result};
use glassraft_hosting::files::{media_type, name_in};
use glassraft_hosting::{Folder, Request, Response, gzip, local};
use std::collections::BTreeMap;
use std::path::Path;

/// Serves a folder below a sub-path of `127.0.0.1` until it is stopped or dropped. Browsers keep none of its
/// files, so a stopped server is an outage.
pub struct Server {
    url: String,
    server: glassraft_hosting::Server,
}

impl Server {
    /// Starts serving `folder` at `mount`, which starts and ends with a slash, on a free port.
    pub fn start(folder: &Path, mount: &'static str) -> Result<Self> {
        Self::listen(open(folder)?, mount, BTreeMap::new())
    }

    /// Like [`Self::start`], but compresses the app's files as most web hosts do. It does so in advance, so that no
    /// response is delayed.
    pub fn start_with_gzip(folder: &Path, mount: &'static str) -> Result<Self> {
        let files = open(folder)?;
        let mut compressed = BTreeMap::new();
        for entry in folder.read_dir()? {
            let name = entry?.file_name().to_string_lossy().into_owned();
            compressed.extend(files.read(&name).map(|it| (name, gzip::compress(&it))));
        }
        Self::listen(files, mount, compressed)
    }

    fn listen(
        files: Folder,
        mount: &'static str,
        compressed: BTreeMap<String, Vec<u8>>,
    ) -> Result<Self> {
        assert!(mount.starts_with('/') && mount.ends_with('/'));
        let find = move |request: &Request| {
            let name = name_in(&format!("/{}", request.path.strip_prefix(mount)?));
            if request.accepts_gzip
                && let Some(content) = compressed.get(&name)
            {
                let file = Response::file(media_type(&name), content.as_slice());
                return Some(file.with("Content-Encoding", "gzip"));
            }
            Some(Response::file(media_type(&name), files.read(&name)?))
        };
        let server = glassraft_hosting::Server::start(local::listen(Some(0))?, move |request| {
            let response = find(request).unwrap_or_else(Response::not_found);
            response.with("Cache-Control", "no-store")
        })?;
        let url = format!("http://{}{mount}", server.address());
        Ok(Self { url, server })
    }

    pub(crate) fn use_host(&mut self, name: &str) {
        self.url = self.url.replace("127.0.0.1", name);
    }

    /// Stops serving. Afterwards the system refuses connections, as if the host was down.
    pub fn stop(&self) {
        self.server.stop();
    }

    /// The URL of the folder, with a slash at the end.
    pub fn url(&self) -> &str {
        &self.url
    }
}

fn open(folder: &Path) -> Result<Folder> {
    let path = folder.canonicalize();
    let found = path.with_context(|| format!("nothing to serve in {}", folder.display()))?;
    Ok(Folder::new(found))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_files_below_the_mount_are_found_until_the_server_stops() {
        let server = Server::start(Path::new("src"), "/a/b/").unwrap();
        let origin = server.url().strip_suffix("/a/b/").unwrap();
        let agent = crate::session::agent();
        let status = |path| {
            Some(
                agent
                    .get(format!("{origin}{path}"))
                    .call()
                    .ok()?
                    .status()
                    .as_u16(),
            )
        };
        assert_eq!(status("/a/b/lib.rs?v=1"), Some(200));
        for outside in ["/lib.rs", "/a/b/../Cargo.toml", "/a/b//etc/hosts"] {
            assert_eq!(status(outside), Some(404), "{outside}");
        }
        server.stop();
        assert_eq!(status("/a/b/lib.rs"), None);
    }
}
