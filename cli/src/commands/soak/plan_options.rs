//! The options of `soak --program` that shape its random runs. Most have the names of Maelstrom's.

use anyhow::{anyhow, ensure};
use clap::{Arg, ArgMatches};
use glassraft_console::notation;
use glassraft_run::soak::{FaultClass, FaultPlan, PlanOptions};
use glassraft_world::{ConsistencyModel, Exercise, Topology};

use crate::arguments::{in_order, option, repeatable, suggesting};

/// The highest rate that six clients can have.
const MAX_RATE: u32 = 6_000;

/// The workload that is no [`Exercise`].
const LIN_KV: &str = "lin-kv";

/// The most clients, and the highest rate of each.
const MAX_CLIENTS: u32 = 100;
const MAX_CLIENT_RATE: u32 = 1_000;

/// The longest run. With its elections and final reads, it has to fit into the ten minutes of a lesson.
const MAX_SECONDS: u32 = 300;

/// What the plans of all seeds have in common.
#[derive(Clone, Default)]
pub(super) struct Plans {
    pub(super) options: PlanOptions,
    seconds: Option<u32>,
    /// The number of clients, and whether it is per node.
    concurrency: Option<(u32, bool)>,
}

impl Plans {
    pub(super) fn of_seed(&self, seed: u64) -> FaultPlan {
        let plan = match self.seconds {
            Some(seconds) => FaultPlan::random_for(seed, &self.options, seconds),
            None => FaultPlan::random(seed, &self.options),
        };
        match self.clients() {
            Some(count) => plan.with_clients(count),
            None => plan,
        }
    }

    fn clients(&self) -> Option<u32> {
        let (count, is_per_node) = self.concurrency?;
        Some(if is_per_node {
            count.saturating_mul(self.options.nodes.into())
        } else {
            count
        })
    }

    /// Checks the number of clients, once that of the nodes is known.
    ///
    /// # Errors
    /// There are too many, or too few for the rate.
    pub(super) fn check_clients(&self) -> anyhow::Result<()> {
        let Some(count) = self.clients() else {
            return Ok(());
        };
        ensure!(
            count <= MAX_CLIENTS,
            "--concurrency asks for {count} clients, but the limit is {MAX_CLIENTS}"
        );
        ensure!(
            self.options
                .rate
                .is_none_or(|rate| rate <= count * MAX_CLIENT_RATE),
            "--rate allows at most {MAX_CLIENT_RATE} requests a second per client; raise --concurrency"
        );
        Ok(())
    }
}

struct PlanOption {
    /// The name of the option, without `--`.
    name: &'static str,
    /// The name of the option in Maelstrom, if it differs.
    alias: Option<&'static str>,
    value_name: &'static str,
    help: &'static str,
    /// The values that the help and completions offer.
    choices: fn() -> Vec<&'static str>,
    set: fn(&mut Plans, &str) -> anyhow::Result<()>,
}

static OPTIONS: [PlanOption; 10] = [
    PlanOption {
        name: "workload",
        alias: None,
        value_name: "NAME",
        help: "Have the clients run this workload. The default is lin-kv.",
        choices: workloads,
        set: set_workload,
    },
    PlanOption {
        name: "faults",
        alias: Some("nemesis"),
        value_name: "LIST",
        help: "Inject these faults: a comma-separated list of partition, crash, pause and delay, or none. By \
               default, all four are injected for lin-kv, echo and unique-ids, and all except crash for other \
               workloads. With --availability, the default is partition alone. Maelstrom calls this option --nemesis.",
        choices: Vec::new,
        set: set_faults,
    },
    PlanOption {
        name: "rate",
        alias: None,
        value_name: "N",
        help: "Limit the clients to a total of N requests per second. The default is 60 for lin-kv and 20 for other \
               workloads.",
        choices: Vec::new,
        set: set_rate,
    },
    PlanOption {
        name: "latency",
        alias: None,
        value_name: "TIME",
        help: "Set the latency of every link, such as 100ms or 40ms..120ms. The default is 1ms..3ms.",
        choices: Vec::new,
        set: set_latency,
    },
    PlanOption {
        name: "availability",
        alias: None,
        value_name: "SHARE",
        help: "Require this fraction of the requests to succeed: a number such as 0.99, or total for all of them.",
        choices: Vec::new,
        set: set_availability,
    },
    PlanOption {
        name: "topology",
        alias: None,
        value_name: "NAME",
        help: "Use this topology to assign neighbours in the broadcast workload. The default is total.",
        choices: topologies,
        set: set_topology,
    },
    PlanOption {
        name: "consistency-models",
        alias: None,
        value_name: "NAME",
        help: "Check transactions against this consistency model. The default is strict-serializable.",
        choices: models,
        set: set_model,
    },
    PlanOption {
        name: "node-count",
        alias: None,
        value_name: "N",
        help: "Start N nodes, as --nodes does, but tell the programs that they are called n0, n1 and so on, as in \
               Maelstrom.",
        choices: Vec::new,
        set: set_node_count,
    },
    PlanOption {
        name: "time-limit",
        alias: None,
        value_name: "SECONDS",
        help: "Let the clients work for this long in each run, up to 300 seconds, with as many faults as fit. By \
               default, a run has six faults.",
        choices: Vec::new,
        set: set_time_limit,
    },
    PlanOption {
        name: "concurrency",
        alias: None,
        value_name: "N",
        help: "Start N clients, up to 100, or write 2n for two clients per node. The default is one per node, but at \
               least six.",
        choices: Vec::new,
        set: set_concurrency,
    },
];

pub(super) fn arguments() -> impl Iterator<Item = Arg> {
    OPTIONS.iter().map(|known| {
        // A value is valid if it can shape a plan.
        let check =
            move |text: &str| (known.set)(&mut Plans::default(), text).map(|()| text.to_owned());
        repeatable(option(known.name, known.value_name))
            .short((known.name == "workload").then_some('w'))
            .visible_aliases(known.alias)
            .value_parser(suggesting((known.choices)(), check))
            .help(known.help)
    })
}

/// The plan that the given options shape, and the name of the last of them.
///
/// # Errors
/// A value is invalid.
pub(super) fn read(matches: &ArgMatches) -> anyhow::Result<(Plans, Option<&'static str>)> {
    let mut plan = Plans::default();
    let mut last = None;
    for (given, text) in in_order(matches, OPTIONS.iter().map(|known| (known.name, known))) {
        (given.set)(&mut plan, &text)?;
        last = Some(given.name);
    }
    Ok((plan, last))
}

fn not(value: &str, what: &str) -> anyhow::Error {
    anyhow!("`{value}' is not {what}")
}

fn none_of(value: &str, names: &[&str]) -> anyhow::Error {
    not(value, &format!("one of {}", names.join(", ")))
}

fn workloads() -> Vec<&'static str> {
    [&[LIN_KV], &Exercise::ALL.map(Exercise::name)[..]].concat()
}

fn topologies() -> Vec<&'static str> {
    Topology::ALL.map(Topology::name).to_vec()
}

fn models() -> Vec<&'static str> {
    ConsistencyModel::ALL.map(ConsistencyModel::name).to_vec()
}

fn set_workload(plan: &mut Plans, value: &str) -> anyhow::Result<()> {
    plan.options.exercise = match value {
        LIN_KV => None,
        _ => Some(Exercise::by_name(value).ok_or_else(|| none_of(value, &workloads()))?),
    };
    Ok(())
}

fn set_faults(plan: &mut Plans, value: &str) -> anyhow::Result<()> {
    let words = value
        .split([',', ' '])
        .filter(|word| !["", "none"].contains(word));
    let classes: Option<_> = words.map(FaultClass::by_name).collect();
    let expected = "a comma-separated list of partition, crash, pause and delay, or `none'";
    plan.options.faults = Some(classes.ok_or_else(|| not(value, expected))?);
    Ok(())
}

fn set_rate(plan: &mut Plans, value: &str) -> anyhow::Result<()> {
    let number = value.trim_end_matches("/s").parse().ok();
    let rate = number.filter(|rate| (1..=MAX_RATE).contains(rate));
    plan.options.rate = Some(rate.ok_or_else(|| not(value, "a whole number from 1 to 6000"))?);
    Ok(())
}

fn set_latency(plan: &mut Plans, value: &str) -> anyhow::Result<()> {
    // Maelstrom's option has no unit, so a bare number means milliseconds. A latency of 0 is raised to 1 µs, because every
    // simulated message takes some time.
    let typed =
        notation::parse_range(value).or_else(|| notation::parse_range(&format!("{value}ms")));
    let mut range = typed.ok_or_else(|| {
        not(
            value,
            "a duration such as 100ms or a range such as 40ms..120ms",
        )
    })?;
    range.min_us = range.min_us.max(1);
    range.max_us = range.max_us.max(1);
    plan.options.latency = Some(notation::span(range));
    Ok(())
}

fn set_availability(plan: &mut Plans, value: &str) -> anyhow::Result<()> {
    let typed = match (value, value.strip_suffix('%')) {
        ("total", _) => Some(100.0),
        (_, Some(number)) => number.parse().ok(),
        _ => value.parse().ok().map(|share: f64| share * 100.0),
    };
    let percent = typed
        .filter(|number| (0.0..=100.0).contains(number))
        .ok_or_else(|| not(value, "`total' or a number from 0 to 1"))?;
    plan.options
        .properties
        .push(format!("availability {percent:.4}%"));
    plan.options
        .faults
        .get_or_insert(vec![FaultClass::Partition]);
    Ok(())
}

fn set_topology(plan: &mut Plans, value: &str) -> anyhow::Result<()> {
    let topology = Topology::by_name(value).ok_or_else(|| none_of(value, &topologies()))?;
    plan.options
        .properties
        .push(format!("topology {}", topology.name()));
    Ok(())
}

fn set_model(plan: &mut Plans, value: &str) -> anyhow::Result<()> {
    // The strongest of a list forbids all that the others do.
    let listed: Option<Vec<_>> = value.split(',').map(ConsistencyModel::by_name).collect();
    let strongest = listed.and_then(|all| all.into_iter().max());
    let model = strongest.ok_or_else(|| none_of(value, &models()))?;
    plan.options
        .properties
        .push(format!("model {}", model.name()));
    Ok(())
}

fn set_node_count(plan: &mut Plans, value: &str) -> anyhow::Result<()> {
    let nodes = value.parse().ok().filter(|count| *count > 0);
    plan.options.nodes = nodes.ok_or_else(|| not(value, "a valid number of nodes"))?;
    plan.options.counts_from_zero = true;
    Ok(())
}

fn set_time_limit(plan: &mut Plans, value: &str) -> anyhow::Result<()> {
    let number = value.strip_suffix('s').unwrap_or(value).parse().ok();
    let seconds = number.filter(|seconds| (1..=MAX_SECONDS).contains(seconds));
    plan.seconds =
        Some(seconds.ok_or_else(|| not(value, "a whole number of seconds from 1 to 300"))?);
    Ok(())
}

fn set_concurrency(plan: &mut Plans, value: &str) -> anyhow::Result<()> {
    let per_node = value.strip_suffix('n');
    let number = per_node
        .unwrap_or(value)
        .parse()
        .ok()
        .filter(|count| *count > 0);
    let count = number.ok_or_else(|| {
        not(
            value,
            "a number of clients such as 10, or 2n for two per node",
        )
    })?;
    plan.concurrency = Some((count, per_node.is_some()));
    Ok(())
}
