//! The commands of a script that change the voters, and the lines that show voters and keys.

use bytes::Bytes;
use kafka_protocol::messages::UpdateRaftVoterResponse;

use crate::ids::{ReplicaId, ReplicaKey};
use crate::node::Input;
use crate::node::cluster_tests::{Outcome, Stage, listener};
use crate::node::peer::listener_calls::ListenerRequest;
use crate::node::wire::names::Names;
use crate::node::wire::voter_changes::{api_of, read_response, write_request};
use crate::protocol::{Api, ConnectionId, codec, schema};
use crate::raft::message::VoterChange;
use crate::raft::{VoterNote, VoterSet};

impl Stage {
    /// Sends node `to` the request of this command, about the node that `subject` names: `2`, or `2.1` for its first key.
    pub(super) fn change(&mut self, to: u32, name: &str, subject: Option<&str>) -> Outcome {
        let key = || -> Outcome<ReplicaKey> {
            let subject = subject.ok_or("which voter?")?;
            let (id, number) = subject.split_once('.').unwrap_or((subject, "0"));
            let keys = &self.hosts.get(&id.parse()?).ok_or("no such node")?.keys;
            Ok(keys[number.parse::<usize>()?.checked_sub(1).unwrap_or(keys.len() - 1)])
        };
        let change = match name {
            "add_voter" => VoterChange::Add {
                key: key()?,
                listeners: self.hosts[&key()?.id.0].config.advertised[..1].to_vec(),
                waits_for_commit: true,
            },
            "remove_voter" => VoterChange::Remove { key: key()? },
            _ => VoterChange::Upgrade { level: subject.unwrap_or("1").parse()?, is_dry_run: false },
        };
        let frame = write_request(&change, 0, 1, &Names::of(&self.hosts[&to].config)).ok_or("no request")?;
        let connection = self.network.request(to, frame.into_payload());
        self.network.changes.insert(connection, api_of(&change).ok_or("no request")?);
        Ok(())
    }

    /// Sends node `to` the report of a voter that offers only `kraft.version` 0, on the connection that was kept for it.
    pub(super) fn late_report(&mut self, to: u32, voter: u32) -> Outcome {
        let connection = self.network.kept.ok_or("no connection is kept")?;
        self.report(to, connection, voter, (0, 0))
    }

    /// The same on a new connection, with this range. The answer is shown.
    pub(super) fn update(&mut self, to: u32, voter: u32, versions: (i16, i16)) -> Outcome {
        let connection = self.network.accept(to);
        self.network.update = Some(connection);
        self.report(to, connection, voter, versions)
    }

    fn report(&mut self, to: u32, connection: ConnectionId, voter: u32, versions: (i16, i16)) -> Outcome {
        let host = &self.hosts[&to];
        let epoch = host.node.as_ref().ok_or("the node is down")?.replica().view().epoch;
        let report =
            ListenerRequest::Tell { epoch, voter: self.hosts[&voter].keys[0], listeners: vec![listener(voter)] };
        let frame = report.encode(0, 1, versions, &Names::of(&host.config)).into_payload();
        self.network.inputs.push_back((to, Input::Frame { connection, frame }));
        Ok(())
    }

    /// A key as `2`, or as `2.3` if it is the third one of its node.
    fn name(&self, key: ReplicaKey) -> String {
        let number = self.hosts[&key.id.0].keys.iter().position(|known| *known == key).unwrap_or(0);
        if number == 0 { key.id.to_string() } else { format!("{}.{}", key.id, number + 1) }
    }

    pub(super) fn names(&self, voters: &VoterSet) -> String {
        Vec::from_iter(voters.keys().map(|key| self.name(key))).join(" ")
    }

    /// The line of a note; `None` for the voters of a bootstrap checkpoint.
    pub(super) fn voter_words(&mut self, id: ReplicaId, note: VoterNote) -> Option<String> {
        Some(match note {
            VoterNote::Changed { voters, kraft_version, offset } => {
                let names = Vec::from_iter(voters.into_iter().map(|key| self.name(key))).join(" ");
                match offset {
                    Some(offset) => format!("has the voters {names} from offset {offset}"),
                    None if kraft_version == 0 => format!("has the static voters {names}"),
                    None => return None,
                }
            }
            VoterNote::NewKey { key, .. } => {
                self.hosts.get_mut(&id.0)?.keys.push(key);
                format!("takes the new key {}", self.name(key))
            }
            VoterNote::NeedsNewKey => "needs a new key, and may take none".into(),
            VoterNote::Joining { change: VoterChange::Remove { key } } => format!("asks to remove {}", self.name(key)),
            VoterNote::Joining { .. } => "asks to be added".into(),
            VoterNote::JoinRefused { error, .. } => format!("is refused with error {error}"),
            VoterNote::AddressDiffers { recorded, advertised } => {
                format!("advertises {advertised}, and is recorded at {recorded}")
            }
            VoterNote::HostAdopted { at } => format!("takes its recorded host, and advertises {at}"),
            VoterNote::AddressRecorded { voter, at, .. } => format!("records {voter} at {at}"),
            VoterNote::AddressKept { voter, advertised, why, .. } => format!("refuses {advertised} for {voter}: {why}"),
            VoterNote::Found { voter, at } => format!("finds {voter} at {at}"),
        })
    }
}

/// The line of a response to an UpdateRaftVoter.
pub(super) fn update_words(frame: &Bytes) -> String {
    let answer: UpdateRaftVoterResponse =
        codec::decode_response(Api::UpdateRaftVoter, &schema::UPDATE_RAFT_VOTER_RESPONSE, 0, frame.slice(4..))
            .expect("a response");
    format!("answers UpdateRaftVoter with error {}", answer.error_code)
}

/// The line of a response to a change.
pub(super) fn outcome_words(api: Api, frame: &Bytes) -> String {
    match read_response(api, 0, frame.slice(4..)).expect("a response") {
        outcome if outcome.error == 0 => format!("answers {api}: done"),
        outcome => format!("answers {api} with error {}: {}", outcome.error, outcome.message),
    }
}
