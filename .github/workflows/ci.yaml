name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    # The local cluster needs Debian, root, the host's control groups, and a state folder that is not on overlayfs.
    container:
      image: python:3.15-bookworm
      options: --privileged --cgroupns=host --init
      volumes:
        - /var/lib/triad:/var/lib/triad
        - /lib/modules:/lib/modules:ro
    steps:
      - name: Install the prerequisites
        run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 default-jdk-headless iproute2 kmod maven zstd
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-go@v5
        with:
          go-version: "1.27"
          cache: false
      # The integration tests get Azurite from npm.
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # Go reads the commit for its builds, and the checkout belongs to another user.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/run
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: logs
          path: |
            .out
            !.out/site-venv
          include-hidden-files: true

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: docker build --tag triad:ci .
      - name: Run each operator under an arbitrary UID
        run: |
          for operator in etcd_operator es_operator prom_operator; do
            docker run --rm --read-only --user 1000123:0 triad:ci "$operator" crds | grep -c CustomResourceDefinition
          done
