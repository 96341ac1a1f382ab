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
      - uses: actions/checkout@v7
      # A fixed version, because each new clippy has new lints.
      - run: rustup toolchain install 1.95.0 --profile minimal --component rustfmt,clippy && rustup default 1.95.0
      - run: .ci/run

  changed:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      stages: ${{ steps.list.outputs.stages }}
    steps:
      - uses: actions/checkout@v7
        with: { fetch-depth: 0 }
      - id: list
        shell: bash
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
        run: |
          stages=$(.ci/stages --changed "$BASE" | jq -Rnc '[inputs]')
          echo "stages=$stages" >>"$GITHUB_OUTPUT"

  stages:
    needs: changed
    if: needs.changed.outputs.stages != '[]'
    uses: ./.github/workflows/stages.yml
    with:
      stages: ${{ needs.changed.outputs.stages }}

  # The version is `rust-version` of Cargo.toml. The user's Rust also builds the adapter of raft-rs, and the tokio kit.
  oldest-rust:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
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
      - uses: actions/checkout@v7
      - run: rustup target add aarch64-apple-darwin
      - run: cargo check --locked --target aarch64-apple-darwin
