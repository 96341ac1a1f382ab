//! The port for a debugger of Java, which passes the debugger's packets on to the agent in a JVM.
//!
//! The port listens before the JVM has started. On their way, two kinds of command are changed, so that the debugger
//! meets the program and not the JVM kit: a step leaves out the kit's classes, and a call of a method, by which a
//! debugger evaluates an expression, is kept out of the run by the kit's class `Debugger`.
//!
//! The packets are those of the Java Debug Wire Protocol (JDWP). In HotSpot, each id has 8 bytes.
//!
//! ```text
//! 0        4    8       9             10        11
//! | length | id | flags | command set | command | data    a command
//! | length | id | 0x80  | error                 | data    its reply
//! ```
#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "a debugger has sockets and threads")]

use std::collections::BTreeMap;
use std::io::{self, Read, Write};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError, mpsc};
use std::thread;
use std::time::Duration;

/// A loopback port that listens until the program ends.
pub(super) struct Port {
    /// For the debugger.
    pub address: SocketAddr,
    /// The option that lets a JVM wait behind this port.
    pub agent: String,
}

impl Port {
    /// With 0, it takes any free port.
    pub fn open(port: u16) -> io::Result<Port> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port))?;
        let (address, jvm) = (listener.local_addr()?, TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?);
        thread::spawn(move || {
            for debugger in listener.incoming().map_while(Result::ok) {
                thread::spawn(move || Session::open(debugger, jvm).map(Session::run));
            }
        });
        // Without `quiet`, the agent writes to standard output, which belongs to the protocol of cores.
        let agent = format!("-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,quiet=y,address={jvm}");
        Ok(Port { address, agent })
    }
}

/// One debugger, from its handshake until either side closes its socket.
struct Session {
    debugger: Peer,
    jvm: Peer,
    /// `None` after the JVM's last packet.
    awaited: Mutex<Option<Awaited>>,
    /// Debuggers count their commands upwards, so these ids count downwards.
    next_id: AtomicU32,
}

/// The receivers of the replies that the debugger must not get at once, by the ids of the commands.
type Awaited = BTreeMap<[u8; 4], mpsc::Sender<Vec<u8>>>;

impl Session {
    fn open(mut debugger: TcpStream, address: SocketAddr) -> io::Result<Session> {
        let mut handshake = [0; HANDSHAKE_BYTES];
        debugger.read_exact(&mut handshake)?;
        let connect = |_| TcpStream::connect(address).inspect_err(|_| thread::sleep(RETRY)).ok();
        let mut jvm = (0..RETRIES_MAX).find_map(connect).ok_or(io::ErrorKind::TimedOut)?;
        jvm.write_all(&handshake)?;
        jvm.read_exact(&mut handshake)?;
        debugger.write_all(&handshake)?;
        let (awaited, next_id) = (Mutex::new(Some(BTreeMap::new())), AtomicU32::new(u32::MAX));
        Ok(Session { debugger: Peer::new(debugger)?, jvm: Peer::new(jvm)?, awaited, next_id })
    }

    fn run(self) {
        let session = &self;
        thread::scope(|scope| {
            scope.spawn(|| session.pass_to_debugger());
            while let Some(command) = session.debugger.receive() {
                if CALLS.contains(&[command[9], command[10]]) {
                    // The call may cause an event, and go on only after the debugger's next command.
                    scope.spawn(move || session.evaluate(&command));
                } else {
                    session.jvm.send(&without_steps_in_kit(command));
                }
            }
            session.jvm.close();
        });
    }

    fn pass_to_debugger(&self) {
        while let Some(packet) = self.jvm.receive() {
            let is_reply = packet[8] == REPLY;
            let awaited = lock(&self.awaited).as_mut().filter(|_| is_reply).and_then(|it| it.remove(&id_of(&packet)));
            match awaited {
                Some(receiver) => drop(receiver.send(packet)),
                None => self.debugger.send(&packet),
            }
        }
        *lock(&self.awaited) = None;
        self.debugger.close();
    }

    /// A JVM without the kit gets only the debugger's call.
    fn evaluate(&self, call: &[u8]) {
        let thread = call.get(HEADER_BYTES + ID_BYTES..HEADER_BYTES + 2 * ID_BYTES);
        let begun = thread.and_then(|thread| self.call_kit("beginEvaluation", thread).map(|_| thread));
        let reply = self.exchange(call);
        if let Some(thread) = begun {
            self.call_kit("endEvaluation", thread);
        }
        reply.iter().for_each(|reply| self.debugger.send(reply));
    }

    /// Calls a static method of [`KIT_DEBUGGER`] without arguments, in a thread that an event has stopped.
    fn call_kit(&self, method: &str, thread: &[u8]) -> Option<Vec<u8>> {
        // The reply has a count, and then a tag and an id for each class.
        let classes = self.ask(CLASSES_BY_SIGNATURE, &string(KIT_DEBUGGER))?;
        let class = classes.get(5..5 + ID_BYTES)?;
        // The id of each method stands before its name.
        let methods = self.ask(METHODS, class)?;
        let name = memchr::memmem::find(&methods, &string(method))?;
        let method = methods.get(name.checked_sub(ID_BYTES)?..name)?;
        self.ask(CALL_STATIC, &[class, thread, method, &0_u32.to_be_bytes(), &ONLY_THIS_THREAD.to_be_bytes()].concat())
    }

    /// The data of the reply to a command of our own; `None` after an error.
    fn ask(&self, command: [u8; 2], data: &[u8]) -> Option<Vec<u8>> {
        let id = self.next_id.fetch_sub(1, Ordering::Relaxed).to_be_bytes();
        let mut reply = self.exchange(&[&number(HEADER_BYTES + data.len())[..], &id, &[0], &command, data].concat())?;
        (reply[9..HEADER_BYTES] == [0, 0]).then(|| reply.split_off(HEADER_BYTES))
    }

    fn exchange(&self, command: &[u8]) -> Option<Vec<u8>> {
        let (sender, receiver) = mpsc::channel();
        lock(&self.awaited).as_mut()?.insert(id_of(command), sender);
        self.jvm.send(command);
        receiver.recv().ok()
    }
}

/// A socket that one thread reads, and several write.
struct Peer {
    socket: TcpStream,
    writing: Mutex<()>,
}

impl Peer {
    fn new(socket: TcpStream) -> io::Result<Peer> {
        socket.set_nodelay(true)?;
        Ok(Peer { socket, writing: Mutex::new(()) })
    }

    /// A packet with a whole header; `None` at the end, and for other bytes.
    fn receive(&self) -> Option<Vec<u8>> {
        let mut length = [0; 4];
        (&self.socket).read_exact(&mut length).ok()?;
        let mut packet = length.to_vec();
        let rest = u32::from_be_bytes(length).checked_sub(4)?;
        (&self.socket).take(rest.into()).read_to_end(&mut packet).ok()?;
        (packet.len() >= HEADER_BYTES && number(packet.len()) == length).then_some(packet)
    }

    /// The reader notices a broken connection.
    fn send(&self, packet: &[u8]) {
        let _writing = lock(&self.writing);
        let _ = (&self.socket).write_all(packet);
    }

    fn close(&self) {
        let _ = self.socket.shutdown(Shutdown::Both);
    }
}

/// Adds filters to the request for a step. They must stand after the step's own modifier, and before a count.
///
/// ```text
/// 11     12       13          17     18       26     30      34
/// | kind | policy | modifiers | 0x0a | thread | size | depth | further modifiers
/// ```
fn without_steps_in_kit(mut command: Vec<u8>) -> Vec<u8> {
    if command.len() < 34 || command[9..HEADER_BYTES] != SET_REQUEST || command[17] != STEP {
        return command;
    }
    let filters = KIT_CLASSES.map(|pattern| [vec![CLASS_EXCLUDE], string(pattern)].concat());
    command.splice(34..34, filters.concat());
    let modifiers = u32::from_be_bytes([command[13], command[14], command[15], command[16]]) as usize;
    command[13..17].copy_from_slice(&number(modifiers + filters.len()));
    let length = number(command.len());
    command[..4].copy_from_slice(&length);
    command
}

fn id_of(packet: &[u8]) -> [u8; 4] {
    [packet[4], packet[5], packet[6], packet[7]]
}

fn string(text: &str) -> Vec<u8> {
    [&number(text.len()), text.as_bytes()].concat()
}

fn number(value: usize) -> [u8; 4] {
    u32::try_from(value).unwrap_or(u32::MAX).to_be_bytes()
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The classes that run between two lines of a program, which has not called them.
const KIT_CLASSES: [&str; 4] = ["kraftbed.jvm.*", "kraftbed.host.*", "kraftbed.build.*", "kraftbed.junit.*"];
const KIT_DEBUGGER: &str = "Lkraftbed/jvm/threads/Debugger;";

/// A JVM has two minutes to open its own port.
const RETRIES_MAX: u32 = 2400;
const RETRY: Duration = Duration::from_millis(50);

const HANDSHAKE_BYTES: usize = "JDWP-Handshake".len();
const HEADER_BYTES: usize = 11;
const ID_BYTES: usize = 8;
const REPLY: u8 = 0x80;

const CLASSES_BY_SIGNATURE: [u8; 2] = [1, 2];
const METHODS: [u8; 2] = [2, 5];
const CALL_STATIC: [u8; 2] = [3, 3];
/// The calls of a static method, a constructor, an interface's method and an object's. The thread is their second id.
const CALLS: [[u8; 2]; 4] = [CALL_STATIC, [3, 4], [5, 1], [9, 6]];
const ONLY_THIS_THREAD: u32 = 1;

const SET_REQUEST: [u8; 2] = [15, 1];
const CLASS_EXCLUDE: u8 = 6;
const STEP: u8 = 10;
