//! Messages to subscribers, in the order of time.

use glassraft_world::ProgramAction;

use super::lab::Lab;
use super::recording::{Step, StepKind, sections, steps};

/// The steps of a section.
fn steps_of(number: &str) -> Vec<Step> {
    let mut sections = sections("transcript.txt").into_iter();
    let found = sections.find(|section| section.title.starts_with(number));
    steps(&found.expect("the section exists"))
}

/// What a line has printed in a section.
fn recorded(steps: &[Step], typed: &str) -> String {
    let step = steps
        .iter()
        .find(|step| matches!(&step.kind, StepKind::Typed { line, .. } if line == typed));
    step.expect("the line was typed").output.join("\n")
}

#[test]
fn a_message_reaches_those_who_listen() {
    let steps = steps_of("12");
    let mut lab = Lab::new(1);
    let unheard = lab.type_line("A", 6379, "PUBLISH news nobody-listens").1;
    assert_eq!(unheard, recorded(&steps, "PUBLISH news nobody-listens"));
    let mut primary = lab.type_line("B", 6379, "SUBSCRIBE news").1;
    let mut replica = lab.type_line("C", 6380, "PSUBSCRIBE n*").1;
    for line in ["PUBLISH news \"first\"", "PUBLISH news \"second\""] {
        assert_eq!(lab.type_line("A", 6379, line).1, recorded(&steps, line));
    }
    lab.wait_ms(100);
    primary = format!("{primary}\n{}", lab.printed("B", 6379));
    replica = format!("{replica}\n{}", lab.printed("C", 6380));
    assert_eq!(primary, recorded(&steps, "SUBSCRIBE news"));
    assert_eq!(replica, recorded(&steps, "PSUBSCRIBE n*"));
}

#[test]
fn keys_tell_what_happens_to_them() {
    let steps = steps_of("13");
    let mut lab = Lab::new(1);
    lab.type_line("A", 6379, "CONFIG SET notify-keyspace-events KEA");
    let mut heard = lab.type_line("B", 6379, "PSUBSCRIBE __key*__:*").1;
    for line in ["SET job 1 PX 300", "DEL job", "SET job 2 PX 300"] {
        lab.type_line("A", 6379, line);
    }
    lab.wait_ms(500);
    heard = format!("{heard}\n{}", lab.printed("B", 6379));
    assert_eq!(heard, recorded(&steps, "PSUBSCRIBE __key*__:*"));
}

#[test]
fn a_paused_client_prints_what_it_missed_when_it_continues() {
    let mut lab = Lab::new(1);
    lab.type_line("B", 6379, "SUBSCRIBE news");
    lab.tell("B", 6379, ProgramAction::Pause);
    lab.type_line("A", 6379, "PUBLISH news first");
    lab.type_line("A", 6379, "PUBLISH news second");
    lab.wait_ms(100);
    assert_eq!(lab.printed("B", 6379), "");
    lab.tell("B", 6379, ProgramAction::Resume);
    let printed = lab.printed("B", 6379);
    let places = ["first", "second"].map(|message| printed.find(message));
    assert!(
        places[0].is_some() && places[0] < places[1],
        "printed: {printed}"
    );
}

#[test]
fn a_paused_client_reads_lines_and_replies_when_it_continues() {
    let mut lab = Lab::new(1);
    let line = |words: &str| ProgramAction::Line(words.split(' ').map(str::to_owned).collect());
    lab.type_line("A", 6379, "SET shelf dune");
    // No third replica exists, so the reply takes 500 ms.
    lab.tell("A", 6379, line("wait 3 500"));
    lab.tell("A", 6379, ProgramAction::Pause);
    lab.tell("A", 6379, line("get shelf"));
    lab.wait_ms(1_000);
    assert_eq!(lab.printed("A", 6379), "");
    lab.tell("A", 6379, ProgramAction::Resume);
    lab.wait_ms(100);
    let printed = lab.printed("A", 6379);
    assert!(printed.starts_with("(integer) 2"), "printed: {printed}");
    assert!(printed.ends_with("\"dune\""), "printed: {printed}");
}

#[test]
fn what_a_user_types_into_a_paused_client_keeps_its_order() {
    let mut lab = Lab::new(1);
    let line = |words: &str| ProgramAction::Line(words.split(' ').map(str::to_owned).collect());
    lab.type_line("A", 6379, "SET shelf dune");
    let inputs = [
        ProgramAction::Pause,
        line("SET shelf emma"),
        ProgramAction::Interrupt,
        ProgramAction::Resume,
    ];
    for input in inputs {
        lab.tell("A", 6379, input);
    }
    lab.wait_ms(100);
    assert_eq!(lab.type_line("B", 6379, "GET shelf").1, "\"emma\"");
}

#[test]
fn a_paused_client_learns_late_that_its_server_has_died() {
    let mut lab = Lab::new(1);
    lab.type_line("B", 6379, "SUBSCRIBE news");
    lab.tell("B", 6379, ProgramAction::Pause);
    lab.crash(6379);
    lab.wait_ms(100);
    assert_eq!(lab.printed("B", 6379), "");
    lab.tell("B", 6379, ProgramAction::Resume);
    assert_eq!(
        lab.printed("B", 6379),
        "Error: Server closed the connection"
    );
}

#[test]
fn too_many_messages_end_the_connection_of_a_paused_client() {
    let mut lab = Lab::new(1);
    lab.type_line("B", 6379, "SUBSCRIBE news");
    lab.tell("B", 6379, ProgramAction::Pause);
    for number in 0..1_001 {
        lab.type_line("A", 6379, &format!("PUBLISH news {number}"));
    }
    let unheard = lab.type_line("A", 6379, "PUBLISH news late").1;
    assert_eq!(unheard, "(integer) 0");
    lab.tell("B", 6379, ProgramAction::Resume);
    let printed = lab.printed("B", 6379);
    assert!(printed.contains("\"999\"") && !printed.contains("\"1000\""));
    assert!(printed.ends_with("Error: Server closed the connection"));
}
