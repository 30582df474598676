/** Converts the strategy of a Deployment or of an Argo Rollout to the parameters of `releases/rollout`. */
import type { Written } from '../draft.js';
import type { Workload } from './read.js';

type Stated = NonNullable<NonNullable<Workload['spec']>['strategy']>;

export interface Strategy {
  readonly params: Readonly<Record<string, Written>>;
  /** Phrases that name what the parameters leave out. */
  readonly leftOut: readonly string[];
}

/** The default of `scaleDownDelaySeconds` in Argo Rollouts. */
const SCALE_DOWN_DELAY_SECONDS = 30;
const SECONDS_IN: Readonly<Record<string, number>> = { h: 3600, m: 60, ms: 0.001 };

/** `count` is the size of the group. */
export function strategyOf({ kind, spec }: Workload, count: number): Strategy {
  const { type, rollingUpdate, canary = {}, blueGreen } = spec?.strategy ?? {};
  if (kind === 'Rollout') return blueGreen === undefined ? ofCanary(canary, count) : ofBlueGreen(blueGreen);
  const own = type === 'Recreate' ? { strategy: 'recreate' } : rollingUpdate;
  return { params: { like: 'kubernetes@1.34', ...own }, leftOut: [] };
}

function ofBlueGreen(stated: NonNullable<Stated['blueGreen']>): Strategy {
  const { scaleDownDelaySeconds = SCALE_DOWN_DELAY_SECONDS, autoPromotionEnabled, ...others } = stated;
  return {
    params: { strategy: 'blue-green', bake: `${scaleDownDelaySeconds}s` },
    leftOut: [...(autoPromotionEnabled === false ? ['the promotion by hand'] : []), ...Object.keys(others)],
  };
}

function ofCanary(
  { steps = [], maxSurge, maxUnavailable, ...others }: NonNullable<Stated['canary']>,
  count: number,
): Strategy {
  const leftOut = new Set(Object.keys(others));
  // A stage is a number of pods with the time for which the release rests there.
  const stages = new Map<number, number>();
  let weight = 0;
  for (const { setWeight, pause, ...step } of steps) {
    weight = setWeight ?? weight;
    for (const key of Object.keys(step)) leftOut.add(key);
    if (pause === undefined) continue;
    // Argo rounds the pods of a canary up, whereas a stage is rounded down.
    const pods = Math.ceil((weight * count) / 100);
    if (pause.duration === undefined) leftOut.add('the promotion by hand');
    if (pods === 0 || pods >= count) leftOut.add(`the pause at ${weight} %`);
    else stages.set(pods, (stages.get(pods) ?? 0) + secondsOf(pause.duration ?? 0));
  }
  if (stages.size === 0) return { params: { maxSurge, maxUnavailable }, leftOut: [...leftOut] };
  const bake = Math.max(...stages.values());
  if (new Set(stages.values()).size > 1) leftOut.add('the different lengths of the pauses');
  const shares = [...stages.keys()]
    .sort((a, b) => a - b)
    .map((pods) => `${Math.ceil((10_000 * pods) / count) / 100}%`);
  return {
    params: {
      strategy: 'canary',
      stages: shares,
      bake: bake > 0 ? `${bake}s` : undefined,
      maxSurge,
      maxUnavailable,
    },
    leftOut: [...leftOut],
  };
}

/** Reads a number of seconds, or a duration such as `10m` or `1h30m`. */
const secondsOf = (duration: string | number): number =>
  [...String(duration).matchAll(/([\d.]+)(ms|[hms]?)/g)].reduce(
    (sum, [, amount, unit]) => sum + Number(amount) * (SECONDS_IN[unit!] ?? 1),
    0,
  );
