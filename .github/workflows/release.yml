# Attaches the site's zip, the npm package and their checksums to the release of a tag such as v1.2.0.
# A new release is a draft until someone publishes it: see docs/releasing.md.
name: Release

on:
  push:
    tags: ['v*']

permissions: {}

jobs:
  # The dependencies' code runs here, so this job can only read.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 24
      - run: npm run release-files -- --tag "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: release
          path: release
          if-no-files-found: error

  attach:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - run: sha256sum --check SHA256SUMS
      - name: Create a draft, unless the tag has a release
        run: |
          notes="$GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/docs/release-notes.md"
          gh release view "$GITHUB_REF_NAME" > /dev/null ||
            gh release create "$GITHUB_REF_NAME" --draft --verify-tag \
              --title "Kubarium ${GITHUB_REF_NAME#v}" --notes "See the [release notes]($notes)."
      - run: gh release upload "$GITHUB_REF_NAME" --clobber kubarium-* SHA256SUMS
