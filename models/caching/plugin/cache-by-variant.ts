/** Charts a cache's hit ratio, the load on its store and the clients' results over time, with one column per variant. */

import { frame } from '../../../reports/charts/toolkit.js';
import type { FamilyChart, SweepResult } from '../../../src/plugin.js';
import {
  highest,
  listed,
  notDrawn,
  number,
  quantity,
  variantsOf,
  windowStep,
} from '../../../src/plugin-private.js';
import { cacheData } from './cache-data.js';
import { type CacheVariant, cacheGrid, isFailing, measuredOf } from './cache-grid.js';

const COLUMNS_MAX = 5;

export const cacheByVariant: FamilyChart<SweepResult> = {
  dataset: cacheData,
  title: 'The cache over time',
  question: 'When does the cache miss, and what does that do to the store and to the clients?',
  howToRead: () =>
    'When the hit ratio falls, more requests reach the store. When the store reaches its capacity, requests queue, latency rises, and clients time out. Latency is not drawn while over 1 % of the requests fail.',
  name: 'cache-by-variant',
  needs: 'cache metrics over time (list this chart under "report" in the scenario to record them)',
  applies: (result) => cachesOf(result).length > 0,
  spec(result) {
    const all = cachesOf(result);
    const drawn = all.slice(0, COLUMNS_MAX);
    const notes = [notDrawn(all.length - drawn.length, 'more design')];
    return frame(result, { title: comparisonOf(drawn), subtitle: [], notes }, cacheGrid(drawn, outcomeOf));
  },
};

function cachesOf(result: SweepResult): readonly CacheVariant[] {
  // The name of an alternative speaks for itself, but the value of a parameter needs its label.
  const isLabelled = result.parameters.some(({ path, values }) => values.length > 1 && path.includes('.'));
  return variantsOf(result, undefined).flatMap(({ name, fullName, points: [first] }) => {
    const cache = cacheData.in(first!.point);
    const { expectations = [] } = first!.point;
    return cache === undefined
      ? []
      : { ...cache, name: isLabelled ? fullName : name, fullName, expectations };
  });
}

const neverRecovers = (variant: CacheVariant): boolean => isFailing(measuredOf(variant).at(-1)!);
const failingSeconds = (variant: CacheVariant): number =>
  measuredOf(variant).filter(isFailing).length * windowStep(variant.windows);
const worstP99 = (variant: CacheVariant): number =>
  highest(measuredOf(variant).map(({ p99_ms }) => p99_ms ?? 0));

function outcomeOf(variant: CacheVariant): string {
  if (neverRecovers(variant)) return 'errors until the end';
  if (failingSeconds(variant) > 0) return `errors for ${number(failingSeconds(variant))} s`;
  return worstP99(variant) > 0 ? `p99 up to ${number(worstP99(variant))} ms` : '';
}

/** Names the designs in which requests fail, or else the one with the highest latency. */
function comparisonOf(variants: readonly CacheVariant[]): string {
  const where = (some: readonly CacheVariant[]) =>
    some.length === variants.length && some.length > 1
      ? `in all ${variants.length} designs`
      : some.length > 2
        ? `in ${some.length} of ${variants.length} designs`
        : `only with ${listed(some.map(({ fullName }) => fullName))}`;
  const stuck = variants.filter(neverRecovers);
  const failing = variants.filter((each) => failingSeconds(each) > 0);
  if (stuck.length > 0) return `Requests keep failing until the end ${where(stuck)}`;
  if (failing.length > 0) return `Over 1 % of the requests fail for a time ${where(failing)}`;
  const slowest = variants.toSorted((a, b) => worstP99(b) - worstP99(a))[0]!;
  return worstP99(slowest) === 0
    ? 'The error rate stays below 1 % in all designs'
    : `The p99 latency peaks highest with ${slowest.fullName}, at ${quantity(worstP99(slowest), 'ms')}`;
}
