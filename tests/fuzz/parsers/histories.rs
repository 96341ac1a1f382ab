//! Recorded histories, from their bytes to the verdict.

use kraftbed::campaign::check;
use kraftbed::campaign::check::{Options, Unreadable};
use kraftbed::internal::history::{Format, Hints, LINES_HEADER, import, write_lines};

/// The histories of `tests/histories`, which have all formats.
pub fn samples() -> Vec<Vec<u8>> {
    let files = super::files(&["tests/histories"]).into_iter();
    let is_history = |path: &std::path::Path| {
        let name = path.file_name().expect("a name").to_string_lossy();
        !["README.md", "FORMATS.md", "MODELS.md", "TRANSACTIONS.md", "verdicts.txt"].contains(&&*name)
            && !name.ends_with(".gz")
            && !path
                .parent()
                .is_some_and(|folder| ["kafka", "promises", "transactions"].iter().any(|name| folder.ends_with(name)))
    };
    files.filter(|(path, _)| is_history(path)).map(|(_, text)| text).collect()
}

/// Reads a history in every format, and checks it. Operations of a log are written and read again as the same.
pub fn check(input: &[u8]) -> bool {
    let mut is_accepted = false;
    for format in [None].into_iter().chain(Format::ALL.map(Some)) {
        let hints = Hints { format, ..Hints::default() };
        let options = Options { hints: hints.clone(), time_max: None, bytes_max: 8 << 20, steps_max: 1_000, jobs: 1 };
        match check::check(input, &options, &|_, _| ()) {
            Ok(_) => is_accepted = true,
            Err(Unreadable::Parse(error)) => {
                let lines = input.iter().filter(|byte| matches!(byte, b'\n' | b'\r')).count() + 1;
                assert!((1..=lines).contains(&error.line) && error.column <= input.len() + 1, "{error}");
                continue;
            }
            Err(error) => panic!("{error}"),
        }
        let Ok(read) = import(input, &hints) else { continue };
        let log = read.subject.log;
        let mut text = LINES_HEADER.to_owned();
        log.iter().enumerate().for_each(|(index, operation)| write_lines(index, operation, &mut text));
        if !log.is_empty() {
            let again = import(
                text.as_bytes(),
                &Hints { format: Some(Format::Lines), model: read.subject.log_model, ..Hints::default() },
            );
            let again = again.unwrap_or_else(|error| panic!("{error}\n{text}"));
            assert_eq!(again.subject.log, log, "written as\n{text}");
        }
    }
    is_accepted
}
