//! A built-in model never passes a history by ignoring a field that may change the verdict.

use kraftbed::campaign::check::{Options, Verdict, check, check_ignoring};

use crate::program::Desk;

/// Both events of an operation. `more` stands in its completion.
fn events(f: &str, asked: &str, told: &str, more: &str) -> String {
    format!(
        "{{:process 0 :type :invoke :f :{f} :value {asked}}}\n{{:process 0 :type :ok :f :{f} :value {told} {more}}}\n"
    )
}

fn line(invoked: u32, rest: &str) -> String {
    format!("{{\"client\":1,\"invoked\":{invoked},\"returned\":{},\"outcome\":\"ok\",{rest}}}\n", invoked + 1)
}

/// Valid histories of each reader, with this field in line 2.
fn histories(field: &str) -> [String; 6] {
    let (edn, json) = (format!(":{field} 0"), format!("\"{field}\":0"));
    [
        events("write", "1", "1", &edn) + &events("read", "nil", "1", ""),
        events("generate", "nil", "1", &edn) + &events("generate", "nil", "2", ""),
        events("send", "[[:send 1 7]]", "[[:send 1 [0 7]]]", &edn)
            + &events("poll", "[[:poll]]", "[[:poll {1 [[0 7]]}]]", ""),
        line(1, r#""f":"put","value":1"#) + &line(3, &format!(r#""f":"get","value":1,{json}"#)),
        line(1, r#""f":"append","values":[1],"offset":0"#)
            + &line(3, &format!(r#""f":"append","values":[2],"offset":1,{json}"#)),
        format!(
            r#"{{"process":0,"type":"invoke","f":"dequeue"}}{}{{"process":0,"type":"ok","f":"dequeue",{json}}}"#,
            "\n"
        ),
    ]
}

#[test]
fn an_unknown_field_withholds_the_pass_until_it_is_ignored() {
    let desk = Desk::new("check-unknown-field");
    for history in histories("if_end_is") {
        desk.write("h", &history);
        let answer = desk.call(&["check", "h", "--ignore-field", "another"]);
        assert_eq!(answer.code, 3, "{history}{}{}", answer.stdout, answer.stderr);
        for words in ["the field if_end_is in line 2", "--model-command", "--ignore-field if_end_is"] {
            assert!(answer.stdout.contains(words), "{}", answer.stdout);
        }
        for name in ["if_end_is", ":if_end_is"] {
            assert_eq!(desk.call(&["check", "h", "--ignore-field", name]).code, 0, "{history}");
        }
    }
}

#[test]
fn bookkeeping_and_the_fields_of_the_nemesis_change_no_verdict() {
    let desk = Desk::new("check-harmless-field");
    let mut all = Vec::from_iter(["index", "node", "error", "final?", "op-index"].into_iter().flat_map(histories));
    let of_edn = histories("node").into_iter().take(3);
    all.extend(of_edn.map(|history| history + "{:process :nemesis :type :info :f :start :targets [1]}\n"));
    for history in all {
        desk.write("h", &history);
        let answer = desk.call(&["check", "h"]);
        assert_eq!(answer.code, 0, "{history}{}{}", answer.stdout, answer.stderr);
    }
}

#[test]
fn a_field_that_only_other_operations_use_is_unknown() {
    let get = line(3, r#""f":"get","value":1"#);
    let cases = [
        ("from", line(1, r#""f":"put","value":1,"from":7"#) + &get),
        ("found", line(1, r#""f":"put","value":1,"found":7"#) + &get),
        ("end", line(1, r#""f":"append","values":[1],"offset":0,"end":7"#)),
        ("offset", events("write", "1", "1", "") + &events("read", "nil", "1", ":offset 7")),
    ];
    for (field, history) in cases {
        let checked = check(history.as_bytes(), &Options::default(), &|_, _| ()).expect("a history");
        let is_named =
            matches!(&checked.verdict, Verdict::Undecided { why } if why.contains(&format!("field {field} ")));
        assert!(is_named, "{field}: {:?}", checked.verdict);
        let checked = check_ignoring(history.as_bytes(), &[field], &Options::default(), &|_, _| ()).expect("a history");
        assert_eq!(checked.verdict, Verdict::Linearizable, "{field}");
    }
}

#[test]
fn no_number_of_ignored_fields_hides_a_further_one() {
    let names = Vec::from_iter((0..300).map(|number| format!("field{number}")));
    let more = String::from_iter(names.iter().map(|name| format!(":{name} 0 ")));
    let history = events("write", "1", "1", &more) + &events("read", "nil", "1", "");
    let ignored = Vec::from_iter(names[..299].iter().map(String::as_str));
    let checked = check_ignoring(history.as_bytes(), &ignored, &Options::default(), &|_, _| ()).expect("a history");
    assert!(matches!(checked.verdict, Verdict::Undecided { .. }), "{:?}", checked.verdict);
}
