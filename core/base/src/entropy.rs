//! The source of entropy in wasm: constant zeros.
//!
//! The raft crate draws election timeouts with `rand::thread_rng`, and `glassraft_etcd::member`
//! replaces each of them by a deterministic one. So the entropy has no effect, and a constant
//! avoids an import of the browser's random numbers into the wasm module. Native builds use the
//! operating system's entropy; the golden trace proves that the result is the same.

fn fill_with_zeros(buffer: &mut [u8]) -> Result<(), getrandom::Error> {
    buffer.fill(0);
    Ok(())
}

getrandom::register_custom_getrandom!(fill_with_zeros);
