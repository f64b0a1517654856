//! Runs in which kube-apiserver writes objects: new ones, ones that it has just read, and ones that it read too early.

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{
    Compare, CompareTarget, PutRequest, Request, RequestOp, RequestUnion, TargetUnion, TxnRequest,
};
use glassraft_run::Run;
use glassraft_world::{Action, Setup};
use rand::Rng as _;
use rand_pcg::Pcg32;
use serde_json::json;

/// The writes of a run.
const WRITES: usize = 8;

/// The stream of random numbers for these runs.
const RANDOM_STREAM: u64 = 0x6b38;

/// A random run. Now and then, a node crashes or restarts right after a request.
pub(super) fn run(seed: u64) -> Run {
    let mut random = Pcg32::new(seed, RANDOM_STREAM);
    let setup = Setup::default();
    let nodes: Vec<NodeId> = NodeId::first(setup.nodes).collect();
    let mut run = Run::new(setup, seed).expect("the setup is valid");
    run.advance(2_500_000);
    for _ in 0..WRITES {
        let [asked, node] = [(); 2].map(|()| nodes[random.gen_range(0..nodes.len())]);
        let request = Action::Request {
            node: asked,
            request: random_write(&mut random, &run),
            timeout_us: 5_000_000,
        };
        let fault = match random.gen_range(0..4) {
            0 => Some(Action::Crash { node }),
            1 => Some(Action::Restart { node }),
            _ => None,
        };
        for action in [request].into_iter().chain(fault) {
            // An action that is impossible at this moment is refused.
            let _refused = run.act(action);
        }
        run.advance(run.now() + random.gen_range(100_000..2_000_000));
    }
    run
}

fn random_write(random: &mut Pcg32, run: &Run) -> Request {
    let (kind, key) = if random.gen_range(0..2) == 0 {
        ("Deployment", "/registry/deployments/default/web")
    } else {
        ("Service", "/registry/services/specs/default/web")
    };
    let object = json!({
        "apiVersion": "v1",
        "kind": kind,
        "metadata": {"name": "web", "namespace": "default", "managedFields": [{"manager": "kubectl"}]},
        "spec": {"replicas": run.action_count() + 1},
    });
    let stored = run.frame().leader().and_then(|leader| {
        let found = leader.keyspace.get(key.as_bytes())?;
        Some(found.kv.mod_revision)
    });
    let revision = match (random.gen_range(0..4), stored) {
        (0, _) | (_, None) => 0,
        (1, Some(revision)) => revision - 1,
        (_, Some(revision)) => revision,
    };
    let put = PutRequest {
        key: key.into(),
        value: object.to_string().into(),
        ..PutRequest::default()
    };
    Request::Txn(TxnRequest {
        compare: vec![Compare {
            target: CompareTarget::Mod as i32,
            target_union: Some(TargetUnion::ModRevision(revision)),
            key: key.into(),
            ..Compare::default()
        }],
        success: vec![RequestOp {
            request: Some(RequestUnion::Put(put)),
        }],
        ..TxnRequest::default()
    })
}
