//! Texts that people write: scenarios, and the properties of nodes and clients.

use kraftbed::check;
use kraftbed::internal::log::escape;
use kraftbed::internal::node::{Properties, ServerConfig};
use kraftbed::internal::scenario::Plan;
use kraftbed::internal::server::{Patience, ProducerProperties};
use kraftbed::scenario::Scenario;

/// The scenarios of the library.
pub fn scenarios() -> Vec<Vec<u8>> {
    let folders = ["", "clients", "clocks", "cores", "elections", "kafka", "planted"];
    let files = super::files(&folders.map(|folder| format!("scenarios/{folder}")).each_ref().map(String::as_str));
    let is_scenario =
        |path: &std::path::Path| path.extension().is_some_and(|of| of == "json") && !path.ends_with("schema.json");
    files.into_iter().filter(|(path, _)| is_scenario(path)).map(|(_, text)| text).collect()
}

/// Reads a scenario. The plan that a seed draws from it is written as a scenario, from which every seed draws that plan.
pub fn check_scenario(input: &[u8]) -> bool {
    let Ok(text) = std::str::from_utf8(input) else { return false };
    let properties: Vec<&str> = check::all().into_iter().map(|(name, _)| name).collect();
    let scenario = match Scenario::parse("input.json", text, &properties) {
        Ok(scenario) => scenario,
        Err(error) => {
            let line =
                text.split('\n').nth(error.at.line - 1).unwrap_or_else(|| panic!("no line of the text: {error}"));
            assert!(error.at.column <= line.chars().count() + 1, "behind the end of its line: {error}");
            return false;
        }
    };
    for seed in [1, u64::MAX] {
        let plan = scenario.plan(seed, "input");
        for text in [plan.to_scenario_text(), plan.to_short_text()] {
            let again =
                Scenario::parse("again.json", &text, &properties).unwrap_or_else(|error| panic!("{error}\n{text}"));
            assert_eq!(Plan { hash: plan.hash, seed, ..again.plan(3, "input") }, plan, "written as\n{text}");
        }
    }
    true
}

/// The properties of a node as in Kafka's documentation, and those of a client.
pub fn properties() -> Vec<Vec<u8>> {
    let node = "# A voter.\nprocess.roles=broker,controller\nnode.id=2\nlisteners=PLAINTEXT://:9092,CONTROLLER://localhost:9093\n\
        advertised.listeners=PLAINTEXT://localhost:9092\ncontroller.listener.names=CONTROLLER\n\
        controller.quorum.voters=1@localhost:9091,2@localhost:9093,3@[::1]:9095\ncontroller.quorum.fetch.timeout.ms=2000\n\
        log.dirs=/tmp/logs-2,/tmp/other\nmetadata.log.segment.bytes=1048576\ncluster.id=\\u0041 b\\\n   c\nmax.connections=10\n";
    let client = "bootstrap.servers = localhost:9092, [::1]:9093\nclient.id: tool\nacks all\nlinger.ms=5\nbatch.size=1000\n\
        enable.idempotence=true\nrequest.timeout.ms=1000\ndelivery.timeout.ms=2000\ndefault.api.timeout.ms=3000\n\
        security.protocol=PLAINTEXT\ncompression.type=none\nretries=3\n";
    [node, client].map(|text| text.as_bytes().to_vec()).into()
}

/// Reads properties as a node, a tool and a producer do. Their values are written and read again as the same.
pub fn check_properties(input: &[u8]) -> bool {
    let properties = match Properties::parse(input) {
        Ok(properties) => properties,
        Err(error) => {
            let lines = input.iter().filter(|byte| matches!(byte, b'\n' | b'\r')).count() + 1;
            assert!((1..=lines).contains(&error.line), "{error}");
            return false;
        }
    };
    let pairs = || properties.iter().enumerate();
    let text: String = pairs().map(|(index, property)| format!("k{index}={}\n", escape(&property.value))).collect();
    let again = Properties::parse(text.as_bytes()).expect("escaped values are readable");
    for (index, property) in pairs() {
        let found = again.find(&format!("k{index}")).map(|again| again.value.as_str());
        assert_eq!(found, Some(property.value.as_str()), "written as {text}");
    }
    let mut of_producer = ProducerProperties::default();
    properties.iter().for_each(|property| of_producer.set(&property.key, &property.value));
    let of_node = ServerConfig::of(&properties).is_ok();
    of_node | (Patience::read(&properties).is_ok() & of_producer.settings("topic").is_ok())
}
