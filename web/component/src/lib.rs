//! The attribute that declares a component of the app.
//!
//! Two things must happen whenever any component renders, or the app can freeze. `glassraft_session::browser::hand_to_yew` does
//! both and explains why. This crate only sees to it that no component can leave that call out.

use proc_macro::TokenStream;
use quote::ToTokens as _;
use syn::visit_mut::{self, VisitMut};
use syn::{Expr, Item, ItemFn, parse_macro_input, parse_quote};

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");

/// Declares a function component as Yew's attribute of the same name does, and passes whatever the function returns through
/// `hand_to_yew`. Import it by name, which hides the one in Yew's prelude.
#[proc_macro_attribute]
pub fn component(_arguments: TokenStream, item: TokenStream) -> TokenStream {
    let mut function = parse_macro_input!(item as ItemFn);
    EarlyReturns.visit_block_mut(&mut function.block);
    let body = function.block;
    let result = handed_to_yew(&parse_quote!(content));
    function.block = parse_quote!({
        let content = #body;
        #result
    });
    function.attrs.insert(0, parse_quote!(#[::yew::component]));
    function.into_token_stream().into()
}

fn handed_to_yew(content: &Expr) -> Expr {
    parse_quote!(::glassraft_session::browser::hand_to_yew(#content))
}

/// Rewrites each `return` that leaves the component's function.
struct EarlyReturns;

impl VisitMut for EarlyReturns {
    fn visit_expr_mut(&mut self, expression: &mut Expr) {
        match expression {
            Expr::Return(early) => {
                early.expr = early.expr.as_deref().map(handed_to_yew).map(Box::new);
            }
            // A `return` in one of these leaves only the closure or the block.
            Expr::Closure(_) | Expr::Async(_) => {}
            _ => visit_mut::visit_expr_mut(self, expression),
        }
    }

    fn visit_item_mut(&mut self, _nested: &mut Item) {}
}
