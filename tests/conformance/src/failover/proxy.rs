//! A TCP proxy on the loopback interface that can hold traffic back, as a partition does.

use std::io::{self, Read as _, Write as _};
use std::net::{Ipv4Addr, Shutdown, TcpListener, TcpStream};
use std::sync::{Arc, Condvar, Mutex};
use std::thread;

/// Lets traffic pass while it is open.
#[derive(Default)]
pub(super) struct Gate {
    is_closed: Mutex<bool>,
    changed: Condvar,
}

impl Gate {
    pub(super) fn set_closed(&self, is_closed: bool) {
        *self.is_closed.lock().expect("no holder panics") = is_closed;
        self.changed.notify_all();
    }

    fn pass(&self) {
        let guard = self.is_closed.lock().expect("no holder panics");
        drop(self.changed.wait_while(guard, |is_closed| *is_closed));
    }
}

/// Forwards connections to a port until the process ends, and returns the proxy's own port. Only the connections whose first bytes
/// contain `marker` go through the gate.
pub(super) fn start(target: u16, gate: &Arc<Gate>, marker: &str) -> io::Result<u16> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
    let port = listener.local_addr()?.port();
    let gate = Arc::clone(gate);
    let marker = marker.to_owned();
    thread::spawn(move || {
        thread::scope(|scope| {
            for client in listener.incoming().flatten() {
                let gate = &gate;
                let marker = &marker;
                scope.spawn(move || forward(&client, target, gate, marker));
            }
        });
    });
    Ok(port)
}

fn forward(client: &TcpStream, target: u16, gate: &Gate, marker: &str) -> io::Result<()> {
    let mut first = [0; 4_096];
    let count = client.peek(&mut first)?;
    let is_gated = String::from_utf8_lossy(&first[..count]).contains(marker);
    let gate = is_gated.then_some(gate);
    let server = TcpStream::connect((Ipv4Addr::LOCALHOST, target))?;
    thread::scope(|scope| {
        scope.spawn(|| copy(client, &server, gate));
        copy(&server, client, gate)
    })
}

fn copy(mut from: &TcpStream, mut to: &TcpStream, gate: Option<&Gate>) -> io::Result<()> {
    to.set_nodelay(true)?;
    let mut buffer = [0; 4_096];
    while let Ok(count @ 1..) = from.read(&mut buffer) {
        if let Some(gate) = gate {
            gate.pass();
        }
        to.write_all(&buffer[..count])?;
    }
    to.shutdown(Shutdown::Both)
}
