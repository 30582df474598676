/** Measures how long backlogs take to drain after an overload, whether or not an expectation depends on them. */

import { formatCount } from '../../../analysis/format.js';
import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { relevantResources } from '../../run/key-classes.js';
import type { Recovery } from './metrics-after.js';
import { FROM, TO, WITHIN } from './peak.js';

/** A backlog has drained when it is at most twice its length before the peak, plus this many items. */
const SLACK = 3;
/** A backlog counts as stuck if, at the last check, it exceeds this share of its length at the end of the peak. */
const STANDING = 0.9;

/** Extends the recovery time until the last backlog has drained. `metrics` comes from the runs of the overload. */
export function withBacklogs(recovery: Recovery, metrics: Metrics, scenario: Scenario): Recovery {
  const { step, runs } = metrics;
  let found = recovery;
  for (const { group, name, windows } of relevantResources(scenario, metrics)) {
    if (found.after !== 'recovers') break;
    const lengths = windows.map(({ waiting }) => waiting / step / runs);
    const usual = sumOf(lengths.slice(0, FROM), (length) => length) / FROM;
    // Windows are missing at the end if nothing happened in them.
    const drained = [...lengths.slice(TO), 0].findIndex((length) => length <= 2 * usual + SLACK);
    const check = WITHIN.find((each) => each >= drained);
    const within_s = Math.max(found.within_s, ((check ?? WITHIN.at(-1)!) * step) / SECOND);
    if (check !== undefined) {
      found = { ...found, within_s };
      continue;
    }
    const [first, last] = [lengths[TO]!, lengths[TO + WITHIN.at(-1)!]!];
    const [then, now] = [first, last].map((length) => formatCount(Math.round(length)));
    const why = `the backlog of ${group} (${name}) is still ${now}, compared with ${then} at the end of the peak`;
    found = { after: last > STANDING * first ? 'collapses' : 'unknown', within_s, why };
  }
  return found;
}
