# Runs the soak every night with ten times the samples, the least recently run files first. See
# docs/contributors/testing.md.
name: Soak

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: soak

jobs:
  soak:
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      # Reaps the processes that the crash tests kill.
      options: --init
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: oven-sh/setup-bun@v2
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/install-programs
      # A cache entry cannot be replaced, so each run saves a new one and restores the latest.
      - uses: actions/cache/restore@v4
        with:
          path: .cache/soak
          key: soak-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: soak-
      - run: npm run soak -- --scale 10 --minutes 90
        env:
          # Firefox refuses to run as root in a home directory that another user owns.
          HOME: /root
      - uses: actions/cache/save@v4
        if: always()
        with:
          path: .cache/soak
          key: soak-${{ github.run_id }}-${{ github.run_attempt }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: failures-${{ github.run_attempt }}
          path: .cache/failures
          include-hidden-files: true
          if-no-files-found: ignore
