# Builds the package of a tag, and attaches it with its checksum to a draft release. CONTRIBUTING.md lists the steps of a release.
name: release
on:
  push:
    tags: ["v*"]

permissions:
  contents: write

jobs:
  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: actions/setup-python@v6
      - uses: actions/setup-go@v6
        with:
          go-version-file: images/api/go.mod
          cache: false
      - name: Check that the tag names the version
        run: |
          read -r _ version _ < <(./chaos version)
          [ "$GITHUB_REF_NAME" = "v$version" ] || { echo "::error::The tag must be v$version." && exit 1; }
      - run: ./chaos test -Pthorough
      - run: src/test/go.sh large
      - run: src/test/package.sh
      - run: ./chaos package
      - name: Create the draft release
        working-directory: target
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          archive=aeterna-chaos-${GITHUB_REF_NAME#v}.tar.gz
          sha256sum "$archive" >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" "$archive" SHA256SUMS --draft --verify-tag --generate-notes
