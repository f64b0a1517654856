//! Shared values that are compared by their pointers.

use std::ops::Deref;
use std::rc::Rc;

/// An `Rc` that equals another one only if both point to the same value. The store reuses the
/// `Rc`s of unchanged values, so comparing their content is not necessary.
pub(crate) struct PtrEq<T>(pub(crate) Rc<T>);

impl<T> Clone for PtrEq<T> {
    fn clone(&self) -> Self {
        Self(Rc::clone(&self.0))
    }
}

impl<T> PartialEq for PtrEq<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for PtrEq<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}
