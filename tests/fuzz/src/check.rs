//! The properties of every input.

use std::cell::RefCell;

use glassraft_share::{LinkError, Scenario, Start, limits, link, scenario, session};

use crate::MEMORY;

/// The maximum memory that reading an input may need: 64 MiB.
pub const MAX_BYTES: usize = 64 * 1024 * 1024;

/// The maximum length of an error message, in bytes. Messages truncate what they quote.
const MAX_MESSAGE: usize = 8_000;

thread_local! {
    static INPUT: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Makes every panic print the current input.
pub fn panic_with_input() {
    let before = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        before(panic);
        INPUT.with_borrow(|input| eprintln!("the input was:\n{input:?}"));
    }));
}

/// Reads an input, and checks the result. Returns whether it was a recording, and the memory that
/// it needed, in bytes.
///
/// # Panics
/// A property is violated.
pub fn check(input: &str) -> (bool, usize) {
    INPUT.with_borrow_mut(|kept| {
        kept.clear();
        kept.push_str(input);
    });
    let before = MEMORY.current_usage();
    MEMORY.reset_peak_usage();
    let read = glassraft_share::read(input);
    let bytes = MEMORY.peak_usage().saturating_sub(before);
    assert!(bytes <= MAX_BYTES, "reading the input took {bytes} bytes");
    let recording = match read {
        Ok(recording) => recording,
        Err(error) => {
            let message = error.to_string();
            assert!(!message.is_empty(), "an error has an empty message");
            assert!(
                message.len() <= MAX_MESSAGE,
                "a message of {} bytes",
                message.len()
            );
            return (false, bytes);
        }
    };
    limits::check(&recording).expect("a recording that was read is within the limits");
    match link::encode(&recording) {
        Ok(link) => assert_eq!(
            link::decode(&link, Start::default()).as_ref(),
            Ok(&recording),
            "the recording changed in {link}"
        ),
        // A file can be larger than a link.
        Err(LinkError::TooLong { .. } | LinkError::TooBig) => {}
        Err(error) => panic!("the recording has no link: {error}"),
    }
    let written = Scenario {
        title: None,
        description: None,
        recording,
    };
    let mut file = String::new();
    scenario::write(&mut file, &written).expect("writing to a string cannot fail");
    if file.len() <= scenario::MAX_FILE_BYTES {
        assert_eq!(
            scenario::read(&file).as_ref(),
            Ok(&written),
            "the scenario changed in {file}"
        );
    }
    check_session(input);
    (true, bytes)
}

/// Reads the input as a session, which can have several branches.
fn check_session(input: &str) {
    let session = match glassraft_share::read_session(input) {
        Ok(session) => session,
        // The active branch is valid, but another one is not.
        Err(error) => {
            assert!(error.to_string().len() <= MAX_MESSAGE);
            return;
        }
    };
    session::check(&session).expect("a session that was read can be saved");
    let mut file = String::new();
    session::write(&mut file, &session).expect("writing to a string cannot fail");
    if file.len() <= scenario::MAX_FILE_BYTES {
        assert_eq!(
            session::read(&file).as_ref(),
            Ok(&session),
            "the session changed in {file}"
        );
    }
    session
        .branches
        .replay()
        .expect("a checked session can be replayed");
}
