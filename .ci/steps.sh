# What .ci/run and .ci/nightly share. Each of them defines a function step_some_name for each step, sets the array `steps` and the
# seconds in `step_timeout`, and ends with `run_steps "$@"`.
# shellcheck shell=bash disable=SC2034,SC2154

set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

export PATH="$PATH:/usr/sbin:/sbin"
# A log and no terminal: no progress bars (Maven 3.9 and later read MAVEN_ARGS) and no colours.
export MAVEN_ARGS="${MAVEN_ARGS:-} --batch-mode" MAVEN_OPTS="${MAVEN_OPTS:-} -Djansi.mode=strip"
# Two builds may download the same file at once. With this, each has a temporary file of its own.
MAVEN_OPTS+=" -Daether.connector.resumeDownloads=false"

test_times="$PWD/target/test-times.txt"

# The applications that most changes can break. .ci/run tests these, and .ci/nightly all others. The longest come first, so that the
# last ones end at about the same time.
common_applications=clients,web,grpc,testing

# need COMMAND[:PACKAGE]...: installs the Debian packages whose command is missing.
need() {
    local missing=() entry
    for entry in "$@"; do
        command -v "${entry%%:*}" >/dev/null || missing+=("${entry#*:}")
    done
    if ((${#missing[@]} > 0)); then
        apt-get update -qq
        DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}"
    fi
}

# The real programs that the tests of the modules run.
need_peers() {
    need promtool:prometheus serf chromium curl openssl ip:iproute2
}

# Builds all modules and their tests, and installs the jars, unless an earlier step of this run has done so.
need_jars() {
    if [[ ! -e "$scratch/installed" ]]; then
        mvn --quiet install -DskipTests
        touch "$scratch/installed"
    fi
}

# in_copy COMMAND...: runs a command in a copy of the sources, so that what it compiles does not replace the classes of other steps.
in_copy() (
    copy="$(mktemp -d -p "$scratch")"
    git ls-files -z --cached --others --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -x -C "$copy"
    cd "$copy"
    "$@"
)

# tests FOLDER,FOLDER... COMMAND...: runs a command that tests these modules, and notes how long each class took. It fails if a test was
# skipped, or if a module has left no report.
tests() {
    local modules module reports skipped
    IFS=, read -r -a modules <<<"$1"
    for module in "${modules[@]}"; do
        rm -rf -- "$module/target/surefire-reports" "$module/target/failsafe-reports"
    done
    "${@:2}"
    for module in "${modules[@]}"; do
        mapfile -t reports < <(find "$module/target" -path '*-reports/TEST-*.xml')
        ((${#reports[@]} > 0)) || fail "no test of $module has run"
        step="$current" perl -ne 'printf "%6.0f  %s (%s)\n", $2, $1, $ENV{step} if /<testsuite .*? name="io.gossip.(.*?)" time="(.*?)"/' \
            "${reports[@]}" >>"$test_times"
        skipped="$(grep -l '<skipped' -- "${reports[@]}" || true)"
        [[ -z "$skipped" ]] || fail "tests were skipped (is Go installed?), see $skipped"
    done
}

# require_quiet COMMAND...: runs a build, and fails if it passes but prints a stack trace or too many lines. Downloads do not count.
require_quiet() {
    local log="$scratch/build.log" max_lines=599 lines
    "$@" 2>&1 | tee "$log"
    lines="$(grep -acvE 'Download(ing|ed) from ' "$log")"
    ((lines <= max_lines)) || fail "the build has printed $lines lines, and at most $max_lines are allowed"
    ! grep -aE -m 3 '^[[:space:]]+at [^ ]+\(.*\)' "$log" || fail "the build has printed a stack trace"
}

# Fails unless each integration test whose source is named on the standard input has run.
require_reports() {
    local source class
    while read -r source; do
        class="${source#*/src/test/java/}"
        class="${class%.java}"
        [[ -f "${source%%/src/*}/target/failsafe-reports/TEST-${class//\//.}.xml" ]] || fail "$source did not run"
    done
}

# integration_tests FOLDER,FOLDER...: the sources of the integration tests in these modules.
integration_tests() {
    tr , '\n' <<<"$1" | xargs -I {} find {}/src/test/java -name '*IT.java'
}

# test_applications NAME,NAME... [WRAPPER]: runs all tests of these applications, below a command such as with-docker.
test_applications() {
    local folders="applications/${1//,/,applications/}"
    need ip:iproute2 chromium
    need_jars
    tests "$folders" "${@:2}" .ci/applications "$1"
    integration_tests "$folders" | require_reports
}

fail() {
    echo "FAILED: $*" >&2
    exit 1
}

# Ends a step that this machine cannot run. The summary names it.
skip() {
    echo "SKIPPED: $*" | tee "$scratch/$current.remark"
    exit 0
}

duration() { printf '%3d:%02d  %s' $(($1 / 60)) $(($1 % 60)) "$2"; }

# Last, because a reader may get only the end of the output.
failed_tests() {
    find . -path '*/target/*-reports/TEST-*.xml' -not -path './target/*' -newer "$scratch/started" -exec perl -0777 -ne '
        while (/<testcase name="([^"]*)" classname="([^"]*)"[^>]*>\s*<(?:failure|error)\b[^>]*>(?:<!\[CDATA\[)?((?:.*\n){1,5})/g) {
            print "$2.$1\n", $3 =~ s/\]\]>.*/\n/sr;
        }' {} + | cut -c 1-300 | sed -n 1,36p || true
}

# Starts the step in the variable `background_step` before its turn. It gets only the processor time that nothing else wants, so it does
# not delay the tests that run in real time. It may stand still for minutes, so it must have no deadlines.
start_in_background() {
    (chrt --idle --pid 0 $BASHPID && "step_$background_step") >"$scratch/background.log" 2>&1 &
    background=$!
}

# Runs the current step, or waits for its end if it has been started.
finish_step() {
    if [[ "$current" == "${background_step:-}" ]]; then
        wait "$background"
        status=$?
        cat "$scratch/background.log"
    else
        (set -e; "step_${current//[-.]/_}")
        status=$?
    fi
}

# run_steps [NAME...]: runs the named steps, or all in the array `steps`. A failed step does not keep the later ones from running.
run_steps() {
    local current began status watchdog background durations=() failed=()
    (($# > 0)) || set -- "${steps[@]}"
    for current in "$@"; do
        if [[ " ${steps[*]} " != *" $current "* ]]; then
            printf 'Usage: %s [STEP...]\nThe steps are: %s\n' "$0" "${steps[*]}" >&2
            exit 2
        fi
    done

    scratch="$(mktemp -d)"
    trap 'pkill -f "$scratch" || true; rm -rf "$scratch"' EXIT # a build in the background ignores Ctrl-C
    touch "$scratch/started"
    mkdir -p "${test_times%/*}"
    : >"$test_times"
    need pgrep:procps
    mvn -version
    if [[ -n "${background_step:-}" && " $* " == *" $background_step "* ]]; then
        start_in_background
    fi

    for current in "$@"; do
        printf '\n==> %s\n' "$current"
        began=$SECONDS
        .ci/watchdog "$step_timeout" &
        watchdog=$!
        # As the condition of an `if`, the step would go on after a command has failed.
        set +e
        finish_step
        set -e
        kill $watchdog 2>/dev/null || true
        if ((status != 0)); then
            failed+=("$current")
            echo FAILED >"$scratch/$current.remark"
        fi
        durations+=("$(duration $((SECONDS - began)) "$current  $(cat "$scratch/$current.remark" 2>/dev/null || true)")")
        printf '\n<== %s\n' "${durations[-1]}"
    done

    if [[ -s "$test_times" ]]; then
        printf '\n     s  slowest classes of tests; %s has all\n' "${test_times#"$PWD/"}"
        sort -rn "$test_times" | sed -n 1,10p
    fi
    printf '%s\n' "" " min:s  step" "${durations[@]}" "$(duration $SECONDS "in total")" ""
    if ((${#failed[@]} > 0)); then
        echo "FAILED: ${failed[*]}"
        failed_tests
        exit 1
    fi
    echo "all checks passed"
}
