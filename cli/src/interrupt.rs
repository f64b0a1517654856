//! The request that this process ends: Ctrl-C, a closed terminal, or `kill`. If asked for, also the end of its input.

use std::io;
#[cfg(unix)]
use std::io::IsTerminal as _;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

use tokio::sync::Semaphore;

/// The exit status of a process that was interrupted, as shells report it.
pub(crate) const INTERRUPTED: u8 = 130;

/// Closed when standard input has ended, if [`end_with_input`] was called. It never has a permit.
static INPUT: Semaphore = Semaphore::const_new(0);

/// Treats the end of standard input as a request to exit, too. If standard input is a pipe, it ends with the process that has
/// started this one, however that ends.
pub(crate) fn end_with_input() {
    thread::spawn(|| {
        // A read error also counts as the end of the input.
        let _error = io::copy(&mut io::stdin(), &mut io::sink());
        INPUT.close();
    });
}

/// Waits until this process is asked to end.
///
/// # Errors
/// The signal handler cannot be installed.
pub(crate) async fn interrupted() -> io::Result<()> {
    tokio::select! {
        signalled = signalled() => signalled,
        _ = INPUT.acquire() => Ok(()),
    }
}

#[cfg(unix)]
async fn signalled() -> io::Result<()> {
    use tokio::signal::unix::{SignalKind, signal};
    let mut terminate = signal(SignalKind::terminate())?;
    let mut hang_up = if outlives_terminal() {
        None
    } else {
        Some(signal(SignalKind::hangup())?)
    };
    let hung_up = async {
        match &mut hang_up {
            Some(hang_up) => drop(hang_up.recv().await),
            None => std::future::pending().await,
        }
    };
    tokio::select! {
        interrupted = tokio::signal::ctrl_c() => interrupted,
        _ = terminate.recv() => Ok(()),
        () = hung_up => Ok(()),
    }
}

/// Whether `nohup' has started this process, so that SIGHUP is ignored. Only Linux reports that. Elsewhere, the sign
/// is that standard input is no terminal.
#[cfg(unix)]
fn outlives_terminal() -> bool {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let mut lines = status.lines();
    let ignored = lines.find_map(|line| line.strip_prefix("SigIgn:"));
    match ignored.and_then(|bits| u64::from_str_radix(bits.trim(), 16).ok()) {
        // SIGHUP is the signal 1.
        Some(bits) => bits & 1 != 0,
        None => !io::stdin().is_terminal(),
    }
}

#[cfg(not(unix))]
async fn signalled() -> io::Result<()> {
    tokio::signal::ctrl_c().await
}

/// A flag that becomes true once this process is asked to end, for work that has to clean up.
///
/// # Errors
/// The signal handler cannot be installed.
pub(crate) fn flag() -> io::Result<Arc<AtomicBool>> {
    let flag = Arc::new(AtomicBool::new(false));
    let set = Arc::clone(&flag);
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_io()
        .build()?;
    thread::spawn(move || {
        if runtime.block_on(interrupted()).is_ok() {
            set.store(true, Ordering::Relaxed);
        }
    });
    Ok(flag)
}
