//! Reads which steps and cases the command line asks for.

use super::steps::{BASIC, Cases, FURTHER, Step, WITH_NAMED_TESTS};
use anyhow::{Context as _, Result, bail};
use lexopt::{Parser, ValueExt as _};

/// What the command line asks for.
pub(super) struct Choice {
    pub(super) steps: Vec<&'static Step>,
    pub(super) left_out: Vec<&'static Step>,
    pub(super) cases: Cases,
}

impl Choice {
    pub(super) fn parse(mut args: Parser) -> Result<Self> {
        let all = || BASIC.iter().chain(&FURTHER);
        let mut is_full = glassraft_sample::is_full();
        let mut seed = None;
        let mut follows_cargo_test = false;
        let mut wanted = Vec::new();
        let mut grouped = Vec::new();
        // lexopt hides the `--` between steps and names, so read the raw arguments.
        let mut raw = args.raw_args()?;
        while let Some(word) = raw.next_if(|word| word != "--") {
            match word.string()?.as_str() {
                "--all" => grouped.extend(all()),
                "--rest" => grouped.extend(&FURTHER),
                "--full" => is_full = true,
                "--after-cargo-test" => follows_cargo_test = true,
                "--seed" => {
                    let number = raw.next().and_then(|value| value.parse().ok());
                    seed = Some(
                        number.context("--seed needs the number that a test run has printed")?,
                    );
                }
                name => match all().find(|step| step.name == name) {
                    Some(step) => wanted.push(step.name),
                    None => bail!(
                        "there is no step or option {name:?}; the steps are {}",
                        Vec::from_iter(all().map(|step| step.name)).join(" ")
                    ),
                },
            }
        }
        if follows_cargo_test && (is_full != glassraft_sample::is_full() || seed.is_some()) {
            bail!(
                "--after-cargo-test cannot be combined with --full or --seed, whose cases `cargo test` has not checked"
            );
        }
        let names = raw
            .skip(1)
            .map(lexopt::ValueExt::string)
            .collect::<Result<Vec<_>, _>>()?;
        if wanted.is_empty() && grouped.is_empty() {
            // A test that is asked for by name may be in any step.
            grouped.extend(&BASIC);
            if !names.is_empty() {
                grouped.extend(FURTHER.iter());
            }
        }
        let is_useful = |name: &&str| names.is_empty() || WITH_NAMED_TESTS.contains(name);
        wanted.extend(grouped.iter().map(|step| step.name).filter(is_useful));
        let (steps, left_out) = all().partition(|step| wanted.contains(&step.name));
        let cases = Cases {
            names,
            is_full,
            follows_cargo_test,
            seed: seed.unwrap_or_else(glassraft_sample::seed),
        };
        Ok(Self {
            steps,
            left_out,
            cases,
        })
    }

    /// The steps in the order in which they run. The end of the app's build keeps only one processor busy, so clippy is
    /// saved for that time.
    pub(super) fn schedule(&self) -> Vec<&'static Step> {
        let mut steps = self.steps.clone();
        let place = |name| steps.iter().position(|step| step.name == name);
        if let [Some(native), Some(wasm), Some(_)] = ["clippy", "clippy-wasm", "build"].map(place) {
            steps[native..wasm].rotate_left(1);
        }
        steps
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.steps.iter().any(|step| step.name == name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Result<Choice> {
        Choice::parse(Parser::from_args(line.split_whitespace()))
    }

    fn names(steps: &[&Step]) -> Vec<&'static str> {
        steps.iter().map(|step| step.name).collect()
    }

    fn chosen(line: &str) -> Vec<&'static str> {
        names(&parse(line).unwrap().steps)
    }

    #[test]
    fn the_rest_is_exactly_what_the_plain_command_leaves_out() {
        assert_eq!(chosen(""), ["fmt", "clippy", "native"]);
        assert_eq!(chosen("--rest"), names(&parse("").unwrap().left_out));
        assert_eq!(chosen("--all"), [chosen(""), chosen("--rest")].concat());
    }

    #[test]
    fn following_cargo_test_leaves_out_no_step() {
        let following = parse("--all --after-cargo-test").unwrap();
        assert!(following.cases.follows_cargo_test && following.left_out.is_empty());
        assert!(parse("--after-cargo-test --seed 3").is_err());
        assert!(!parse("--all").unwrap().cases.follows_cargo_test);
    }

    #[test]
    fn steps_are_chosen_by_name_and_kept_in_order() {
        assert_eq!(chosen("wasm fmt"), ["fmt", "wasm"]);
        assert!(parse("frob").is_err());
    }

    #[test]
    fn clippy_waits_only_if_the_app_is_built() {
        let scheduled = |line| names(&parse(line).unwrap().schedule());
        assert_eq!(scheduled(""), chosen(""));
        assert_eq!(
            scheduled("fmt clippy native clients clippy-wasm build"),
            ["fmt", "native", "clients", "clippy", "clippy-wasm", "build"]
        );
    }

    #[test]
    fn a_full_run_can_be_limited_to_steps_and_names() {
        assert_eq!(chosen("--all --full"), chosen("--all"));
        let limited = parse("browser --full -- a").unwrap();
        assert!(limited.cases.is_full);
        assert_eq!(names(&limited.steps), ["browser"]);
        assert_eq!(limited.cases.names, ["a"]);
    }

    #[test]
    fn the_seed_is_the_usual_one_unless_one_is_given() {
        assert_eq!(parse("").unwrap().cases.seed, glassraft_sample::seed());
        assert_eq!(parse("--seed 45 native").unwrap().cases.seed, 45);
        assert!(parse("--seed").is_err() && parse("--seed native").is_err());
    }

    #[test]
    fn names_of_tests_choose_the_steps_that_have_tests() {
        assert_eq!(chosen("-- golden"), WITH_NAMED_TESTS);
        assert_eq!(chosen("browser -- a b"), ["browser"]);
    }
}
