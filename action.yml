# A composite action for GitHub: installs tidegauge and runs its gate. docs/ci.md says how to use it.
#
# Inputs reach the scripts as environment variables and never as part of their text: an input is data, whatever it says.
name: tidegauge
description: Check replication specs exhaustively, and fail when a result differs from what its spec expects
branding:
  icon: activity
  color: blue

inputs:
  specs:
    description: Specs and folders of specs, one per line, relative to the working directory
    required: true
  strict:
    description: Has no effect
    deprecationMessage: This input has no effect. Remove it.
    default: ""
  working-directory:
    description: Where to run; reports are written there too
    default: .
  time-limit:
    description: How long all specs may take, as 90s, 10m or 1h; a spec not finished by then is inconclusive and fails
    default: ""
  changed-since:
    description: Check only specs whose files changed since this git revision, which must have been fetched
    default: ""
  shard:
    description: Check one shard of the specs, such as 2/5 for the second of five
    default: ""
  junit:
    description: Where to write JUnit XML; leave empty to skip
    default: tidegauge.junit.xml
  sarif:
    description: Where to write SARIF 2.1.0, for code scanning; leave empty to skip
    default: tidegauge.sarif
  report:
    description: The folder for the HTML report, which includes every counterexample; leave empty to skip
    default: tidegauge-report
  python-version:
    description: The Python to run with, 3.11 or later
    default: "3.12"
  cache:
    description: Whether to cache proofs, machine code and results between runs (true or false)
    default: "true"

outputs:
  exit-code:
    description: 0 passed, 1 unexpected result, 2 usage or model error, 3 inconclusive, 70 internal error
    value: ${{ steps.gate.outputs.exit-code }}

runs:
  using: composite
  steps:
    - name: Set up Python
      id: python
      uses: actions/setup-python@v7
      with:
        python-version: ${{ inputs.python-version }}
        update-environment: false

    - name: Name the cache # each job must get its own proofs back, and not those of the job that finished last
      id: selection
      shell: bash
      env:
        FOLDER: ${{ inputs.working-directory }}
        SPECS: ${{ inputs.specs }}
        SHARD: ${{ inputs.shard }}
      run: |
        set -u
        # A checksum, since a key is short and cannot have a comma.
        checksum=$(printf '%s\0' "$FOLDER" "$SPECS" "$SHARD" | cksum)
        echo "checksum=${checksum%% *}" >>"$GITHUB_OUTPUT"

    - name: Restore the cache
      id: cache
      if: inputs.cache == 'true'
      uses: actions/cache/restore@v6
      with:
        path: ${{ runner.temp }}/tidegauge-cache
        key: tidegauge-${{ runner.os }}-${{ runner.arch }}-${{ steps.selection.outputs.checksum }}-${{ github.run_id }}-${{ github.run_attempt }}-${{ strategy.job-index }}
        restore-keys: tidegauge-${{ runner.os }}-${{ runner.arch }}-${{ steps.selection.outputs.checksum }}-

    - name: Install tidegauge
      shell: bash
      env:
        PYTHON: ${{ steps.python.outputs.python-path }}
        SOURCE: ${{ github.action_path }}
      run: |
        set -u
        if [ "$RUNNER_OS" = Windows ]; then
          echo "::error::tidegauge does not run on Windows; choose Linux, or macOS on Apple silicon"
          exit 2
        fi
        # setup-python leaves the job's environment alone, but on Linux its Python needs this to find libpython.
        libraries=$(dirname "$(dirname "$PYTHON")")/lib
        export LD_LIBRARY_PATH=$libraries${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}
        # In an environment of its own, of which only the one command gets onto the path.
        home=$RUNNER_TEMP/tidegauge
        "$PYTHON" -m venv "$home/environment"
        "$home/environment/bin/python" -m pip install --quiet --disable-pip-version-check \
          --constraint "$SOURCE/constraints.txt" "$SOURCE"
        mkdir -p "$home/bin"
        rm -f "$home/bin/tidegauge"
        cat >"$home/bin/tidegauge" <<LAUNCHER
        #!/usr/bin/env bash
        export LD_LIBRARY_PATH=$(printf %q "$libraries")\${LD_LIBRARY_PATH:+:\$LD_LIBRARY_PATH}
        exec $(printf %q "$home/environment/bin/tidegauge") "\$@"
        LAUNCHER
        chmod +x "$home/bin/tidegauge"
        echo "$home/bin" >>"$GITHUB_PATH"

    - name: Check the specs
      id: gate
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        SPECS: ${{ inputs.specs }}
        TIME_LIMIT: ${{ inputs.time-limit }}
        CHANGED_SINCE: ${{ inputs.changed-since }}
        SHARD: ${{ inputs.shard }}
        JUNIT: ${{ inputs.junit }}
        SARIF: ${{ inputs.sarif }}
        REPORT: ${{ inputs.report }}
        CACHE: ${{ inputs.cache }}
        TIDEGAUGE_CACHE_DIR: ${{ runner.temp }}/tidegauge-cache
      run: |
        set -u
        arguments=(--annotations github)
        add() { # add OPTION VALUE: unless the value is empty
          if [ -n "$2" ]; then arguments+=("$1" "$2"); fi
        }
        add --time-limit "$TIME_LIMIT"
        add --changed-since "$CHANGED_SINCE"
        add --shard "$SHARD"
        add --junit "$JUNIT"
        add --sarif "$SARIF"
        add --report "$REPORT"
        if [ "$CACHE" != true ]; then arguments+=(--no-cache); fi

        # Without any spec the shipped ones would be checked, which says nothing about this repository.
        arguments+=(--)
        named=0
        while read -r spec || [ -n "$spec" ]; do
          if [ -n "$spec" ]; then
            arguments+=("$spec")
            named=1
          fi
        done <<<"${SPECS//$'\r'/}"
        if [ "$named" -eq 0 ]; then
          echo "::error::the input 'specs' names no spec and no folder of specs"
          echo "exit-code=2" >>"$GITHUB_OUTPUT"
          exit 2
        fi

        status=0
        tidegauge gate "${arguments[@]}" || status=$?
        echo "exit-code=$status" >>"$GITHUB_OUTPUT"
        exit "$status"

    - name: Save the cache # a failed gate has proofs to keep too
      if: always() && steps.cache.outcome == 'success'
      uses: actions/cache/save@v6
      with:
        path: ${{ runner.temp }}/tidegauge-cache
        key: ${{ steps.cache.outputs.cache-primary-key }}
