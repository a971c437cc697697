name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          fetch-depth: 0 # the version depends on the history
          persist-credentials: false
      # On its own first: installation messages stay out of the list, and a failure fails the job.
      - run: make test-parts TIER=full
      - id: list
        run: echo "names=$(make -s test-parts TIER=full)" >> "$GITHUB_OUTPUT"

  full:
    needs: parts
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    uses: ./.github/workflows/make.yml
    with:
      arguments: test-full PARTS=${{ matrix.part }}

  simulation:
    uses: ./.github/workflows/make.yml
    with:
      # Each run gets its own million seeds.
      arguments: simulate FIRST=${{ github.run_number }}000000 SEEDS=1000000 SECONDS=3600
      tools: false

  simulation-long:
    uses: ./.github/workflows/make.yml
    with:
      arguments: test-full PARTS=simulation BITEBYTE_SIMULATION_SCALE=10
      tools: false

  soak:
    strategy:
      fail-fast: false
      matrix:
        # A small row cache is full within hours, so it cannot hide a leak.
        size: [HOURS=72 SPEED=120, HOURS=96 SPEED=120 CACHE=500]
    uses: ./.github/workflows/make.yml
    with:
      arguments: soak ${{ matrix.size }}
      tools: false

  operator-killed:
    uses: ./.github/workflows/make.yml
    with:
      arguments: test-full PARTS=operator-killed BITEBYTE_K8S_CRASH_POINTS=all

  kubernetes-failover:
    uses: ./.github/workflows/make.yml
    with:
      arguments: e2e-full PARTS=leader_killed BITEBYTE_K8S_KILLS=20

  kubernetes-edits:
    uses: ./.github/workflows/make.yml
    with:
      arguments: e2e-full PARTS=random_edits BITEBYTE_K8S_EDITS=100

  nemesis:
    uses: ./.github/workflows/make.yml
    with:
      arguments: nemesis SECONDS=3600

  power-cuts:
    uses: ./.github/workflows/make.yml
    with:
      arguments: nemesis ONLY=power-cut-all SECONDS=3600
