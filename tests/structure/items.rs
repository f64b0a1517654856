//! Public items of the core that say nothing about themselves.
//!
//! The compiler has a lint for this, which also wants a sentence for each field. The names of fields mostly say enough,
//! and a sentence that repeats them hides those that do not.

use super::sources::Sources;
use syn::Visibility;
use syn::spanned::Spanned;
use syn::visit::{self, Visit};

/// Complaints about public items without a comment. Fields need none.
pub(crate) fn undocumented(core: &Sources) -> Vec<String> {
    let mut complaints = Vec::new();
    for (file, text) in core.rust() {
        let mut items = Items::default();
        let parsed = syn::parse_file(text).unwrap_or_else(|error| panic!("{file}: {error}"));
        items.visit_file(&parsed);
        let found = items.undocumented.into_iter();
        complaints.extend(found.map(|line| format!("{file}:{line}: what is it?")));
    }
    complaints
}

#[derive(Debug, Default)]
struct Items {
    /// Their lines.
    undocumented: Vec<usize>,
}

impl Items {
    fn check(
        &mut self,
        visibility: &Visibility,
        attributes: &[syn::Attribute],
        item: &impl Spanned,
    ) {
        let is_documented = attributes
            .iter()
            .any(|attribute| attribute.path().is_ident("doc"));
        if matches!(visibility, Visibility::Public(_)) && !is_documented {
            self.undocumented.push(item.span().start().line);
        }
    }
}

impl<'ast> Visit<'ast> for Items {
    fn visit_item_const(&mut self, item: &'ast syn::ItemConst) {
        self.check(&item.vis, &item.attrs, &item.ident);
    }

    fn visit_item_enum(&mut self, item: &'ast syn::ItemEnum) {
        self.check(&item.vis, &item.attrs, &item.ident);
        for variant in &item.variants {
            self.check(&item.vis, &variant.attrs, &variant.ident);
        }
    }

    fn visit_item_fn(&mut self, item: &'ast syn::ItemFn) {
        self.check(&item.vis, &item.attrs, &item.sig.ident);
    }

    fn visit_item_struct(&mut self, item: &'ast syn::ItemStruct) {
        self.check(&item.vis, &item.attrs, &item.ident);
    }

    fn visit_item_trait(&mut self, item: &'ast syn::ItemTrait) {
        self.check(&item.vis, &item.attrs, &item.ident);
        visit::visit_item_trait(self, item);
    }

    fn visit_item_type(&mut self, item: &'ast syn::ItemType) {
        self.check(&item.vis, &item.attrs, &item.ident);
    }

    fn visit_impl_item_fn(&mut self, item: &'ast syn::ImplItemFn) {
        self.check(&item.vis, &item.attrs, &item.sig.ident);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn public_items_need_a_comment_and_fields_do_not() {
        let text = "/// A node.\npub struct Node { pub number: u8 }\nstruct Own;\n\
                    pub enum Role { Leader }\nimpl Node { pub fn f() {} }";
        let found = undocumented(&Sources::made_up(&[("core/src/lib.rs", text)]));
        let lines = [4, 4, 5].map(|line| format!("core/src/lib.rs:{line}: what is it?"));
        assert_eq!(found, lines);
    }
}
