//! The options of `soak --program` that shape its random runs. Most have the names of Maelstrom's.

use anyhow::{Context as _, bail, ensure};
use glassraft_core::console::notation;
use glassraft_core::soak::{FaultClass, PlanOptions};
use glassraft_core::world::{ConsistencyModel, Exercise, Topology};

/// Without `--`.
pub(super) const NAMES: [&str; 9] = [
    "workload",
    "faults",
    "nemesis",
    "rate",
    "latency",
    "availability",
    "topology",
    "consistency-models",
    "node-count",
];

/// The highest rate that six clients can have.
const MAX_RATE: u32 = 6_000;

/// Sets the option with one of these names.
pub(super) fn set(options: &mut PlanOptions, name: &str, value: &str) -> anyhow::Result<()> {
    let not = |what: &str| format!("--{name}: `{value}' is not {what}");
    let one_of = |names: &[&str]| not(&format!("one of {}", names.join(", ")));
    match name {
        "workload" if value == "lin-kv" => options.exercise = None,
        "workload" => {
            let names = [&["lin-kv"], &Exercise::ALL.map(Exercise::name)[..]].concat();
            options.exercise = Some(Exercise::by_name(value).with_context(|| one_of(&names))?);
        }
        "faults" | "nemesis" => {
            let words = value
                .split([',', ' '])
                .filter(|word| !["", "none"].contains(word));
            let classes: Option<_> = words.map(FaultClass::by_name).collect();
            options.faults =
                Some(classes.with_context(|| {
                    not("a list of partition, crash, pause and delay, or none")
                })?);
        }
        "rate" => {
            let rate = value
                .trim_end_matches("/s")
                .parse()
                .ok()
                .filter(|rate| (1..=MAX_RATE).contains(rate));
            options.rate = Some(rate.with_context(|| not("a whole number from 1 to 6000"))?);
        }
        "latency" => {
            // Maelstrom's option has no unit. No message here takes no time.
            let typed = notation::parse_range(value)
                .or_else(|| notation::parse_range(&format!("{value}ms")));
            let mut range = typed.with_context(|| not("a time, such as 100ms or 40ms..120ms"))?;
            (range.min_us, range.max_us) = (range.min_us.max(1), range.max_us.max(1));
            options.latency = Some(notation::span(range));
        }
        "availability" => {
            let percent = match (value, value.strip_suffix('%')) {
                ("total", _) => Some(100.0),
                (_, Some(number)) => number.parse().ok(),
                _ => value.parse().ok().map(|share: f64| share * 100.0),
            };
            let valid = percent.filter(|number| (0.0..=100.0).contains(number));
            options.properties.push(format!(
                "availability {:.4}%",
                valid.with_context(|| not("total, or a number from 0 to 1"))?
            ));
            options.faults.get_or_insert(vec![FaultClass::Partition]);
        }
        "topology" => {
            let topology = Topology::by_name(value)
                .with_context(|| one_of(&Topology::ALL.map(Topology::name)))?;
            options
                .properties
                .push(format!("topology {}", topology.name()));
        }
        "consistency-models" => {
            // The strongest of a list forbids all that the others do.
            let models: Option<Vec<_>> = value.split(',').map(ConsistencyModel::by_name).collect();
            let strongest = models.and_then(|all| all.into_iter().max());
            let model = strongest
                .with_context(|| one_of(&ConsistencyModel::ALL.map(ConsistencyModel::name)))?;
            options.properties.push(format!("model {}", model.name()));
        }
        "node-count" => {
            options.nodes = value.parse().with_context(|| not("a number of nodes"))?;
            options.counts_from_zero = true;
            ensure!(options.nodes > 0, not("a number of nodes"));
        }
        _ => bail!("--{name} is no option of a program"),
    }
    Ok(())
}
