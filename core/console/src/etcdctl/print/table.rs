//! Tables as the `tablewriter` package of etcdctl draws them.

use std::fmt::Write as _;

use glassraft_base::etcd_api::MemberInfo;

/// The headings of `member list -w table`.
const MEMBERS: &[&str] = &[
    "ID",
    "STATUS",
    "NAME",
    "PEER ADDRS",
    "CLIENT ADDRS",
    "IS LEARNER",
];

/// Rows of the format `simple`.
pub(crate) fn comma_separated(rows: &[Vec<String>]) -> String {
    rows.iter()
        .map(|row| format!("{}\n", row.join(", ")))
        .collect()
}

/// `member list -w table`.
pub(crate) fn members(members: &[MemberInfo]) -> String {
    draw(MEMBERS, &member_rows(members))
}

/// One row for each member (`makeMemberListTable`).
pub(crate) fn member_rows(members: &[MemberInfo]) -> Vec<Vec<String>> {
    let rows = members.iter().map(|member| {
        let status = if member.name.is_empty() {
            "unstarted"
        } else {
            "started"
        };
        vec![
            format!("{:x}", member.id),
            status.to_owned(),
            member.name.clone(),
            member.peer_urls.join(","),
            member.client_urls.join(","),
            member.is_learner.to_string(),
        ]
    });
    rows.collect()
}

/// Draws a table with centred headings and right-aligned cells.
pub(crate) fn draw(headings: &[&str], rows: &[Vec<String>]) -> String {
    let width_of = |column: usize| {
        let cells = rows.iter().map(|row| row[column].chars().count());
        cells.max().unwrap_or(0).max(headings[column].len())
    };
    let widths: Vec<usize> = (0..headings.len()).map(width_of).collect();
    let rule = |left: char, middle: &str, right: char| {
        let parts = widths.iter().map(|width| "─".repeat(width + 2));
        format!("{left}{}{right}\n", parts.collect::<Vec<_>>().join(middle))
    };
    let mut text = rule('┌', "┬", '┐') + "│";
    for (heading, width) in headings.iter().zip(&widths) {
        let left = (width - heading.len()) / 2;
        let rest = width - left;
        let _ = write!(text, " {:left$}{heading:rest$} │", "");
    }
    text.push('\n');
    if !rows.is_empty() {
        text += &rule('├', "┼", '┤');
    }
    for row in rows {
        text.push('│');
        for (cell, width) in row.iter().zip(&widths) {
            let _ = write!(text, " {cell:>width$} │");
        }
        text.push('\n');
    }
    text + &rule('└', "┴", '┘')
}
