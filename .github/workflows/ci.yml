name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      jobs:
        description: The jobs of .ci/run as a JSON list, if not the usual ones
        type: string
        default: ""

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.job }}
    strategy:
      fail-fast: false
      matrix:
        job: ${{ fromJSON(inputs.jobs || '["quick", "lint", "simulations", "server", "processes", "faults"]') }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ startsWith(matrix.job, 'soak') && 350 || 60 }}
    # The tests compare with Debian's programs, and create network namespaces and containers.
    container:
      image: node:26-bookworm
      options: --privileged --init --cgroupns=host
      volumes: [/var/lib/tocsin-engine-ci]
    env:
      # The runner's own engine cannot see this container's files or ports, so .ci/run starts another.
      DOCKER_HOST: unix:///var/run/tocsin-docker.sock
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          # Releases are built from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3
        with:
          init-shell: none
      - name: Run the job
        env:
          JOB: ${{ matrix.job }}
        # Java ignores HOME, which the runner changes.
        run: |
          export HOME=/root
          git config --global --add safe.directory "$PWD"
          .ci/run "$JOB"
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: failure()
        with:
          name: reports-${{ matrix.job }}
          path: |
            target/ci
            **/target/*-reports
