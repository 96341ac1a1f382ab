//! The options with which `quorum` and `features` find a quorum. Kafka's tools have them before the verb; they may also stand after it.

use std::path::PathBuf;
use std::process::ExitCode;

use crate::cli::servers::producer_properties::read_properties;
use crate::cli::shared::stdout::complain;
use crate::client::quorum_info::Bootstrap;
use crate::ids::Endpoint;
use crate::node::settings::properties::Properties;
use crate::server::admin::Undescribed;
use crate::server::admin::changes::Admin;
use crate::server::client_config::Patience;

/// The servers to ask.
#[derive(Debug, clap::Args)]
pub(super) struct Servers {
    /// A comma-separated list of host:port pairs to use for establishing the connection to the Kafka cluster.
    #[arg(long, value_name = "HOST:PORT,…", value_delimiter = ',', value_parser = endpoint, conflicts_with = "bootstrap_controller")]
    bootstrap_server: Vec<Endpoint>,
    /// A comma-separated list of host:port pairs to use for establishing the connection to the Kafka controllers.
    #[arg(long, value_name = "HOST:PORT,…", value_delimiter = ',', value_parser = endpoint)]
    bootstrap_controller: Vec<Endpoint>,
    /// Property file containing configs to be passed to Admin Client: security.protocol (PLAINTEXT only), request.timeout.ms
    /// and default.api.timeout.ms are used. For add-controller, it is the file of the new controller.
    #[arg(long, value_name = "COMMAND-CONFIG")]
    command_config: Option<PathBuf>,
}

impl Servers {
    /// Whether no option is given.
    pub fn are_none(&self) -> bool {
        self.bootstrap_server.is_empty() && self.bootstrap_controller.is_empty() && self.command_config.is_none()
    }

    /// Joins these options with those before the verb. Also returns the content of `--command-config`.
    pub fn admin(&self, before: &Servers) -> Result<(Admin, Option<Properties>), String> {
        let named = [before, self].map(|servers| {
            let controllers = (&servers.bootstrap_controller, Bootstrap::Controllers);
            [(&servers.bootstrap_server, Bootstrap::Servers), controllers]
        });
        let mut named = named.into_iter().flatten().filter(|(servers, _)| !servers.is_empty());
        let Some((servers, bootstrap)) = named.next() else {
            return Err("one of the arguments --bootstrap-server --bootstrap-controller is required".into());
        };
        if named.next().is_some() {
            return Err("--bootstrap-server and --bootstrap-controller are one argument, to be given once".into());
        }
        let admin = Admin { servers: servers.clone(), bootstrap, patience: Patience::default() };
        let Some(file) = self.command_config.as_ref().or(before.command_config.as_ref()) else {
            return Ok((admin, None));
        };
        let properties = read_properties(file).map_err(|error| error.to_string())?;
        let patience = Patience::read(&properties).map_err(|error| format!("{}: {error}", file.display()))?;
        Ok((Admin { patience, ..admin }, Some(properties)))
    }
}

/// Tells the user the reason for a wait.
pub(super) fn waiting(admin: &Admin, what: &'static str) -> impl Fn(&Undescribed) + use<> {
    let seconds = admin.patience.whole.as_secs_f64();
    move |why| complain(format_args!("waiting up to {seconds} s for {what}: {why}"))
}

/// Failure is 1, as of Kafka's tools.
pub(super) fn ended(done: Result<(), String>) -> ExitCode {
    done.map_err(complain).map_or(ExitCode::FAILURE, |()| ExitCode::SUCCESS)
}

pub(super) fn endpoint(text: &str) -> Result<Endpoint, String> {
    Endpoint::parse_url(text.trim())
        .ok_or_else(|| "expected HOST:PORT or LISTENER://HOST:PORT, with a port up to 65535".into())
}
