//! The memory of a long run. The test has a binary of its own, because it measures all allocations
//! of the process.
#![cfg(not(target_arch = "wasm32"))]

use glassraft_run::Run;
use glassraft_tests::{CLIENT_TIMEOUT_US, n, put};
use glassraft_world::{Action, Setup};
use peak_alloc::PeakAlloc;

#[global_allocator]
static ALLOCATOR: PeakAlloc = PeakAlloc;

/// This includes the record, the key frames for seeking, the catalogs and the logs. All puts have
/// different values.
#[test]
fn a_run_of_100_000_events_fits_into_64_mib() {
    let before = ALLOCATOR.current_usage();
    let mut run = Run::new(Setup::default(), 1).expect("the setup is valid");
    while run.frame().leader().is_none() {
        run.step();
    }
    for number in 0_u64.. {
        if run.trace().len() >= 100_000 {
            break;
        }
        let key = number.wrapping_mul(7_919) % 10_000;
        let action = Action::Request {
            node: n(1),
            request: put(&format!("/key/{key}"), &format!("{number:0256}")),
            timeout_us: CLIENT_TIMEOUT_US,
        };
        run.act(action).expect("no node crashes");
        run.advance(run.now() + 50_000);
    }
    for target in (0..100_000).step_by(1_000) {
        let frame = run.frame_after(target).expect("the record is complete");
        assert_eq!(frame.events, target);
    }
    let peak_mib = (ALLOCATOR.peak_usage() - before) >> 20;
    assert!(peak_mib < 64, "{peak_mib} MiB");
    assert!(peak_mib > 8, "{peak_mib} MiB is too little for the run");
}
