# For https://pre-commit.com; docs/ci.md says how to use it. The specs are arguments, and not the files that have
# changed: a changed truncation policy concerns every spec that names it. What has not changed comes from the cache.
- id: tidegauge
  name: tidegauge
  description: Check replication specs against their expected results
  entry: tidegauge gate
  args: [specs]
  language: python
  always_run: true # else a commit that only deletes files, such as a base spec, skips the hook
  stages: [pre-commit, manual] # else it also runs at every other installed stage, such as post-checkout
  minimum_pre_commit_version: 3.2.0 # the first with that name for the stage
  files: ^specs/.*\.(toml|py)$
  pass_filenames: false
  require_serial: true
