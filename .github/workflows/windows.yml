# Makes the zip with Java for Windows, and takes the workshop with it. For a release, it then uploads the zip.
# This workflow has never run.
name: windows
on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
    inputs:
      release:
        type: string
        required: true
jobs:
  workshop:
    runs-on: windows-latest
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: jbangdev/setup-jbang@v0.1.1
      - run: lib\bin\maelstrom.cmd package --with-java --to package
      - run: Expand-Archive package\*.zip "$env:RUNNER_TEMP\my tools"
      - run: java tests\tools\Workshop.java (Resolve-Path "$env:RUNNER_TEMP\my tools\gossip-glomers-*").Path
      - run: '& (Resolve-Path "$env:RUNNER_TEMP\my tools\gossip-glomers-*\lib\bin\maelstrom.cmd").Path prefetch'
      - run: jbang lib\bin\app.java challenge 1 echo.java
      - if: inputs.release
        shell: bash
        run: gh release upload "$RELEASE" package/*.zip --clobber
        env:
          GH_TOKEN: ${{ github.token }}
          RELEASE: ${{ inputs.release }}
