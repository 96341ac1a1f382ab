//! Reads the key `expect` of a scenario.

use std::time::Duration;

use crate::history::availability::THRESHOLD;
use crate::scenario::draw::Draws;
use crate::scenario::drawn::Expect;
use crate::scenario::json::Shape;
use crate::scenario::reader::{DAY, Node, Reader, optional};
use crate::scenario::{ScenarioError, keys};

/// A `longest_outage` below the scenario's threshold of outages is refused, because it could not be judged.
pub(super) fn read_expect(
    reader: &Reader<'_>,
    node: &Node<'_>,
    outage_threshold: Option<Duration>,
) -> Result<Expect, ScenarioError> {
    let outage_least = outage_threshold.unwrap_or(THRESHOLD).as_nanos() as u64;
    let object = reader.object(node, keys::EXPECT)?;
    let expect = Expect {
        leader_changes: object.get("leader_changes").map(|node| read_bounds(reader, &node)).transpose()?,
        longest_outage: object
            .get("longest_outage")
            .map(|node| reader.duration(&node, outage_least, DAY))
            .transpose()?,
        violates: object.get("violates").map(|node| reader.property(&node)).transpose()?,
        within_seeds: object.get("within_seeds").map(|node| reader.number(&node, 1, u64::MAX)).transpose()?,
    };
    if expect.violates.is_none()
        && let Some(node) = object.get("within_seeds")
    {
        return Err(reader.refuse(&node, "a number of seeds for nothing", r#"it beside "violates""#));
    }
    Ok(expect)
}

fn read_bounds(reader: &Reader<'_>, node: &Node<'_>) -> Result<(u64, u64), ScenarioError> {
    if !matches!(node.value.shape, Shape::Object(_)) {
        let exact = node.as_number();
        return exact.map(|exact| (exact, exact)).ok_or_else(|| {
            reader.wrong(node, r#"a whole number from 0 to 2^64 - 1, or {"at_least": …, "at_most": …}"#)
        });
    }
    let object = reader.object(node, &["at_least", "at_most"])?;
    let least = optional(&object, "at_least", 0, |node| reader.number(node, 0, u64::MAX))?;
    let most = optional(&object, "at_most", u64::MAX, |node| reader.number(node, 0, u64::MAX))?;
    // A seed may draw the upper end of the one and the lower end of the other.
    let (upper, lower) = (reader.at(Draws::Most), reader.at(Draws::Least));
    let least_most = optional(&object, "at_least", 0, |node| upper.number(node, 0, u64::MAX))?;
    if least_most > optional(&object, "at_most", u64::MAX, |node| lower.number(node, 0, u64::MAX))? {
        return Err(reader.wrong(node, "\"at_least\" not to be larger than \"at_most\""));
    }
    Ok((least, most))
}
