/** Charts who held a lock, or led, around the first violation of `mutual-exclusion` or `fenced`. */

import { formatDuration, type Instant, SECOND } from '../../../src/model/index.js';
import { type DatasetRun, defineDataset, type FamilyChart, resultOf } from '../../../src/plugin.js';
import {
  type Counterexample,
  counterexampleChart,
  FAILING,
  OKABE_ITO,
  seconds,
} from '../../../src/plugin-private.js';
import { lockOf } from '../../kit/fencing.js';
import { type Held, lockHistory, type Write } from './lock-history.js';
import { fenced, mutualExclusion, type OfGroup } from './safety.js';
import { bothText, describeHeld, faultsBehind, firstStaleWrite, overlapsOf } from './violations.js';

const BARS_MAX = 300;
const COLORS = {
  holder: OKABE_ITO.blue,
  leader: OKABE_ITO.blue,
  'other holder': '#B8C4CE',
  write: OKABE_ITO.green,
  'stale write': FAILING,
};

const holdersData = defineDataset<readonly Counterexample[]>({
  name: 'holders',
  needs: [lockHistory],
  detail(run) {
    const examples = run.scenario.expect.flatMap((each) => {
      if (each.kind !== 'own') return [];
      const { kind, group } = each.of as OfGroup;
      const find = kind === mutualExclusion.name ? overlap : kind === fenced.name ? staleWrite : undefined;
      const example = find?.(run, group);
      return example === undefined ? [] : { ...example, expectation: each.text };
    });
    return examples.length > 0 ? examples : undefined;
  },
});

export const holdersChart: FamilyChart = {
  name: 'holders',
  title: 'Holders of the lock',
  question: 'Who held the lock, or was the leader, around the violation?',
  howToRead: () =>
    'A bar shows when a node considered itself the holder or the leader. The red band is the violation, and grey bands are the faults that can have caused it.',
  needs: 'violations of mutual-exclusion or fenced',
  dataset: holdersData,
  ...counterexampleChart(holdersData.in, COLORS),
};

type Example = Omit<Counterexample, 'expectation'>;

function overlap(run: DatasetRun, service: string): Example | undefined {
  const [found] = overlapsOf(run, service);
  if (found === undefined) return undefined;
  const { first, second } = found;
  const end = Math.min(endOf(run, first), endOf(run, second));
  return {
    ...around(run, first, second, [second.from, end], second.from),
    title: `${bothText(first, second)} for ${formatDuration(end - second.from)}, from ${seconds(second.from / SECOND)}`,
    subtitle: 'The red band is the overlap.',
  };
}

function staleWrite(run: DatasetRun, store: string): Example | undefined {
  const { write, after, old, next } = firstStaleWrite(run, store) ?? {};
  if (write === undefined || after === undefined || old === undefined) return undefined;
  const holders = around(run, old, next, [after.at, write.at], write.at);
  const bar = ({ at }: Write, kind: keyof typeof COLORS) => ({
    lane: store,
    from_s: at / SECOND,
    to_s: at / SECOND,
    kind,
    label: '',
  });
  return {
    ...holders,
    lanes: holders.lanes.toSpliced(2, 0, store),
    bars: [...holders.bars, bar(after, 'write'), bar(write, 'stale write')],
    title: `${store} accepted a write of ${old.node} with token ${write.token.token} at ${seconds(write.at / SECOND)}, after a write with token ${after.token.token}`,
    subtitle: `The upper bars are the holders of ${describeHeld(old)}. The red band lies between the two writes.`,
  };
}

/**
 * Returns the periods in which the lock was held, from the first relevant fault to the end of the violation, plus a
 * margin.
 */
function around(
  run: DatasetRun,
  old: Held,
  next: Held | undefined,
  [from, to]: readonly [Instant, Instant],
  at: Instant,
) {
  const { record } = run;
  const faults = faultsBehind(run, old, next, at);
  const causes = faults.length > 0 ? faults.map((fault) => Math.max(fault.from, old.from)) : [old.from];
  const start = causes.reduce((a, b) => Math.min(a, b), Math.min(from, next?.from ?? from));
  const margin = (to - start) / 6 || SECOND;
  const left = Math.max(0, start - margin);
  const right = Math.min(record.endedAt, to + margin);
  const pair = next === undefined ? [old] : [old, next];
  const others = resultOf(record, lockHistory)
    .held.filter((each) => !pair.includes(each) && lockOf(each) === lockOf(old))
    .filter((each) => each.from <= right && (each.to ?? each.from) >= left)
    .sort((a, b) => Math.abs(a.from - from) - Math.abs(b.from - from))
    .slice(0, BARS_MAX);
  const bars = [...others, ...pair].map((each) => ({
    lane: each.node,
    from_s: each.from / SECOND,
    to_s: endOf(run, each) / SECOND,
    kind: pair.includes(each) ? each.role : 'other holder',
    label: pair.includes(each) && each.token !== undefined ? `token ${each.token}` : '',
  }));
  return {
    span: [left / SECOND, right / SECOND] as const,
    violation: [from / SECOND, to / SECOND] as const,
    lanes: [...new Set([...pair, ...others].map(({ node }) => node))],
    bars,
    faults: faults.map((fault) => record.faults.indexOf(fault)),
  };
}

const endOf = ({ record }: DatasetRun, { to, crashedAt }: Held): Instant => to ?? crashedAt ?? record.endedAt;
