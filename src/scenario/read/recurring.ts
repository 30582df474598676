/** Refuses what cannot be decided from episodes, in a file whose faults have rates. */

import { DAY } from '../../language/arrivals/daily.js';
import type { Node } from '../../language/document.js';
import type { QuantityProblem } from '../../language/quantity.js';
import { durationNotation } from '../../language/quantity-format.js';
import type { ParseContext } from '../../language/section.js';
import { hasRate } from '../../sim/faults/read.js';
import { isListener } from '../../sim/workload/client-group.js';
import type { Expectation } from '../expectations/index.js';
import { indicatorsOf, isDecidableWithRates } from '../recurring.js';
import type { Scenario } from '../scenario.js';
import { nodeIn } from '../settings.js';
import type { Recurring } from '../stated-times.js';

export function hasRates(root: Node): boolean {
  const faults = nodeIn(root, 'faults');
  return faults?.kind === 'list' && faults.items.some(hasRate);
}

export const recurringOf = (
  faults: Recurring['faults'],
  clients: Scenario['clients'],
  period = 30 * DAY,
): Recurring => ({
  period,
  faults,
  daily: clients.flatMap(({ name, arrivals }) =>
    arrivals.kind === 'daily' ? { group: name, arrivals } : [],
  ),
});

/** An episode counts in the period in which it begins, so periods must be much longer. */
const PERIOD_MIN = DAY / 24;

export function checkRecurring(context: ParseContext, root: Node, scenario: Scenario): void {
  const report = (path: string, problem: QuantityProblem) =>
    context.report(nodeIn(root, path) ?? root, path, problem);
  for (const section of ['expect', 'observe'] as const)
    for (const [i, each] of scenario[section].entries())
      if (!isDecidableWithRates(each))
        report(`${section}.${i}`, {
          expected: 'a bound with an error budget, such as availability(users) > 99.9% or p99(users) < 1s',
          received: each.text,
          hint: `with mtbf, Foretell simulates single failures and adds up their failed or late operations over the duration, which cannot decide this expectation; ${alternativeTo(each)}check it in a file whose fault has a time`,
        });
  const { period } = scenario.timing!.recurring!;
  if (period < PERIOD_MIN)
    report('duration', {
      expected: 'the period of the SLO, of at least 1h',
      received: durationNotation(period),
      hint: 'a month is 30d, and a year 1y',
    });
  const indicators = indicatorsOf(scenario);
  const changing = scenario.clients
    .filter((group) => !isListener(group))
    .filter(
      ({ name, arrivals, from, maxOperations, script, schedule }) =>
        ['profile', 'trace'].includes(arrivals.kind) ||
        (arrivals.kind === 'closed' && indicators.some(({ of }) => of === name)) ||
        from > 0 ||
        maxOperations < Infinity ||
        script ||
        schedule ||
        scenario.timing!.ending.includes(name),
    );
  for (const path of scenario.clients.length === 0
    ? ['clients']
    : changing.map(({ name }) => `clients.${name}`))
    report(path, {
      expected:
        'clients that keep sending at their own rate, such as arrivals: poisson(100/s) or daily(100/s, peak=2)',
      received:
        scenario.clients.length === 0 ? 'nothing' : 'a closed loop, or a load with a beginning or an end',
      hint: 'with mtbf, a failure can happen at any time, and costs the operations that arrive during it',
    });
  for (const { group } of scenario.timing!.plans.filter(({ starts }) => starts.length > 0))
    report(`nodes.${group}`, {
      expected: 'a system that stays the same between failures',
      received: 'a planned change',
      hint: 'with mtbf, every simulated failure would meet this change; check it in a file of its own',
    });
}

function alternativeTo(each: Expectation): string {
  if (each.kind === 'in every') return 'state the window as the duration, or ';
  return each.kind === 'bound' && !each.station ? 'add "outside faults", or ' : '';
}
