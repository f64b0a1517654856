//! Finds the places that differ in the harness of 2026, which runs each node in its own process.
//!
//! As in [`hooks`], each function returns `None` unless it finds all of its places.

use super::hooks;
use super::source::{Addition, Source, whole_name};

/// The calls on a request's way from the node's process into the tester's network.
pub(super) fn forward(network: &Source) -> Option<Vec<Addition>> {
    let call = network.method("*ClientEnd)Call(")?;
    let forward = network.method("*ClientEnd)Forward(")?;
    let [method, _, reply] = call.parameters()[..] else {
        return None;
    };
    let marked = *forward.parameters().first()?;
    let mut additions = hooks::sending(forward, "traceUsed")?;
    additions.push(call.first(format!("{method} = traceMark({method}, {reply})"))?);
    additions.push(forward.first(format!("{marked}, traceUsed := traceUnmark({marked})"))?);
    Some(additions)
}

/// The calls around the passing of a request to the process that handles it.
pub(super) fn dispatch(network: &Source) -> Option<Vec<Addition>> {
    let function = network.method("*Server)dispatch(")?;
    let this = function.subject()?;
    let (line, ((reply, ok), request)) = function.only(|code| {
        let (results, arguments) = code.split_once(&format!(":={this}.dispatchf("))?;
        let (_, request) = arguments.strip_suffix(".args)")?.rsplit_once(',')?;
        Some((results.split_once(',')?, request))
    })?;
    Some(vec![
        line.before(format!("traceRecv({this}, {request}.replyCh)")),
        line.after(format!(
            "traceAnswer({this}, {request}.replyCh, {reply}, {ok})"
        )),
    ])
}

/// The calls with which a test begins and ends. A test is identified by its network, which every part of the tester knows.
pub(super) fn test(config: &Source) -> Option<Vec<Addition>> {
    hooks::network_path(config)?;
    config.method("*Config)AddService(")?;
    let make = config.method("func MakeConfig(")?;
    let (started, (this, arguments)) = make.only(|code| code.split_once(".MakeGroupStart("))?;
    let test = make.subject()?;
    let program = arguments.split([',', ')']).next()?;
    let cleanup = config.method("*Config)Cleanup(")?;
    let additions = vec![
        started.before(format!(
            "{this}.AddService(labrpc.TraceListen({this}.net, {test}, {program}))"
        )),
        cleanup.first(format!("labrpc.TraceEnd({}.net)", cleanup.subject()?))?,
    ];
    make.mentions(&format!("{this}.net")).then_some(additions)
}

/// The calls around the start of a node's process.
pub(super) fn spawn(group: &Source) -> Option<Vec<Addition>> {
    hooks::network_path(group)?;
    let function = group.method(")StartServer(")?;
    let node = *function.parameters().first()?;
    let (spawned, (network, server)) = function.only(|code| {
        let (_, arguments) = code.strip_suffix(".endNames)")?.split_once("=runDaemon(")?;
        Some((arguments.split_once(',')?.0, arguments.rsplit_once(',')?.1))
    })?;
    let (ready, handler) = function.only(|code| Some(code.split_once(".SetDispatch(")?.0))?;
    let name = format!("{server}.endNames[{node}]");
    Some(vec![
        spawned.before(format!(
            "labrpc.TraceSpawn({network}, {server}.clntEnds, {node}, {server}.saved, {name})"
        )),
        ready.before(format!("labrpc.TraceSpawned({name}, {handler})")),
    ])
}

/// The call after which a node's process reports to the tester.
pub(super) fn connect(daemon: &Source) -> Option<Vec<Addition>> {
    hooks::network_path(daemon)?;
    let function = daemon.method("func InitDaemon(")?;
    let (arrived, this) = function.only(|code| whole_name(code.split_once(".persister=")?.0))?;
    let call =
        format!("labrpc.TraceConnect({this}.endName, {this}.persister, {this}.rpcc.RPCMarshall)");
    let has = |field| function.mentions(&format!("{this}.{field}"));
    (has("endName") && has("rpcc")).then(|| vec![arrived.after(call)])
}

/// The calls around the fetching of a node's state, just before its process is killed.
pub(super) fn crash(server: &Source) -> Option<Vec<Addition>> {
    hooks::network_path(server)?;
    let function = server.method(")shutdownServer(")?;
    let (line, (copy, _)) =
        function.only(|code| code.strip_suffix(".checkpointPersister()")?.split_once('='))?;
    let original = format!("{}.saved", function.subject()?);
    let additions = hooks::crash(line, 1, &original, copy.trim_end_matches(':'));
    function.mentions(&original).then(|| additions.into())
}
