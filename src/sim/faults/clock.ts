/** Clock faults: a jump moves the wall clock permanently; a drift lasts as long as the fault. */
import { type Choose, chance, spread, weighted } from '../../kernel/choose.js';
import { type Duration, MILLISECOND } from '../../kernel/time.js';
import { durationNotation, notation } from '../../language/quantity-format.js';
import type { Selector } from '../../language/selectors/selector.js';
import type { Action, FaultTiming } from './action.js';
import type { Cluster, Moment, Target } from './generate/cluster.js';
import { generateNode, generateNodes, groupOf, mayHit } from './generate/nodes.js';
import { generateNear, overBy, rounded, type Times } from './generate/times.js';
import { hasModel, hitsNodes, ids, type OnNodes } from './hits-nodes.js';

export const clock = hitsNodes<ClockFault>({
  name: 'clock',
  about: 'Clocks jump, or run too fast or too slowly.',
  example: 'clock: db/1, jump: -2s',
  hits: 'Nodes whose clocks are affected.',
  fields: {
    jump: {
      kind: 'duration',
      signed: true,
      optional: true,
      doc: 'Steps the wall clock by this amount. A negative value moves it backwards.',
    },
    drift: {
      kind: 'ratio',
      signed: true,
      optional: true,
      doc: 'Changes the rate of the wall clock and the monotonic clock while the fault lasts.',
    },
  },
  oneOf: ['jump', 'drift'],
  read: ({ jump = 0, drift = 0 }, nodes) => ({
    kind: 'clock',
    nodes,
    jump: jump as number,
    drift: drift as number,
  }),
  print: ({ jump, drift }) => ({
    jump: jump === 0 && drift !== 0 ? undefined : durationNotation(jump),
    drift: drift === 0 ? undefined : notation('ratio', drift),
  }),
  canHit: hasModel,
  hit({ kernel }, nodes, { jump, drift }) {
    for (const node of nodes) {
      node.clock.jump(jump);
      node.clock.addDrift(drift, kernel.now);
    }
    const existing = () => nodes.filter(({ exists }) => exists);
    const atFirst = existing().length;
    return {
      nodes: ids(nodes),
      unit: 'clocks changed',
      affected: () => (jump === 0 && drift === 0 ? 0 : atFirst || existing().length),
      end: () => {
        for (const node of nodes) node.clock.addDrift(-drift, kernel.now);
      },
      left: () => ({
        clocks: existing().map(({ name, clock: own }) => ({
          node: name,
          ahead: own.wall(kernel.now) - kernel.now,
          gain: own.gain,
        })),
      }),
    };
  },
  isInstant: ({ drift }) => drift === 0,
  weight: 2,
  canDraw: (_, group) => canJump(group) || (group.driftMax >= 1e-6 && isAffectedByDrift(group)),
  draw,
  *shrink(action) {
    if (action.drift !== 0) yield { ...action, jump: 0 };
    if (action.jump !== 0) yield { ...action, drift: 0 };
  },
  complexity: ({ jump, drift }) => 10 + Number(jump !== 0) + Number(drift !== 0),
});

/** Whether the group reads its wall clocks and tolerates clock jumps. */
export const canJump = ({ never, readsWallClock }: Target): boolean =>
  readsWallClock && !never.has('clock-jump');

/**
 * Whether clock drift is worth testing in the group. It is not in a built-in service that never reads the wall clock. A
 * protocol or a model of the user may measure a lease with its timers.
 */
const isAffectedByDrift = ({ name, readsWallClock, edges, reaches, hasOwnModel }: Target): boolean =>
  readsWallClock || edges.length === 0 || hasOwnModel || reaches.includes(name);

/** The share of clock faults that have a jump but no drift, in groups where both are possible. */
const JUMP_ALONE = 0.8;

function draw(
  choose: Choose,
  { times }: Cluster,
  group: Target,
  { others, nodes: given, jumps: far = false, ...when }: Moment,
): ClockFault | undefined {
  // Often affect one node, or all nodes but one, because leases break when one clock differs from the others.
  const one = generateNode(choose, group);
  const nodes =
    given ??
    weighted<Selector>(choose, [
      [2, one],
      [group.count > 1 ? 1 : 0, { kind: 'others', of: groupOf(group), but: one }],
      [2, generateNodes(choose, group)],
    ]);
  const jumps = canJump(group);
  const drift =
    jumps && (far || chance(choose, JUMP_ALONE))
      ? 0
      : generateDrift(choose, group, { ...when, nodes }, others);
  const jumping = jumps && (drift === 0 || chance(choose, 0.3));
  const jump = jumping
    ? rounded(far ? generateNear(choose, times) : drawJump(choose, times)) * (chance(choose, 0.5) ? 1 : -1)
    : 0;
  return jump === 0 && drift === 0 ? undefined : { kind: 'clock', nodes, jump, drift };
}

/** Generates a jump of any order of magnitude, or one close to a timeout or lease of the models. */
const drawJump = (choose: Choose, times: readonly Duration[]): Duration =>
  times.length > 0 && chance(choose, 0.6)
    ? generateNear(choose, times)
    : spread(choose, 1, 10_000) * MILLISECOND;

export interface ClockFault extends OnNodes {
  readonly kind: 'clock';
  /** Added to the wall clock in one step, in ns. */
  readonly jump: Duration;
  /** Change of the rate of both clocks: 0.01 runs 1 % fast. */
  readonly drift: number;
}

/** Largest drift where the model states no limit, in ppm. */
const DRIFT_MAX_PPM = 500_000;
const PPM = 1e-6;

/**
 * Generates clock drifts. The sum of all concurrent drifts of a node stays within its model's limit.
 *
 * Counts in whole ppm, so that sums are exact and readable.
 *
 * Generates a drift that keeps every affected node within its drift limit. Returns 0 if no such drift exists.
 */
function generateDrift(
  choose: Choose,
  group: Target,
  when: FaultTiming & { readonly nodes: Selector },
  others: Moment['others'],
): number {
  if (group.driftMax === Infinity) return signed(choose, Math.round(spread(choose, 100, DRIFT_MAX_PPM)));
  let least = Math.floor(group.driftMax / PPM + 1e-6);
  for (let index = 1; index <= group.count; index++) {
    if (mayHit(when.nodes, group.name, index)) least = Math.min(least, leftFor(group, index, when, others));
  }
  // Prefer the largest allowed drift, because bugs appear there first.
  return least < 1 ? 0 : signed(choose, chance(choose, 0.7) ? least : Math.round(spread(choose, 1, least)));
}

const signed = (choose: Choose, ppm: number): number => (chance(choose, 0.5) ? ppm : -ppm) / 1e6;

/** Returns how much more this node's clock may drift, in ppm, after subtracting overlapping drift faults. */
function leftFor(
  { name, driftMax }: Target,
  index: number,
  when: FaultTiming,
  others: Moment['others'],
): number {
  let left = Math.floor(driftMax / PPM + 1e-6);
  for (const other of others) {
    const { action } = other;
    if (!isClockFault(action) || !overlap(when, other) || !mayHit(action.nodes, name, index)) continue;
    left -= Math.abs(Math.round(action.drift / PPM));
  }
  return left;
}

const isClockFault = (action: Action): action is ClockFault => action.kind === 'clock';

const overlap = (a: Times, b: Times): boolean => a.at <= overBy(b) && b.at <= overBy(a);
