/** The table and the findings of an error budget. */

import { formatShare } from '../../src/analysis/format.js';
import type { ErrorBudget } from '../../src/analysis/results/error-budget.js';
import { budgetText, periodNoun } from '../../src/analysis/results/error-budget.js';
import type { Result } from '../../src/analysis/results/result.js';
import { formatDuration, formatNumber, formatRatio } from '../../src/kernel/format.js';
import { listed } from '../../src/kernel/text.js';
import { SECOND } from '../../src/kernel/time.js';
import { leadBudget, minutesAt, minutesText, missText, notableCauses } from '../charts/error-budget.js';
import { remark } from './overview.js';
import { type Block, note, only, type Remark, right, type Table, table, titled } from './page.js';

export function budgetTable(budget: ErrorBudget): Table {
  const { target, period_s, mean } = budget;
  const noun = periodNoun(period_s);
  const cost = (minutes: number) => [
    minutesText(minutes),
    ...(target === undefined ? [] : [formatShare(minutes / minutesAt(budget, target))]),
  ];
  return table(
    [
      'Cause',
      right(`Per ${noun}`),
      right('Each, as full outage'),
      right('Minutes'),
      ...(target === undefined ? [] : [right('Budget')]),
    ],
    [
      [`all, for ${budget.expectation ?? budget.name}`, '', '', ...cost(minutesAt(budget, mean.value))],
      ...notableCauses(budget).map(({ name, episodes, minutes, neverRecovers }) => [
        name,
        episodes > 0 ? formatNumber(episodes, 2) : '',
        neverRecovers
          ? 'never ends'
          : episodes > 0
            ? formatDuration((minutes.value * 60 * SECOND) / episodes, 2)
            : '',
        ...cost(minutes.value),
      ]),
    ],
  );
}

/** An episode without an end is named for any objective, however rare it is. */
export function neverRecoversTexts({ errorBudgets = [] }: Pick<Result, 'errorBudgets'>): string[] {
  const names = errorBudgets.flatMap(({ causes }) =>
    causes.flatMap(({ name, neverRecovers }) => (neverRecovers ? name : [])),
  );
  return names.length === 0
    ? []
    : [
        `After ${listed([...new Set(names)], 3)}, the system never recovers by itself. The errors that remain count until the end of the ${periodNoun(errorBudgets[0]!.period_s)}.`,
      ];
}

export function budgetRemarks(budget: ErrorBudget): Remark[] {
  const { leftOut, withoutRates, target, name } = budget;
  const omitted = [
    withoutRates.length > 0 && `Failures of ${listed(withoutRates, 6)}, for which the file states no rate.`,
    leftOut > 0 &&
      `Rarer combinations of failures, with a probability of ${formatRatio(leftOut, 2)} at any moment; the interval counts them as a full outage.`,
  ].filter(Boolean);
  return [
    target === undefined
      ? remark('Expected', `${name} is ${budgetText(budget)}`)
      : remark('Risk', missText(budget)),
    ...(omitted.length > 0 ? [remark('Left out', omitted.join(' '))] : []),
  ];
}

/** A page has the leading budget in its overview. */
export function budgetBlocks(result: Result): Block[] {
  const lead = leadBudget(result);
  if (lead === undefined) return [];
  return [
    ...only('terminal', titled('Error budget', [budgetTable(lead)])),
    ...result
      .errorBudgets!.filter((each) => each !== lead)
      .flatMap((each) =>
        titled(`Error budget of ${each.name}`, [
          budgetTable(each),
          ...budgetRemarks(each).map(({ text }) => note(text)),
        ]),
      ),
    note('The following metrics describe the system between failures.'),
  ];
}
