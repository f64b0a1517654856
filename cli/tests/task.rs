//! `glassraft task`.

use glassraft_lessons::task::{Task, TaskSource, built_in_tasks};
use glassraft_share::link;

use crate::process::{output, text};

/// The exit status, standard output and standard error.
fn task(arguments: &[&str], input: &str) -> (Option<i32>, String, String) {
    let ended = output(&[&["task"], arguments].concat(), input.as_bytes());
    (
        ended.status.code(),
        text(&ended.stdout),
        text(&ended.stderr),
    )
}

fn crown() -> TaskSource {
    TaskSource::built_in("a-crown-for-n5").expect("the task is built in")
}

fn handed_in(line: &str) -> String {
    let played = Task::parse(crown().text()).and_then(|read| read.attempt(line));
    let run = played.expect("the line is valid").run;
    println!("seed {}: {line}", run.recording().seed);
    let fragment = link::encode(run.recording()).expect("the run is short");
    format!("https://example.org/#task=a-crown-for-n5&{fragment}")
}

#[test]
fn task_lists_the_built_in_tasks() {
    let (status, list, _) = task(&[], "");
    assert_eq!(
        (status, list.lines().count()),
        (Some(0), built_in_tasks().count())
    );
    assert!(list.starts_with("a-crown-for-n5 "), "{list}");
}

#[test]
fn task_tries_a_solution() {
    let (status, report, _) = task(&["a-crown-for-n5"], "");
    assert_eq!(status, Some(0), "{report}");
    assert!(
        report.contains("   1  transfer leadership to n5\n  ok  n5 leads"),
        "{report}"
    );

    let (_, link) = report.split_once("Its link: ").expect("there is a link");
    assert_eq!(task(&["check", "-"], link).0, Some(0), "{link}");

    let wrong = crown().text().replace("\ntransfer n5\n", "\ntransfer n4\n");
    let (failure, reason, _) = task(&["-"], &wrong);
    assert_eq!(failure, Some(1), "{reason}");
    assert!(
        reason.contains("does not solve the task; missing: n5 leads (n4 is the leader)"),
        "{reason}"
    );
}

#[test]
fn task_check_reports_on_a_class() {
    let solved = handed_in("transfer n5");
    let open = handed_in("transfer n4");
    let own = handed_in("run 7ms; transfer n5");
    let class =
        format!("student 1 {own}\nstudent 2 {open}\nstudent 3 {solved}\nstudent 4 {solved}\n");
    let report = "\
Task: A crown for n5 (a-crown-for-n5, named by 4 of 4 links)

  1  student 1  solved  1 action    transfer leadership to n5
  2  student 2  open    1 action    missing: n5 leads (n4 is the leader)
  3  student 3  copy    1 action    solved: transfer leadership to n5; the same run as the model solution, to the microsecond; the same run as line 4, to the microsecond
  4  student 4  copy    1 action    solved: transfer leadership to n5; the same run as the model solution, to the microsecond; the same run as line 3, to the microsecond

4 lines: 1 solved, 1 open, 2 copies, 0 errors
Number of actions in the solutions:
  1  █ 1
";
    assert_eq!(
        task(&["check", "-"], &class),
        (Some(1), report.to_owned(), String::new())
    );

    let (status, table, heading) = task(
        &["check", "-", "--csv", "--task", "a-crown-for-n5"],
        &solved,
    );
    assert_eq!(
        (status, &*heading),
        (Some(0), "Task: A crown for n5 (as given)\n")
    );
    assert!(
        table.starts_with("line,name,verdict,actions,note,link\n1,,solved,1,"),
        "{table}"
    );
}

#[test]
fn one_file_sets_solves_and_marks_an_assignment() {
    let folder = tempfile::tempdir().unwrap();
    let [file, class, marks] = ["week.md", "class.csv", "marks.csv"]
        .map(|name| folder.path().join(name).display().to_string());
    std::fs::write(&file, include_str!("../../docs/assignments/quorums.md")).unwrap();
    let (verified, report, _) = task(&[&file], "");
    assert!(
        verified == Some(0) && report.contains("Link for the class: assignment=1."),
        "{report}"
    );

    let (_, key, _) = task(&[&file, "--student", "student 1"], "");
    let link = key.split_whitespace().last().unwrap();
    std::fs::write(&class, format!("Name,Link\nstudent 1,{link}\nstudent 2,\n")).unwrap();
    let (status, table, _) = task(&["check", &class, "--task", &file, "--output", &marks], "");
    assert!(
        status == Some(1) && table.contains("10  marked       student 1\n"),
        "{table}"
    );
    let saved = std::fs::read_to_string(&marks).unwrap();
    assert!(
        saved.starts_with("\u{feff}Name,Grade,") && saved.contains("\nstudent 1,10,4,2,2,1,1,"),
        "{saved}"
    );

    assert!(
        task(&["check", &class], "")
            .2
            .contains("belong to an assignment")
    );
    assert!(
        task(&["check", &class, "--output", &class], "")
            .2
            .contains("would overwrite")
    );
}

#[test]
fn task_refuses_invalid_input_with_the_reason() {
    for (arguments, complaint) in [
        (&["check"][..], "needs one FILE"),
        (&["check", "-"], "standard input: it contains no links"),
        (&["--csv"], "can only be used with `task check FILE'"),
        (&["two-crashs"], "did you mean `two-crashes'?"),
        (&["-"], "line 1: the settings are missing"),
    ] {
        let (status, _, error) = task(arguments, "hello\n");
        assert_eq!(status, Some(2), "{arguments:?}");
        assert!(error.contains(complaint), "{arguments:?}: {error}");
    }
}
