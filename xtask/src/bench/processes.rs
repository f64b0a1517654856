//! The processor time of the browser as a whole, which includes its compositor and its rasteriser.

use std::collections::BTreeMap;
use std::fs;

/// The unit of the times in `/proc`, which Linux keeps the same for all programs.
const TICKS_PER_SECOND: f64 = 100.0;

struct Process {
    parent: u32,
    ticks: f64,
}

/// The seconds that the running descendants of this program have used, which are the browser and its driver. `None` except on Linux.
pub(super) fn browser_seconds() -> Option<f64> {
    let ids = fs::read_dir("/proc")
        .ok()?
        .flatten()
        .filter_map(|entry| entry.file_name().to_str()?.parse().ok());
    let all = BTreeMap::from_iter(ids.filter_map(|id| Some((id, read(id)?))));
    let is_ours = |process: &&Process| {
        let mut ancestors =
            std::iter::successors(Some(process.parent), |id| Some(all.get(id)?.parent));
        ancestors.any(|id| id == std::process::id())
    };
    let ticks: f64 = all
        .values()
        .filter(is_ours)
        .map(|process| process.ticks)
        .sum();
    Some(ticks / TICKS_PER_SECOND)
}

/// Reads the fields `ppid`, `utime` and `stime` of proc_pid_stat(5).
fn read(id: u32) -> Option<Process> {
    let stat = fs::read_to_string(format!("/proc/{id}/stat")).ok()?;
    // The name of the program, which comes before the other fields, may contain spaces.
    let fields = Vec::from_iter(stat.rsplit_once(") ")?.1.split(' '));
    let ticks = |place: usize| fields.get(place)?.parse::<f64>().ok();
    Some(Process {
        parent: fields.get(1)?.parse().ok()?,
        ticks: ticks(11)? + ticks(12)?,
    })
}
