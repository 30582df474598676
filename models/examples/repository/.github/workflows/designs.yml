name: designs
on: pull_request
permissions:
  contents: read
  pull-requests: write
concurrency:
  group: designs-${{ github.ref }}
  cancel-in-progress: true
jobs:
  # Runs the designs that a pull request changes, before and after the change, and comments with the result.
  compare:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
      - run: npm ci
      - run: npx foretell compare --against "origin/$GITHUB_BASE_REF" designs > "$RUNNER_TEMP/comment.md"
      # A pull request from a fork has a token that cannot comment, and gets only the summary of the job.
      - name: Publish the comment
        if: ${{ !cancelled() }}
        env:
          GH_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
          MAY_COMMENT: ${{ github.event.pull_request.head.repo.full_name == github.repository }}
        run: |
          comment="$RUNNER_TEMP/comment.md"
          [ -s "$comment" ] || echo "## Foretell: no result; see the log of the job" > "$comment"
          cat "$comment" >> "$GITHUB_STEP_SUMMARY"
          if [ "$MAY_COMMENT" = true ]; then
            gh pr comment "$NUMBER" --edit-last --create-if-none --body-file "$comment"
          fi
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: designs, path: out }
