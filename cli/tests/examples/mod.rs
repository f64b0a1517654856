//! Runs the examples of the manual and of the help.
//!
//! A `console` block runs on a fresh cluster. In an `sh` block, each command that calls `glassraft` runs in bash, with
//! the files of `inputs.rs`. A `text` block that follows directly is the output, in which `…` stands for any text.
//! Comments directly above a block give further directions:
//!
//! | comment | meaning |
//! |---|---|
//! | `<!-- cluster: --system raft -->` | the options of `exec`; a first line `# logs: TABLE` stands for `--logs` |
//! | `<!-- setup: LINE -->` | a line that runs first |
//! | `<!-- fails with 1: TEXT -->` | the exit status of the commands that contain the text; `exec` stands for a whole console block that violates a property |
//! | `<!-- file: NAME -->` | the block is a file for the later examples |
//! | `<!-- output -->` | the block is the output of the last example, although prose stands between them |
//! | `<!-- not run: REASON -->` | only the options are checked |

mod inputs;
mod page;
#[path = "../../../tests/structure/pasting.rs"]
mod pasting;
mod shell;

use std::fs;
use std::path::Path;

use crate::process::{output, text};
use page::{Block, Page};
use shell::{Shell, commands, without_running};

/// The examples of the help that need a student's program or a real cluster.
const NEEDS_OTHER_SOFTWARE: [&str; 3] = ["--program", "--attach", "grade submissions/"];

/// The examples of the help whose purpose is to find a mistake.
const FINDS_A_MISTAKE: [&str; 3] = ["--break", "diagnose trace", "etcd_000.log"];

#[test]
fn the_examples_of_the_manual_work() {
    let docs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs");
    let read = |file: &str| fs::read_to_string(docs.join(file)).expect(file);
    let chapters = glassraft_manual::chapters(&read("SUMMARY.md"));
    let mut all = Vec::new();
    assert!(!chapters.is_empty());
    for chapter in chapters {
        let found = complaints(&read(&chapter.file));
        all.extend(found.iter().map(|it| format!("docs/{}:{it}", chapter.file)));
    }
    assert!(all.is_empty(), "{}", all.join("\n\n"));
}

#[test]
fn each_help_has_examples_that_work_and_a_page_that_exists() {
    let shell = Shell::new();
    let general = shell.run("glassraft -h", 0).unwrap();
    let groups = general
        .split("\nFor ")
        .skip(1)
        .filter_map(|group| group.lines().nth(1));
    let names: Vec<&str> = groups.flat_map(|line| line.trim().split(", ")).collect();
    assert!(names.contains(&"task check") && names.contains(&"man"));
    let mut results = Vec::new();
    // The help of `help` is that of the program.
    for name in names
        .into_iter()
        .map(|it| if it == "help" { "" } else { it })
    {
        let help = |last| {
            text(&output(&Vec::from_iter(name.split_whitespace().chain([last])), b"").stdout)
        };
        let short = help("-h");
        let whole = help("--help");
        assert!(short.lines().count() <= 36, "{short}");
        assert!(!whole.contains("docs/"), "{whole}");
        let (_, end) = whole.split_once("\nExamples:\n").expect(name);
        let (examples, _) = end.split_once("\nManual:\n").expect(name);
        assert!(examples.contains(&format!("glassraft {name}")));
        assert!(!examples.contains(" # "), "{examples}");
        for command in commands(examples) {
            assert_eq!(pasting::hazard(&command), None, "{command}");
            let has = |words: &[&str]| words.iter().any(|word| command.contains(word));
            results.push(if has(&NEEDS_OTHER_SOFTWARE) {
                without_running(&command)
            } else {
                shell.run(&command, has(&FINDS_A_MISTAKE).into())
            });
        }
        let words = Vec::from_iter(whole.split_whitespace()).join(" ");
        if name != "manual" {
            for cited in words.split("glassraft manual ").skip(1) {
                let page = cited.split([' ', '\'']).next().unwrap();
                results.push(shell.run(&format!("glassraft manual --print {page}"), 0));
            }
        }
    }
    let errors: Vec<String> = results.into_iter().filter_map(Result::err).collect();
    assert!(errors.is_empty(), "{}", errors.join("\n\n"));
}

#[test]
fn a_wrong_example_is_found() {
    for page in [
        "```\nshow\n```",
        "```bash\nglassraft logs 1\n```",
        "```console\nexpect no leader\nshow\n```",
        "```console\necho a\necho b\n```\n\n```text\nb\na\n```",
        "```sh\nglassraft logs | cat\n```",
        "```sh\nglassraft open no-such-lesson\n```",
        "<!-- fails with 1: logs -->\n```sh\nglassraft logs 1\n```",
        "<!-- not run: slow -->\n```sh\nglassraft soak --sedes 0..9\n```",
        "<!-- skip -->\n```console\nshow\n```",
        "Run `glassraft logs --oops`.",
    ] {
        assert_eq!(complaints(page).len(), 1, "{page}");
    }
}

/// What is wrong with the examples of a page, each with its line.
fn complaints(markdown: &str) -> Vec<String> {
    let page = Page::read(markdown);
    let shell = Shell::new();
    let mut found = Vec::new();
    let mut printed = None;
    for block in &page.blocks {
        if let Err(error) = check(block, &shell, &mut printed) {
            found.push(format!("{}: {error}", block.line));
        }
    }
    // A sentence may have placeholders, so only the names of its subcommands and options can be checked.
    for (line, mention) in &page.mentions {
        if let Err(error) = without_running(mention)
            && (error.contains("invalid option") || error.contains("no subcommand"))
        {
            found.push(format!("{line}: {error}"));
        }
    }
    found
}

/// Runs a block, or compares it with what the last one has printed.
fn check(block: &Block, shell: &Shell, printed: &mut Option<String>) -> Result<(), String> {
    block.check_directions()?;
    let before = printed.take();
    if let Some(name) = block.values("file").next() {
        shell.write(name, block.text.as_bytes());
        return Ok(());
    }
    let calls = commands(&block.text);
    match block.language.as_str() {
        _ if block.values("not run").next().is_some() => {
            for command in &calls {
                without_running(command)?;
            }
        }
        "console" => *printed = Some(run_console(block, shell)?),
        "sh" => {
            for command in block
                .values("setup")
                .chain(calls.iter().map(String::as_str))
            {
                *printed.get_or_insert_default() +=
                    &shell.run(command, block.status_of(command))?;
            }
        }
        "text" if block.is_output() => {
            before.map_or(Ok(()), |actual| compare(&block.text, &actual))?;
        }
        "" | "bash" | "shell" | "zsh" => {
            return Err("mark the block as console, sh, text or another language".to_owned());
        }
        _ => {}
    }
    Ok(())
}

fn run_console(block: &Block, shell: &Shell) -> Result<String, String> {
    let table = block
        .text
        .lines()
        .next()
        .and_then(|line| line.strip_prefix("# logs: "));
    let mut options = Vec::from_iter(block.values("cluster")).join(" ");
    options.extend(table.map(|logs| format!(" --logs '{logs}'")));
    let lines = Vec::from_iter(block.values("setup").chain(block.text.lines()));
    shell.write("console.txt", lines.join("\n").as_bytes());
    let exec = format!("glassraft exec {options} console.txt");
    let printed = shell.run(&exec, block.status_of(&exec))?;
    let mut entry = Vec::new();
    for line in printed.lines() {
        entry.push(line);
        if line.starts_with("[exit ") {
            if line != format!("[exit {}]", block.status_of(entry[0])) {
                return Err(entry.join("\n"));
            }
            entry.clear();
        }
    }
    Ok(printed)
}

/// Each shown line must be a whole line of the output, in the same order.
fn compare(shown: &str, printed: &str) -> Result<(), String> {
    let mut rest = printed.lines();
    for line in shown.lines().map(str::trim).filter(|line| !line.is_empty()) {
        if !rest.any(|actual| fits(line, actual.trim())) {
            return Err(format!("`{line}' is not at its place in:\n{printed}"));
        }
    }
    Ok(())
}

fn fits(pattern: &str, line: &str) -> bool {
    let Some((start, end)) = pattern.split_once('…') else {
        return pattern == line;
    };
    line.strip_prefix(start).is_some_and(|rest| {
        (0..=rest.len())
            .filter_map(|at| rest.get(at..))
            .any(|tail| fits(end, tail))
    })
}
