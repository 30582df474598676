# Publishes the package for a version tag. See docs/contributing/releasing.md.
name: release
on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]
permissions:
  contents: read
jobs:
  version:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v4
      - name: Check that the tag, package.json and the changelog agree
        run: |
          package=$(node -p "require('./package.json').version")
          changelog=$(awk '/^## / { print $2; exit }' CHANGELOG.md)
          if [ "$GITHUB_REF_NAME" != "v$package" ] || [ "$changelog" != "$package" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, package.json has $package, and the changelog begins with $changelog."
            exit 1
          fi
  test:
    needs: version
    uses: ./.github/workflows/test.yml
  publish:
    needs: test
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      id-token: write # for trusted publishing and provenance
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: npm ci
      - name: Name the repository, which provenance requires
        run: npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      # The script `prepack` builds the package.
      - run: npm publish --provenance --access public
