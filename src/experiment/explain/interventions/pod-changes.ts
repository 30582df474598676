/** The changes to a group's `resources` and `runtime`. */

import { MEBIBYTE } from '../../../analysis/format.js';
import type { NodeGroup } from '../../../scenario/node-group.js';
import { type AmountKind, amountText, ROUND_AMOUNTS } from '../../../scenario/swept-amount.js';
import { heapLimitOf } from '../../../sim/pods/heap.js';
import { waitingShareOf } from '../../../sim/pods/memory-use.js';
import { CORES, CPU_LIMIT, MEMORY, MEMORY_HEADROOM, THREADS } from '../../../sim/pods/resources.js';
import type { Candidate } from './candidate.js';
import { ladderOf } from './ladder.js';

/** Returns the path to set for a key of the group. */
type PathOf = (key: string) => string;

const FACTOR_MAX = 16;
/** Throttling and kills happen at a low mean utilisation, so the utilisation alone would rank these changes too low.
 * With this weight, they come just before more nodes, which help too but name the bottleneck less precisely. */
const WEIGHT = 3.2;
/** Millicores in a core, and MiB in a byte. */
const SCALE = { cpu: 1000, memory: 1 / MEBIBYTE };
const NOUNS = { cpu: 'CPU', memory: 'memory' };

export function podCandidates(group: NodeGroup, pathOf: PathOf): readonly Candidate[] {
  const { resources, runtime, lifecycle } = group;
  // A request has no effect unless nodes compete for a machine, and a memory limit has none unless the use is stated.
  const ofCpu = resources?.limits.cpu !== undefined || lifecycle?.machines !== undefined;
  const ofMemory = resources?.limits.memory !== undefined && runtime?.memory !== undefined;
  return [
    ...(ofCpu ? ofAmount(group, 'cpu', pathOf) : []),
    ...(ofMemory ? ofAmount(group, 'memory', pathOf) : []),
    ...ofConcurrency(group, pathOf),
    ...ofThreads(group, pathOf),
  ];
}

/** The request and the limit change by the same factor. The request thus stays within the limit, and more is never free. */
function ofAmount({ name, resources, runtime }: NodeGroup, kind: AmountKind, pathOf: PathOf): Candidate[] {
  const stated = (['limits', 'requests'] as const).flatMap((key) => {
    const amount = resources?.[key][kind];
    return amount === undefined ? [] : { key, amount: amount * SCALE[kind] };
  });
  const [main] = stated;
  if (main === undefined) return [];
  const isLimit = main.key === 'limits';
  const subject = `the ${NOUNS[kind]} ${isLimit ? 'limit' : 'request'} of ${name}`;
  const value = amountText(kind, main.amount);
  const least = kind === 'memory' ? MEMORY_HEADROOM * runtime!.memory!.base * SCALE.memory : 0;
  const stepsOf = (direction: 'more' | 'less') =>
    ROUND_AMOUNTS[kind]
      .map((to) => ({ to, factor: direction === 'more' ? to / main.amount : main.amount / to }))
      .filter(({ to, factor }) => factor > 1 && factor <= FACTOR_MAX && to >= least)
      .sort((a, b) => a.factor - b.factor)
      .map(({ to, factor }) => {
        const settings = stated.map(({ key, amount }) => ({
          path: pathOf(`resources.${key}.${kind}`),
          value: amountText(kind, (amount * to) / main.amount),
        }));
        const [own, request] = settings.map((each) => each.value);
        const verb = direction === 'more' ? 'raise' : 'reduce';
        const label = `${verb} ${subject} from ${value} to ${own}${request ? `, with a request of ${request}` : ''}`;
        return { label, settings, factor };
      });
  const factor = { subject, role: 'hardware', value, group: name } as const;
  const more: Candidate = {
    factor: { ...factor, ...(isLimit && { resource: kind === 'cpu' ? CPU_LIMIT : MEMORY }) },
    against: ['overload', kind === 'cpu' ? 'latency' : 'errors'],
    steps: stepsOf('more'),
    direction: 'more',
    isOneChange: true,
    isStated: true,
    weight: isLimit ? WEIGHT : 1,
  };
  const less: Candidate = {
    factor: { ...factor, isExcess: true },
    against: ['cost'],
    ...(kind === 'memory' && { givesUp: 'memory for more concurrent requests than the runs had' }),
    // Without a limit, a lower request would save money only by using what others have paid for.
    steps: isLimit ? stepsOf('less') : [],
    direction: 'less',
    isOneChange: true,
    isStated: true,
    weight: 1,
  };
  return [more, less].filter(({ steps }) => steps.length > 0);
}

/** If waiting work uses less memory than running work, fewer threads need less memory. */
function ofConcurrency(group: NodeGroup, pathOf: PathOf): Candidate[] {
  const { name, params, resources, runtime } = group;
  const threads = params[THREADS];
  const use = runtime?.memory;
  if (typeof threads !== 'number' || use === undefined || waitingShareOf(use) === 1) return [];
  const limit = Math.min(resources?.limits.memory ?? Infinity, heapLimitOf(group) ?? Infinity);
  const fits = Math.max(1, Math.floor((limit / MEMORY_HEADROOM - use.base) / use.perRequest));
  if (fits >= threads) return [];
  const subject = `the concurrency of ${name}`;
  const value = threads < Infinity ? String(threads) : 'unlimited';
  const steps = [...new Set([fits, Math.ceil(fits / 2)])].map((to) => ({
    label: `limit ${subject} to ${to}`,
    settings: [{ path: pathOf(`params.${THREADS}`), value: String(to) }],
    factor: fits / to,
  }));
  const factor = { subject, role: 'setting', value, group: name } as const;
  return [
    { factor, against: ['overload', 'errors'], steps, direction: 'less', isStated: true, weight: WEIGHT },
  ];
}

/** Time slicing lets short work pass long work. Fewer threads spend a quota more slowly, so its pauses are shorter. */
function ofThreads({ name, params, resources, runtime }: NodeGroup, pathOf: PathOf): Candidate[] {
  const cores = params[CORES];
  if (typeof cores !== 'number' || cores === Infinity || (resources ?? runtime) === undefined) return [];
  const common = { against: ['latency'], weight: 1 } as const;
  const slicing: Candidate = {
    ...common,
    factor: {
      subject: `the scheduling of ${name}`,
      role: 'setting',
      value: 'run-to-completion',
      group: name,
    },
    givesUp: 'the event loop, because each request needs a thread of its own',
    steps: [
      {
        label: `let the threads of ${name} share its cores by time slicing`,
        settings: [{ path: pathOf('runtime.scheduling'), value: 'time-slicing' }],
        factor: 1,
      },
    ],
    direction: 'other',
    isStated: false,
  };
  const subject = `the threads that ${name} runs at once`;
  const fewer: Candidate = {
    ...common,
    factor: { subject, role: 'setting', value: String(cores), group: name },
    steps: ladderOf(String(cores), 'less', Infinity, false)
      .filter(({ text }) => Number(text) >= (resources?.limits.cpu ?? Infinity))
      .map(({ text, factor }) => ({
        label: `reduce ${subject} from ${cores} to ${text}`,
        settings: [{ path: pathOf(`params.${CORES}`), value: text }],
        factor,
      })),
    direction: 'less',
    isStated: true,
  };
  return [
    ...(runtime?.scheduling === 'time-slicing' ? [] : [slicing]),
    ...(fewer.steps.length > 0 ? [fewer] : []),
  ];
}
