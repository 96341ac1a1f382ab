//! A program on the tokio kit, which `tokio_kit.rs` builds beside the example. Each node does what the argument names.

use std::cell::Cell;
use std::collections::HashSet;
use std::net::UdpSocket;
use std::sync::{Mutex, Once, mpsc};
use std::time::{Duration, Instant, SystemTime};
use std::{env, hint, io, thread};

use kit::network::Caller;
use kit::{Bytes, Core, Failure, Hello, Start};

fn main() -> io::Result<()> {
    kit::serve::<Probe>()
}

struct Probe;

impl Core for Probe {
    type Request = ();

    fn hello() -> Hello {
        println!("outside a node");
        Hello::new("probe", "1")
    }

    async fn start(_: Start) -> Self {
        tokio::spawn(act(env::args().nth(1).expect("an action")));
        Self
    }

    async fn on_request(&self, (): (), _: Caller) {}

    async fn append(&self, _: Bytes) -> Result<u64, Failure> {
        Err(Failure::Unsupported)
    }

    async fn read(&self) -> Result<(), Failure> {
        Err(Failure::Unsupported)
    }
}

async fn act(action: String) {
    let began = Instant::now();
    match action.as_str() {
        "draw" => loop {
            draw();
            tokio::time::sleep(TICK).await;
        },
        "time" => loop {
            let date = SystemTime::UNIX_EPOCH.elapsed().expect("after 1970");
            assert_eq!(tokio::time::Instant::now().into_std(), Instant::now());
            thread::sleep(Duration::from_millis(3));
            println!("{date:?} {:?}", began.elapsed());
            tokio::time::sleep(TICK).await;
        },
        "print" => {
            print!("one\ntwo ");
            tokio::time::sleep(TICK).await;
            println!("halves, use {}", USES.replace(USES.get() + 1));
        }
        "panic" => panic!("a literal"),
        "panic_formatted" => panic!("in {action}"),
        "spawn_blocking" => drop(tokio::task::spawn_blocking(|| ()).await),
        "thread" => drop(thread::spawn(|| ())),
        "socket" => drop(UdpSocket::bind("127.0.0.1:0")),
        "timed_wait" => drop(mpsc::channel::<()>().1.recv_timeout(TICK)),
        "clock_loop" => while began.elapsed() < TICK {},
        "sleep_loop" => loop {
            thread::sleep(TICK);
        },
        "deadlock" => drop((LOCK.lock(), LOCK.lock())),
        "spin" => loop {
            hint::spin_loop();
        },
        "read_line" => {
            eprintln!("waiting");
            println!("{}", io::stdin().lines().next().expect("a line").expect("UTF-8"));
        }
        _ => unreachable!("no such action"),
    }
}

/// Prints a line for each source of random numbers.
fn draw() {
    // As `ahash` does.
    static ONCE_IN_A_PROCESS: Once = Once::new();
    ONCE_IN_A_PROCESS.call_once(|| getrandom03::fill(&mut [0; 64]).expect("entropy"));
    println!("HashSet {:?}", HashSet::<u8>::from_iter(0..30));
    println!("rand 0.10, on getrandom 0.4: {}", rand::random::<u64>());
    println!("rand 0.7, on getrandom 0.1: {}", rand07::random::<u64>());
    println!("fastrand {}", fastrand::u64(..));
    println!("getrandom 0.3: {:?}", getrandom03::u64());
    let mut bytes = [0; 16];
    getrandom02::getrandom(&mut bytes).expect("entropy");
    println!("getrandom 0.2, by `syscall`: {bytes:?}");
    // SAFETY: the buffer has that length.
    assert_eq!(unsafe { libc::getentropy(bytes.as_mut_ptr().cast(), bytes.len()) }, 0);
    println!("getentropy {bytes:?}");
    // SAFETY: the pointer may be null.
    let seconds = unsafe { libc::time(std::ptr::null_mut()) };
    assert_eq!(seconds as u64, SystemTime::UNIX_EPOCH.elapsed().expect("a later time").as_secs());
}

thread_local! {
    static USES: Cell<u32> = const { Cell::new(0) };
}

static LOCK: Mutex<()> = Mutex::new(());

const TICK: Duration = Duration::from_millis(10);
