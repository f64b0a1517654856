//! `glassraft lesson`: plays lessons and checks their assertions.

use std::process::ExitCode;
use std::sync::atomic::Ordering;

use anyhow::Context as _;
use clap::{Arg, ArgMatches, Command, ValueHint};
use glassraft_lessons::lecture::{LectureSource, is_lecture};
use glassraft_lessons::lesson::{
    Lesson, LessonError, LessonPlayer, PlayedPart, PlayedStep, built_in_lessons, exercises,
};
use glassraft_maelstrom::figures::Figure;

use glassraft_world::SystemKind;

use crate::arguments::{self, option, repeatable, subcommand, switch, value, values, wants_json};
use crate::built_in::Names;
use crate::interrupt::{self, INTERRUPTED};
use crate::output::Output;
use crate::programs::{Failure, Processes, ProgramCommand, ProgramPlayer, no_lesson};
use crate::status::Status;
use crate::{input, lecture_file, list_option};

const USAGE: &str = "\
glassraft lesson [OPTIONS] FILE…
       glassraft lesson --program COMMAND FILE…
       glassraft lesson --list";

const DESCRIPTION: &str = "\
Plays lessons without a browser and checks their assertions against the run. For each step, it prints the verdict, \
the time at which the step ends, and the heading. A lesson is a Markdown file in the format that \
`glassraft manual scenes' describes. Given a lecture, it checks the file and prints its timetable.";

const PROGRAM_HELP: &str = "\
Play an exercise in real time, with your own program running on every node. See `glassraft manual your-own-nodes'.";

const NOTES: &str = "\
The exit status is 0 if every step passed, 1 if a step failed or a program exited unexpectedly, 2 if the input is \
invalid, 3 if it cannot tell whether a program is correct, and 130 if you interrupted --program with Ctrl-C.";

pub(crate) fn command() -> Command {
    subcommand(
        "lesson",
        "Play lessons and check their assertions",
        DESCRIPTION,
    )
    .override_usage(USAGE)
    .args([
        repeatable(Arg::new("files").value_name("FILE"))
            .value_hint(ValueHint::AnyPath)
            .help("Play this lesson file, or the built-in lesson with this name."),
        option("seed", "S")
            .value_parser(arguments::seed)
            .help("Use this random seed instead of the lesson's own."),
        switch("text").help(
            "Also print each step's text and console commands, filled in with the values from the run.",
        ),
        option("program", "COMMAND").help(PROGRAM_HELP),
    ])
    .args(list_option::options("the built-in lessons and exercises"))
    .after_help(NOTES)
}

/// Plays the given lessons, and prints each step with its verdict.
///
/// # Errors
/// The options are invalid, or a file cannot be read.
pub(crate) fn lesson(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    if list_option::is_wanted(matches)? {
        return if wants_json(matches) {
            list_option::print(&Names::PLAYED.items()?, matches)
        } else {
            print_names()
        };
    }
    let seed = value(matches, "seed");
    let with_text = matches.get_flag("text");
    let files: Vec<String> = values(matches, "files");
    anyhow::ensure!(
        !files.is_empty(),
        "FILE is missing; name a lesson file or one of the lessons that `glassraft lesson --list' shows"
    );
    let mut output = Output::new();
    let mut all_hold = true;
    if let Some(command) = value::<String>(matches, "program") {
        return play_programs(&command, &files, seed, with_text, &mut output);
    }
    for file in files {
        all_hold &= play(&file, seed, with_text, &mut output)?;
        output.flush()?;
    }
    Ok(Status::Failed.when(!all_hold).into())
}

/// Prints the names and titles of the built-in lessons.
fn print_names() -> anyhow::Result<ExitCode> {
    let mut output = Output::new();
    let for_program = Some(SystemKind::Maelstrom);
    let exercises = exercises().map(|exercise| (exercise, for_program));
    let built_in = built_in_lessons().map(|lesson| (lesson, None));
    for (lesson, system) in built_in.chain(exercises) {
        let parsed = Lesson::parse_on(lesson.source, system).context(lesson.name)?;
        let name = lesson.name;
        let minutes = parsed.minutes();
        let title = parsed.title();
        writeln!(output, "{name:32} {minutes:2} min  {title}");
    }
    output.flush()?;
    Ok(ExitCode::SUCCESS)
}

/// Plays a lesson on each of its systems. Returns whether every claim holds.
fn play(
    file: &str,
    seed: Option<u64>,
    with_text: bool,
    output: &mut Output,
) -> anyhow::Result<bool> {
    let source = match LectureSource::built_in(file) {
        Some(lecture) => lecture.text().to_owned(),
        None => read_lesson(file, Names::PLAYED)?,
    };
    if is_lecture(&source) {
        let (lecture, _) = lecture_file::checked(file.as_ref(), &source)?;
        writeln!(output, "{file}: {}", lecture.title());
        lecture_file::print_outline(&lecture, output)?;
        return Ok(true);
    }
    let lesson = Lesson::parse(&source).with_context(|| file.to_owned())?;
    writeln!(output, "{file}: {}", lesson.title());
    let mut all_hold = true;
    for system in lesson.systems() {
        if lesson.systems().len() > 1 {
            writeln!(output, "  {}", system.name());
        }
        let mut variant =
            Lesson::parse_on(&source, Some(*system)).with_context(|| file.to_owned())?;
        if let Some(seed) = seed {
            variant = variant.with_seed(seed);
        }
        all_hold &= play_once(file, variant, with_text, output)?;
    }
    Ok(all_hold)
}

/// The text of a built-in lesson, or of a file.
fn read_lesson(file: &str, expected: Names) -> anyhow::Result<String> {
    let mut built_in = built_in_lessons().chain(exercises());
    Ok(match built_in.find(|lesson| lesson.name == file) {
        Some(lesson) => lesson.source.to_owned(),
        None => {
            input::read_file(file.as_ref())
                .map_err(|error| expected.explain(file.as_ref(), error))?
                .1
        }
    })
}

/// Returns whether every claim holds.
fn play_once(
    file: &str,
    lesson: Lesson,
    with_text: bool,
    output: &mut Output,
) -> anyhow::Result<bool> {
    let mut player = LessonPlayer::new(lesson).with_context(|| file.to_owned())?;
    let result = player.advance(|| false);
    print_steps(&player, 0, result.is_err(), with_text, output);
    Ok(print_end(player, &result, with_text, output))
}

/// Plays lessons in real time, with a program on each node. The status says whether every claim holds.
fn play_programs(
    command: &str,
    files: &[String],
    seed: Option<u64>,
    with_text: bool,
    output: &mut Output,
) -> anyhow::Result<ExitCode> {
    let typed = command;
    let command = ProgramCommand::typed(command)?;
    let interrupted = interrupt::flag()?;
    let mut worst = Status::Success;
    for file in files {
        let mut lesson = Lesson::parse_on(
            &read_lesson(file, Names::EXERCISES)?,
            Some(SystemKind::Maelstrom),
        )
        .with_context(|| no_lesson(typed, file))?;
        if let Some(seed) = seed {
            lesson = lesson.with_seed(seed);
        }
        writeln!(output, "{file}: {}", lesson.title());
        let counts_from_zero = lesson.counts_from_zero;
        let mut player = ProgramPlayer::new(lesson, &command, Processes::default())?;
        let mut printed = 0;
        let result = loop {
            let result = player.advance();
            printed = print_steps(&player.player, printed, result.is_err(), with_text, output);
            output.flush()?;
            if interrupted.load(Ordering::Relaxed) {
                return Ok(ExitCode::from(INTERRUPTED));
            }
            player.check_start()?;
            if !matches!(result, Ok(false)) || player.obstacle().is_some() {
                break result;
            }
        };
        let failure = print_verdict(player, &result, (with_text, counts_from_zero), output);
        output.flush()?;
        worst = worst.max(match failure {
            Some(found) if found.is_certain => Status::Failed,
            Some(_) => Status::Undecided,
            None => Status::Success,
        });
    }
    Ok(worst.into())
}

/// Prints how a lesson with programs has ended. Returns why they have not passed, if they have not.
fn print_verdict(
    player: ProgramPlayer,
    result: &Result<bool, LessonError>,
    (with_text, counts_from_zero): (bool, bool),
    output: &mut Output,
) -> Option<Failure> {
    let failure = match result {
        // A lesson can expect a violation, so one alone is no failure.
        Ok(true) if player.ended().is_none() => player.conclusion(),
        Ok(_) => player.failure(),
        Err(error) => player
            .failure()
            .or_else(|| Some(player.line_failure(error))),
    };
    let (what, lines) = match player.ended() {
        Some(end) => {
            let seconds = end.at as f64 / 1e6;
            (
                format!("A program exited unexpectedly after {seconds:.3} s:"),
                end.last_lines(),
            )
        }
        None => (
            "Last lines on standard error:".to_owned(),
            player.last_lines(),
        ),
    };
    let evidence = if failure.is_some() {
        player.evidence()
    } else {
        None
    };
    let counted = figures(&player.player);
    let mut said = evidence.as_ref().map(|it| it.without_events().to_owned());
    if failure.as_ref().is_none_or(|found| found.is_certain) {
        said = said.or(result
            .as_ref()
            .err()
            .map(|error| error.reason.replace('\n', "; ")));
        print_end(player.into_lesson(), result, with_text, output);
    }
    for line in evidence.iter().map(ToString::to_string).chain(counted) {
        writeln!(output, "      {line}");
    }
    let found = failure?;
    if said != Some(found.to_string()) {
        let mark = if found.is_certain && result.is_ok() {
            "FAILED  "
        } else {
            ""
        };
        writeln!(output, "      {mark}{found}");
    }
    if counts_from_zero {
        writeln!(
            output,
            "      In your program, n1 is called n0, n2 is called n1, and so on."
        );
    }
    if !lines.is_empty() {
        writeln!(output, "{what}");
        for line in lines {
            writeln!(output, "  {line}");
        }
    }
    Some(found)
}

/// The figures of a test that has ended.
fn figures(player: &LessonPlayer) -> Option<String> {
    let all = &player.observer().programs()?.figures;
    if !all.is_finished {
        return None;
    }
    let messages = all.get(Figure::Messages)? as f64 / 1e3;
    let both = all
        .get(Figure::MedianLatency)
        .zip(all.get(Figure::MaxLatency));
    let latencies = both.map_or_else(String::new, |(median, most)| {
        format!(
            "; latency: median {} ms, maximum {} ms",
            median / 1_000,
            most / 1_000
        )
    });
    Some(format!(
        "{} operations, {messages:.1} messages for each{latencies}",
        all.operations
    ))
}

/// Prints the steps that have ended, without the first ones. Returns how many are printed now.
fn print_steps(
    player: &LessonPlayer,
    printed: usize,
    has_failed: bool,
    with_text: bool,
    output: &mut Output,
) -> usize {
    // The answer to a question is played after its step.
    let ended = if player.is_at_question() || has_failed {
        player.step_number().saturating_sub(1)
    } else {
        player.steps().len()
    };
    for (number, step) in (1..).zip(player.steps()).take(ended).skip(printed) {
        let heading = step.heading.to_string();
        let seconds = step.end().at as f64 / 1e6;
        writeln!(output, "  {number:2}  ok      {seconds:7.3} s  {heading}");
        if with_text {
            print_step(step, output);
        }
    }
    ended
}

/// Prints why a lesson has failed, or what to remember. Returns whether every claim holds.
fn print_end(
    player: LessonPlayer,
    result: &Result<bool, LessonError>,
    with_text: bool,
    output: &mut Output,
) -> bool {
    let failed = player.step_number();
    if let Err(error) = result {
        writeln!(output, "  {failed:2}  FAILED  {error}");
    }
    let holds = result.is_ok();
    let remember = player.into_played().1.remember;
    if with_text && let Some(sentence) = remember {
        writeln!(output, "  Remember: {sentence}");
    }
    holds
}

/// Prints the texts of a step with the facts of the run, and what its clients got.
fn print_step(step: &PlayedStep, output: &mut Output) {
    print_part(&step.part, output);
    let Some(question) = &step.question else {
        return;
    };
    writeln!(output, "      {}", question.text);
    for (index, answer) in question.answers.iter().enumerate() {
        let mark = if index == question.right { 'x' } else { ' ' };
        writeln!(output, "      - [{mark}] {answer}");
        if let Some(reason) = &question.reasons[index] {
            writeln!(output, "        > {reason}");
        }
    }
    print_part(&question.reveal, output);
}

fn print_part(part: &PlayedPart, output: &mut Output) {
    for text in &part.text {
        writeln!(output, "      {text}");
    }
    for entry in &part.entries {
        writeln!(output, "      {}$ {}", entry.node, entry.line);
        for line in &entry.output {
            writeln!(output, "      {}", line.text);
        }
    }
}
