# Runs the README's test command on every pull request, and the slower checks that need no Docker.
name: test
on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-python@v6
      - uses: actions/setup-go@v6
        with:
          go-version-file: images/api/go.mod
          cache-dependency-path: images/**/go.sum
      - run: ./chaos test -Pthorough
      - run: src/test/go.sh large
      - run: src/test/package.sh
