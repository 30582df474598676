/** Selects the expectations that a candidate value must meet in `size` and `limit`. */

import {
  boundedBy,
  isBounded,
  isLowerBetter,
  limitsImprovement,
} from '../../../scenario/expectations/bounded.js';
import { type Expectation, withoutWindow } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';

export interface Required {
  readonly slo: readonly string[];
  /** The other expectations that must hold. */
  readonly expected: readonly string[];
  /** Expectations that are left out, each with the reason. */
  readonly unevaluated: readonly string[];
}

export interface Search {
  /** The bounds from the command line. They add to the expectations of the file. */
  readonly slo: readonly string[] | undefined;
  /** Whether the load is varied. */
  readonly ofLoad: boolean;
  /** Whether faults are added that last for the whole run. */
  readonly isAlwaysFaulty: boolean;
}

/** Whether the value at this path is the load. */
export const isLoad = (path: string): boolean =>
  path === 'load' || /^clients\.[^.]+\.(arrivals|count|sessions)/.test(path);

/** The SLO of a study whose file states no bound. */
export const availabilityOf = ({ clients }: Scenario): readonly string[] =>
  clients.map(({ name }) => `availability(${name}) > 99%`);

export function requiredOf({ expect }: Scenario, search: Search): Required {
  const requested = search.slo?.map((text) => text.trim());
  const others = expect.filter(({ text }) => !requested?.includes(text));
  const kept = others.filter((each) => whyLeftOut(each, search) === undefined);
  const slo = requested ?? kept.filter(isBounded).map(({ text }) => text);
  return {
    slo,
    expected: kept.map(({ text }) => text).filter((text) => !slo.includes(text)),
    unevaluated: others
      .filter((each) => !kept.includes(each))
      .map((each) => `${each.text}: ${whyLeftOut(each, search)}`),
  };
}

function whyLeftOut(stated: Expectation, { ofLoad, isAlwaysFaulty }: Search): string | undefined {
  const expectation = withoutWindow(stated);
  if (isAlwaysFaulty && expectation.kind === 'bound' && expectation.during === 'outside faults')
    return 'with --surviving, a fault is always active';
  if (limitsImprovement(expectation))
    return 'a better design would violate this bound, so it cannot guide the search';
  return ofLoad && describesLoad(expectation) ? 'it depends on the load, which the search varies' : undefined;
}

/**
 * Whether an expectation describes the load: any bound on throughput, or a lower bound on utilisation or another rate.
 */
function describesLoad(expectation: Expectation): boolean {
  const metric = boundedBy(expectation);
  if (metric === undefined) return false;
  if (expectation.kind !== 'bound') return metric.unit === 'rate' && !isLowerBetter(metric);
  return metric.unit === 'rate' || (expectation.metric.kind === 'utilisation' && !isLowerBetter(metric));
}
