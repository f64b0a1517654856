//! `glassraft timing`.

use crate::process::{output, text};

#[test]
fn it_prints_the_leader_the_steps_and_the_address() {
    let result = output(&["timing", "160", "190", "240", "delay", "15"], b"");
    let printed = text(&result.stdout);
    for part in [
        "n1 becomes leader of term 1 at 190 ms.",
        "175 ms  n2 votes for n1",
        "#timing=timeouts+160+190+240;+delay+15",
    ] {
        assert!(printed.contains(part), "{printed}");
    }
}

#[test]
fn an_impossible_table_is_refused() {
    let result = output(&["timing", "logs 21 1 1; timeouts 160 190 240"], b"");
    assert_eq!(result.status.code(), Some(2));
    assert!(text(&result.stderr).contains("Raft cannot reach this state"));
}

#[test]
fn an_ambiguous_question_is_refused_with_its_readings() {
    for nodes in ["n2 n3 down", "n2 and n3 crashed"] {
        let question = format!("timeouts 150 200 300; {nodes}");
        let refused = output(&["timing", &question], b"");
        assert_eq!(refused.status.code(), Some(2));
        let readings = Vec::from_iter(text(&refused.stderr).lines().skip(1).map(str::to_owned));
        assert_eq!(readings.len(), 2, "{readings:?}");
        for reading in readings {
            assert!(output(&["timing", &reading], b"").status.success());
        }
    }
}
