/** Explains a stale read: which cache served it, how the old value got there, and how long it stayed. */

import { formatDuration } from '../../../src/model/index.js';
import {
  type ExplainedRecord,
  type Explainer,
  eventsOf,
  type Operation,
  type StaleRead,
  type StoreDuring,
} from '../../../src/plugin.js';
import { formatCount, formatInstant, jsonKey } from '../../../src/plugin-private.js';
import { cacheHits } from '../api.js';

type Hit = ReturnType<typeof hitsOf>[number];

export const staleReads: Explainer = {
  needs: [cacheHits],
  staleRead: (stale, record, storeDuring) => describeCache(stale, hitsOf(record), storeDuring),
  versionSource(record) {
    const stores = record.orders.filter(({ reports }) => reports.length > 0);
    const hits = hitsOf(record);
    // A cache shares the version order of its store, unless the cache acknowledges writes itself.
    const isCached = stores.length === 1 && hits.length > 0 && hits.every(({ f }) => f !== 'write');
    return isCached ? stores[0]!.group : undefined;
  },
};

/** Returns the cache hits of all node groups that the checked clients can reach, ordered by group. */
const hitsOf = (record: ExplainedRecord) =>
  record.orders
    .flatMap(({ group }) => eventsOf(record, cacheHits).filter((each) => each.group === group))
    .map(({ at, node, group, event: { request, ...hit } }) => ({
      ...hit,
      at,
      node,
      group,
      f: request.f,
      key: request.key ?? null,
    }));

/** Describes the cache's part in a stale read. The text starts with a space, or is empty if no cache was involved. */
function describeCache({ read, missed }: StaleRead, all: readonly Hit[], storeDuring: StoreDuring): string {
  const ofKey = all.filter(({ key }) => jsonKey(key) === jsonKey(read.key ?? null));
  const behind = ofKey.find(({ f, value }) => f === 'write' && jsonKey(value) === jsonKey(missed.input));
  const hits = ofKey.filter(({ f, value }) => f !== 'write' && jsonKey(value) === jsonKey(read.output));
  const during = hits.filter(({ at }) => at >= read.invokedAt && at <= read.completedAt!);
  let hit = during.find(({ node }) => node === read.node) ?? during.at(-1);
  // If a cache fetched the old value after the write, the value may come from another cache. Find the hit in that
  // cache.
  const sourceOf = (front: Hit) => {
    const [from, to] = fetchOf(front);
    const isBehind = ({ group, at }: Hit) => group !== front.group && at >= from && at <= to && at < front.at;
    return from > missed.completedAt! ? hits.findLast(isBehind) : undefined;
  };
  for (let source = hit; source !== undefined; source = sourceOf(source)) hit = source;
  const early =
    behind === undefined
      ? ''
      : ` The cache at ${behind.node} had acknowledged the write before the store received it (write-behind).`;
  if (hit === undefined) return early;
  const written = missed.completedAt!;
  const stale = hits.filter(({ node, at }) => node === hit.node && at >= written);
  const last = stale.at(-1)!;
  const isLast = last === ofKey.findLast(({ node }) => node === hit.node);
  const store = storeDuring(...fetchOf(hit));
  const cause =
    store === '' ? causeOf(hit, missed) : `stored that value at ${formatInstant(hit.at - hit.age)}`;
  return (
    `${early}${store} The cache at ${hit.node} ${cause}. It served the old value ` +
    `${formatCount(stale.length, 'time')}, until ${formatDuration(last.at - written)} after the write` +
    `${isLast ? '. The key had no later hits on this node' : ''}.`
  );
}

/** The period in which the cache fetched the value of a hit. */
const fetchOf = ({ at, age, took }: Hit) => [at - age - (took ?? 0), at - age] as const;

function causeOf({ at, age, took }: Hit, { invokedAt, completedAt }: Operation): string {
  const storedAt = at - age;
  const stored = formatInstant(storedAt);
  const write = `the write that was acknowledged at ${formatInstant(completedAt!)}`;
  if (storedAt < invokedAt)
    return `had held this value since ${stored}, and had not invalidated it for ${write}`;
  if (took === null)
    return `stored this value from another write at ${stored}. That update ${storedAt > completedAt! ? 'overwrote' : 'raced with'} ${write}`;
  const began = storedAt - took;
  return began > completedAt!
    ? `fetched this value at ${formatInstant(began)}, after ${write}. The store returned a stale value, and the cache kept it`
    : `fetched this value from ${formatInstant(began)} to ${stored}. This fill raced with ${write}`;
}
