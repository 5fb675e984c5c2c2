# Upgrades the base version to the pull request's under load, rolls it back, and comments on the pull request.
name: upgrade
on:
  pull_request:

permissions:
  contents: read
  pull-requests: write

jobs:
  chaos:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0

      - id: chaos
        uses: YOUR_ORG/aeterna-chaos/action@COMMIT
        with:
          stack: stack.yaml
          select: upgrade-from-reference
          gate: true
          against: ${{ github.event.pull_request.base.sha }}

      # A pull request from a fork has a read-only token.
      - name: Comment on the pull request
        if: ${{ !cancelled() && steps.chaos.outputs.summary != '' && github.event.pull_request.head.repo.full_name == github.repository }}
        env:
          GH_TOKEN: ${{ github.token }}
          PULL_REQUEST: ${{ github.event.pull_request.number }}
          SUMMARY: ${{ steps.chaos.outputs.summary }}
        run: gh pr comment "$PULL_REQUEST" --body-file "$SUMMARY"
