# Runs `npm test` on three systems, and the parts of `npm run test:full` in parallel on Ubuntu.
# docs/testing.md says which systems were really tried.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24
          cache: npm
      # As on a contributor's computer, this installs the packages, and finds or downloads a browser.
      - run: npm test

  full:
    strategy:
      fail-fast: false
      matrix:
        part: [page, lessons, gates, simulation, command-line]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # The tests of site updates build 1.0.0 from the history.
          fetch-depth: ${{ matrix.part == 'page' && '0' || '1' }}
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 20
      - name: Keep Node 20 for the builds and the command line
        run: echo "OLD_NODE=$(node --print process.execPath)" >> "$GITHUB_ENV"
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24
          cache: npm
      - run: npm run test:full -- "$PART"
        env:
          PART: ${{ matrix.part }}
