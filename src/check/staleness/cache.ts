/** Names the cache that supplied a stale read, and tells how the old value got there and how long it stayed. */
import { formatCount, formatDuration, formatInstant } from '../../observe/format.js';
import type { Operation } from '../../observe/history.js';
import type { CacheHit } from '../../observe/run-record.js';
import { jsonKey } from '../objects/value.js';
import type { StaleRead } from '../staleness.js';

/** Sentences, each after a space; empty if no cache supplied the value during the read. */
export function tellCache({ read, missed }: StaleRead, hits: readonly CacheHit[]): string {
  const [key, value] = [jsonKey(read.key ?? null), jsonKey(read.output)];
  const same = hits.filter((hit) => jsonKey(hit.key) === key && jsonKey(hit.value) === value);
  const during = same.filter(({ at }) => at >= read.invokedAt && at <= read.completedAt!);
  const hit = during.find(({ node }) => node === read.node) ?? during[0];
  if (hit === undefined) return '';
  const written = missed.completedAt!;
  const stale = same.filter(({ node, at }) => node === hit.node && at >= written);
  const last = stale.at(-1)!.at;
  const isReplaced = hits.some(
    ({ node, at, key: other }) => node === hit.node && at > last && jsonKey(other) === key,
  );
  return (
    ` The cache at ${hit.node} ${causeOf(hit, missed)}. It served the old value of key ${JSON.stringify(hit.key)} ` +
    `${formatCount(stale.length, 'time')}, until ${formatInstant(last)} (${formatDuration(last - written)} after the write)` +
    `${isReplaced ? '' : ', and had no hit with a newer one after that'}.`
  );
}

function causeOf({ at, age, took }: CacheHit, { invokedAt, completedAt }: Operation): string {
  const storedAt = at - age;
  const stored = formatInstant(storedAt);
  const write = `the write that was acknowledged at ${formatInstant(completedAt!)}`;
  if (storedAt < invokedAt) return `had this value since ${stored}, and had not dropped it for ${write}`;
  if (took === null)
    return `was set to this value at ${stored}, which ${storedAt > completedAt! ? 'undid' : 'raced with'} ${write}`;
  const began = storedAt - took;
  return began > completedAt!
    ? `fetched this value at ${formatInstant(began)}, after ${write}: its source was stale, and the cache kept that answer`
    : `fetched this value from ${formatInstant(began)} to ${stored}: the fill raced with ${write}`;
}
