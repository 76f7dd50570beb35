# A workflow of GitHub Actions that splits a search into four parts.
# It has never been run. All parts need the same options, so they share one script, seeds.sh:
#     exec lib/bin/maelstrom soak 3c broadcast.java --runs 10000 --shard "$1"
on: workflow_dispatch
jobs:
  part:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - run: sh seeds.sh ${{ matrix.part }}/4 > part-${{ matrix.part }}.jsonl || true
      - uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.part }}
          path: part-*.jsonl
  sum:
    needs: part
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - uses: actions/download-artifact@v8
        with:
          pattern: part-*
          merge-multiple: true
      - run: lib/bin/maelstrom seeds part-*.jsonl
