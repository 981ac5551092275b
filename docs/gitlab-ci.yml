# A job for GitLab: copy this file, or include it, and extend the job. docs/ci.md says how to use it.
#
# Set these in your job or at the top level. This job gives them no value, since that would hide a top-level one.
#   TIDEGAUGE_PACKAGE        what pip installs: git+https://HOST/OWNER/tidegauge@REVISION
#   TIDEGAUGE_SPECS          specs and folders of specs, one a line; by default, specs
#   TIDEGAUGE_TIME_LIMIT     for all specs together: 90s, 10m, 1h
#   TIDEGAUGE_CHANGED_SINCE  a git revision; needs GIT_DEPTH to reach it
.tidegauge:
  image: python:3.12
  variables:
    TIDEGAUGE_CACHE_DIR: $CI_PROJECT_DIR/.cache/tidegauge
  cache:
    # The job's name includes the shard, which must get its own proofs back. A slug never has an underscore.
    key: tidegauge_${CI_JOB_NAME_SLUG}_$CI_COMMIT_REF_SLUG # else branches would overwrite and trust each other's proofs
    fallback_keys: # needs GitLab 17.4
      - tidegauge_${CI_JOB_NAME_SLUG}_$CI_DEFAULT_BRANCH_SLUG
    when: always # a failed gate has proofs to keep too
    paths:
      - .cache/tidegauge
  before_script:
    # A name alone would be whatever somebody has uploaded under it.
    - |
      case "${TIDEGAUGE_PACKAGE:-}" in
        git+*://*/*@?*) python -m pip install --quiet --disable-pip-version-check "$TIDEGAUGE_PACKAGE" ;;
        *) echo "TIDEGAUGE_PACKAGE is no git+https://HOST/OWNER/tidegauge@REVISION" >&2; exit 2 ;;
      esac
  script:
    - |
      set -- --junit tidegauge.junit.xml --sarif tidegauge.sarif --report tidegauge-report
      if [ -n "${TIDEGAUGE_TIME_LIMIT:-}" ]; then set -- "$@" --time-limit "$TIDEGAUGE_TIME_LIMIT"; fi
      if [ -n "${TIDEGAUGE_CHANGED_SINCE:-}" ]; then set -- "$@" --changed-since "$TIDEGAUGE_CHANGED_SINCE"; fi
      # The jobs of `parallel: N` are named "specs 2/5". Those of a matrix have an index too, but each has its own specs.
      shard=${CI_NODE_INDEX:-}/${CI_NODE_TOTAL:-}
      case "${CI_JOB_NAME:-}" in
        *" $shard") set -- "$@" --shard "$shard" ;;
      esac
      set -- "$@" --
      named=0
      while read -r spec || [ -n "$spec" ]; do
        if [ -n "$spec" ]; then
          set -- "$@" "$spec"
          named=1
        fi
      done <<SPECS
      ${TIDEGAUGE_SPECS-specs}
      SPECS
      if [ "$named" -eq 0 ]; then
        echo "TIDEGAUGE_SPECS names no spec and no folder of specs" >&2
        exit 2
      fi
      tidegauge gate "$@"
  artifacts:
    when: always
    paths:
      - tidegauge.sarif
      - tidegauge-report
    reports:
      junit: tidegauge.junit.xml
