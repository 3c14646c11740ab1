name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    # As root on Debian, the tests install the browsers and PostgreSQL themselves. Node 20 is the oldest that we support.
    container:
      image: node:20-bookworm
      # Reaps the processes that the crash tests kill.
      options: --init
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          # The number of commits selects the slice of the soak.
          fetch-depth: 0
          persist-credentials: false
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
        env:
          # Firefox refuses to run as root in a home directory that another user owns.
          HOME: /root
