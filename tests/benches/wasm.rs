//! The benchmarks in wasm, in a browser, for `cargo xtask bench`.
#![cfg(target_arch = "wasm32")]

use glassraft_tests::benchmarks::{catalog, report};
use js_sys::Promise;
use wasm_bindgen_futures::JsFuture;
use wasm_bindgen_test::{console_log, wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

/// Ticks of 100 ms, for all nodes of a cluster together.
const TICKS: u64 = 30_000;

fn performance() -> web_sys::Performance {
    web_sys::window()
        .and_then(|window| window.performance())
        .expect("a browser has a clock")
}

/// One test for all benchmarks, so that the order is fixed. The catalogs come last: a million keys
/// fragment the memory, which would slow down the runs. The test yields after each benchmark,
/// because the WebDriver stops a page that does not respond for 30 s.
#[wasm_bindgen_test]
async fn benchmarks() {
    let performance = performance();
    let clock = || performance.now();
    let worlds = report(TICKS, &clock);
    for text in worlds.chain(catalog::report(&clock)) {
        console_log!("{text}");
        yield_to_browser().await;
    }
}

async fn yield_to_browser() {
    let window = web_sys::window().expect("a browser has a window");
    let timeout = Promise::new(&mut |resolve, _| {
        let timer = window.set_timeout_with_callback(&resolve);
        timer.expect("the browser has timers");
    });
    let fired = JsFuture::from(timeout).await;
    fired.expect("nothing rejects it");
}
