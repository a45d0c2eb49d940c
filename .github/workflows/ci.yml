name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: ${{ matrix.suite }}
    runs-on: ubuntu-24.04
    timeout-minutes: 55
    # .ci/run installs Debian packages as root. The tests create namespaces and mount small file systems.
    container:
      image: node:26-bookworm
      options: --init --privileged --shm-size 2g
    strategy:
      fail-fast: false
      matrix:
        suite: [quick, long unit, long browser, long bench, extended]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # .ci/run installs Python, PostgreSQL, SeaweedFS and liblsl from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Install GCC 16, with Debian's headers and libraries
        run: |
          micromamba create -y -q -p /opt/gcc -c conda-forge gcc=16
          libraries=/usr/lib/x86_64-linux-gnu
          flags="--sysroot=/ -B$libraries -Wl,-rpath-link=$libraries -idirafter /usr/include/x86_64-linux-gnu"
          printf '#!/bin/sh\nexec /opt/gcc/bin/gcc %s "$@"\n' "$flags" > /usr/local/bin/gcc
          chmod +x /usr/local/bin/gcc
          ln -s gcc /usr/local/bin/cc
      - uses: dtolnay/rust-toolchain@stable
      - run: .ci/run ${{ matrix.suite == 'extended' && '--extended' || '--full' }} ${{ matrix.suite }}

  demo:
    name: demo on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # The runner stops the server at the end of the job.
      - name: Start the demo, and wait for its web UI and sensors
        shell: bash
        env:
          PORT: 4000
        run: |
          npm start > demo.log 2>&1 &
          server=$!
          responds() { [[ "$(curl --silent --fail --max-time 10 "http://127.0.0.1:$PORT$1")" == *"$2"* ]]; }
          until responds / /assets/ && responds /api/sensors demo-person-1; do
            kill -0 "$server" # Fails the step if the server has exited.
            sleep 5
          done
      - name: Show the log
        if: always()
        shell: bash
        run: cat demo.log

  ios:
    name: Swift client for iOS
    runs-on: macos-latest
    timeout-minutes: 20
    defaults:
      run:
        working-directory: clients/swift
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Build the package
        run: xcodebuild build -scheme Sensocto -destination generic/platform=iOS -derivedDataPath "$RUNNER_TEMP/build" CODE_SIGNING_ALLOWED=NO
      - name: Compile the example
        run: |
          plutil -lint Example/Info.plist
          xcrun --sdk iphoneos swiftc -target arm64-apple-ios16.0 -swift-version 6 -parse-as-library -wmo -c \
            -I "$RUNNER_TEMP/build/Build/Products/Debug-iphoneos" -module-name StrapApp -o "$RUNNER_TEMP/StrapApp.o" Example/*.swift
