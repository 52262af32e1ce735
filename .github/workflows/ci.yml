name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        targets:
          - fmt complexity vet lint
          - test
          - test-long
          - race
          - web-test windows
          - old-recordings marks steps interop recorder
    name: ${{ matrix.targets }}
    runs-on: ubuntu-latest
    container: golang:1.27 # .ci/run installs Debian's packages, as root
    timeout-minutes: 60
    env:
      GOCACHE: /go/cache
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the checks compare with earlier releases
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: actions/cache@v5
        with:
          path: |
            /go/cache
            /go/pkg/mod
          key: go/${{ matrix.targets }}/${{ github.sha }}
          restore-keys: go/${{ matrix.targets }}/
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/run ${{ matrix.targets }} # the long tests have a share of their seeds and cases

  macos:
    runs-on: macos-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
      - run: go test ./...

  modules:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          check-latest: true # govulncheck also reports the standard library
      - run: make tidy
      - run: go run golang.org/x/vuln/cmd/govulncheck@v1.11.0 ./...
