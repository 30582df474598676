/** Lists the unstated values that acted in the runs of a scenario. */
import { type Assumed, DIRECTIONS, EFFECTS, isOfBandwidth } from '../../analysis/results/assumed.js';
import { greatest, sumOf } from '../../kernel/collect.js';
import { settingOf, type Watch } from '../../scenario/defaults/unstated.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { RunSummary } from '../run/summary.js';

/** The amounts up to which an effect is not listed. */
const NEGLIGIBLE: Partial<Record<Watch['kind'], number>> = {
  // Every node has at least one unit of a resource.
  unlimited: 1,
  // With a shorter mean queue, work waits for less than 0.01 % of the time.
  limit: 1e-4,
  // The largest measured cost, that of four replicas, almost tripled the load of a node.
  free: 1 / 3,
};

/**
 * Returns the field `assumed` of a result. Each value appears once, with the first of its effects. Every node transfers
 * data, so only the bandwidth of the busiest one appears.
 */
export function assumedIn(
  { unstated = [] }: Scenario,
  runs: readonly Pick<RunSummary, 'effects'>[],
): { readonly assumed?: readonly Assumed[] } {
  const all = unstated.flatMap((each, i): Assumed[] => {
    const { text: value, watch } = each;
    const meanOf = (effect: Assumed['effect']) =>
      sumOf(runs, ({ effects }) => effects?.[i]?.[effect] ?? 0) / runs.length;
    const possible = watch?.kind === 'traffic' ? [greatest(DIRECTIONS, meanOf)!] : EFFECTS;
    const effect = possible.find((one) => meanOf(one) > ((watch && NEGLIGIBLE[watch.kind]) ?? 0));
    if (effect === undefined) return [];
    const event = watch?.kind === 'event' && { event: watch.name };
    return [{ setting: settingOf(each), value, effect, ...event, amount: meanOf(effect) }];
  });
  const busiest = greatest(all.filter(isOfBandwidth), ({ amount }) => amount);
  const assumed = all.filter((each) => !isOfBandwidth(each) || each === busiest);
  assumed.sort((a, b) => EFFECTS.indexOf(a.effect) - EFFECTS.indexOf(b.effect));
  return assumed.length === 0 ? {} : { assumed };
}
