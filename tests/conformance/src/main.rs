//! Runs random programs on a real etcd and on the simulated cluster, and compares every response.
//!
//! Both servers run many programs. Each program starts by deleting all keys and leases. If the
//! responses differ, the program is reduced to a minimal one on new servers, and printed.
//!
//! Some programs use auth (`users.rs`), and some wait until leases expire (`ending.rs`). The latter
//! need real seconds, so they run in parallel on their own servers.
//!
//! The simulated cluster runs in this process, or behind gRPC as a process of `glassraft live`.
//!
//! `--record` makes the recordings of the other tests anew instead, `--record=gateway` and `--record=etcdctl` a part of
//! them.
//!
//! `--client PROGRAM` runs a program that uses a client library (`clients.rs`), and `--faults` compares `etcdctl` during faults.
//! `--failover` compares clients with several endpoints when the first one fails.

mod clients;
mod ending;
mod etcd;
mod failover;
mod faults;
mod here;
mod lines;
mod live;
mod minimize;
mod pair;
mod program;
mod record;
mod simulated;
mod users;

use std::ffi::OsString;
use std::panic::resume_unwind;
use std::process::ExitCode;
use std::thread;
use std::time::Instant;

use anyhow::Result;
use glassraft_tests::recordings::Random;
use lexopt::{Arg, Parser, ValueExt};

use here::Transport;
use minimize::{ProgramRunner, minimize};
use pair::{Difference, Pair};
use program::{Kind, Step, program};

/// The number of programs after which both servers are replaced, to limit their histories.
const PROGRAMS_PER_SERVER: usize = 50;

/// The command-line options.
struct Options {
    programs: u64,
    requests: usize,
    seed: u64,
    transport: Transport,
    /// The number of `etcdctl` lines to compare instead of programs.
    lines: Option<u64>,
    /// Whether to count the equal lines instead of stopping at the first difference.
    count: bool,
    /// Whether to compare the commands of `etcdctl` during faults instead.
    faults: bool,
    /// Whether to compare clients whose first endpoint fails instead.
    failover: bool,
    /// If set, only renew the recordings of this part, or all of them if the name is empty.
    record: Option<String>,
    /// The command of a program that uses a client library. It runs instead.
    client: Vec<OsString>,
}

fn main() -> Result<ExitCode> {
    let options = parse(Parser::from_env())?;
    if let Some(part) = options.record {
        return record::record(&part);
    }
    if options.failover {
        return failover::compare();
    }
    if options.faults {
        return faults::compare();
    }
    if !options.client.is_empty() {
        return clients::compare(&options.client);
    }
    if let Some(lines) = options.lines {
        return if options.count {
            lines::count(lines, options.seed)
        } else {
            lines::compare(lines, options.seed)
        };
    }
    let since = Instant::now();
    let numbers = |waits: bool| -> Vec<u64> {
        let all = 0..options.programs;
        all.filter(|number| (Kind::of(*number) == Kind::ExpiringLeases) == waits)
            .collect()
    };
    let quick = numbers(false);
    let slow = numbers(true);
    let failures = thread::scope(|scope| {
        let slow = scope.spawn(|| run(&options, &slow));
        let quick = run(&options, &quick);
        [quick, slow.join().unwrap_or_else(|why| resume_unwind(why))]
    });
    for failure in failures {
        if let Some(failure) = failure? {
            println!(
                "seed {}, program {}: {}",
                options.seed, failure.number, failure.difference.text
            );
            print_minimal_program(&options, &failure)?;
            return Ok(ExitCode::FAILURE);
        }
    }
    let kinds = [Kind::Users, Kind::ExpiringLeases].map(|kind| {
        let all = 0..options.programs;
        all.filter(|number| Kind::of(*number) == kind).count()
    });
    println!(
        "{} programs of {} requests from seed {}, {} of them with users and {} with leases that \
         expire: no difference ({:.1} s)",
        options.programs,
        options.requests,
        options.seed,
        kinds[0],
        kinds[1],
        since.elapsed().as_secs_f32()
    );
    Ok(ExitCode::SUCCESS)
}

/// A program with different responses.
struct Failure {
    number: u64,
    difference: Difference,
    /// The programs that ran on the same servers before.
    before: Vec<u64>,
}

/// Runs the programs with these numbers until one has different responses.
fn run(options: &Options, numbers: &[u64]) -> Result<Option<Failure>> {
    let mut pair = None;
    let mut before = Vec::new();
    for &number in numbers {
        if before.len() >= PROGRAMS_PER_SERVER {
            pair = None;
        }
        let steps = nth_program(options, number);
        if let Some(difference) =
            Pair::run_on(&mut pair, options.transport, &steps, || before.clear())?
        {
            return Ok(Some(Failure {
                number,
                difference,
                before,
            }));
        }
        before.push(number);
    }
    Ok(None)
}

fn parse(mut args: Parser) -> Result<Options> {
    let mut options = Options {
        programs: 200,
        requests: 60,
        seed: 1,
        transport: Transport::Direct,
        lines: None,
        count: false,
        faults: false,
        failover: false,
        record: None,
        client: Vec::new(),
    };
    while let Some(arg) = args.next()? {
        match arg {
            Arg::Long("programs") => options.programs = args.value()?.parse()?,
            Arg::Long("requests") => options.requests = args.value()?.parse()?,
            Arg::Long("grpc") => options.transport = Transport::Grpc,
            Arg::Long("faults") => options.faults = true,
            Arg::Long("failover") => options.failover = true,
            Arg::Long("count") => options.count = true,
            Arg::Long("lines") => options.lines = Some(args.value()?.parse()?),
            Arg::Long("record") => {
                let part = args.optional_value().map(ValueExt::string);
                options.record = Some(part.transpose()?.unwrap_or_default());
            }
            Arg::Long("client") => options.client = args.raw_args()?.collect(),
            Arg::Long("seed") => options.seed = args.value()?.parse()?,
            other => return Err(other.unexpected().into()),
        }
    }
    Ok(options)
}

/// The program with this number. It has its own random numbers.
fn nth_program(options: &Options, number: u64) -> Vec<Step> {
    let mut seeds = Random::new(options.seed);
    let seed = seeds.draw() ^ number.wrapping_mul(0x9e37_79b9_7f4a_7c15);
    program(&mut Random::new(seed), Kind::of(number), options.requests)
}

/// Reduces a program on new servers, and prints the result.
fn print_minimal_program(options: &Options, failure: &Failure) -> Result<()> {
    let mut runner = ProgramRunner::new(options.transport);
    let alone = nth_program(options, failure.number);
    // The difference may depend on the previous programs.
    let before: Vec<Step> = failure
        .before
        .iter()
        .flat_map(|number| nth_program(options, *number))
        .collect();
    let all = [before, alone.clone()].concat();
    for steps in [alone, all] {
        if let Some(found) = runner.run(&steps)? {
            let (steps, found) = minimize(&mut runner, steps, found)?;
            println!("the minimal program:");
            for step in &steps {
                println!("  {step}");
            }
            println!("{}", found.text);
            return Ok(());
        }
    }
    println!("the difference does not occur on new servers");
    Ok(())
}
