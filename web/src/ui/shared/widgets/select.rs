//! Selecting one of several options.

use glassraft_component::component;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct SelectProps {
    /// The name for tests.
    pub(crate) test_id: &'static str,
    /// The name of the element, if no label stands beside it.
    #[prop_or_default]
    pub(crate) label: Option<&'static str>,
    /// The unique value and the text of each option.
    pub(crate) options: Vec<(String, String)>,
    /// The index of the selected option.
    pub(crate) selected: Option<usize>,
    /// Called with the index of the option that the user selects.
    pub(crate) on_select: Callback<usize>,
}

#[component]
pub(crate) fn Select(props: &SelectProps) -> Html {
    let SelectProps {
        test_id,
        label,
        options,
        selected,
        on_select,
    } = props;
    let on_select = on_select.clone();
    let onchange = Callback::from(move |event: Event| {
        let select = event.target_dyn_into::<HtmlSelectElement>();
        let index = select.and_then(|select| usize::try_from(select.selected_index()).ok());
        if let Some(index) = index {
            on_select.emit(index);
        }
    });
    let items = options.iter().enumerate().map(|(index, (value, text))| {
        html! {
            <option key={value.clone()} value={value.clone()} selected={Some(index) == *selected}>{ text }</option>
        }
    });
    html! {
        <select data-testid={*test_id} aria-label={*label} title={*label} {onchange}>{ for items }</select>
    }
}
