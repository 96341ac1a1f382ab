//! Long histories: their explanations have the few operations that matter, and their pages keep the limit of memory.

use kraftbed::prng::Prng;
use serde_json::Value;

use super::definition::{self, Deed, Model, Operation, Outcome};
use super::page_data;
use super::random::Recording;
use crate::program::Desk;

/// 10,000 correct operations, and then these.
fn verdict_after(desk: &Desk, model: Model, last: impl Fn(&mut Recording<'_>)) -> Value {
    let mut prng = Prng::new(1, 0);
    let mut recording = Recording { values: 30, ..Recording::new(&mut prng, model) };
    recording.run(10_000);
    last(&mut recording);
    desk.write("history", definition::file_of(&[recording.finish()]));
    // A search through so many operations would need more steps.
    desk.json(&["check", "history", "--steps", "100"], 1)["histories"][0].take()
}

fn names(verdict: &Value) -> Vec<&str> {
    verdict["core"].as_array().expect("a list").iter().map(|told| told["f"].as_str().expect("a name")).collect()
}

#[test]
fn a_removed_element_that_is_read_again_has_two_operations() {
    let verdict = verdict_after(&Desk::new("check-removed"), Model::Set, |recording| {
        let (now, mut elements) = (recording.now, recording.state.elements.clone());
        elements.push("v7".to_owned());
        recording.record([now + 10, now + 11], Deed::Remove("v7".to_owned()), Outcome::Ok);
        recording.record([now + 12, now + 13], Deed::ReadAll(elements.into_iter().collect()), Outcome::Ok);
    });
    let message = verdict["message"].as_str().expect("a message");
    assert!(
        message.starts_with("stale read") && message.ends_with("with v7. Nothing added v7 in between"),
        "{message}"
    );
    assert_eq!(names(&verdict), ["remove", "read"]);
}

/// Each client asks for the lock while another one holds it, so only the count of all operations shows the violation.
#[test]
fn a_lock_that_is_held_twice_has_its_holders_and_the_failed_release() {
    let desk = Desk::new("check-holders");
    let turn = |turn: u64| {
        let outcome = if turn == 4_998 { Outcome::Failed } else { Outcome::Ok };
        let at = 200 + 100 * turn;
        [(at - 120, at + 10, Deed::Acquire, Outcome::Ok), (at + 50, at + 60, Deed::Release, outcome)].map(
            |(invoked, returned, deed, outcome)| Operation {
                index: 0,
                client: turn % 3,
                invoked,
                returned,
                deed,
                outcome,
            },
        )
    };
    desk.write("history", String::from_iter((0..5_000).flat_map(turn).map(|operation| operation.line("k"))));
    let verdict = desk.json(&["check", "history"], 1)["histories"][0].take();
    let message = verdict["message"].as_str().expect("a message");
    for part in ["client 0 acquired the lock", "client 0 began its release, which failed", "client 1 acquired the lock"]
    {
        assert!(message.contains(part), "{message}");
    }
    assert_eq!(names(&verdict), ["acquire", "acquire", "release"]);
    let data = page_data(&desk, "history", &[]);
    let words = |shown: &Value| {
        data["texts"]
            [data["operations"][shown[0].as_u64().expect("a number") as usize][1].as_u64().expect("a text") as usize]
            .clone()
    };
    let shown = Vec::from_iter(data["finding"]["conflict"].as_array().expect("a list").iter().map(words));
    assert_eq!(shown, ["k: acquire", "k: acquire", "k: release not done"]);
}

#[test]
fn the_page_of_a_history_that_is_too_large_has_the_operations_around_the_violation() {
    let desk = Desk::new("check-large-page");
    let pair = |number: u64| {
        let seen = if number == 30_000 { number - 50 } else { number };
        [(0, Deed::Put(format!("v{number}"))), (1, Deed::Get(format!("v{seen}")))].map(|(client, deed)| {
            let invoked = 100 * number + 30 * client;
            Operation { index: 0, client, invoked, returned: invoked + 20, deed, outcome: Outcome::Ok }
                .line(&format!("k{}", number % 50))
        })
    };
    desk.write("history", String::from_iter((0..40_000).flat_map(pair)));
    let data = page_data(&desk, "history", &["--memory", "50MB"]);
    let operations = data["operations"].as_array().expect("a list");
    assert!((1_000..40_000).contains(&operations.len()), "{}", operations.len());
    let note = format!("The page has {} of the 80000 operations, those around the violation.", operations.len());
    assert!(data["finding"]["notes"][0][0].as_str().expect("a note").starts_with(&note), "{}", data["finding"]);
    let wrong = data["stops"][0][0].as_u64().expect("a number") as usize;
    assert!(wrong.abs_diff(operations.len() / 2) < 2 && data["finding"]["conflict"][1][0] == wrong);
    assert_eq!(data["texts"][operations[wrong][1].as_u64().expect("a text") as usize], "k0: get v29950");
    assert_eq!(data["stops"][0][1], "k0 = v30000");
}
