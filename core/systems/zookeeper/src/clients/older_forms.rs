//! Forms of commands that `zkCli.sh` still understands, and says so.

use super::arguments::Arguments;

/// The line in the present form, and what the program says about the old one. `None` if the line has no old
/// form.
///
/// Like the program, this replaces words by their place: `get -s /a watch` becomes `get -s -w watch`, and then
/// `watch` is no path. It reads no version behind the path of `delete`, and deletes any.
pub(super) fn renewed(line: &[String]) -> Option<(Vec<String>, String)> {
    let arguments = Arguments::parse(line).ok()?;
    let (old, new) = match arguments.name {
        _ if arguments.words.len() < 2 => return None,
        "get" => ("get path [watch]", "get [-s] [-w] path"),
        "ls" => ("ls path [watch]", "ls [-w] path"),
        "stat" => ("stat path [watch]", "stat [-w] path"),
        "delete" => ("delete path [version]", "delete [-v version] path"),
        _ => return None,
    };
    let renewed = match arguments.name {
        "delete" => line.to_vec(),
        _ => {
            let mut renewed = line.to_vec();
            "-w".clone_into(&mut renewed[2]);
            renewed
        }
    };
    let notice = format!("'{old}' has been deprecated. Please use '{new}' instead.");
    Some((renewed, notice))
}
