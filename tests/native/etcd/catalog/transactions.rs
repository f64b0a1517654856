//! Transactions, leases, alarms and costs: invalid requests, and special cases recorded from etcd
//! 3.7.4. The random tests with the model do not cover them.

use glassraft_base::etcd_api::{
    AlarmRequest, AlarmType, Compare, Error, InternalRaftRequest, MAX_TXN_DEPTH, MAX_TXN_OPS,
    Operation, Request, RequestOp, TargetUnion, TxnRequest,
};
use glassraft_catalog::{Catalog, operation_cost_bytes};

use prost::Message as _;

use super::{delete, do_put, do_txn, keys, op, put, range, txn};

fn check(request: TxnRequest) -> Result<(), Error> {
    Request::Txn(request).validate()
}

fn all(ops: impl Into<Vec<RequestOp>>) -> TxnRequest {
    txn([], ops, [])
}

#[test]
fn a_transaction_cannot_put_a_key_twice() {
    let twice = || [op(put("d", "1")), op(put("d", "2"))];
    let inner = |ops: Vec<RequestOp>| op(all(ops));
    let duplicate = Err(Error::DuplicateKey);
    assert_eq!(check(all(twice())), duplicate);
    assert_eq!(check(txn([], [], twice())), duplicate);
    assert_eq!(
        check(all([op(put("d", "1")), op(delete("a", "z"))])),
        duplicate
    );
    assert_eq!(
        check(all([op(put("d", "1")), op(delete("d", ""))])),
        duplicate
    );
    assert_eq!(
        check(all([op(put("d", "1")), op(delete("a", "d"))])),
        Ok(())
    );
    assert_eq!(
        check(all([op(delete("d", "")), op(delete("a", "z"))])),
        Ok(())
    );
    assert_eq!(
        check(all([inner(vec![op(put("d", ""))]), op(put("d", ""))])),
        duplicate
    );
    // Only one branch of a transaction is executed, so both can put the same key.
    let either = || op(txn([], [op(put("d", "1"))], [op(put("d", "2"))]));
    assert_eq!(check(all([either()])), Ok(()));
    assert_eq!(check(all([either(), either()])), duplicate);
    // etcd's interval tree does not find these overlaps.
    assert_eq!(
        check(all([op(put("b", "")), op(delete("a", "\0"))])),
        Ok(())
    );
    assert_eq!(check(all([op(delete("z", "b")), op(put("z", ""))])), Ok(()));
    let puts = vec![op(put("a", ""))];
    let deletes = vec![op(delete("a", ""))];
    assert_eq!(
        check(all([inner(puts.clone()), inner(deletes.clone())])),
        Ok(())
    );
    assert_eq!(
        check(all([inner(deletes.clone()), inner(puts.clone())])),
        duplicate
    );
    assert_eq!(check(all([puts[0].clone(), inner(deletes)])), duplicate);
    // A range that is empty hides no other.
    let with_empty = vec![op(delete("c", "")), op(delete("c", "b"))];
    assert_eq!(check(all([inner(with_empty), op(put("c", ""))])), duplicate);
}

#[test]
fn an_overlap_is_found_among_many_deletions() {
    for (first, end) in [("c", ""), ("b", "d"), ("a", "cc"), ("c", "z")] {
        let mut ops = vec![op(put("c", ""))];
        for (other, other_end) in [("a", "b"), ("a", "ab"), ("d", "f"), ("e", "g"), ("x", "")] {
            ops.push(op(delete(other, other_end)));
        }
        assert_eq!(check(all(ops.clone())), Ok(()));
        ops.insert(3, op(delete(first, end)));
        assert_eq!(check(all(ops)), Err(Error::DuplicateKey), "{first}..{end}");
    }
}

#[test]
fn a_transaction_has_at_most_128_operations() {
    let puts = |number: usize| -> Vec<RequestOp> {
        (0..number).map(|n| op(put(&format!("k{n}"), ""))).collect()
    };
    assert_eq!(MAX_TXN_OPS, 128);
    assert_eq!(check(all(puts(128))), Ok(()));
    assert_eq!(check(all(puts(129))), Err(Error::TooManyOps));
    assert_eq!(check(txn([], puts(128), puts(128))), Ok(()));
    // A nested transaction shares the limit with its parent.
    let nested = |number| all([op(all(puts(number)))]);
    assert_eq!(check(nested(127)), Ok(()));
    assert_eq!(check(nested(128)), Err(Error::TooManyOps));
}

#[test]
fn nested_operations_are_validated() {
    let empty = || vec![RequestOp::default()];
    assert_eq!(check(all(empty())), Err(Error::KeyNotFound));
    assert_eq!(check(txn([], [], empty())), Err(Error::KeyNotFound));
    assert_eq!(
        check(txn([Compare::default()], [], [])),
        Err(Error::EmptyKey)
    );
    assert_eq!(check(all([op(put("", "x"))])), Err(Error::EmptyKey));
    assert_eq!(check(all([op(range("", "", 0))])), Err(Error::EmptyKey));
    assert_eq!(check(all([op(delete("", ""))])), Err(Error::EmptyKey));
    let mut both = put("a", "x");
    both.ignore_value = true;
    assert_eq!(check(all([op(all([op(both)]))])), Err(Error::ValueProvided));
    let mut leased = put("a", "x");
    leased.lease = 1;
    leased.ignore_lease = true;
    assert_eq!(check(all([op(leased)])), Err(Error::LeaseProvided));
}

#[test]
fn a_failed_transaction_changes_nothing() {
    let mut catalog = Catalog::new();
    do_put(&mut catalog, "k", "v");
    do_put(&mut catalog, "j", "v");
    let mut missing = put("none", "");
    missing.ignore_value = true;
    let mut leased = put("b", "");
    leased.lease = 42;
    let mut keeps = put("k", "");
    keeps.ignore_value = true;
    let failing = [
        (
            all([op(put("a", "")), op(missing.clone())]),
            Error::KeyNotFound,
        ),
        (all([op(put("a", "")), op(leased)]), Error::LeaseNotFound),
        (
            all([op(put("a", "")), op(range("k", "", 9))]),
            Error::FutureRevision,
        ),
        (
            all([op(put("a", "")), op(range("k", "", -2))]),
            Error::Compacted,
        ),
        // The first invalid operation counts.
        (
            all([op(range("k", "", 9)), op(all([op(missing)]))]),
            Error::FutureRevision,
        ),
        // This passes the checks before the execution. A real etcd panics in the middle of it.
        (all([op(delete("a", "\0")), op(keeps)]), Error::KeyNotFound),
    ];
    let before = catalog.clone();
    for (request, error) in failing {
        assert_eq!(check(request.clone()), Ok(()), "{request:?}");
        assert_eq!(do_txn(&mut catalog, &request), Err(error), "{request:?}");
        assert_eq!(catalog, before, "{request:?}");
    }
}

#[test]
fn a_failed_transaction_keeps_earlier_changes_of_the_same_write() {
    let mut catalog = Catalog::new();
    do_put(&mut catalog, "k", "v");
    let mut keeps = put("k", "");
    keeps.ignore_value = true;
    let mut write = catalog.write();
    write.put(&put("first", "")).expect("the put is valid");
    let failing = all([op(delete("a", "\0")), op(keeps)]);
    assert_eq!(write.txn(&failing), Err(Error::KeyNotFound));
    assert_eq!(write.end().len(), 1);
    let found = keys(&catalog, &range("\0", "\0", 0));
    assert_eq!(
        found,
        Ok(vec![("first".to_owned(), 3), ("k".to_owned(), 2)])
    );
}

#[test]
fn a_negative_revision_is_compacted_in_transactions_after_the_first_compaction() {
    let mut catalog = Catalog::new();
    do_put(&mut catalog, "k", "v");
    let reading = |revision| all([op(range("k", "", revision))]);
    assert!(catalog.read_txn(&reading(-1)).is_ok());
    catalog.compact(0).expect("it is the first compaction");
    assert_eq!(catalog.read_txn(&reading(-1)), Err(Error::Compacted));
    assert!(catalog.range(&range("k", "", -1)).is_ok());
}

#[test]
fn a_comparison_with_an_unknown_target_or_result_succeeds() {
    let mut catalog = Catalog::new();
    do_put(&mut catalog, "k", "v");
    let compare = |target, result| Compare {
        key: "k".into(),
        target,
        result,
        target_union: Some(TargetUnion::Version(9)),
        ..Compare::default()
    };
    let succeeds = |condition: Compare| {
        let answer = catalog.read_txn(&txn([condition], [], []));
        answer.map(|answer| answer.succeeded)
    };
    assert_eq!(succeeds(compare(0, 0)), Ok(false));
    assert_eq!(succeeds(compare(77, 0)), Ok(true));
    assert_eq!(succeeds(compare(0, 77)), Ok(true));
}

#[test]
fn read_only_and_serializable_transactions_are_recognized() {
    let serializable = |is| {
        let mut range = range("k", "", 0);
        range.serializable = is;
        op(range)
    };
    let of = |txn: TxnRequest| (txn.is_read_only(), txn.is_serializable());
    assert_eq!(of(all([])), (true, true));
    assert_eq!(of(all([serializable(true)])), (true, true));
    assert_eq!(
        of(all([serializable(true), serializable(false)])),
        (true, false)
    );
    assert_eq!(of(txn([], [], [op(put("a", ""))])), (false, false));
    assert_eq!(of(all([op(all([]))])), (false, false));
}

#[test]
fn leases_are_granted_as_in_etcd() {
    let mut catalog = Catalog::new();
    let mut ttl = |id, ttl| catalog.grant_lease(id, ttl, 2).map(|granted| granted.ttl);
    assert_eq!(ttl(7, 100), Ok(100));
    assert_eq!(ttl(7, 100), Err(Error::LeaseExists));
    assert_eq!(ttl(8, 1), Ok(2));
    assert_eq!(ttl(11, -3), Ok(2));
    assert_eq!(ttl(-5, 50), Ok(50));
    assert_eq!(ttl(7, 9_000_000_001), Err(Error::LeaseTtlTooLarge));
    assert_eq!(ttl(12, 9_000_000_000), Ok(9_000_000_000));
    assert_eq!(ttl(0, 9), Err(Error::LeaseNotFound));
    let ids: Vec<i64> = catalog.leases().map(|(id, _)| id).collect();
    assert_eq!(ids, [-5, 7, 8, 11, 12]);
    assert_eq!(Catalog::decode(&catalog.encode()), Some(catalog.clone()));
    let mut leased = put("nokey", "");
    leased.lease = 99;
    leased.ignore_value = true;
    assert_eq!(catalog.write().put(&leased), Err(Error::LeaseNotFound));
    assert_eq!(catalog.revoke_lease(99, None), Err(Error::LeaseNotFound));
}

#[test]
fn alarms_are_a_set_of_members_and_kinds() {
    let alarm = |catalog: &mut Catalog, action, member_id, alarm: AlarmType| -> Vec<(u64, i32)> {
        let answer = catalog.alarm(&AlarmRequest {
            action,
            member_id,
            alarm: alarm as i32,
        });
        assert_eq!(answer.header, None);
        let alarms = answer.alarms.iter();
        alarms.map(|up| (up.member_id, up.alarm)).collect()
    };
    let mut catalog = Catalog::new();
    let get = 0;
    let activate = 1;
    let deactivate = 2;
    let none = AlarmType::None;
    let space = AlarmType::NoSpace;
    let corrupt = AlarmType::Corrupt;
    assert_eq!(alarm(&mut catalog, activate, 9, space), [(9, 1)]);
    assert_eq!(alarm(&mut catalog, activate, 9, space), [(9, 1)]);
    assert_eq!(alarm(&mut catalog, activate, 3, corrupt), [(3, 2)]);
    assert_eq!(alarm(&mut catalog, get, 0, none), [(9, 1), (3, 2)]);
    assert_eq!(alarm(&mut catalog, get, 0, corrupt), [(3, 2)]);
    assert_eq!(alarm(&mut catalog, deactivate, 3, space), []);
    assert!(catalog.has_alarm(space) && catalog.has_alarm(corrupt));
    assert_eq!(Catalog::decode(&catalog.encode()), Some(catalog.clone()));
    assert_eq!(alarm(&mut catalog, deactivate, 9, space), [(9, 1)]);
    assert_eq!(alarm(&mut catalog, deactivate, 9, space), []);
    assert!(!catalog.has_alarm(space));
    // etcd accepts an alarm without a kind.
    assert_eq!(alarm(&mut catalog, activate, 5, none), [(5, 0)]);
    assert_eq!(alarm(&mut catalog, deactivate, 5, none), [(5, 0)]);
}

#[test]
fn a_transaction_costs_as_much_as_its_more_expensive_branch() {
    let cost = |request: TxnRequest| operation_cost_bytes(&Operation::Txn(request));
    let one = || op(put("ab", "cde"));
    assert_eq!(
        operation_cost_bytes(&Operation::Put(put("ab", "cde"))),
        Some(261)
    );
    assert_eq!(
        operation_cost_bytes(&Operation::LeaseGrant(Default::default())),
        Some(64)
    );
    assert_eq!(
        operation_cost_bytes(&Operation::DeleteRange(delete("a", ""))),
        None
    );
    assert_eq!(
        cost(all([op(delete("a", "")), op(range("a", "", 0))])),
        None
    );
    assert_eq!(cost(txn([], [one()], [one(), one()])), Some(522));
    assert_eq!(cost(all([one(), op(txn([], [one()], []))])), Some(522));
}

#[test]
fn the_deepest_valid_transaction_can_be_decoded() {
    let mut deep = all([op(put("k", ""))]);
    for depth in 1..=MAX_TXN_DEPTH {
        let write = InternalRaftRequest::new(1, Operation::Txn(deep.clone()));
        let decoded = InternalRaftRequest::decode(&write.encode_to_vec()[..]);
        assert_eq!(check(deep.clone()), Ok(()), "depth {depth}");
        assert_eq!(decoded, Ok(write), "depth {depth}");
        deep = all([op(deep)]);
    }
    assert_eq!(check(deep), Err(Error::TooManyOps));
}
