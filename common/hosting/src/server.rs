//! Enough of HTTP/1.1 to send files to a browser: one request for each connection, and a thread for each connection.

use std::io::{BufRead as _, BufReader, Error, Read as _, Result};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use crate::request::Request;
use crate::response::Response;

/// The longest head of a request. Browsers send the cookies of every other program on this machine, too.
const MAX_HEAD_BYTES: u64 = 256 * 1024;

/// The most headers of a request.
const MAX_HEADERS: usize = 100;

/// The longest time that a client may keep a connection without sending anything.
const MAX_SILENCE: Duration = Duration::from_secs(60);

/// Answers requests in the background until it is stopped or dropped.
#[must_use]
#[derive(Debug)]
pub struct Server {
    address: SocketAddr,
    stopped: Arc<AtomicBool>,
    /// The thread that owns the listener, until it is stopped.
    accepting: Mutex<Option<JoinHandle<()>>>,
}

impl Server {
    /// Starts to answer the requests that reach the listener.
    pub fn start(
        listener: TcpListener,
        answer: impl Fn(&Request) -> Response + Send + Sync + 'static,
    ) -> Result<Self> {
        let address = listener.local_addr()?;
        let stopped = Arc::new(AtomicBool::new(false));
        let should_stop = Arc::clone(&stopped);
        let answer = Arc::new(answer);
        let accepting = thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                if should_stop.load(Ordering::Relaxed) {
                    return;
                }
                let answer = Arc::clone(&answer);
                // An error means that the client has left.
                thread::spawn(move || respond(&stream, &*answer).ok());
            }
        });
        Ok(Self {
            address,
            stopped,
            accepting: Mutex::new(Some(accepting)),
        })
    }

    /// The address at which the server listens.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Stops serving. Afterwards the system refuses connections, as if the host was down.
    pub fn stop(&self) {
        let Some(accepting) = self
            .accepting
            .lock()
            .expect("nothing panics with it")
            .take()
        else {
            return;
        };
        self.stopped.store(true, Ordering::Relaxed);
        // A connection wakes the thread, which then closes its listener.
        if TcpStream::connect(self.address).is_ok() {
            let _reported_already = accepting.join();
        }
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.stop();
    }
}

fn respond(stream: &TcpStream, answer: &dyn Fn(&Request) -> Response) -> Result<()> {
    let head = read_head(stream)?;
    let mut headers = [httparse::EMPTY_HEADER; MAX_HEADERS];
    let mut parsed = httparse::Request::new(&mut headers);
    let is_complete = parsed.parse(&head).is_ok_and(|it| it.is_complete());
    let response = if is_complete {
        Request::read(&parsed).map_or_else(|refusal| refusal, |request| answer(&request))
    } else {
        Response::bare("400 Bad Request")
    };
    response.write_head(stream)?;
    if parsed.method != Some("HEAD") {
        response.write_body(stream)?;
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_dropped_server_closes_its_listener() {
        let listener = crate::local::listen(Some(0)).unwrap();
        let server = Server::start(listener, |_| Response::not_found()).unwrap();
        let address = server.address();
        assert!(TcpStream::connect(address).is_ok());
        drop(server);
        assert!(TcpStream::connect(address).is_err());
    }
}
