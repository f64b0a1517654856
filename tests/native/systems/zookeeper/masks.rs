//! Values that differ between two runs of the same servers.

/// Replaces what differs from run to run:
/// - dates, as the simulated run begins in 1970;
/// - the lower digits of session identifiers, which come from the clock. The first digit is the server;
/// - durations in ms;
/// - the counts of packets and latencies in four-letter words: a recorder's other connections count, too.
pub(crate) fn mask(line: &str) -> String {
    for name in ["ctime = ", "mtime = "] {
        if line.starts_with(name) {
            return format!("{name}…");
        }
    }
    for name in ["Latency min/avg/max: ", "Received: ", "Sent: "] {
        if line.starts_with(name) {
            return format!("{name}…");
        }
    }
    if line.starts_with("zk_") && line.contains("uptime") {
        return line.split('\t').next().unwrap_or_default().to_owned();
    }
    let words = line.split(' ').map(|word| {
        let digits = word.strip_prefix("0x").unwrap_or_default();
        let duration = word.strip_suffix("ms.").unwrap_or_default();
        if digits.trim_end_matches(',').len() == 15 {
            format!("0x{}…", &digits[..1])
        } else if duration.parse::<u64>().is_ok() {
            "…ms.".to_owned()
        } else {
            word.to_owned()
        }
    });
    let masked = words.collect::<Vec<_>>().join(" ");
    match masked.split_once("ELECTION TOOK - ") {
        Some((before, _)) => format!("{before}ELECTION TOOK"),
        None => masked,
    }
}
