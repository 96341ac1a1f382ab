# A sweep of each core, with new seeds each night. sim-results/README.md explains the shards under "On many machines".
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

env:
  SEEDS: 100000

jobs:
  # All jobs use one program, because `merge` refuses shards of different programs.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    outputs:
      cores: ${{ steps.list.outputs.cores }}
      stages: ${{ steps.stages.outputs.stages }}
    steps:
      - uses: actions/checkout@v7
      - run: cargo build --profile fast --locked
      - id: stages
        run: echo "stages=$(.ci/stages | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"
      - id: list
        run: echo "cores=$(target/fast/kraftbed list cores | grep -o '^[a-z-]\+' | uniq | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@v7
        with:
          name: program
          path: target/fast/kraftbed

  sweep:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15]
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: program
      # An artifact does not keep the permissions of its files.
      - run: chmod +x kraftbed
      # A job that is run again keeps its run number, and so its seeds.
      - run: ./kraftbed sweep --seeds "$SEEDS" --seed-base "$((GITHUB_RUN_NUMBER * SEEDS))" --partition auto
        env:
          KRAFTBED_SHARD: ${{ strategy.job-index }}
          KRAFTBED_SHARDS: ${{ strategy.job-total }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: shard-${{ strategy.job-index }}
          path: sim-results
          overwrite: true

  merge:
    needs: [build, sweep]
    if: always() && needs.build.result == 'success'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: program
      - run: chmod +x kraftbed
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          path: sim-results
          merge-multiple: true
      - run: ./kraftbed merge sim-results/shards/* --complete -o sim-results/sweep
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: sweep
          path: sim-results/sweep
          overwrite: true

  # The other cores that come with kraftbed, each in one job. Their known findings do not fail a sweep.
  cores:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        core: ${{ fromJSON(needs.build.outputs.cores) }}
    env:
      SEEDS: ${{ matrix.core == 'kafka-server' && 2000 || 5000 }}
    steps:
      - if: matrix.core == 'kafka-server'
        uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25 }
      - uses: actions/download-artifact@v8
        with:
          name: program
      - run: chmod +x kraftbed
      # The runner's image has Python, Go, cargo, a JDK and Maven.
      - run: ./kraftbed sweep --core ${{ matrix.core }} --seeds "$SEEDS" --seed-base "$((GITHUB_RUN_NUMBER * SEEDS))" --time-limit 45m
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: core-${{ matrix.core }}
          path: sim-results
          overwrite: true

  # A change of the simulator or of the judge starts no stage, and can still break one.
  stages:
    needs: build
    uses: ./.github/workflows/stages.yml
    with:
      stages: ${{ needs.build.outputs.stages }}

  # The Go kit edits Go's runtime, so each version that it promises needs its own test.
  go-versions:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        go: ["1.25", "1.26", "1.27"]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v6
        with:
          go-version: ${{ matrix.go }}
          cache: false
      - run: go test -C src/kits/go-kit ./...
        env:
          GOTOOLCHAIN: local

  # The same seeds each night: a change of the scenarios or of the judge must not lose a bug that default sweeps find.
  real-bugs:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: cargo bench --locked --bench bugs -- real/
      - run: cargo bench --locked --bench bugs -- --check
