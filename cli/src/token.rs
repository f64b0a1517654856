//! Random secrets: the tokens in addresses, and the seeds of exams.

use anyhow::Context as _;

/// 128 random bits, as hexadecimal digits.
///
/// # Errors
/// The system has no random numbers.
pub(crate) fn random_token() -> anyhow::Result<String> {
    let bytes: [u8; 16] = random_bytes()?;
    Ok(bytes.iter().map(|byte| format!("{byte:02x}")).collect())
}

/// A seed that students cannot guess, and that a teacher can still copy by hand.
///
/// # Errors
/// The system has no random numbers.
pub(crate) fn random_seed() -> anyhow::Result<u64> {
    Ok(u64::from_le_bytes(random_bytes()?) % 1_000_000_000_000)
}

/// Bytes from the operating system's generator.
///
/// # Errors
/// The system has no random numbers.
pub(crate) fn random_bytes<const N: usize>() -> anyhow::Result<[u8; N]> {
    let mut bytes = [0; N];
    getrandom::getrandom(&mut bytes)
        .context("cannot get random numbers from the operating system")?;
    Ok(bytes)
}
