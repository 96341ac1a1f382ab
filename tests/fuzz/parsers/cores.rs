//! The lines that a foreign core answers, as the simulator reads and obeys them.

use std::sync::LazyLock;
use std::task::Poll;

use kraftbed::internal::sim::{Core, Cores, Pipe, RunOptions, run_with};
use kraftbed::outcome::Verdict;
use kraftbed::scenario::Scenario;

/// The answers of two cores. The first line describes the core. Each other line answers one message; after the last, they repeat.
pub fn samples() -> Vec<Vec<u8>> {
    let opaque = r#"[{"type":"hello_ok","protocol":1,"name":"sample","version":"1","wire":"opaque","files":"opaque","disk":"blocking","operations":["append","read"],"reads":"committed","observers":false,"view":["role","epoch","leader","vote","high_watermark","log_end"],"faults":["cut","kill","power"]}]
[{"next":50,"outputs":[{"type":"write","file":"journal","at":0,"bytes":"YWJj"},{"type":"sync","file":"journal"},{"type":"sync_names"},{"type":"view","role":"follower","epoch":1,"leader":null,"vote":2,"high_watermark":0,"log_end":3}]}]
[{"next":90,"outputs":[{"type":"write","file":"journal","at":0,"bytes":"YWJj"},{"type":"truncate","file":"journal","length":2},{"type":"send","dest":1,"bytes":"aGk="},{"type":"rename","file":"journal","to":"old"},{"type":"rename","file":"old","to":"journal"},{"type":"view","role":"follower","epoch":1,"leader":null,"vote":2,"high_watermark":null,"log_end":2}]}]
[{}]
[{"next":400,"outputs":[]}]
"#;
    let frames = r#"[{"type":"hello_ok","protocol":1,"name":"sample","version":"1","wire":"kafka","files":"opaque","disk":"blocking","operations":["append"],"faults":["kill"]}]
[{"next":100,"outputs":[{"type":"connect","connection":-7,"address":"10.0.0.1:9092"},{"type":"applied","end":0,"digest":0}]}]
[{"outputs":[{"type":"close","connection":-7}],"next":300}]
"#;
    [opaque, frames].map(|text| text.as_bytes().to_vec()).into()
}

/// Lets a core with these answers play a short run. It ends with a verdict, and the same answers give the same run.
pub fn check(input: &[u8]) -> bool {
    let Some(first) = play(input) else { return false };
    assert_eq!(play(input).as_ref(), Some(&first), "the same answers give the same run");
    !matches!(first.1, Verdict::Violated(violation) if violation.property == kraftbed::internal::check::CORE)
}

fn play(input: &[u8]) -> Option<(u64, Verdict)> {
    let lines: Vec<Vec<u8>> = input.trim_ascii_end().split(|&byte| byte == b'\n').map(<[u8]>::to_vec).collect();
    let mut asked = 0;
    let pipe: Pipe = Box::new(move |line| {
        if line.starts_with(br#"[{"type":"end""#) {
            return Poll::Ready(Ok(b"[{}]".to_vec()));
        }
        let answer = if asked < lines.len() { asked } else { 1 + (asked - 1) % (lines.len() - 1).max(1) };
        asked += 1;
        Poll::Ready(Ok(lines.get(answer).cloned().unwrap_or_else(|| b"[{}]".to_vec())))
    });
    let mut cores = Cores::new(vec![Core::open(pipe).ok()?], vec![Some(0), None, Some(0)]);
    let options = RunOptions { events_max: Some(2_000), ..RunOptions::default() };
    let outcome = run_with(&SCENARIO.plan(1, "short"), options, &mut cores).outcome;
    Some((outcome.digest, outcome.verdict))
}

static SCENARIO: LazyLock<Scenario> = LazyLock::new(|| {
    let text = r#"{
        "about": "A short run with a foreign core.", "version": 1, "voters": 3,
        "workload": [{ "clients": 1, "kind": "append", "rate": "10/s" }], "faults": { "kill": "strong" }, "duration": "1s"
    }"#;
    Scenario::parse("short.json", text, &[]).expect("a scenario")
});
