//! The tables that the editor offers.

use crate::model::FIRST_TABLE;
use crate::texts::log_table;

/// The example tables with their names. The first three are from Ongaro and Ousterhout, "In Search of an Understandable Consensus
/// Algorithm" (2014).
pub fn examples() -> [(String, &'static str); 11] {
    let paper = |figure: &str| log_table::from_paper(figure).text();
    [
        (
            paper("6"),
            "11123333 11123 11123333 11 1112333; n1 leads term 3",
        ),
        (
            paper("7"),
            "1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333; n1 leads term 8",
        ),
        (paper("8(c)"), "124 12 12 1 13; n1 leads term 4"),
        (log_table::example_majority().to_owned(), FIRST_TABLE),
        (log_table::example_longest().to_owned(), "111111 112 1122"),
        (
            log_table::example_two_leaders().to_owned(),
            "1125 1125 114 13 11",
        ),
        (log_table::example_impossible().to_owned(), "1123 1223 11"),
        (log_table::example_unknown().to_owned(), "1122 1122 112 ? ?"),
        (
            log_table::example_joint().to_owned(),
            "11 1 1 11 -; members n1 n2 n3; entry 2 is n1 n2 n3 + n3 n4 n5",
        ),
        (
            log_table::example_snapshot().to_owned(),
            "112222 11222 11; n1 leads; n1 snapshot 4",
        ),
        (
            log_table::example_match().to_owned(),
            "1133 1133 1133 11 1; n1 leads; matchIndex 4 3 2 0",
        ),
    ]
}
