//! The command `clients`, which starts a workload.

use crate::notation;
use glassraft_base::Micros;
use glassraft_maelstrom::RECOVERY_US;
use glassraft_run::Run;
use glassraft_world::{
    Action, ConsistencyModel, DurationRange, Exercise, SystemKind, Topology, Workload,
};

use super::arguments::{Arguments, LabError};
use super::command::{LabCommand, LabResult};

/// `clients COUNT [PROPERTY …]`, such as `clients 3 keys 10 reads 50%`, or `clients off`.
pub(crate) fn clients(run: &Run, args: &mut Arguments<'_>) -> LabResult {
    let is_program = run.setup().system == SystemKind::Maelstrom;
    let mut workload = Workload {
        lin_kv: is_program,
        ..Workload::default()
    };
    if is_program && args.take("finish") {
        workload = finishing(run)?;
    } else if !args.take("off") {
        workload.clients = args.number("a number of clients, or off")?;
        while !args.is_empty() {
            if !(is_program && set_test(args, &mut workload)?) {
                set_workload(args, is_program, &mut workload)?;
            }
        }
    }
    args.end()?;
    Ok(LabCommand::act([Action::Workload { workload }]))
}

/// The clients that end the last test. They first give the programs time to tell each other everything.
fn finishing(run: &Run) -> Result<Workload, LabError> {
    let last = run.frame().last_test.as_deref().cloned();
    let mut workload = last.ok_or_else(|| {
        LabError::failed("there is no test to finish, because no clients have been started")
    })?;
    let has_reads = workload.exercise.is_some_and(Exercise::is_eventual);
    let us = if has_reads { RECOVERY_US } else { 1_000 };
    workload.think = DurationRange {
        min_us: us,
        max_us: us,
    };
    workload.maelstrom.is_final = true;
    Ok(workload)
}

/// Takes an option of a test of a student's program. Returns whether the next word was one.
fn set_test(args: &mut Arguments<'_>, workload: &mut Workload) -> Result<bool, LabError> {
    let options = &mut workload.maelstrom;
    if args.take("workload") {
        let expected = one_of(
            "a Maelstrom workload",
            ["lin-kv"]
                .into_iter()
                .chain(Exercise::ALL.map(Exercise::name)),
        );
        let find = |name: &str| {
            Exercise::by_name(name)
                .map(Some)
                .or((name == "lin-kv").then_some(None))
        };
        workload.exercise = args.parse(&expected, find)?;
        workload.lin_kv = workload.exercise.is_none();
    } else if args.take("topology") {
        let expected = one_of("a topology", Topology::ALL.map(Topology::name));
        options.topology = args.parse(&expected, Topology::by_name)?;
    } else if args.take("model") {
        let expected = one_of(
            "a consistency model",
            ConsistencyModel::ALL.map(ConsistencyModel::name),
        );
        options.model = args.parse(&expected, ConsistencyModel::by_name)?;
    } else if args.take("availability") {
        options.availability_ppm =
            args.parse("a percentage, such as 99.5%", notation::parse_ppm)?;
    } else if args.take("strict") {
        options.is_strict = true;
    } else {
        return Ok(false);
    }
    Ok(true)
}

fn one_of(what: &str, names: impl IntoIterator<Item = &'static str>) -> String {
    format!("{what} (one of {})", Vec::from_iter(names).join(", "))
}

fn set_workload(
    args: &mut Arguments<'_>,
    is_program: bool,
    workload: &mut Workload,
) -> Result<(), LabError> {
    const PERCENT: &str = "a whole percentage, such as 50%";
    let expected = if is_program {
        "a client option (workload, keys, reads, think, rate, timeout, topology, model, availability or strict)"
    } else {
        "a client option (keys, reads, serializable, think, rate or timeout)"
    };
    match args.word(expected)? {
        "keys" => workload.keys = args.number("a number of keys")?,
        "reads" => workload.read_percent = args.parse(PERCENT, notation::parse_percent)?,
        "serializable" => {
            workload.serializable_percent = args.parse(PERCENT, notation::parse_percent)?;
        }
        "think" => workload.think = args.time_range()?,
        "rate" => {
            let rate = "a total request rate, such as 10/s (at most 1000/s per client)";
            let clients = workload.clients;
            let us = args.parse(rate, |word| think_time_us(clients, word))?;
            workload.think = DurationRange {
                min_us: us,
                max_us: us,
            };
        }
        "timeout" => workload.timeout_us = args.time_us()?,
        other => return Err(LabError::invalid(other, expected)),
    }
    Ok(())
}

/// The think time of each client for a rate of all clients together, such as `10/s`. The actual
/// rate is lower, because each client also waits for its responses.
fn think_time_us(clients: u32, rate: &str) -> Option<Micros> {
    let per_second: u64 = rate.strip_suffix("/s")?.parse().ok()?;
    let us = (u64::from(clients) * 1_000_000).checked_div(per_second)?;
    (1_000..=3_600_000_000).contains(&us).then_some(us)
}
