//! A class that votes with its phones, while a scene waits at a question.
//!
//! The page on the projector plays the scene. It says what phones show ([`projector`]), and this process counts their
//! answers ([`room`]). Phones get a small page without a simulation ([`phones`]). They can only vote: the projector's
//! page is served to this machine alone.

mod address;
mod command;
mod compressed;
mod phones;
mod projector;
mod room;
mod screen;

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard};

use tokio::sync::watch;
use tokio::task::AbortHandle;

use crate::output::Output;

pub(crate) use address::{Listen, PHONES_PORT};
pub(crate) use command::{class, command};
pub(crate) use projector::{HEAD, routes};

use room::Room;

/// The class of this process. A clone is the same class.
#[derive(Clone, Debug)]
pub(crate) struct Class {
    room: Arc<Mutex<Room>>,
    /// Notifies of changes.
    changes: watch::Sender<()>,
    listen: Listen,
    /// The address of the phones, while they may connect.
    open: Arc<Mutex<Option<Open>>>,
}

#[derive(Debug)]
struct Open {
    port: u16,
    server: AbortHandle,
    /// Dropping it ends the connections of the phones, which the server has handed on.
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
    fn address(&self) -> Option<SocketAddr> {
        let port = lock(&self.open).as_ref().map(|open| open.port)?;
        // It changes with the network.
        Some(self.listen.address(port))
    }

    /// Lets phones connect. Returns their address.
    ///
    /// # Errors
    /// No port is free, or this machine has no such address.
    pub(crate) fn open(&self) -> anyhow::Result<SocketAddr> {
        if let Some(address) = self.address() {
            return Ok(address);
        }
        let listener = self.listen.bind()?;
        let port = listener.local_addr()?.port();
        let (end, ended) = watch::channel(());
        let server = tokio::spawn(phones::serve(self.clone(), listener, ended));
        *lock(&self.open) = Some(Open {
            port,
            server: server.abort_handle(),
            _end: end,
        });
        let address = self.listen.address(port);
        say(&format!(
            "Phones vote at http://{address}/ (everybody in this network can open it)"
        ));
        self.changes.send_replace(());
        Ok(address)
    }

    /// Ends the class, and forgets it.
    fn close(&self) {
        if let Some(open) = lock(&self.open).take() {
            open.server.abort();
            say("The class has ended. No phone can connect any more.");
        }
        self.change(|room| *room = Room::new());
    }

    fn read<T>(&self, read: impl FnOnce(&Room) -> T) -> T {
        read(&lock(&self.room))
    }

    /// Changes the room, and tells everybody.
    fn change<T>(&self, change: impl FnOnce(&mut Room) -> T) -> T {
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

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().expect("nothing panics while it has the lock")
}
