//! Reads the properties that all Kafka clients have in common, and refuses bad values in Kafka's words.
//!
//! (Kafka: `ConfigDef`, `CommonClientConfigs`.)

use std::collections::BTreeMap;
use std::fmt;
use std::ops::RangeInclusive;
use std::time::Duration;

use crate::node::settings::properties::Properties;
use crate::server::providers::Providers;
use crate::sort::IntoMap;

/// An unusable property, in the words of Kafka's exception.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConfigException(pub String);

impl fmt::Display for ConfigException {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "org.apache.kafka.common.config.ConfigException: {}", self.0)
    }
}

impl std::error::Error for ConfigException {}

/// How long an administrator's tool waits. (Kafka: `AdminClientConfig`.)
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Patience {
    /// For one connection or one answer. (`request.timeout.ms`)
    pub answer: Duration,
    /// For the whole command, with all its connections and answers. (`default.api.timeout.ms`)
    pub whole: Duration,
}

impl Default for Patience {
    /// Kafka waits 30 s for one answer; 5 s are enough, because a live quorum answers in milliseconds.
    fn default() -> Patience {
        Patience { answer: Duration::from_secs(5), whole: Duration::from_secs(60) }
    }
}

impl Patience {
    /// Reads the properties of an admin client, such as `--command-config` names.
    pub fn read(properties: &Properties) -> Result<Patience, ConfigException> {
        let values = properties.iter().map(|property| (property.key.clone(), property.value.clone())).into_map();
        read_resolved(&values, &[SECURITY_PROTOCOL, REQUEST_TIMEOUT, API_TIMEOUT], |values| Patience::of(&values))
    }

    fn of(values: &BTreeMap<String, String>) -> Result<Patience, ConfigException> {
        let find = |key: &str| values.get(key).map(|value| value.trim());
        if let Some(protocol) = find(SECURITY_PROTOCOL) {
            check_protocol(protocol)?;
        }
        let default = Patience::default();
        let millis = |key: &str, default: i64| {
            let number = number(key, find(key), default, 0..=i64::from(i32::MAX))?;
            Ok(Duration::from_millis(number as u64))
        };
        let (request, whole) = (millis(REQUEST_TIMEOUT, 30_000)?, millis(API_TIMEOUT, 60_000)?);
        // (Kafka: `KafkaAdminClient.configureDefaultApiTimeoutMs`.)
        if whole < request && find(API_TIMEOUT).is_some() {
            let reason =
                format!("The specified value of {API_TIMEOUT} must be no smaller than the value of {REQUEST_TIMEOUT}.");
            return Err(ConfigException(reason));
        }
        let answer = if find(REQUEST_TIMEOUT).is_some() { request } else { default.answer };
        Ok(Patience { answer, whole: whole.max(request) })
    }
}

/// Gives `read` the properties, after config providers have replaced the variables in those with these keys. An error
/// shows the variables, not their values.
pub(in crate::server) fn read_resolved<T>(
    values: &BTreeMap<String, String>,
    keys: &[&str],
    read: impl FnOnce(BTreeMap<String, String>) -> Result<T, ConfigException>,
) -> Result<T, ConfigException> {
    let (mut providers, mut resolved) = (Providers::new(values.iter()), values.clone());
    for (key, value) in resolved.iter_mut().filter(|(key, _)| keys.contains(&key.as_str())) {
        *value = providers.replace(key, value).map_err(ConfigException)?;
    }
    read(resolved).map_err(|error| ConfigException(providers.hide(&error.0)))
}

/// Refuses every `security.protocol` but PLAINTEXT. A client that ignored the property would send secrets unencrypted.
pub fn check_protocol(protocol: &str) -> Result<(), ConfigException> {
    let reason = match protocol.to_ascii_uppercase().as_str() {
        "PLAINTEXT" => return Ok(()),
        "SSL" | "SASL_PLAINTEXT" | "SASL_SSL" => {
            "this client has neither encryption nor authentication: only PLAINTEXT is served"
        }
        _ => "String must be one of (case insensitive): PLAINTEXT, SASL_SSL, SSL, SASL_PLAINTEXT",
    };
    invalid(SECURITY_PROTOCOL, protocol, reason)
}

/// A number within a range, or the default where the property is not set.
pub fn number(
    key: &str,
    value: Option<&str>,
    default: i64,
    range: RangeInclusive<i64>,
) -> Result<i64, ConfigException> {
    let Some(text) = value else { return Ok(default) };
    let Ok(number) = text.trim().parse::<i64>() else {
        return invalid(key, text, "Not a number of type LONG");
    };
    match range.contains(&number) {
        true => Ok(number),
        false if number < *range.start() => invalid(key, text, &format!("Value must be at least {}", range.start())),
        false => invalid(key, text, &format!("Value must be no more than {}", range.end())),
    }
}

/// Refuses a value, in the words of Kafka's `ConfigException`.
pub fn invalid<T>(key: &str, value: &str, reason: &str) -> Result<T, ConfigException> {
    Err(ConfigException(format!("Invalid value {value} for configuration {key}: {reason}")))
}

pub const SECURITY_PROTOCOL: &str = "security.protocol";
const REQUEST_TIMEOUT: &str = "request.timeout.ms";
const API_TIMEOUT: &str = "default.api.timeout.ms";

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<Patience, String> {
        Patience::read(&Properties::parse(text.as_bytes()).expect("properties")).map_err(|error| error.0)
    }

    #[test]
    fn timeouts_of_an_admin_client_count() {
        let (second, default) = (Duration::from_secs(1), Patience::default());
        assert_eq!(read("client.id=x\nssl.truststore.location=/x"), Ok(default));
        assert_eq!(
            read("request.timeout.ms=1000\ndefault.api.timeout.ms=2000"),
            Ok(Patience { answer: second, whole: 2 * second })
        );
        assert_eq!(read("request.timeout.ms=90000"), Ok(Patience { answer: 90 * second, whole: 90 * second }));
        assert_eq!(
            read("default.api.timeout.ms=2000").unwrap_err(),
            "The specified value of default.api.timeout.ms must be no smaller than the value of request.timeout.ms."
        );
        assert!(read("request.timeout.ms=soon").unwrap_err().starts_with("Invalid value soon for configuration"));
        assert!(read("request.timeout.ms=-1").unwrap_err().ends_with("Value must be at least 0"));
    }

    #[test]
    fn what_would_be_spoken_in_plain_text_is_refused_by_name() {
        for protocol in ["SSL", "sasl_ssl", "SASL_PLAINTEXT", "tls"] {
            let refused = read(&format!("security.protocol={protocol}")).unwrap_err();
            let expected = format!("Invalid value {protocol} for configuration security.protocol: ");
            assert!(refused.starts_with(&expected), "{refused}");
        }
        assert!(read("security.protocol=plaintext ").is_ok());
    }
}
