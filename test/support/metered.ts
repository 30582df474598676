/** Runs a scenario once, and reports the rates and means of its resources. */
import { resourcesIn, utilisationOf } from '../../src/analysis/metrics/resource.js';
import { evaluated } from './evaluated.js';
import type { Settings } from './small-scenario.js';

/** The keys of the result are `GROUP RESOURCE`. Counts are per second, and `waiting` is the mean queue length. */
export function metered(text: string, settings: Settings = {}) {
  const entries = resourcesIn(evaluated(text, settings).metrics).map((resource) => {
    const { group, name, capacity, time, offered, completed, rejected, waiting } = resource;
    const perS = (count: number) => (count * 1e9) / time;
    const rates = { offered: perS(offered), completed: perS(completed), rejected: perS(rejected) };
    const utilisation = utilisationOf(resource);
    return [`${group} ${name}`, { capacity, ...rates, waiting: waiting / time, utilisation }] as const;
  });
  return Object.fromEntries(entries);
}
