//! Each figure that the README repeats agrees with its source: a table of the benchmarks, or the crate's manifest.

use crate::repository;

#[test]
fn readme_repeats_the_rates_beside_kafka() {
    let rows = table("### Beside Kafka");
    let row = rows.iter().find(|row| row[0] == "100 bytes").expect("a row for records of 100 bytes");
    assert_readme_says(&format!("three real nodes take [{} records of 100 bytes a second]", row[3]));
    assert_readme_says(&format!("three warm Kafka brokers take {}.", row[1]));
}

#[test]
fn readme_repeats_the_range_of_the_factors_beside_porcupine() {
    let rows = table("## Checking histories");
    let mut factors = Vec::from_iter(rows.iter().map(|row| row[3].as_str()));
    let value = |factor: &str| factor.replace(',', "").parse::<f64>().expect("a factor");
    factors.sort_by(|one, other| value(one).total_cmp(&value(other)));
    let (least, most) = (factors[0], factors[factors.len() - 1]);
    assert_readme_says(&format!("[{least} to {most} times as fast as Porcupine]"));
    assert_readme_says(&format!("on {} sets of Porcupine's test histories", rows.len()));
}

#[test]
fn readme_repeats_the_blind_trials_and_their_sum_is_right() {
    let rows = table("## Real bugs that sweeps catch");
    let sum_at = rows.iter().position(|row| row[0] == "all default sweeps").expect("a row for the sum");
    let (mut all_caught, mut all_tried) = (0, 0);
    for row in &rows[..sum_at] {
        let (caught, tried) = share(&row[1]);
        all_caught += caught;
        all_tried += tried;
        assert_readme_says(&format!(" {} in {}", row[1], row[0]));
    }
    assert_eq!(share(&rows[sum_at][1]), (all_caught, all_tried), "the sum of the blind trials");
    assert_readme_says(&format!("[{all_caught} of {all_tried} old bugs]"));
    for row in &rows {
        let (caught, tried) = share(&row[1]);
        assert_eq!(row[2], (tried - caught).to_string(), "the misses in {}", row[0]);
    }
}

#[test]
fn readme_names_the_oldest_rust_of_the_manifest() {
    assert_readme_says(&format!("Rust {} or later", env!("CARGO_PKG_RUST_VERSION")));
}

fn assert_readme_says(words: &str) {
    assert!(repository::read("README.md").contains(words), "README.md must say: {words}");
}

/// The cells of the first table below a heading of the benchmarks, without the table's head and without emphasis.
fn table(heading: &str) -> Vec<Vec<String>> {
    let page = repository::read("tests/BENCHMARKS.md").replace("**", "");
    let section = page.lines().skip_while(|line| *line != heading);
    let lines = section.skip_while(|line| !line.starts_with('|')).take_while(|line| line.starts_with('|'));
    let rows = Vec::from_iter(lines.skip(2).map(cells));
    assert!(!rows.is_empty(), "tests/BENCHMARKS.md has no table below {heading}");
    rows
}

fn cells(line: &str) -> Vec<String> {
    line.trim_matches('|').split('|').map(|cell| cell.trim().to_owned()).collect()
}

/// The two numbers of a cell such as `2 of 9`.
fn share(cell: &str) -> (u32, u32) {
    let (caught, tried) = cell.split_once(" of ").expect("a share");
    (caught.parse().expect("a count"), tried.parse().expect("a count"))
}
