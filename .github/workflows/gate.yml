name: gate

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: gate-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      # A fixed version, because each new clippy has new lints.
      - run: rustup toolchain install 1.95.0 --profile minimal --component rustfmt,clippy && rustup default 1.95.0
      - run: .ci/run
      # Docker's firewall would drop the packets that cross the test's bridge.
      - run: sudo iptables --policy FORWARD ACCEPT
      # Without root, .ci/run has reported this test as ignored. If it is ignored again, grep fails.
      - name: The test with network namespaces, as root
        shell: bash
        env:
          CARGO_TARGET_X86_64_UNKNOWN_LINUX_GNU_RUNNER: sudo --preserve-env
        run: |
          cargo test --test clients kcat_survives_loss_and_partitions_of_packets | tee "$RUNNER_TEMP/result"
          grep -q ' 1 passed' "$RUNNER_TEMP/result"

  # The version is `rust-version` of Cargo.toml. The user's Rust also builds the adapter of raft-rs, and the tokio kit.
  oldest-rust:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - run: rustup toolchain install 1.90.0 --profile minimal && rustup default 1.90.0
      - run: cargo build --locked
      - run: target/debug/kraftbed run light --seed 1 --core raft-rs
      - run: target/debug/kraftbed core new target/example --kit tokio
      - run: cargo build --locked
        working-directory: target/example/raft
      - run: target/debug/kraftbed core check target/example/raft/target/debug/adapter

  macos-compiles:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - run: rustup target add aarch64-apple-darwin
      - run: cargo check --locked --target aarch64-apple-darwin
