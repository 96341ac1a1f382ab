//! `process.roles`: whether a node is a broker, a controller, or both.

use crate::node::settings::{Settings, SettingsError, items, wrong};

/// The value of `process.roles`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Roles {
    /// Not set, as in files of 2020. The node votes if it is listed as a voter.
    Unsaid,
    Broker,
    Controller,
    Both,
}

impl Settings<'_> {
    pub(super) fn roles(&self) -> Result<Roles, SettingsError> {
        let Some(property) = self.given("process.roles") else { return Ok(Roles::Unsaid) };
        let mut roles = Roles::Unsaid;
        for item in items(&property.value) {
            roles = match (item, roles) {
                ("broker", Roles::Unsaid | Roles::Broker) => Roles::Broker,
                ("controller", Roles::Unsaid | Roles::Controller) => Roles::Controller,
                ("broker" | "controller", _) => Roles::Both,
                _ => return Err(wrong(property, format!("expected broker or controller, found {item:?}"))),
            };
        }
        Ok(roles)
    }
}
