//! A student's record chooses the next question.

use glassraft_practice::{Answer, Kind, Question, QuestionId, Record, Topic};

/// Answers a question, correctly or not.
fn answer(record: &mut Record, id: QuestionId, is_right: bool) {
    let question = Question::of(id);
    let nothing = Answer::new(Vec::new());
    let given = if is_right { question.right() } else { &nothing };
    record.note(&question, &question.judge(given));
}

/// How many of 200 next questions are on a topic.
fn returns(record: &Record, topic: Topic) -> usize {
    let ids = (0..200).map(|seed| record.next(seed, &[]));
    ids.filter(|id| id.topic() == topic).count()
}

#[test]
fn practice_returns_to_a_missed_topic_until_it_is_answered_twice() {
    for &topic in Topic::ALL {
        let mut record = Record::default();
        let mut ids = (0..).map(|seed| QuestionId::new(topic.kinds()[0], seed));
        let first = ids.find(|id| id.topic() == topic).unwrap();
        answer(&mut record, first, false);
        for _ in 0..2 {
            assert_eq!(record.weak_topics(), [topic]);
            assert!(returns(&record, topic) > 75, "{topic:?}");
            let again = record.another_like(first, 1);
            assert_eq!((again.kind(), again.topic()), (first.kind(), topic));
            assert_ne!(again, first);
            answer(&mut record, again, true);
        }
        assert_eq!(
            (record.weak_topics(), record.tally(topic)),
            (vec![], (2, 3))
        );
        assert!(returns(&record, topic) < 10, "{topic:?}");
    }
}

/// Even with a constant seed, a student soon meets every topic, and only the chosen kinds.
#[test]
fn practice_covers_the_chosen_kinds() {
    let mut record = Record::default();
    for round in 0..40 {
        assert_eq!(record.next(round, &[Kind::Repair]).kind(), Kind::Repair);
        let id = record.next(0, &[]);
        answer(&mut record, id, round != 3);
    }
    assert!(
        Topic::ALL.iter().all(|topic| record.tally(*topic).1 > 0),
        "{record:?}"
    );
    assert_eq!((record.right(), record.answered()), (39, 40));
    let saved = serde_json::to_string(&record).unwrap();
    assert!(saved.len() < 66 * Topic::ALL.len(), "{saved}");
    assert_eq!(serde_json::from_str::<Record>(&saved).unwrap(), record);
}

#[test]
fn a_saved_record_may_have_unknown_topics_and_huge_numbers() {
    let saved =
        r#"{"topics": {"leases": {"owed": 2}, "votes": {"answered": 4294967295, "owed": 1}}}"#;
    let mut record: Record = serde_json::from_str(saved).unwrap();
    assert_eq!(record.weak_topics(), [Topic::Votes]);
    let id = record.next(1, &[]);
    answer(&mut record, id, true);
    assert_eq!(record.answered(), u32::MAX);
}
