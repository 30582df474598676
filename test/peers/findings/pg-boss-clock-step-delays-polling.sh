#!/usr/bin/env bash
# pg-boss 10.4.2: if the clock is set back while a worker handles a job, its next poll is late by the same amount
#
# Guess:   the times of jobs come from the database, so the clock of a worker does not affect when they are fetched.
# Instead: after a step of 6 s, a job that is ready waits 6 s longer. There is no error.
# Why:     the worker subtracts the duration of the last iteration from the polling interval, and measures that duration
#          with `Date.now`. A negative duration lengthens the interval.
# Version: pg-boss 10.4.2 (npm), PostgreSQL 15. A hunt of test/campaigns/postgres/pg-boss.yaml finds this.
#          The source of version 12.40.0 measures the duration in the same way.
# Method:  the script shifts `Date.now` in its own process, and leaves the clock of the machine alone.
# Output:  {"steady":0.5,"stepped":6.5}
# Design:  let the time service slew the clocks of workers instead of stepping them.
set -euo pipefail
PATH=$PATH:$(ls -d /usr/lib/postgresql/*/bin 2>/dev/null | tail -n 1)
for tool in node npm initdb pg_ctl; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
owner=() # PostgreSQL refuses to run as root
if [ "$(id -u)" = 0 ]; then owner=(runuser -u nobody --); chown nobody "$work"; fi
trap '"${owner[@]}" pg_ctl -s -D "$work/data" -m immediate stop || true; rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-audit --no-fund --prefix . pg-boss@10.4.2
"${owner[@]}" initdb -D data -U postgres -A trust --no-sync >/dev/null
"${owner[@]}" pg_ctl -s -D data -l data/log -o "-k $work -c listen_addresses= -c fsync=off" start

cat >run.mjs <<'JS'
import PgBoss from 'pg-boss';

const STEP_MS = 6000;
const now = Date.now;
const boss = await new PgBoss({ host: process.cwd(), user: 'postgres', schedule: false }).start();

/** Returns the seconds between two jobs. The handler of the first sends the second, and sets the clock back. */
async function gap(queue, step) {
  await boss.createQueue(queue);
  await boss.send(queue, {});
  return new Promise((resolve) => {
    let first;
    boss.work(queue, { pollingIntervalSeconds: 0.5 }, async () => {
      if (first !== undefined) return resolve(Math.round((performance.now() - first) / 100) / 10);
      first = performance.now();
      await boss.send(queue, {});
      Date.now = () => now() - step;
    });
  });
}

const seen = { steady: await gap('steady', 0), stepped: await gap('stepped', STEP_MS) };
console.log(JSON.stringify(seen));
const same = seen.steady < 2 && seen.stepped > STEP_MS / 1000;
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
node run.mjs
