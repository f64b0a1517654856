//! The controls of the paper's Raft: its variants, manual mode, and hand-made messages.

use anyhow::{Result, ensure};

use crate::keyboard::{FOCUSED, press, press_until, retype, tab_to};
use crate::page::{Page, with_page};

/// A late AppendEntries deletes nothing, although the follower has entries after those that it brings.
#[test]
fn a_hand_made_message_is_refused_beside_the_form_or_explained_by_its_rule() -> Result<()> {
    with_page("hand", "#nodes=3&seed=7", |page| {
        page.click_in_menu("run-menu", "system-raft")?;
        let term = page.leader_after(0)?.term;
        page.click("picture-logs")?;
        page.click("try-hand")?;
        page.wait_for("the focus", &format!("{FOCUSED} === 'hand-call'"))?;
        press_until(page, "Tab", "hand-prevLogIndex")?;
        retype(page, "0")?;
        press_until(page, "Tab", "hand-entries")?;
        retype(page, &term.to_string())?;
        press(page, "Enter")?;
        page.wait_for_text("hand-wrong", "0 for index 0")?;
        page.check_accessibility()?;
        press_until(page, "Shift+Tab", "hand-prevLogTerm")?;
        retype(page, "0")?;
        press(page, "Enter")?;
        page.wait_for_text("sentence", "already has entry 1")?;
        page.wait_for_attribute("rules-step", "data-rule", "append_new")?;
        page.click("logs-variables")?;
        page.wait_for_text("message-card", "prevLogIndex")?;
        ensure!(
            page.count("message-card")? == 2,
            "the request and its reply"
        );
        page.open("#system=raft&nodes=3&seed=7&view=embed")?;
        page.click("show-rules")?;
        page.wait_for_attribute("show-rules", "aria-expanded", "true")?;
        ensure!(
            page.count("rule-group")? == 9,
            "Figure 2, and sections 6 to 8"
        );
        Ok(())
    })
}

#[test]
fn manual_mode_is_in_sight_and_a_node_times_out_on_request() -> Result<()> {
    with_page("manual-mode", "#nodes=3&seed=7", |page| {
        page.click_in_menu("run-menu", "system-raft")?;
        let leader = page.leader_after(0)?;
        page.show_tab("tab-lab")?;
        for field in ["no-op", "manual"] {
            let option = format!("[data-testid=\"variants-{field}\"] option[value=\"on\"]");
            page.session().click(&option)?;
        }
        page.click("variants-apply")?;
        page.wait_for_text("manual-mode", "only when they are told to")?;
        page.click("picture-logs")?;
        page.click("try-hand")?;
        page.click("hand-time-out")?;
        page.wait_for_attribute("rules-step", "data-rule", "campaign")?;
        page.click("leave-manual-mode")?;
        page.wait_for_text("picture", "no-op")?;
        ensure!(page.count("manual-mode")? == 0, "the line has gone");
        page.click("picture-cluster")?;
        page.leader_after(leader.term).map(drop)
    })
}

fn choose_at(page: &Page, node: u64, item: &str) -> Result<()> {
    tab_to(page, &format!("node-{node}"))?;
    press(page, "Shift+Enter")?;
    page.click(item)
}

#[test]
fn snapshots_and_membership_changes_need_no_console() -> Result<()> {
    with_page("whole-paper", "#nodes=5&seed=7", |page| {
        page.click_in_menu("run-menu", "system-raft")?;
        let leader = page.leader_after(0)?.id;
        let follower = leader % 5 + 1;
        page.click("picture-logs")?;
        choose_at(page, follower, "menu-crash-in-snapshot")?;
        choose_at(page, follower, "menu-hand-message")?;
        page.session()
            .click("[data-testid=\"hand-call\"] option[value=\"InstallSnapshot\"]")?;
        page.click("hand-deliver")?;
        page.wait_for_attribute("rules-step", "data-rule", "save_snapshot")?;
        page.click("variables")?;
        page.wait_for_text("arrival", "lastIncludedTerm")?;
        page.wait_for_text("picture", "log has not been shortened")?;
        choose_at(page, leader, "menu-change-members")?;
        page.wait_for("the focus", &format!("{FOCUSED} === 'voters-voters'"))?;
        retype(page, "n1 n2")?;
        press(page, "Enter")?;
        page.wait_for_text("picture", "{1–5}+{1,2}")?;
        page.wait_for_text("majorities", "of 2 new")?;
        page.check_accessibility()
    })
}

#[test]
fn a_removed_node_is_a_non_member_and_only_then_can_a_node_be_added() -> Result<()> {
    with_page("non-member", "#system=raft&nodes=5&seed=4", |page| {
        let leader = page.leader_after(0)?.id;
        let can_add = "!document.querySelector('[data-testid=add-node]').disabled";
        page.command(leader, "kv put x 1")?;
        ensure!(page.session().eval(can_add)? == false);
        page.command(leader, "member remove n5")?;
        page.wait_for_text("head-5", "non-member")?;
        page.click("add-node")?;
        page.wait_for_attribute("node-5", "data-role", "follower")
    })
}
