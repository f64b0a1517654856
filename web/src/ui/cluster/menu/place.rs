//! Where a menu stands. It may leave the picture, and takes more columns rather than hiding an item.

use web_sys::HtmlElement;
use yew::NodeRef;

use crate::browser::set_style;

/// The most columns of a menu. One that needs more scrolls.
const MAX_COLUMNS: u8 = 4;

/// Puts the menu as near to a point of the picture as the window allows.
pub(super) fn place(list: &NodeRef, at: (f64, f64)) -> Option<()> {
    let menu = list.cast::<HtmlElement>()?;
    let room = menu.parent_element()?;
    let picture = room.parent_element()?;
    for columns in 1..=MAX_COLUMNS {
        set_style(list, "--columns", &columns.to_string());
        if menu.scroll_height() <= menu.client_height() {
            break;
        }
    }
    let width = f64::from(menu.offset_width());
    let height = f64::from(menu.offset_height());
    let last_x = f64::from(room.client_width()) - width;
    let last_y = f64::from(room.client_height()) - height;
    // Beside a vote, the whole view is scaled.
    let origin = room.get_bounding_client_rect();
    let scale = origin.width() / f64::from(room.client_width().max(1));
    let area = picture.get_bounding_client_rect();
    let x = (area.left() - origin.left()) / scale + at.0;
    let y = (area.top() - origin.top()) / scale + at.1;
    set_style(list, "left", &format!("{:.0}px", x.min(last_x).max(0.0)));
    set_style(list, "top", &format!("{:.0}px", y.min(last_y).max(0.0)));
    Some(())
}
