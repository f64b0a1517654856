//! The types of Kubernetes 1.37: `fields.txt`, which `tests/tools/kubernetes/fields` prints.

use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The table of types. It first maps kinds to types (`apps/v1 Deployment = apps/v1.Deployment`), and then lists the fields of each type
/// (`apps/v1.Deployment: 1 metadata meta/v1.ObjectMeta …`).
const TABLE: &str = include_str!("fields.txt");

/// A field of a type.
#[derive(Clone, Copy, Debug)]
pub(super) struct Field {
    pub(super) number: u32,
    /// The field's name in JSON, or `.` if the fields of its message stand beside the others.
    pub(super) name: &'static str,
    /// The type, with `[]` before it for a list, `{}` for a map, and `?` if JSON leaves out the zero value.
    pub(super) shape: &'static str,
}

/// The type of the objects of a kind.
pub(super) fn type_of(api_version: &str, kind: &str) -> Option<&'static str> {
    let kinds = &TYPES.0;
    kinds.get(&(api_version, kind)).copied()
}

/// The fields of a type. Empty for a type that the table does not have.
pub(super) fn fields(name: &str) -> &'static [Field] {
    TYPES.1.get(name).map_or(&[], Vec::as_slice)
}

type Kinds = BTreeMap<(&'static str, &'static str), &'static str>;

static TYPES: LazyLock<(Kinds, BTreeMap<&'static str, Vec<Field>>)> = LazyLock::new(|| {
    let mut kinds = Kinds::new();
    let mut types = BTreeMap::new();
    for line in TABLE.lines() {
        if let Some((kind, name)) = line.split_once(" = ") {
            let (api_version, kind) = kind.split_once(' ').unwrap_or_default();
            kinds.insert((api_version, kind), name);
        } else if let Some((name, rest)) = line.split_once(':') {
            let words: Vec<&str> = rest.split_whitespace().collect();
            let fields = words
                .as_chunks()
                .0
                .iter()
                .map(|&[number, field, shape]| Field {
                    number: number.parse().unwrap_or(0),
                    name: field,
                    shape,
                });
            types.insert(name, fields.collect());
        }
    }
    (kinds, types)
});
