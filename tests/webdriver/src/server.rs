//! A minimal static file server for the built page.

use anyhow::{Context, Result};
use flate2::{Compression, write::GzEncoder};
use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

/// Files that are sent with gzip, and what is sent for each.
type Compressed = BTreeMap<PathBuf, Vec<u8>>;

/// Serves a folder below a sub-path of `127.0.0.1` until it is stopped, or the process exits.
pub struct Server {
    url: String,
    address: SocketAddr,
    stopped: Arc<AtomicBool>,
}

impl Server {
    /// Starts serving `folder` at `mount`, which starts and ends with a slash, on a free port.
    pub fn start(folder: &Path, mount: &str) -> Result<Self> {
        Self::start_at((Ipv4Addr::LOCALHOST, 0).into(), folder, mount)
    }

    /// The same, at this address.
    pub fn start_at(at: SocketAddr, folder: &Path, mount: &str) -> Result<Self> {
        Self::listen(at, folder, mount, Arc::default())
    }

    /// Like [`Self::start`], but compresses the app's files as most web hosts do. It does so in advance, so that no
    /// response is delayed.
    pub fn start_with_gzip(folder: &Path, mount: &str) -> Result<Self> {
        let mut compressed = Compressed::new();
        for entry in fs::read_dir(folder.canonicalize()?)? {
            let file = entry?.path();
            if file.is_file() {
                let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
                encoder.write_all(&fs::read(&file)?)?;
                compressed.insert(file, encoder.finish()?);
            }
        }
        Self::listen(
            (Ipv4Addr::LOCALHOST, 0).into(),
            folder,
            mount,
            compressed.into(),
        )
    }

    fn listen(
        at: SocketAddr,
        folder: &Path,
        mount: &str,
        compressed: Arc<Compressed>,
    ) -> Result<Self> {
        assert!(mount.starts_with('/') && mount.ends_with('/'));
        let folder = folder
            .canonicalize()
            .with_context(|| format!("nothing to serve in {}", folder.display()))?;
        let listener = TcpListener::bind(at)?;
        let address = listener.local_addr()?;
        let url = format!("http://{address}{mount}");
        let mount = mount.to_owned();
        let stopped = Arc::new(AtomicBool::new(false));
        let is_stopped = Arc::clone(&stopped);
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                if is_stopped.load(Ordering::Relaxed) {
                    return;
                }
                let (folder, mount) = (folder.clone(), mount.clone());
                let compressed = Arc::clone(&compressed);
                // An error means that the browser closed the connection.
                thread::spawn(move || respond(stream, &folder, &mount, &compressed).ok());
            }
        });
        Ok(Self {
            url,
            address,
            stopped,
        })
    }

    /// Stops serving. Afterwards the system refuses connections, as if the host was down.
    pub fn stop(&self) {
        self.stopped.store(true, Ordering::Relaxed);
        // A connection wakes the thread, which then closes its listener.
        while TcpStream::connect(self.address).is_ok() {}
    }

    /// The URL of the folder, with a slash at the end.
    pub fn url(&self) -> &str {
        &self.url
    }
}

fn respond(
    mut stream: TcpStream,
    folder: &Path,
    mount: &str,
    compressed: &Compressed,
) -> Result<()> {
    let mut request = BufReader::new(stream.try_clone()?);
    let mut first = String::new();
    request.read_line(&mut first)?;
    let mut header = String::new();
    while request.read_line(&mut header)? > 2 {
        header.clear();
    }
    let target = first.split(' ').nth(1).unwrap_or_default();
    let file = locate(target, folder, mount);
    let packed = file.as_ref().and_then(|path| compressed.get(path));
    let encoding = packed.map_or("", |_| "Content-Encoding: gzip\r\n");
    let (status, kind, body) =
        match file.and_then(|file| Some((media_type(&file), fs::read(file).ok()?))) {
            Some((kind, body)) => ("200 OK", kind, packed.cloned().unwrap_or(body)),
            None => ("404 Not Found", "text/plain", b"not found".to_vec()),
        };
    write!(
        stream,
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {}\r\n\
         {encoding}Cache-Control: no-store\r\nConnection: close\r\n\r\n",
        body.len()
    )?;
    stream.write_all(&body)?;
    Ok(())
}

/// The file for a request, if it is below the mount and inside the folder.
fn locate(target: &str, folder: &Path, mount: &str) -> Option<PathBuf> {
    let path = target.split(['?', '#']).next()?;
    let inside = Path::new(path.strip_prefix(mount)?);
    let plain = |part| matches!(part, Component::Normal(_));
    if !inside.components().all(plain) {
        return None;
    }
    let file = folder.join(inside);
    Some(if file.is_dir() {
        file.join("index.html")
    } else {
        file
    })
}

fn media_type(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("wasm") => "application/wasm",
        Some("json" | "webmanifest") => "application/json",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("ico") => "image/x-icon",
        Some("woff2") => "font/woff2",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stopped_server_refuses_connections() {
        let server = Server::start(Path::new("src"), "/").unwrap();
        assert!(TcpStream::connect(server.address).is_ok());
        server.stop();
        assert!(TcpStream::connect(server.address).is_err());
    }

    #[test]
    fn only_files_below_the_mount_are_found() {
        let found = |target| locate(target, Path::new("dist"), "/a/b/");
        assert_eq!(found("/a/b/x.js?v=1"), Some(PathBuf::from("dist/x.js")));
        assert_eq!(found("/x.js"), None);
        assert_eq!(found("/a/b/../Cargo.toml"), None);
        assert_eq!(found("/a/b//etc/hosts"), None);
    }

    #[test]
    fn wasm_has_the_media_type_for_streaming_compilation() {
        assert_eq!(media_type(Path::new("a.wasm")), "application/wasm");
    }
}
