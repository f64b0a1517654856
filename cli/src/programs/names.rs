//! Maelstrom's `--node-count` calls the nodes n0, n1 …, and programs rely on that. Here they are n1, n2 …. So each text
//! of JSON that is the name of a node is shifted by one on its way to such a program, and back.

/// A line as a program that counts from zero has to read it. As in Maelstrom, it gets a number, too.
pub(super) fn to_program(line: &str, id: u64) -> String {
    let shifted = shift(line, -1);
    match shifted.strip_prefix('{') {
        Some(fields) if !line.contains("\"id\"") => format!("{{\"id\":{id},{fields}"),
        _ => shifted,
    }
}

/// Converts a line from a program that counts from zero to the simulation's node names.
pub(super) fn from_program(line: &str) -> String {
    shift(line, 1)
}

fn shift(line: &str, by: i8) -> String {
    let shifted = |part: &str| {
        let number: u8 = part.strip_prefix('n')?.parse().ok()?;
        let other = number.wrapping_add_signed(by);
        (format!("n{number}") == part).then(|| format!("n{other}"))
    };
    let parts = line
        .split('"')
        .map(|part| shifted(part).unwrap_or_else(|| part.to_owned()));
    parts.collect::<Vec<_>>().join("\"")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A program may make identifiers that look like names.
    #[test]
    fn different_texts_stay_different() {
        assert_eq!(
            from_program(r#"["n254","n255","n256"]"#),
            r#"["n255","n0","n256"]"#
        );
    }

    #[test]
    fn only_whole_names_are_shifted() {
        let line = r#"{"src":"n1","dest":"n25","body":{"n2":["n2-7","n02",null]}}"#;
        let read = to_program(line, 7);
        assert_eq!(
            read,
            r#"{"id":7,"src":"n0","dest":"n24","body":{"n1":["n2-7","n02",null]}}"#
        );
        assert_eq!(from_program(&read), line.replacen('{', r#"{"id":7,"#, 1));
    }
}
