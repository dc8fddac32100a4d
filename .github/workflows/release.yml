# Publishes a tag such as v1.0.0. The steps are in .ci/release, which runs anywhere without publishing.
# Needs the secret SIGNING_KEY: an armoured OpenPGP key without a passphrase.
name: release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

env:
  TAG: ${{ github.ref_name }}
  REGISTRY: ghcr.io

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  build:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v4
      # The packages bundle this Java, so the runner's cached one is not recent enough.
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 25, check-latest: true}
      - uses: azure/setup-helm@v4
      - run: sudo apt-get update && sudo apt-get install -y debootstrap debian-archive-keyring systemd-container rpm
      - run: .ci/release notes
      - run: IMAGE_REPOSITORY=$REGISTRY/${GITHUB_REPOSITORY,,} .ci/release build
      # Only a warning: the launcher disables the affected code, and a base image with the fix may not exist yet.
      - name: Warn if the image's Java lacks the fix for CVE-2026-114938
        run: |
          java=$(docker run --rm --entrypoint sed "$(cat node/target/image)" -n 's/^JAVA_VERSION="\(.*\)"/\1/p' /opt/java/release)
          if ! printf '%s\n' 25.0.5.1 "$java" | sort --check --version-sort; then
            echo "::warning::the image has Java '$java'; update docker/pins.Dockerfile"
          fi
      - run: sudo .ci/release test
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.runner }}
          path: node/target/packages

  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v4
      # One after the other: both have the files that are the same for all processors.
      - uses: actions/download-artifact@v4
        with: {name: ubuntu-24.04-arm, path: node/target/packages}
      - uses: actions/download-artifact@v4
        with: {name: ubuntu-24.04, path: node/target/packages}
      - name: Sign
        run: |
          : "${SIGNING_KEY:?set this secret of the repository}"
          .ci/release sign
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
      - name: Push the image for both processors
        run: |
          version=${TAG#v}
          image=$REGISTRY/${GITHUB_REPOSITORY,,}:$version
          docker login "$REGISTRY" --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for arch in amd64 arm64; do
            docker load --input "node/target/packages/carillon-$version-image-$arch.tar.gz"
            docker tag "carillon:$version-$arch" "$image-$arch"
            docker push "$image-$arch"
          done
          docker buildx imagetools create --tag "$image" "$image-amd64" "$image-arm64"
      - name: Publish the release
        run: |
          DOCS_URL=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$TAG/node/docs .ci/release notes >notes.md
          gh release create "$TAG" --verify-tag --notes-file notes.md node/target/packages/*
