//! Sorted maps, sets and slices that compile quickly.
//!
//! The compiler copies generic code for every type that it is used with. The standard library's `BTreeMap` and its sorting
//! are large, and the app needs hundreds of copies of them, which would be almost a third of all the code that the core
//! compiles to. [`SortedMap`], [`SortedSet`] and [`DynSort`] give the same results with a small part of that code, and their
//! methods have the names and the meaning of the standard ones.
//!
//! The sorted vectors of other libraries take linear time for an insertion, which is too slow for long histories. The public
//! API keeps the standard types, and so does the inner loop of the exhaustive search.

mod iter;
mod map;
mod set;
mod sort;
#[cfg(test)]
mod tests;

pub use iter::Iter;
pub use map::{Entry, SortedMap};
pub use set::SortedSet;
pub use sort::DynSort;
