#!/usr/bin/env bash
# Locust 2.43.3: the percentiles in PREFIX_stats_history.csv cover the whole test, unless --csv-full-history is given
#
# Guess:   each row of the history has the percentiles of the last 10 s.
# Instead: requests take 10 ms for 8 s, and then 500 ms until the end. The last row has a p90 of 10 ms. With
#          --csv-full-history, the same column of the same row has 500 ms.
# Why:     that option adds a row for each name, and also selects the current percentiles in place of the cumulative ones.
#          A closed loop sends few requests while it is slow, so these hardly move a cumulative percentile.
# Version: Locust 2.43.3 (conda-forge).
# Output:  p90 in the last row: 10 ms by default, 500 ms with --csv-full-history
# Design:  give --csv-full-history to chart latency over time. Take the percentiles of a whole test from PREFIX_stats.csv.
set -euo pipefail
command -v micromamba >/dev/null || { echo "missing: micromamba"; exit 2; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
micromamba create -q -y -p "$work/env" -c conda-forge locust=2.43.3
env/bin/locust --version 2>/dev/null

cat >locustfile.py <<'PY'
import time
from locust import User, task

class Caller(User):
    def on_start(self):
        self.began = time.time()

    @task
    def call(self):
        ms = 10 if time.time() - self.began < 8 else 500
        time.sleep(ms / 1000)
        self.environment.events.request.fire(request_type="GET", name="item", response_time=ms, response_length=0)
PY
run() { env/bin/locust --headless --users 1 --run-time 28s --csv "$@" >"$1.log" 2>&1; }
run plain &
run full --csv-full-history &
wait
p90() { tail -n 1 "$1_stats_history.csv" | cut -d, -f11; }
echo "p90 in the last row: $(p90 plain) ms by default, $(p90 full) ms with --csv-full-history"
if [ "$(p90 plain)" = 10 ] && [ "$(p90 full)" = 500 ]; then echo "as described"; else echo CHANGED; exit 1; fi
