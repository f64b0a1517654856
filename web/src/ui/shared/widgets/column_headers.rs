//! Headers of tables.

use yew::prelude::*;

/// The headers of columns, each with its tooltip.
pub(crate) fn column_headers(headers: &[(&'static str, Option<&'static str>)]) -> Html {
    let headers = headers.iter().map(|&(name, title)| {
        html! { <th scope="col" {title}>{ name }</th> }
    });
    headers.collect()
}
