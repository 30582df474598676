#!/usr/bin/env bash
# pg-boss 10.4.2: after `start` has failed, a second `start` succeeds without starting the maintenance
#
# Guess:   a program that starts before its database can call `start` again until it succeeds.
# Instead: the second call resolves at once. `send` and `fetch` work, but no job ever expires, so the job of a worker
#          that has gone is never retried. There is no error.
# Why:     `start` sets a flag that it clears only on success, and returns at once while the flag is set.
# Version: pg-boss 10.4.2 (npm), PostgreSQL 15. A hunt of test/campaigns/postgres/pg-boss.yaml finds this.
#          It is the last version for Node 20. The source of version 12.40.0 clears the flag after a failure too.
# Output:  {"firstStart":"ENOENT","sameInstance":"active","newInstance":"retry"}
# Design:  create a new instance for each attempt, or let the process exit if `start` fails.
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
import { symlinkSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import PgBoss from 'pg-boss';

const create = (host) =>
  new PgBoss({ host, user: 'postgres', schedule: false, maintenanceIntervalSeconds: 1 }).on('error', console.log);

const installer = await create(process.cwd()).start();
await installer.createQueue('mail');
await installer.stop();

/** Takes a job that expires after 1 s and abandons it. Returns its state 5 s later. */
async function abandon(boss) {
  const id = await boss.send('mail', {}, { expireInSeconds: 1, retryLimit: 5, retryDelay: 60 });
  await boss.fetch('mail');
  await sleep(5000);
  return (await boss.getJobById('mail', id)).state;
}

// The server is unreachable at this path until the link exists.
const late = `${process.cwd()}/late`;
const boss = create(late);
const firstStart = await boss.start().catch((error) => error.code);
symlinkSync(process.cwd(), late);
await boss.start();
const seen = { firstStart, sameInstance: await abandon(boss), newInstance: await abandon(await create(late).start()) };
console.log(JSON.stringify(seen));
const same = seen.firstStart === 'ENOENT' && seen.sameInstance === 'active' && seen.newInstance === 'retry';
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
node run.mjs
