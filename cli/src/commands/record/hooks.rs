//! Finds the places in a harness where the recorder must be called.
//!
//! The names of variables are read from the code. Each function returns `None` unless it finds all of its places,
//! because a trace with gaps could make a correct lab look wrong.

use super::source::{Addition, Function, Line, Source, first_name, only, whole_name};

/// The calls around the sending of a request.
pub(super) fn call(network: &Source) -> Option<Vec<Addition>> {
    let function = network.method("*ClientEnd)Call(")?;
    let reply = *function.parameters().get(2)?;
    sending(function, &format!("traceIsUsed({reply})"))
}

/// The calls in a method that hands a request to the network. `is_used` says in Go whether its reply struct holds values.
pub(super) fn sending(function: Function<'_>, is_used: &str) -> Option<Vec<Addition>> {
    let end = function.subject()?;
    let method = *function.parameters().first()?;
    let (encoded, request) = function.only(|code| whole_name(code.split_once(".args=")?.0))?;
    let wait = format!(":=<-{request}.replyCh");
    let (answered, outcome) = function.only(|code| whole_name(code.strip_suffix(&wait)?))?;
    function.mentions(&format!("{outcome}.ok")).then(|| {
        vec![
            encoded.after(format!(
                "traceSend({end}, {request}.replyCh, {method}, {request}.args, {is_used})"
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

/// The calls around each copy that the tester makes of a persister. `Copy` itself will not do, since labs call it too.
pub(super) fn crashes(tester: &Source) -> Option<Vec<Addition>> {
    network_path(tester)?;
    let copies = tester.lines.iter().filter(|it| it.code.contains(".Copy()"));
    let mut additions = Vec::new();
    for (number, line) in (1..).zip(copies) {
        let statement = line
            .code
            .strip_suffix(".Copy()")
            .filter(|it| !it.contains([',', ' ', ';']))?;
        let (copy, original) = statement.split_once('=')?;
        additions.extend(crash(line, number, original, copy.trim_end_matches(':')));
    }
    Some(additions).filter(|all| !all.is_empty())
}

/// The calls around a line that copies a persister. The number keeps their variables apart.
pub(super) fn crash(line: &Line, number: u32, original: &str, copy: &str) -> [Addition; 2] {
    [
        line.before(format!(
            "traceCrashed{number} := labrpc.TraceCrashing({original})"
        )),
        line.after(format!("traceCrashed{number}({copy}.raftstate)")),
    ]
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
pub(super) fn network_path(source: &Source) -> Option<&str> {
    source.lines.iter().find_map(|line| {
        let path = line.code.strip_prefix("import").unwrap_or(&line.code);
        let is_network = path == "\"labrpc\"" || path.ends_with("/labrpc\"");
        (is_network && path.starts_with('"')).then_some(path)
    })
}

/// The calls around the making of a node, whose fourth argument is a new channel for its applied commands.
///
/// `types` is the file that declares the tester.
pub(super) fn start(tester: &Source, types: &Source) -> Option<Vec<Addition>> {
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
        let test = test_field(function, types)
            .map(|field| made.before(format!("labrpc.TraceTest({this}, {this}.{field})")));
        let around = [
            made.before(format!("labrpc.TraceStart({this}, {arguments})")),
            made.after(format!("labrpc.TraceMade({channel}, {node})")),
        ];
        Some(test.into_iter().chain(around).collect())
    }))
}

/// The field in which the function's subject keeps its `*testing.T`. Without one, the trace has no verdicts.
fn test_field<'a>(function: Function<'_>, types: &'a Source) -> Option<&'a str> {
    let (_, kind) = function.header.code.split_once('*')?;
    let header = format!("type {} struct{{", first_name(kind));
    let codes = types.lines.iter().map(|line| line.code.as_str());
    let mut fields = codes
        .skip_while(|it| *it != header)
        .take_while(|it| *it != "}");
    fields.find_map(|it| {
        whole_name(
            it.strip_suffix("*testing.T")
                .or(it.strip_suffix(" testing.TB"))?,
        )
    })
}

/// The calls in each loop over applied commands.
pub(super) fn applies(tester: &Source) -> Option<Vec<Addition>> {
    network_path(tester)?;
    let mut additions = Vec::new();
    for function in tester.functions() {
        let loops = function.body.iter().filter_map(|line| {
            let clause = line.code.strip_prefix("for ")?.strip_suffix('{')?;
            let (name, channel) = clause.split_once(":=range ")?;
            Some((line, whole_name(name)?, channel))
        });
        for (line, message, channel) in loops {
            let reads = |field| function.mentions(&format!("{message}.{field}"));
            if reads("CommandValid") {
                additions.push(line.after(format!(
                    "labrpc.TraceApply({channel}, {message}.CommandValid, {message}.CommandIndex, {message}.Command)"
                )));
            }
            if reads("CommandValid") && reads("SnapshotValid") && reads("SnapshotIndex") {
                additions.push(consent(function).unwrap_or(line).after(format!(
                    "labrpc.TraceSnapshot({channel}, {message}.SnapshotValid, {message}.SnapshotIndex)"
                )));
            }
        }
    }
    Some(additions).filter(|all| !all.is_empty())
}

/// The line that opens the block in which the testers of 2021 and 2022 install a snapshot if the node still wants it.
fn consent(applier: Function<'_>) -> Option<&Line> {
    let asks = |code: &str| {
        code.starts_with("if ") && code.contains(".CondInstallSnapshot(") && !code.contains(";!")
    };
    let mut rest = applier.body.iter().skip_while(|line| !asks(&line.code));
    rest.find(|line| line.code.ends_with('{'))
}

/// The call with which a test ends.
pub(super) fn end(tester: &Source) -> Option<Vec<Addition>> {
    network_path(tester)?;
    let function = tester.method(")cleanup(){")?;
    let call = format!("labrpc.TraceEnd({})", function.subject()?);
    Some(vec![function.first(call)?])
}

/// Whether the file calls the recorder in a line that `glassraft record` has not added.
pub(super) fn has_own_calls(source: &Source) -> bool {
    let is_call = |code: &str| code.contains("labrpc.Trace") || code.contains("traceSend(");
    source.lines.iter().any(|line| is_call(&line.code))
}
