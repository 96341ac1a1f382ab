# Runs stages of .ci/run that are outside the gate, each in a job of its own.
name: stages

on:
  workflow_call:
    inputs:
      stages:
        description: The names of the stages, as a JSON list.
        type: string
        required: true

jobs:
  stage:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(inputs.stages) }}
    steps:
      # A test builds the adapter of a released commit.
      - uses: actions/checkout@v7
        with: { fetch-depth: 0 }
      - run: rustup toolchain install 1.95.0 --profile minimal --component rustfmt,clippy,llvm-tools && rustup default 1.95.0
      # The test with network namespaces needs root. Docker's firewall would drop the packets that cross its bridge.
      - if: matrix.stage == 'all-clients'
        run: |
          sudo iptables --policy FORWARD ACCEPT
          echo "CARGO_TARGET_X86_64_UNKNOWN_LINUX_GNU_RUNNER=sudo --preserve-env env PATH=$PATH" >>"$GITHUB_ENV"
      - run: .ci/run ${{ matrix.stage }}
