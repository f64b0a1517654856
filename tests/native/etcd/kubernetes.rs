//! Objects of Kubernetes: what kube-apiserver 1.37 has written, and what `kubectl get -o json` printed of it.

use glassraft_base::etcd_api::{DeleteRangeRequest, Request, RequestOp, TargetUnion, TxnRequest};
use glassraft_base::kubernetes::{self, Head, Writer};
use glassraft_explanation::narration::{Caption, Narrator, Subject, recent_keys};
use glassraft_lessons::lesson::{Lesson, LessonPlayer, built_in_lessons};
use glassraft_run::StepKind;
use glassraft_tests::objects::{self, DEPLOYMENT, value};
use glassraft_tests::{CLIENT_TIMEOUT_US, Lab, get, n, printed, put};
use glassraft_world::{Action, EventId, EventKind};
use serde_json::json;

fn fact(value: &[u8]) -> Option<String> {
    kubernetes::fact(value).map(|it| it.to_string())
}

/// All fields are read as `kubectl` prints them.
#[test]
fn objects_have_the_fields_that_kubectl_prints() {
    for (key, value, json) in objects::all() {
        let object = kubernetes::object(&value);
        assert_eq!(object, Some(json), "{key}");
    }
}

/// Names and facts are what a class asks about.
#[test]
fn a_card_says_what_people_ask_about() {
    let says = |key: &str| {
        let value = value(key);
        let head = Head::read(key.as_bytes(), &value).expect("it is an object");
        (head.kind, head.name, fact(&value))
    };
    let expect = |key: &str, kind: &str, name: &str, fact: Option<&str>| {
        let expected = (kind.to_owned(), name.to_owned(), fact.map(str::to_owned));
        assert_eq!(says(key), expected);
    };
    expect(
        "/registry/deployments/default/web",
        "Deployment",
        "web",
        Some("5 replicas"),
    );
    expect(
        "/registry/configmaps/default/lesson",
        "ConfigMap",
        "lesson",
        Some("topic = raft"),
    );
    expect(
        "/registry/pods/default/web-1",
        "Pod",
        "web-1",
        Some("Pending"),
    );
    expect(
        "/registry/namespaces/default",
        "Namespace",
        "default",
        Some("Active"),
    );
    expect(
        "/registry/apiregistration.k8s.io/apiservices/v1.apps",
        "APIService",
        "v1.apps",
        None,
    );
}

/// kube-apiserver stores the addresses of servers under their names, and leaves the field empty.
#[test]
fn an_object_without_a_name_has_that_of_its_key() {
    let value = br#"{"kind":"Endpoints","apiVersion":"v1","metadata":{"name":""}}"#;
    let head = Head::read(b"/registry/peerserverleases/apiserver-1", value);
    assert_eq!(head.expect("it is an object").name, "apiserver-1");
}

/// What Kubernetes writes for itself does not bury what a user has written.
#[test]
fn the_objects_of_users_are_known() {
    let of_users = objects::all().filter(|(key, value, _)| {
        let head = Head::read(key.as_bytes(), value).expect("it is an object");
        head.writer == Writer::User
    });
    let keys: Vec<String> = of_users.map(|(key, ..)| key).collect();
    let expected = [
        "configmaps/default/lesson",
        "deployments/default/web",
        "pods/default/web-1",
    ];
    assert_eq!(keys, expected.map(|key| format!("/registry/{key}")));
}

/// The story of a write begins with what was typed.
#[test]
fn an_object_tells_the_command_that_has_written_it() {
    let command = |key| kubernetes::command(&value(key), None);
    let created = command("/registry/configmaps/default/lesson");
    assert_eq!(
        created.as_deref(),
        Some("kubectl create configmap lesson …")
    );
    assert_eq!(command("/registry/namespaces/default"), None);
}

/// A value that is no object, or damaged, is shown as bytes.
#[test]
fn damaged_objects_are_no_objects() {
    for (key, value, _) in objects::all() {
        for end in 0..value.len() {
            // None of these may panic.
            let _head = Head::read(key.as_bytes(), &value[..end]);
            let _object = kubernetes::object(&value[..end]);
        }
        let mut changed = value.clone();
        for place in 4..changed.len() {
            changed[place] = !changed[place];
            let _fact = kubernetes::fact(&changed);
            changed[place] = value[place];
        }
        assert!(Head::read(key.as_bytes(), &value).is_some(), "{key}");
    }
    assert_eq!(Head::read(b"/registry/a", b"Pending"), None);
    assert_eq!(Head::read(b"/registry/a", b"{\"kind\":1}"), None);
}

/// The console names a write by its purpose, and prints the fields of an object.
#[test]
fn the_console_reads_objects() {
    let mut lab = Lab::with_leader(3, 1);
    let key = "/registry/deployments/default/web";
    lab.succeed(n(1), objects::create(key));
    lab.until("all have applied it", |frame| {
        frame
            .nodes
            .iter()
            .all(|node| node.held(key.as_bytes()).is_some())
    });
    let log = printed(&lab.type_line(n(1), "log n1 1"));
    assert!(log.contains("create Deployment web"), "{log}");
    let asked = printed(&lab.type_line(n(1), "trace 1000"));
    assert!(asked.contains("request=1 create Deployment web"), "{asked}");
    let shown = printed(&lab.type_line(n(1), &format!("show {key}")));
    assert!(
        shown.starts_with("n1 n2 n3:\napiVersion: apps/v1\nkind: Deployment\n"),
        "{shown}"
    );
    assert!(shown.contains("\n  replicas: 5\n"), "{shown}");
}

/// The lesson about Kubernetes writes its keys by hand. Without a real Kubernetes, that is what a user does.
#[test]
fn keys_below_the_registry_are_news_without_kubernetes() {
    let mut lab = Lab::with_leader(3, 1);
    let told = sentences(&mut lab, |lab| {
        lab.succeed(n(1), put("/registry/pods/default/web-1", "Pending"));
        lab.succeed(n(1), get("/registry/pods/default/web-1"));
    });
    let is_read =
        |sentence: &&Caption| matches!(sentence, Caption::Responded { read: Some(_), .. });
    assert_eq!(told.iter().filter(is_read).count(), 1);
    assert_eq!(
        recent_keys(lab.run.frame(), 1),
        ["/registry/pods/default/web-1"]
    );
}

/// Two users change what they have read. The second change is refused, and the class hears why.
#[test]
fn the_second_of_two_changes_is_a_conflict() {
    let mut lab = Lab::with_leader(3, 1);
    lab.succeed(n(1), objects::create(DEPLOYMENT));
    let read = lab.run.frame().nodes[0].revision;
    let told = sentences(&mut lab, |lab| {
        for replicas in [6, 7] {
            lab.succeed(
                n(1),
                objects::write(DEPLOYMENT, objects::deployment(replicas), Some(read)),
            );
        }
        // The followers hear of it later.
        lab.run_for(1_000_000);
    });
    let conflicts = told.iter().filter_map(|sentence| match sentence {
        Caption::Conflict { object, .. } => Some((fact(&object.value), object.revision)),
        _ => None,
    });
    let refused = (Some("7 replicas".to_owned()), read);
    assert_eq!(conflicts.collect::<Vec<_>>(), vec![refused; 3]);
}

/// In a cluster of Kubernetes, the class hears of a user's objects, also when they are deleted.
#[test]
fn only_the_objects_of_users_are_news() {
    let mut lab = Lab::with_leader(3, 1);
    send(&mut lab, objects::create("/registry/namespaces/default"));
    let quiet = sentences(&mut lab, |lab| {
        send(
            lab,
            objects::create("/registry/services/specs/default/kubernetes"),
        );
        lab.run_for(1_000_000);
    });
    assert_eq!(quiet, []);
    send(&mut lab, objects::create(DEPLOYMENT));
    let read = lab.run.frame().nodes[0].revision;
    let told = sentences(&mut lab, |lab| {
        send(lab, objects::delete(DEPLOYMENT, read));
        lab.run_for(1_000_000);
    });
    let applied = told.iter().filter(|sentence| match sentence {
        Caption::Applied { subject, .. } => *subject == Subject::Delete(DEPLOYMENT.into()),
        _ => false,
    });
    assert_eq!(applied.count(), 3);
}

/// The error comes seven seconds after the request. A page that was opened between them has not seen the request.
#[test]
fn the_failure_of_an_unknown_request_is_news() {
    let mut lab = Lab::with_leader(3, 1);
    lab.succeed(n(1), objects::create("/registry/namespaces/default"));
    for node in [n(2), n(3)] {
        lab.act(Action::Crash { node });
    }
    lab.request(n(1), objects::create(DEPLOYMENT));
    let told = sentences(&mut lab, |lab| lab.run_for(10_000_000));
    let is_failure = |sentence: &Caption| matches!(sentence, Caption::RequestFailed { .. });
    assert!(told.iter().any(is_failure), "{told:?}");
}

/// What the class types at the console is told, also about keys of Kubernetes.
#[test]
fn what_is_typed_is_news() {
    let mut lab = Lab::with_leader(3, 1);
    send(&mut lab, objects::create("/registry/namespaces/default"));
    let deletion = DeleteRangeRequest {
        key: "/registry/deployments/".into(),
        range_end: "/registry/deployments0".into(),
        ..DeleteRangeRequest::default()
    };
    let told = sentences(&mut lab, |lab| {
        send(lab, get(DEPLOYMENT));
        lab.succeed(n(1), get(DEPLOYMENT));
        lab.succeed(n(1), Request::DeleteRange(deletion.clone()));
    });
    let is_read =
        |sentence: &&Caption| matches!(sentence, Caption::Responded { read: Some(_), .. });
    assert_eq!(told.iter().filter(is_read).count(), 1);
    let is_deletion = |sentence: &Caption| match sentence {
        Caption::Committed { subject, .. } => {
            *subject == Subject::Delete("/registry/deployments/".into())
        }
        _ => false,
    };
    assert!(told.iter().any(is_deletion), "{told:?}");
}

/// A lecturer scales a deployment, and controllers write its pods. The deployment stays in sight.
#[test]
fn controllers_do_not_bury_the_object_of_a_user() {
    let mut lab = Lab::with_leader(3, 1);
    send(&mut lab, objects::create("/registry/namespaces/default"));
    send(&mut lab, objects::create(DEPLOYMENT));
    for name in ["web-1", "web-2", "web-3"] {
        let pod = json!({
            "kind": "Pod", "apiVersion": "v1",
            "metadata": {"name": name, "ownerReferences": [{"kind": "ReplicaSet", "name": "web"}]},
        });
        let key = format!("/registry/pods/default/{name}");
        send(
            &mut lab,
            objects::write(&key, pod.to_string().into_bytes(), None),
        );
    }
    let keys = recent_keys(lab.run.frame(), 2);
    assert_eq!(keys, [DEPLOYMENT, "/registry/pods/default/web-3"]);
}

/// A user scales, and a controller notes how far it is.
#[test]
fn an_answer_of_a_controller_is_told_from_a_command() {
    let deployment = |replicas: u8, noted: &str| {
        let managers = json!([
            {"manager": "kubectl", "subresource": "scale"},
            {"manager": "kube-controller-manager", "subresource": "status", "time": noted},
        ]);
        let deployment = json!({
            "kind": "Deployment", "apiVersion": "apps/v1",
            "metadata": {"name": "web", "managedFields": managers}, "spec": {"replicas": replicas},
        });
        deployment.to_string().into_bytes()
    };
    let is_answer = |now, before| kubernetes::is_by_controller(now, Some(before));
    let before = deployment(5, "10:00");
    let scaled = deployment(6, "10:00");
    assert!(!is_answer(&scaled, &before));
    assert!(is_answer(&deployment(6, "10:01"), &scaled));
}

/// The page of a real cluster has only the beginnings of long values.
#[test]
fn the_fact_of_a_cut_value_is_unknown() {
    let metadata = json!({"metadata": {"name": "web"}});
    for kind in ["Deployment", "Pod"] {
        let mut object = metadata.clone();
        object["kind"] = kind.into();
        object["apiVersion"] = "v1".into();
        assert_eq!(kubernetes::fact(object.to_string().as_bytes()), None);
    }
}

/// The value of a ConfigMap can be a whole file.
#[test]
fn a_fact_is_short() {
    let map = |value: &str| {
        let map = json!({
            "kind": "ConfigMap", "apiVersion": "v1",
            "metadata": {"name": "game"}, "data": {"rules": value},
        });
        fact(map.to_string().as_bytes()).expect("it has data")
    };
    assert_eq!(map("win\n"), "rules = win");
    assert_eq!(map("win\nor lose"), "rules = win…");
    assert_eq!(map(&"é".repeat(50)), format!("rules = {}…", "é".repeat(40)));
}

#[test]
fn empty_objects_in_lists_are_printed() {
    let policy = json!({"spec": {
        "ingress": [{}], "egress": [], "types": ["Ingress"], "rules": [{"a": 1, "b": 2}],
    }});
    let expected = "\
spec:
  ingress:
  - {}
  egress: []
  types:
  - Ingress
  rules:
  - a: 1
    b: 2
";
    assert_eq!(kubernetes::outline(&policy), expected);
    let hidden = json!({"list": [{"managedFields": []}]});
    assert_eq!(kubernetes::outline(&hidden), "list:\n");
}

/// Kubernetes notes no time for the number of replicas. A controller that writes afterwards has scaled nothing.
#[test]
fn only_another_number_of_replicas_was_scaled() {
    let deployment = |replicas: u8| {
        let managers = json!([{"manager": "kubectl", "subresource": "scale"}]);
        let deployment = json!({
            "kind": "Deployment", "apiVersion": "apps/v1",
            "metadata": {"name": "web", "managedFields": managers}, "spec": {"replicas": replicas},
        });
        deployment.to_string().into_bytes()
    };
    let command = |now, before| kubernetes::command(&deployment(now), Some(&deployment(before)));
    let scaled = "kubectl scale deployment web --replicas=6";
    assert_eq!(command(6, 5).as_deref(), Some(scaled));
    assert_eq!(kubernetes::printed(scaled), Some("scaled"));
    assert_eq!(command(6, 6), None);
}

/// A line that would do something else is not shown as the command.
#[test]
fn a_command_is_shown_as_far_as_it_is_known() {
    for (manager, expected) in [
        ("kubectl-run", "kubectl run web …"),
        ("kubectl-create", "kubectl create …"),
        ("kubectl-label", "kubectl label pod web …"),
        ("kubectl-set", "kubectl set …"),
    ] {
        let managers = json!([{"manager": manager, "operation": "Update"}]);
        let pod = json!({
            "kind": "Pod", "apiVersion": "v1",
            "metadata": {"name": "web", "managedFields": managers},
        });
        let command = kubernetes::command(pod.to_string().as_bytes(), None);
        assert_eq!(command.as_deref(), Some(expected));
    }
}

/// Sends a request as kube-apiserver does, from outside of the simulation, and waits for the response.
fn send(lab: &mut Lab, request: Request) {
    let request = Action::Request {
        node: n(1),
        request,
        timeout_us: CLIENT_TIMEOUT_US,
    };
    let id = lab
        .act(Action::External {
            action: Box::new(request),
            requires_leader: true,
        })
        .expect("a request has an ID");
    lab.until("the response", |frame| !frame.requests.contains_key(&id));
}

/// What the narrator tells while `act` runs.
fn sentences(lab: &mut Lab, act: impl FnOnce(&mut Lab)) -> Vec<Caption> {
    let first = lab.run.trace().len();
    let mut frame = lab.run.frame().clone();
    act(lab);
    let mut narrator = Narrator::at(&frame);
    let events = lab.run.trace().since(EventId(first));
    events
        .filter_map(|(_, event)| {
            let before = frame.clone();
            frame.apply(event);
            narrator.narrate(event, &before, &frame)
        })
        .collect()
}

/// A class can read a projector.
#[test]
fn a_secret_has_only_the_sizes_of_its_values() {
    let applied = "{\"data\": {\"password\": \"aHVudGVyMg==\"}}";
    let annotations = json!({"kubectl.kubernetes.io/last-applied-configuration": applied});
    let secret = json!({
        "kind": "Secret",
        "metadata": {"name": "door", "annotations": annotations},
        "data": {"password": "aHVudGVyMg=="},
    });
    let shown = kubernetes::outline(&secret);
    assert!(shown.contains("password: 7 bytes\n"), "{shown}");
    assert!(!shown.contains("aHVudGVyMg"), "{shown}");
}

/// Kubernetes writes all the time. A step back leads to what a user has done.
#[test]
fn a_step_passes_over_the_work_of_kubernetes() {
    let back = |lab: &Lab, events: u64| {
        let found = lab.run.previous_event_of(StepKind::Change, events);
        found.expect("it is recorded").expect("there is one").0 + 1
    };
    let mut lab = Lab::with_leader(3, 1);
    send(&mut lab, objects::create("/registry/namespaces/default"));
    send(&mut lab, objects::create(DEPLOYMENT));
    lab.run_for(1_000_000);
    let end = lab.run.trace().len();
    let has_applied = |events: u64| {
        let frame = lab.run.frame_after(events).expect("it is recorded");
        let nodes = frame.nodes.iter();
        nodes
            .filter(|node| node.held(DEPLOYMENT.as_bytes()).is_some())
            .count()
    };
    let last = back(&lab, end);
    assert_eq!((has_applied(last), has_applied(back(&lab, last))), (3, 2));
    for _ in 0..5 {
        let key = "/registry/services/specs/default/kubernetes";
        let read = lab.run.frame().nodes[0].held(key.as_bytes()).is_some();
        let revision = read.then(|| lab.run.frame().nodes[0].revision);
        send(&mut lab, objects::write(key, value(key), revision));
        send(&mut lab, get(key));
        lab.run_for(1_000_000);
    }
    assert_eq!(back(&lab, lab.run.trace().len()), last);
    let next = lab.run.next_event_of(StepKind::Change, last);
    assert_eq!(next, Ok(None));
}

/// What kube-apiserver 1.37.3 has sent to create a deployment, and to scale it. The values are left out.
const TRANSACTIONS: &str = include_str!("recordings/kubernetes-transactions.json");

/// What a transaction compares and does, without its keys, values and revisions.
fn shape(txn: &TxnRequest) -> impl PartialEq + std::fmt::Debug + use<> {
    let compares: Vec<_> = txn
        .compare
        .iter()
        .map(|compare| {
            let is_new = matches!(
                compare.target_union,
                None | Some(TargetUnion::ModRevision(0))
            );
            (compare.target, compare.result, is_new)
        })
        .collect();
    let kinds = |operations: &[RequestOp]| -> Vec<_> {
        let kinds = operations
            .iter()
            .map(|operation| operation.request.as_ref());
        kinds.map(|kind| kind.map(std::mem::discriminant)).collect()
    };
    (compares, kinds(&txn.success), kinds(&txn.failure))
}

/// The lesson writes by hand what kube-apiserver writes.
#[test]
fn the_lesson_asks_as_kube_apiserver_does() {
    let scenario = glassraft_share::read(TRANSACTIONS).expect("the file is a scenario");
    let recorded = scenario.actions.iter().map(|recorded| {
        let Action::External { action, .. } = &recorded.action else {
            panic!("{recorded:?}");
        };
        let Action::Request { request, .. } = &**action else {
            panic!("{recorded:?}");
        };
        let Request::Txn(txn) = request else {
            panic!("{recorded:?}");
        };
        shape(txn)
    });
    let [create, update] = <[_; 2]>::try_from(recorded.collect::<Vec<_>>()).expect("two");
    let mut lessons = built_in_lessons();
    let lesson = lessons.find(|lesson| lesson.name == "what-kubernetes-keeps");
    let lesson =
        Lesson::parse(lesson.expect("it is built in").source).expect("the lesson is valid");
    let mut player = LessonPlayer::new(lesson).expect("the lesson starts");
    while !player.advance(|| true).expect("every step holds") {}
    let events = player.run().trace().since(EventId(0));
    let asked: Vec<_> = events
        .filter_map(|(_, event)| match &event.kind {
            EventKind::Requested { request, .. } => match &**request {
                Request::Txn(txn) => Some(shape(txn)),
                _ => None,
            },
            _ => None,
        })
        .collect();
    assert!(asked.len() > 2, "{asked:?}");
    assert_eq!(asked[0], create);
    assert!(asked[1..].iter().all(|asked| *asked == update), "{asked:?}");
}
