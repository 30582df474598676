/**
 * `eventually` checks a liveness condition of a monitor after the faults have ended. A minority of the nodes may stay down.
 *
 * It is not enough that the condition holds once, because it may hold by chance at the start, or before the damage of a
 * fault shows. It must hold again in every interval of the given length.
 */
import { type Evaluation, evaluation, nothingChecked } from '../../analysis/check/evaluation.js';
import { healingOf, overAt } from '../../analysis/check/healing.js';
import { formatDuration, formatInstant } from '../../analysis/format.js';
import type { FaultRecord } from '../../analysis/run-record.js';
import { greatest } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import { andThen } from '../../language/arguments.js';
import { fail, ok } from '../../language/expression.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import type { Fault } from '../../sim/faults/index.js';
import type { Evidence, ExpectationData, ExpectationKeyword } from './keyword.js';
import { readWithin } from './within.js';

export interface Eventually extends ExpectationData {
  readonly kind: 'eventually';
  readonly group: string;
  readonly condition: string;
  readonly within: Duration;
}

const EXAMPLE = 'eventually(db.all-agree) within 5s';
/** The fault-free end of a hunt's runs, as a multiple of the time limit. Delayed messages may arrive within the margin. */
const CALM = 1.5;

export const eventually: ExpectationKeyword<Eventually> = {
  name: 'eventually',
  about:
    'A liveness condition of the group’s monitor holds within the given time after the last fault has ended, and is never false for longer than that afterwards. All faults must end at least that long before the run does, except that a minority of a group may crash for good. Hunts end their faults early enough.',
  example: EXAMPLE,
  groups: 'nodes',
  allowsBulkCalls: true,
  read: ({ call, of, part, rest, text }) =>
    part === undefined
      ? fail(call.args[0] ?? call, `a group and a condition, as in ${EXAMPLE}`, of)
      : andThen(readWithin(rest, EXAMPLE), (within) =>
          ok({ kind: 'eventually', text, group: of, condition: part, within }),
        ),
  groupOf: ({ group }) => group,
  misuse({ condition }, { model, name }) {
    const declared = model?.eventually ?? [];
    if (model === undefined || declared.includes(condition)) return undefined;
    if (declared.length === 0) {
      const hint = `${model.name} lists no conditions under eventually`;
      return { keyword: name, expected: 'a group whose model has liveness conditions', hint };
    }
    const expected = `a liveness condition of ${model.name}: ${oneOf(declared)}`;
    return { keyword: condition, expected, hint: didYouMean(condition, declared) };
  },
  evaluate,
  summary: 'the longest',
  needs: [],
  calmAtEnd: ({ within }) => CALM * within,
};

const tooShort = (reason: string, durationNeeded?: Duration): Evaluation => ({
  ...nothingChecked(reason),
  lacksTime: true,
  durationNeeded,
});

function evaluate({ group, condition, within }: Eventually, { scenario, record }: Evidence): Evaluation {
  const { faults, endedAt } = record;
  const watched = record.unmet?.find((each) => each.group === group && each.condition === condition);
  if (watched === undefined || watched.checked === 0)
    return nothingChecked(`${group}.${condition} was never evaluated`);
  const lasting = faults.filter((fault) => fault.nodes.length > 0 && overAt(fault) >= endedAt);
  const untolerated = lasting.find((fault) => !isPermanentCrash(scenario.faults[faults.indexOf(fault)]));
  if (untolerated !== undefined)
    return tooShort(
      `${untolerated.text} lasts until the end of the run; end it earlier, or increase the duration`,
    );
  const gone = new Set(lasting.flatMap(({ nodes }) => nodes));
  const lost = scenario.nodes?.find(
    ({ name, count }) =>
      count > 0 && 2 * [...gone].filter((node) => node.startsWith(`${name}/`)).length >= count,
  );
  if (lost !== undefined)
    return nothingChecked(
      `half of ${lost.name} or more stays down until the end of the run; only a minority may`,
    );
  const { at, after } = calmOf(record, lasting);
  const since = after ?? 'its start';
  if (at + within >= endedAt)
    return tooShort(
      `the run ends ${formatDuration(Math.max(0, endedAt - at))} after ${since}, but the condition may take ${formatDuration(within)}; increase the duration`,
      at + CALM * within,
    );
  const waitIn = ({ from, to }: (typeof watched.periods)[number]) => to - Math.max(from, at);
  const longest = greatest(watched.periods, waitIn);
  const value = Math.max(0, longest ? waitIn(longest) : 0);
  const observed = `longest wait ${formatDuration(value)}`;
  if (longest === undefined || value <= within) return evaluation('pass', observed, 1, { value });
  const { from, to, node } = longest;
  const start = from <= at && after !== undefined ? ` from ${formatInstant(at)}, ${after}` : '';
  const end = to === endedAt ? `the end of the run at ${formatInstant(endedAt)}` : formatInstant(to);
  const why = longest.why === undefined ? '' : `: ${longest.why}`;
  return evaluation('fail', observed, 1, {
    value,
    reason: `${group}.${condition} became false at ${formatInstant(from)} and stayed false until ${end}${why}. It must hold within ${formatDuration(within)}${start}`,
    at: Math.max(from, at) + within,
    onset: { at: from, node },
  });
}

const isPermanentCrash = (fault: Fault | undefined): boolean =>
  fault?.duration === undefined && ['crash', 'outage'].includes(fault?.action.kind ?? '');

/** The time from which the limit counts, and the event at that time. */
function calmOf(record: Evidence['record'], lasting: readonly FaultRecord[]) {
  const { at, last, sync } = healingOf(record);
  const crash = greatest(lasting, ({ from }) => from);
  if (crash !== undefined && crash.from >= at)
    return { at: crash.from, after: `the start of the run’s last fault (${crash.text})` };
  return { at, after: last && `the end of ${sync ?? `the run’s last fault (${last})`}` };
}
