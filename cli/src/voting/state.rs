//! The class that the projector and the phones share.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard};

use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::task::AbortHandle;

use crate::output::Output;

use super::address::Listen;
use super::room::Room;

/// The class of this process. A clone is the same class.
#[derive(Clone, Debug)]
pub(crate) struct Class {
    room: Arc<Mutex<Room>>,
    /// Notifies of changes.
    pub(super) changes: watch::Sender<()>,
    listen: Listen,
    /// The address of the phones, while they may connect.
    open: Arc<Mutex<Option<Open>>>,
}

#[derive(Debug)]
struct Open {
    port: u16,
    server: AbortHandle,
    /// A guard whose drop ends the connections of the phones, which the server has handed on.
    _end: watch::Sender<()>,
}

impl Class {
    pub(crate) fn new(listen: Listen) -> Self {
        Self {
            room: Arc::new(Mutex::new(Room::new())),
            changes: watch::Sender::new(()),
            listen,
            open: Arc::default(),
        }
    }

    /// The address at which phones can connect, if they may.
    pub(super) fn address(&self) -> Option<SocketAddr> {
        let port = lock(&self.open).as_ref().map(|open| open.port)?;
        // The IP address changes with the network.
        Some(self.listen.address(port))
    }

    /// Lets phones connect, unless they can already. Returns their address. `serve` starts their server, with a
    /// receiver that fails when the class has ended.
    ///
    /// # Errors
    /// No port is free, or this machine has no such address.
    pub(super) fn open(
        &self,
        serve: impl FnOnce(TcpListener, watch::Receiver<()>) -> AbortHandle,
    ) -> anyhow::Result<SocketAddr> {
        if let Some(address) = self.address() {
            return Ok(address);
        }
        let listener = self.listen.bind()?;
        let port = listener.local_addr()?.port();
        let (end, ended) = watch::channel(());
        let server = serve(listener, ended);
        *lock(&self.open) = Some(Open {
            port,
            server,
            _end: end,
        });
        let address = self.listen.address(port);
        say(&format!(
            "Phones vote at http://{address}/ (anyone on this network can open it)"
        ));
        self.changes.send_replace(());
        Ok(address)
    }

    /// Ends the class, and forgets it.
    pub(super) fn close(&self) {
        if let Some(open) = lock(&self.open).take() {
            open.server.abort();
            say("The class has ended, so phones can no longer connect.");
        }
        self.change(|room| *room = Room::new());
    }

    pub(super) fn read<T>(&self, read: impl FnOnce(&Room) -> T) -> T {
        read(&lock(&self.room))
    }

    /// Changes the room, and tells everybody.
    pub(super) fn change<T>(&self, change: impl FnOnce(&mut Room) -> T) -> T {
        let result = change(&mut lock(&self.room));
        self.changes.send_replace(());
        result
    }
}

/// Prints a line. A closed output does not end the class.
fn say(text: &str) {
    let mut output = Output::new();
    writeln!(output, "{text}");
    let _closed = output.flush();
}

pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().expect("nothing panics while it has the lock")
}
