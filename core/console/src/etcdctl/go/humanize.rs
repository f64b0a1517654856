//! Sizes as the `go-humanize` package prints them.

/// A size such as `25 kB` or `1.5 MB`.
pub(crate) fn bytes(bytes: i64) -> String {
    const UNITS: [&str; 7] = ["B", "kB", "MB", "GB", "TB", "PB", "EB"];
    let bytes = u64::try_from(bytes).unwrap_or_default();
    if bytes < 10 {
        return format!("{bytes} B");
    }
    let mut unit = 0;
    let mut divisor = 1_u64;
    while bytes / divisor >= 1_000 {
        divisor *= 1_000;
        unit += 1;
    }
    let name = UNITS[unit];
    let tenths = (u128::from(bytes) * 10 + u128::from(divisor) / 2) / u128::from(divisor);
    let whole = tenths / 10;
    let rest = tenths % 10;
    if whole < 10 {
        return format!("{whole}.{rest} {name}");
    }
    // Go rounds half to even.
    let rounds_up = rest > 5 || (rest == 5 && whole % 2 == 1);
    format!("{} {name}", whole + u128::from(rounds_up))
}

#[cfg(test)]
mod tests {
    use super::bytes;

    #[test]
    fn sizes_are_rounded_as_in_go() {
        assert_eq!(bytes(0), "0 B");
        assert_eq!(bytes(82), "82 B");
        assert_eq!(bytes(20_480), "20 kB");
        assert_eq!(bytes(24_576), "25 kB");
        assert_eq!(bytes(1_500), "1.5 kB");
        assert_eq!(bytes(2_147_483_648), "2.1 GB");
    }
}
