# Judges the nodes of any repository, in any language, on levels of fly.io's Gossip Glomers. This action is not
# published, and has never run on GitHub.
#
#     - uses: OWNER/gossip-glomers/.github/actions/judge@VERSION
#       with:
#         levels: 3a 3b 3c
#         bin: ./my-node
name: Gossip Glomers
description: Judges a node on levels of fly.io's Gossip Glomers.
inputs:
  levels:
    description: One level or more, such as 3c, with blanks between them.
    required: true
  bin:
    description: The command that starts a node, such as ./my-node or 'python3 node.py'; or a line for each level.
    required: true
  junit:
    description: A file for the results in JUnit's XML, which other actions show. By default, there is none.
    default: ''
  working-directory:
    description: Where the command is typed.
    default: .
  name:
    description: What the reports of failing levels are called. In a workflow, each needs another name.
    default: ''
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
        # The caller keeps its own Java and Maven settings. The bench finds this JDK through JAVA_HOME_25_*.
        set-default: false
        overwrite-settings: false
    - run: $GITHUB_ACTION_PATH/judge.sh
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        LEVELS: ${{ inputs.levels }}
        BIN: ${{ inputs.bin }}
        JUNIT: ${{ inputs.junit }}
    - if: failure()
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.name || format('gossip-glomers-{0}-{1}', github.job, strategy.job-index) }}
        # It follows links, and these lead to runs that it has already.
        path: |
          ${{ inputs.working-directory }}/store
          !${{ inputs.working-directory }}/store/current
          !${{ inputs.working-directory }}/store/latest
          !${{ inputs.working-directory }}/store/*/latest
