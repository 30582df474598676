/** Stabilisation windows and limits on the rate of change, as in the Kubernetes autoscaler. */
import { type Duration, type Instant, SECOND, type SizeMove } from '../../../src/model/index.js';

export interface Policy {
  readonly type: 'Pods' | 'Percent';
  readonly value: number;
  readonly period: Duration;
}

export interface Direction {
  readonly window: Duration;
  /** An empty list sets no limit. */
  readonly policies: readonly Policy[];
  readonly select: 'Max' | 'Min' | 'Disabled';
  /** Replaces the parameter `tolerance` in this direction. */
  readonly tolerance?: number;
}

export interface Behavior {
  readonly up: Direction;
  readonly down: Direction;
}

interface Stamped {
  readonly at: Instant;
  readonly count: number;
}

/** The autoscaler's recent recommendations and size changes. They are lost in a restart. */
export interface Memory {
  /** `undefined` before the first decision. */
  recommended: Stamped[] | undefined;
  readonly added: Stamped[];
  readonly removed: Stamped[];
}

export const emptyMemory = (): Memory => ({ recommended: undefined, added: [], removed: [] });

/** The window of the algorithm that Kubernetes uses if the autoscaler has no `behavior`. */
const LEGACY_WINDOW = 300 * SECOND;

export interface Rules {
  readonly min: number;
  readonly max: number;
  readonly behavior: Behavior | undefined;
}

/** Returns the new size, and updates the memory. `recommended` is `undefined` if the metrics have failed. */
export function decide(
  memory: Memory,
  now: Instant,
  current: number,
  recommended: number | undefined,
  rules: Rules,
): number {
  const { min, max, behavior } = rules;
  memory.recommended ??= [{ at: now, count: current }];
  const isWithin = current >= min && current <= max;
  const wanted =
    isWithin && recommended !== undefined ? stabilised(memory, now, current, recommended, behavior) : current;
  const next = Math.min(max, Math.max(min, wanted));
  if (behavior !== undefined && next > current)
    remember(memory.added, { at: now, count: next - current }, behavior.up);
  if (behavior !== undefined && next < current)
    remember(memory.removed, { at: now, count: current - next }, behavior.down);
  return next;
}

type Move = SizeMove | undefined;

/** A recommendation above this share of the size is too close to it to change what a run shows. */
const NEAR = 0.75;

/** The change that the metrics call for and that the rules will allow, if any. It continues one in the same direction. */
export function moveOf(
  last: Move,
  { now, previous }: { readonly now: Instant; readonly previous: Instant },
  size: number,
  recommended: number,
  { min, max, behavior }: Rules,
): Move {
  const wanted = Math.min(max, Math.max(min, recommended));
  const isUp = wanted > size;
  const direction = isUp ? behavior?.up : behavior?.down;
  if (wanted === size || (!isUp && wanted > NEAR * size) || direction?.select === 'Disabled')
    return undefined;
  if (last !== undefined && last.wanted > last.size === isUp) return { ...last, size, wanted };
  return {
    size,
    wanted,
    since: previous,
    heldUntil: now + (direction?.window ?? (isUp ? 0 : LEGACY_WINDOW)),
  };
}

function stabilised(
  memory: Memory,
  now: Instant,
  current: number,
  recommended: number,
  behavior: Behavior | undefined,
): number {
  const longest = behavior === undefined ? LEGACY_WINDOW : Math.max(behavior.up.window, behavior.down.window);
  const earlier = memory.recommended!.filter(({ at }) => now - at < longest);
  memory.recommended = [...earlier, { at: now, count: recommended }];
  const within = (window: Duration) => [
    recommended,
    ...earlier.flatMap(({ at, count }) => (now - at < window ? count : [])),
  ];
  // Without `behavior`, Kubernetes uses the largest recent recommendation even to scale up, so one spike keeps the
  // group growing.
  if (behavior === undefined) return Math.min(Math.max(...within(LEGACY_WINDOW)), Math.max(2 * current, 4));
  const wanted = Math.min(
    Math.max(current, Math.min(...within(behavior.up.window))),
    Math.max(...within(behavior.down.window)),
  );
  const sign = Math.sign(wanted - current);
  const allowed = allowedChange(memory, now, current, sign > 0 ? behavior.up : behavior.down, sign);
  return current + sign * Math.min(Math.abs(wanted - current), allowed);
}

function allowedChange(
  { added, removed }: Memory,
  now: Instant,
  current: number,
  { policies, select }: Direction,
  sign: number,
): number {
  if (select === 'Disabled') return 0;
  if (policies.length === 0) return Infinity;
  const changes = policies.map(({ type, value, period }) => {
    const inPeriod = (all: readonly Stamped[]) =>
      all.reduce((sum, { at, count }) => sum + (now - at < period ? count : 0), 0);
    const base = current - inPeriod(added) + inPeriod(removed);
    const scaled = base * (1 + (sign * value) / 100);
    const limit = type === 'Pods' ? base + sign * value : sign > 0 ? Math.ceil(scaled) : Math.floor(scaled);
    return Math.max(0, sign * (limit - current));
  });
  return select === 'Max' ? Math.max(...changes) : Math.min(...changes);
}

/**
 * Records a size change. It overwrites an entry that is too old for the policies of its own direction, even if a policy
 * of the opposite direction still needs that entry.
 */
function remember(changes: Stamped[], change: Stamped, { policies }: Direction): void {
  const longest = Math.max(0, ...policies.map(({ period }) => period));
  const outdated = changes.findLastIndex(({ at }) => change.at - at >= longest);
  changes[outdated < 0 ? changes.length : outdated] = change;
}
