/** Measures what the unstated values of a scenario did in one run. */

import type { Metrics } from '../../analysis/metrics/metrics.js';
import { resourcesIn } from '../../analysis/metrics/resource.js';
import { evidenceIn } from '../../analysis/observed.js';
import { groupOfNode } from '../../analysis/record/time-series.js';
import type { Assumed } from '../../analysis/results/assumed.js';
import type { FailedCalls, RunRecord } from '../../analysis/run-record.js';
import { sumOf } from '../../kernel/collect.js';
import type { Unstated } from '../../scenario/defaults/unstated.js';
import { SLOTS } from '../../sim/world/listener.js';

/** The amount of each effect that one value had. */
export type Effects = Partial<Record<Assumed['effect'], number>>;

export function effectsOf({ group, watch }: Unstated, record: RunRecord, metrics: Metrics): Effects {
  const failed = (cause: FailedCalls['cause'], counts: (calls: FailedCalls) => boolean) =>
    sumOf(record.failedCalls ?? [], (each) =>
      each.caller === group && each.cause === cause && counts(each) ? each.count : 0,
    );
  const resourceOf = (name: string) =>
    resourcesIn(metrics).find((of) => of.group === group && of.name === name);
  switch (watch?.kind) {
    case undefined:
      return {};
    case 'fact':
      return watch.event === undefined ? {} : { event: timesOf(watch.event, group, record) };
    case 'load':
      return { load: 1 };
    case 'waiting memory':
      return { 'held memory': record.pods?.find((of) => of.group === group)?.memory?.waiting ?? 0 };
    case 'balancer':
      return {
        'sent to a node that is down': failed('refused', ({ callee }) => watch.callees.includes(callee)),
      };
    case 'timeout': {
      const isWatched = ({ callee, timeout }: FailedCalls) =>
        timeout === watch.timeout && watch.callees.includes(callee);
      return { 'timed out': failed(watch.isHandshake ? 'handshake' : 'timeout', isWatched) };
    }
    case 'event':
      return { event: timesOf(watch.name, group, record) };
    case 'popularity': {
      const counters = record.counters.filter(
        ({ name, node }) => name === watch.name && watch.groups.includes(groupOfNode(node)),
      );
      return { event: sumOf(counters, ({ value }) => value) };
    }
    case 'limit': {
      const resource = resourceOf(watch.resource);
      // Another parameter may have set the size of the same resource.
      if (!resource?.time || !(resource.isRate || Math.round(resource.capacity) === watch.capacity))
        return {};
      // If there is a queue, its own limit or timeout rejects the work.
      if (resource.waiting > 0) return { waited: resource.waiting / resource.time };
      // Only a station records why it dropped work. A meter also counts work that failed or was cancelled.
      const { dropped } =
        record.stations.find((of) => of.group === group && of.resource === resource.name) ?? {};
      const slots = watch.limitsHandshakes ? resourceOf(SLOTS) : undefined;
      return { rejected: (dropped?.get('full') ?? 0) + (slots?.rejected ?? 0) };
    }
  }
}

/** How often a group has had a counter, a condition or the evidence of an observer. */
export function timesOf(name: string, group: string, record: RunRecord): number {
  const counters = record.counters.filter((each) => each.name === name && each.node.startsWith(`${group}/`));
  const condition = record.conditions.find((of) => of.group === group && of.condition === name);
  const observed = evidenceIn(record).filter((of) => of.group === group && of.name === name);
  return condition?.times ?? sumOf([...counters, ...observed], ({ value }) => value);
}
