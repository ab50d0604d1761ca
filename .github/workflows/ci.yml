name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      tier:
        description: The argument of .ci/run
        type: string
        default: ""

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.tier == 'soak' && 350 || 120 }}
    # The tests compare with Debian's programs, and create network namespaces and containers.
    container:
      image: node:20-bookworm
      options: --privileged --init --cgroupns=host
      volumes: [/var/tmp]
    env:
      # The runner's own engine cannot see this container's files or ports, so .ci/run starts another.
      DOCKER_HOST: unix:///var/run/tocsin-docker.sock
    steps:
      - uses: actions/checkout@v5
        with:
          # Releases are built from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Run the tests
        env:
          TIER: ${{ inputs.tier }}
        # Java ignores HOME, which the runner changes.
        run: |
          export HOME=/root
          git config --global --add safe.directory "$PWD"
          .ci/run ${TIER:+"$TIER"}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports
          path: "**/target/*-reports"
