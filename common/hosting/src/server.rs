//! Enough of HTTP/1.1 to send files to a browser: one request for each connection, and a thread for each connection.

use std::io::{BufRead as _, BufReader, Error, Read as _, Result, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use crate::gzip;

/// The longest head of a request. Browsers send the cookies of every other program on this machine, too.
const MAX_HEAD_BYTES: u64 = 256 * 1024;

/// The most headers of a request.
const MAX_HEADERS: usize = 100;

/// The longest time that a client may keep a connection without sending anything.
const MAX_SILENCE: Duration = Duration::from_secs(60);

/// What a client asks for.
#[derive(Debug)]
pub struct Request {
    /// The path of the address, without its query.
    pub path: String,
    /// Whether the response may be compressed.
    pub accepts_gzip: bool,
}

/// What a client is sent.
#[derive(Debug)]
pub struct Response {
    status: &'static str,
    headers: Vec<(&'static str, &'static str)>,
    body: Arc<[u8]>,
}

impl Response {
    /// A file with its media type.
    pub fn file(media_type: &'static str, content: impl Into<Arc<[u8]>>) -> Self {
        Self {
            status: "200 OK",
            headers: vec![("Content-Type", media_type)],
            body: content.into(),
        }
    }

    /// Says that there is no such file.
    pub fn not_found() -> Self {
        Self::bare("404 Not Found")
    }

    /// Sends the client to another path.
    pub fn redirect(path: &'static str) -> Self {
        Self::bare("307 Temporary Redirect").with("Location", path)
    }

    /// Adds a header.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: &'static str) -> Self {
        self.headers.push((name, value));
        self
    }

    fn bare(status: &'static str) -> Self {
        let text = format!("{status}\n").into_bytes();
        Self {
            status,
            ..Self::file("text/plain", text)
        }
    }

    fn head(&self) -> String {
        let (status, length) = (self.status, self.body.len());
        let lines = self.headers.iter();
        let headers = String::from_iter(lines.map(|(name, value)| format!("{name}: {value}\r\n")));
        format!(
            "HTTP/1.1 {status}\r\n{headers}Content-Length: {length}\r\nConnection: close\r\n\r\n"
        )
    }
}

/// Answers requests in the background until it is stopped, or the process exits.
#[derive(Debug)]
pub struct Server {
    address: SocketAddr,
    stopped: Arc<AtomicBool>,
}

impl Server {
    /// Starts to answer the requests that reach the listener.
    pub fn start(
        listener: TcpListener,
        answer: impl Fn(&Request) -> Response + Send + Sync + 'static,
    ) -> Result<Self> {
        let server = Self {
            address: listener.local_addr()?,
            stopped: Arc::default(),
        };
        let (stopped, answer) = (Arc::clone(&server.stopped), Arc::new(answer));
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                if stopped.load(Ordering::Relaxed) {
                    return;
                }
                let answer = Arc::clone(&answer);
                // An error means that the client has left.
                thread::spawn(move || respond(&stream, &*answer).ok());
            }
        });
        Ok(server)
    }

    /// Where it listens.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Stops serving. Afterwards the system refuses connections, as if the host was down.
    pub fn stop(&self) {
        self.stopped.store(true, Ordering::Relaxed);
        // A connection wakes the thread, which then closes its listener.
        while TcpStream::connect(self.address).is_ok() {}
    }
}

fn respond(mut stream: &TcpStream, answer: &dyn Fn(&Request) -> Response) -> Result<()> {
    let head = read_head(stream)?;
    let mut headers = [httparse::EMPTY_HEADER; MAX_HEADERS];
    let mut parsed = httparse::Request::new(&mut headers);
    let is_complete = parsed.parse(&head).is_ok_and(|it| it.is_complete());
    let response = match parsed.method {
        _ if !is_complete => Response::bare("400 Bad Request"),
        Some("GET" | "HEAD") => answer(&request(&parsed)),
        _ => Response::bare("405 Method Not Allowed").with("Allow", "GET, HEAD"),
    };
    stream.write_all(response.head().as_bytes())?;
    if parsed.method != Some("HEAD") {
        stream.write_all(&response.body)?;
    }
    Ok(())
}

/// Reads up to the first empty line, or up to the limit.
fn read_head(stream: &TcpStream) -> Result<Vec<u8>> {
    stream.set_read_timeout(Some(MAX_SILENCE))?;
    let mut reader = BufReader::new(stream.take(MAX_HEAD_BYTES));
    let mut head = Vec::new();
    while reader.read_until(b'\n', &mut head)? > "\r\n".len() {}
    if head.is_empty() {
        return Err(Error::other("the client has sent nothing"));
    }
    Ok(head)
}

fn request(parsed: &httparse::Request<'_, '_>) -> Request {
    let target = parsed.path.unwrap_or_default();
    let accepts_gzip = parsed.headers.iter().any(|header| {
        header.name.eq_ignore_ascii_case("accept-encoding")
            && gzip::is_accepted(&String::from_utf8_lossy(header.value))
    });
    let (path, _query) = target.split_once('?').unwrap_or((target, ""));
    Request {
        path: path.to_owned(),
        accepts_gzip,
    }
}
