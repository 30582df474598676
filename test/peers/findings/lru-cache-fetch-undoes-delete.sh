#!/usr/bin/env bash
# lru-cache 11.6.6: a pending fetch puts its value back into the cache after the key has been deleted
#
# Guess:   `delete` aborts the pending `fetch` of its key, and the key stays out of the cache.
# Instead: with both `ignoreFetchAbort` and `allowStaleOnFetchAbort`, the old value is stored when the fetch completes.
#          A service that deletes a key after each write then serves the value from before the write.
# Why:     with both options, an aborted fetch may fill its slot if that is empty. `delete` has just emptied it.
# Version: lru-cache 11.6.6 (npm). A hunt of scenarios/programs/lru-cache.yaml finds this.
# Design:  turn one of the two options off in a cache that is invalidated with `delete`.
set -euo pipefail
for tool in node npm; do command -v "$tool" >/dev/null || { echo "missing: $tool"; exit 2; }; done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
npm install --silent --no-audit --no-fund --prefix . lru-cache@11.6.6

cat >run.mjs <<'JS'
import { setTimeout as sleep } from 'node:timers/promises';
import { LRUCache } from 'lru-cache';

async function afterDelete(ignoreFetchAbort, allowStaleOnFetchAbort) {
  const options = { ignoreFetchAbort, allowStaleOnFetchAbort };
  const cache = new LRUCache({ max: 10, ...options, fetchMethod: () => sleep(20, 'old') });
  cache.fetch('key').catch(() => {});
  await sleep(5);
  cache.delete('key');
  await sleep(100);
  console.log(`${JSON.stringify(options)}: the deleted key has the value ${cache.get('key')}`);
  return cache.get('key');
}

const both = await afterDelete(true, true);
const others = [await afterDelete(true, false), await afterDelete(false, true), await afterDelete(false, false)];
const same = both === 'old' && others.every((value) => value === undefined);
console.log(same ? 'as described' : 'CHANGED');
process.exit(same ? 0 : 1);
JS
node run.mjs
