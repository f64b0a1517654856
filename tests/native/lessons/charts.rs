//! Charts in lessons and lectures. What the built-in lessons say of theirs is compared with the trials that the class sees.

use glassraft_experiments::{Case, Experiment, Operation, Series, Summary, Trials};
use glassraft_lessons::lecture::{Content, Lecture, LectureSource, is_lecture};
use glassraft_lessons::lesson::{Lesson, LessonError, LessonSource, built_in_lessons};

/// A built-in lesson, with the text that no test has confirmed yet.
struct Claims {
    lesson: Lesson,
    rest: String,
}

impl Claims {
    fn of(name: &str) -> Self {
        let source = LessonSource::built_in(name).unwrap();
        let steps = source.text().split_once("\n## ").unwrap().1;
        Self {
            lesson: Lesson::parse(source.text()).unwrap(),
            rest: steps.split("```").step_by(2).collect(),
        }
    }

    /// The chart at a pause, counted from 1.
    fn chart(&self, pause: usize) -> Chart {
        Chart(
            self.lesson
                .charts()
                .nth(pause - 1)
                .flatten()
                .unwrap()
                .clone(),
        )
    }

    #[track_caller]
    fn confirm(&mut self, words: &str, is_true: bool) {
        assert!(
            self.rest.contains(words),
            "the lesson does not say “{words}”"
        );
        assert!(is_true, "the trials contradict “{words}”");
        self.rest = self.rest.replace(words, "");
    }

    /// Fails if a number or a right answer has not been confirmed.
    fn finish(self) {
        let is_claim = |word: &&str| word.starts_with(char::is_numeric) || *word == "[x]";
        assert_eq!(
            self.rest.split_whitespace().find(is_claim),
            None,
            "{}",
            self.rest
        );
    }
}

struct Chart(Experiment);

impl Chart {
    fn run(&self, is_wanted: impl Fn(&Series) -> bool) -> Summary {
        let series = self.0.series().into_iter().find(is_wanted).unwrap();
        Summary::of(&Vec::from_iter(
            (0..self.0.trials()).map(|number| series.measure(number)),
        ))
    }

    fn failover(&self, timeout: &str) -> Summary {
        self.run(|it| it.settings().timeout.to_string() == timeout)
    }

    fn cost(&self, operation: Operation, nodes: u8) -> Summary {
        self.run(|it| it.case() == Case::Cost(operation) && it.settings().nodes == nodes)
    }

    fn sites(&self, sites: u8, failed: Option<u8>) -> Summary {
        self.run(|it| it.case() == Case::Sites { sites, failed })
    }
}

fn median_ms(summary: &Summary) -> u64 {
    summary
        .median()
        .map_or(u64::MAX, |point| point.time_us / 1_000)
}

#[test]
fn the_lesson_on_figure_16_agrees_with_its_trials() {
    let mut claims = Claims::of("figure-16");
    let [least, little, enough] =
        ["150..151", "150..155", "150..200"].map(|it| claims.chart(2).failover(it));
    claims.confirm("[ ] 150–151 ms", median_ms(&least) > median_ms(&enough));
    claims.confirm("split again and again", median_ms(&least) > 2 * 151);
    claims.confirm(
        "[ ] 150–155 ms",
        little.split_vote_rate() > enough.split_vote_rate() + 0.2,
    );
    claims.confirm("[x] 150–200 ms", median_ms(&enough) < median_ms(&little));
    claims.confirm(
        "With 150–200 ms, most trials need less than 200 ms",
        enough.quantile(600).unwrap().time_us < 200_000,
    );
    let [short, long] = ["12..24", "150..300"].map(|it| claims.chart(4).failover(it));
    claims.confirm(
        "from 150–300 ms to 12–24 ms",
        short.unfinished + long.unfinished == 0,
    );
    claims.confirm(
        "[x] It falls by more than half",
        2 * median_ms(&short) < median_ms(&long),
    );
    claims.confirm("more votes are split", short.split_votes > long.split_votes);
    let shorter = Chart("figure-16-bottom timeout=6..12 trials=50".parse().unwrap());
    claims.confirm(
        "give up on a healthy leader",
        shorter.failover("6..12").disturbed > 0,
    );
    claims.confirm("a cautious 150–300 ms", long.disturbed == 0);
    claims.finish();
}

#[test]
fn the_lesson_on_the_cost_of_a_write_agrees_with_its_trials() {
    use Operation::{LinearizableRead, LocalRead, SlowFollower, SlowMajority, Write};
    let mut claims = Claims::of("the-cost-of-a-write");
    let usual = claims.chart(2);
    let slow_disks = claims.chart(5);
    assert!([3, 4].iter().all(|pause| claims.chart(*pause).0 == usual.0));
    let [three, nine] = [3, 9].map(|nodes| usual.cost(Write, nodes));
    claims.confirm(
        "[x] About equally long",
        (0..=3).contains(&(median_ms(&nine) - median_ms(&three))),
    );
    let messages = [&nine, &three].map(|it| it.mean_messages().to_string());
    claims.confirm("16 messages instead of 4", messages == ["16", "4"]);
    claims.confirm("take 50 ms longer", usual.0.lines()[0].slow_us == 50_000);
    let extra_ms = |chart: &Chart, operation, compared| {
        [3, 4, 9].map(|nodes| {
            median_ms(&chart.cost(operation, nodes)) - median_ms(&usual.cost(compared, nodes))
        })
    };
    claims.confirm(
        "hardly matters",
        extra_ms(&usual, SlowFollower, Write)
            .iter()
            .all(|ms| *ms < 5),
    );
    claims.confirm(
        "about 100 ms longer",
        extra_ms(&usual, SlowMajority, Write)
            .iter()
            .all(|ms| ms.abs_diff(100) < 10),
    );
    let disks = [&slow_disks, &usual].map(|it| it.0.lines()[0].disk.to_string());
    claims.confirm("50 ms instead of 5 ms", disks == ["50", "5"]);
    let reads = [LinearizableRead, LocalRead].map(|read| extra_ms(&slow_disks, read, read));
    claims.confirm("[x] Writes, but neither kind of read", reads == [[0; 3]; 2]);
    claims.confirm(
        "45 ms longer",
        extra_ms(&slow_disks, Write, Write) == [45; 3],
    );
    claims.confirm(
        "needs no messages",
        slow_disks.cost(LocalRead, 5).mean_messages() == 0.0,
    );
    claims.finish();
}

#[test]
fn the_lesson_on_data_centres_agrees_with_its_trials() {
    let mut claims = Claims::of("one-two-three-sites");
    let five = claims.chart(2);
    let six = claims.chart(4);
    assert!([3, 5].iter().all(|pause| claims.chart(*pause).0 == five.0));
    let survives = |sites, failed| five.sites(sites, Some(failed)).unfinished == 0;
    let stops = |chart: &Chart, failed| chart.sites(2, Some(failed)).points.is_empty();
    claims.confirm("takes 30 ms", five.0.lines()[0].distance_us == 30_000);
    claims.confirm(
        "[x] Only the smaller site",
        stops(&five, 0) && survives(2, 1),
    );
    claims.confirm(
        "under 5 ms",
        five.sites(2, None).slowest().unwrap().time_us < 5_000,
    );
    claims.confirm("a sixth node", six.0.lines()[0].nodes == 6);
    claims.confirm("[x] Neither site", stops(&six, 0) && stops(&six, 1));
    claims.confirm(
        "whichever site fails",
        (0..3).all(|failed| survives(3, failed)),
    );
    claims.confirm("over 60 ms", five.sites(3, None).points[0].time_us > 60_000);
    claims.finish();
}

/// A chart needs no `expect` line, so a further lesson with one needs a test above.
#[test]
fn only_those_lessons_have_charts_and_each_asks_before_it_shows_one() {
    let mut names = Vec::new();
    for lesson in built_in_lessons() {
        let parsed = Lesson::parse(lesson.source).unwrap();
        if let Some(first) = parsed.charts().position(|chart| chart.is_some()) {
            assert_eq!((parsed.steps_with_question().next(), first), (Some(0), 1));
            names.push(lesson.name);
        }
    }
    assert_eq!(
        names,
        ["figure-16", "the-cost-of-a-write", "one-two-three-sites"]
    );
}

/// The setting stands in line 3, and the commands begin in line 7.
fn lesson(setting: &str, commands: &str) -> Result<Lesson, LessonError> {
    Lesson::parse(&format!(
        "---\ntitle: T\n{setting}\n---\n## Head\n```console\n{commands}\n```\n"
    ))
}

/// The part whose heading stands in line 2.
fn part(heading: &str) -> Result<Content, LessonError> {
    Lecture::parse(&format!("# Raft\n## {heading}\n")).map(|it| it.parts()[1].content.clone())
}

#[test]
fn an_experiment_is_read_as_people_type_and_paste_it() {
    let meant: Experiment = "failover nodes=3 timeout=150..155/150..300"
        .parse()
        .unwrap();
    let address = format!(
        "http://localhost/#{}&lang=de&view=present",
        meant.to_fragment()
    );
    for typed in [
        "Failover  timeout=150..155/150..300 Nodes=3",
        "glassraft experiment failover --nodes 3 --timeout=150..155/150..300",
        &address,
        &address.replace("155/", "155%2F"),
    ] {
        let lesson = lesson("", &format!("chart {typed}")).unwrap();
        assert!(lesson.charts().eq([Some(&meant)]), "{typed}");
        for text in [
            format!("Experiment (2 min)\n```sh\n{typed}\n```"),
            format!("experiment:\nAsk first.\n\n    {typed}"),
        ] {
            assert_eq!(
                part(&text),
                Ok(Content::Experiment(meant.clone())),
                "{text}"
            );
            assert!(is_lecture(&format!("# Raft\n## {text}")), "{text}");
        }
    }
}

#[test]
fn a_mistake_in_an_experiment_is_reported_with_its_line() {
    let check = |error: LessonError, line, reason| {
        assert!(
            error.line == line && error.reason.contains(reason),
            "{error}"
        );
    };
    for (typed, reason) in [
        ("failovr", "failover"),
        ("figure-16", "figure-16-top"),
        ("write-costs --slow 80", "write-cost"),
        ("failover down=3", "no majority"),
        ("failover trials=1000000", "trials"),
        ("write-cost timeout=5", "no setting"),
    ] {
        check(
            lesson("", &format!("chart {typed}")).unwrap_err(),
            7,
            reason,
        );
        check(
            part(&format!("Experiment\n```\n{typed}\n```")).unwrap_err(),
            4,
            reason,
        );
    }
    check(
        part("Experimnt\n    write-cost").unwrap_err(),
        3,
        "`## Experiment'",
    );
    check(
        part("Experiment\n    failover\n```\nwrite-cost\n```").unwrap_err(),
        5,
        "already has",
    );
    check(
        lesson("", "chart failover\nchart write-cost").unwrap_err(),
        8,
        "only one",
    );
    check(
        lesson("system: etcd, Redis", "chart failover").unwrap_err(),
        7,
        "single system",
    );
    let early = "---\ntitle: T\n---\n```console\nchart failover\n```\n";
    check(Lesson::parse(early).unwrap_err(), 5, "inside a step");
}

#[test]
fn a_heading_without_a_code_block_remains_a_slide() {
    for title in [
        "Experiment",
        "Experiment: Partitions",
        "Experiment: failover",
        "Experiment: failovers",
        "Experiment: failover nodes=3",
        "Experiment: figure-16",
        "Explained: write-cost",
        "Lesson 5: What does a write cost?",
        "Failover",
    ] {
        assert!(
            matches!(part(title), Ok(Content::Slide(it)) if it.title.to_string() == title),
            "{title}"
        );
    }
}

/// Addresses name a part by its number, so new ones can only come last.
#[test]
fn figure_16_follows_the_released_parts_of_the_long_lecture() {
    let source = LectureSource::built_in("the-raft-paper-in-90-minutes").unwrap();
    let lecture = Lecture::parse(source.text()).unwrap();
    let parts = lecture.parts();
    assert!(
        matches!(&parts[28].content, Content::Slide(it) if it.title.to_string() == "Raft in three sentences")
    );
    assert_eq!(
        parts[30].content,
        Content::Lesson(LessonSource::built_in("figure-16").unwrap())
    );
}
