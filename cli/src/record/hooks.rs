//! Finds the places in a harness where the recorder must be called.
//!
//! The names of variables are read from the code. Each function returns `None` unless it finds all of its places,
//! because a trace with gaps could make a correct lab look wrong.

use super::source::{Addition, Function, Line, Source, first_name, only};

/// The calls around the sending of a request.
pub(super) fn call(network: &Source) -> Option<Vec<Addition>> {
    let function = network.method("*ClientEnd)Call(")?;
    let end = function.subject()?;
    let method = first_name(function.header.code.split_once(")Call(")?.1);
    let (encoded, request) = function.only(|code| whole_name(code.split_once(".args=")?.0))?;
    let wait = format!(":=<-{request}.replyCh");
    let (answered, outcome) = function.only(|code| whole_name(code.strip_suffix(&wait)?))?;
    function.mentions(&format!("{outcome}.ok")).then(|| {
        vec![
            encoded.after(format!(
                "traceSend({end}, {request}.replyCh, {method}, {request}.args)"
            )),
            answered.after(format!(
                "traceReturn({end}, {request}.replyCh, {outcome}.ok)"
            )),
        ]
    })
}

/// The calls around a handler.
pub(super) fn dispatch(network: &Source) -> Option<Vec<Addition>> {
    let function = network.method("*Service)dispatch(")?;
    let (parameters, _) = function.header.code.split_once(" reqMsg")?;
    let request = parameters.rsplit(['(', ',']).next()?;
    let (handled, receiver) = function.only(|code| {
        let (_, arguments) = code.split_once(".Call([]reflect.Value{")?;
        arguments.split(',').next()
    })?;
    let (replied, reply) = function.only(|code| {
        code.strip_prefix("return replyMsg{true,")?
            .strip_suffix('}')
    })?;
    let both = format!("{receiver}.Interface(), {request}.replyCh");
    Some(vec![
        handled.before(format!("traceRecv({both})")),
        replied.before(format!("traceReply({both}, {reply})")),
    ])
}

/// A call after each assignment to the saved state.
pub(super) fn saves(persister: &Source) -> Option<Vec<Addition>> {
    let mut additions = Vec::new();
    let is_method = |it: &Function| it.header.code.contains("*Persister)");
    for method in persister.functions().filter(is_method) {
        let this = method.subject()?;
        let assignment = format!("{this}.raftstate=");
        for line in method.body {
            if line.code.starts_with(&assignment) {
                let call = format!("labrpc.TraceSave({this}, {this}.raftstate)");
                additions.push(line.is_whole().then(|| line.after(call))?);
            }
        }
    }
    Some(additions).filter(|all| !all.is_empty())
}

/// The call in `Copy`, after which the saves of the old node no longer count.
pub(super) fn crash(persister: &Source) -> Option<Vec<Addition>> {
    let function = persister.method("*Persister)Copy(")?;
    let this = function.subject()?;
    let (locked, _) =
        function.only(|code| code.strip_prefix("defer ")?.strip_suffix(".Unlock()"))?;
    Some(vec![locked.after(format!("labrpc.TraceCrash({this})"))])
}

/// The import of the network, spelt as in the tester, since that differs between the years.
pub(super) fn import(persister: &Source, tester: &Source) -> Option<Vec<Addition>> {
    let path = network_path(tester)?;
    if network_path(persister).is_some() {
        return Some(Vec::new());
    }
    let is_import = |line: &&Line| first_name(&line.code) == "import";
    let first = persister.lines.iter().find(is_import)?;
    Some(vec![first.before(format!("import {path}"))])
}

/// The quoted path by which a file imports the network.
fn network_path(source: &Source) -> Option<&str> {
    source.lines.iter().find_map(|line| {
        let path = line.code.strip_prefix("import").unwrap_or(&line.code);
        let is_network = path == "\"labrpc\"" || path.ends_with("/labrpc\"");
        (is_network && path.starts_with('"')).then_some(path)
    })
}

/// The calls around the making of a node, whose fourth argument is a new channel for its applied commands.
pub(super) fn start(tester: &Source) -> Option<Vec<Addition>> {
    only(tester.functions().filter_map(|function| {
        let (_, channel) = function.only(|code| {
            let (name, kind) = code.split_once(":=make(chan ")?;
            kind.contains("ApplyMsg").then_some(name)
        })?;
        let (made, (node, arguments)) = function.only(|code| {
            let (target, call) = code.strip_suffix(')')?.split_once('=')?;
            let arguments: Vec<&str> = call.split_once('(')?.1.split(',').take(4).collect();
            let is_plain = !target.contains([',', ' ']) && arguments.get(3) == Some(&channel);
            is_plain.then(|| (target.trim_end_matches(':'), arguments.join(", ")))
        })?;
        let this = function.subject()?;
        Some(vec![
            made.before(format!("labrpc.TraceStart({this}, {arguments})")),
            made.after(format!("labrpc.TraceMade({channel}, {node})")),
        ])
    }))
}

/// A call in each loop over applied commands.
pub(super) fn applies(tester: &Source) -> Option<Vec<Addition>> {
    let loops = tester.functions().flat_map(|function| {
        function.body.iter().filter_map(move |line| {
            let clause = line.code.strip_prefix("for ")?.strip_suffix('{')?;
            let (name, channel) = clause.split_once(":=range ")?;
            let message = whole_name(name)?;
            let is_applier = function.mentions(&format!("{message}.CommandValid"));
            is_applier.then(|| {
                line.after(format!(
                    "labrpc.TraceApply({channel}, {message}.CommandValid, {message}.CommandIndex, {message}.Command)"
                ))
            })
        })
    });
    Some(loops.collect::<Vec<_>>()).filter(|all| !all.is_empty())
}

/// The call with which a test ends.
pub(super) fn end(tester: &Source) -> Option<Vec<Addition>> {
    network_path(tester)?;
    let function = tester.method(")cleanup(){")?;
    let call = format!("labrpc.TraceEnd({})", function.subject()?);
    (!function.header.is_whole()).then(|| vec![function.header.after(call)])
}

/// Whether the file calls the recorder in a line that `glassraft record` has not added.
pub(super) fn has_own_calls(source: &Source) -> bool {
    let is_call = |code: &str| code.contains("labrpc.Trace") || code.contains("traceSend(");
    source.lines.iter().any(|line| is_call(&line.code))
}

fn whole_name(code: &str) -> Option<&str> {
    Some(code).filter(|_| !code.is_empty() && first_name(code) == code)
}
