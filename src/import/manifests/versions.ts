/** Combines the versions of a service into one workload with one autoscaler. */
import { greatest, sumOf } from '../../kernel/collect.js';
import { listed } from '../../kernel/text.js';
import type { Autoscaler, ScaledObject, Workload } from './read.js';
import { resourcesOf } from './resources.js';
import { rangeOf } from './scaled-object.js';

export type Scaler = Autoscaler | ScaledObject;

interface Version {
  readonly workload: Workload;
  readonly scaler: Scaler | undefined;
}

interface Combined extends Version {
  /** The replicas of each version, if there are several. */
  readonly replicas?: string;
  /** Each text continues a sentence that begins with the kind and the name of `workload`. */
  readonly guesses: readonly { readonly key: string; readonly text: string }[];
}

export const isScaledObject = (scaler: Scaler | undefined): scaler is ScaledObject =>
  scaler?.kind === 'ScaledObject';

/** The replicas and their limits are added up. The other settings are those of the largest version. */
export function combined(versions: readonly Version[]): Combined {
  if (versions.length === 1) return { ...versions[0]!, guesses: [] };
  const all = versions.map((each) => ({ ...each, ...sizeOf(each), name: `${each.workload.metadata?.name}` }));
  const { workload } = greatest(all, ({ count }) => count)!;
  const { scaler } = greatest(all, (each) => (each.scaler ? each.max : -1))!;
  const [min, count, max] = (['min', 'count', 'max'] as const).map((key) => sumOf(all, (each) => each[key]));
  const podOf = (each: Workload) => JSON.stringify(resourcesOf(each).written);
  const unlike = all.filter((each) => each.max > 0 && podOf(each.workload) !== podOf(workload));
  const guesses = [];
  if (unlike.length > 0)
    guesses.push({
      key: 'resources',
      text: `gives its resources to all nodes, although those of ${listed(unlike.map(({ name }) => name))} differ.`,
    });
  if (scaler !== undefined)
    guesses.push({
      key: 'count',
      text: `is scaled together with its other versions, by the rules of the ${scaler.kind} ${scaler.metadata?.name}.`,
    });
  return {
    workload: { ...workload, spec: { ...workload.spec, replicas: count } },
    scaler: isScaledObject(scaler)
      ? { ...scaler, spec: { ...scaler.spec, minReplicaCount: min, maxReplicaCount: max } }
      : scaler && { ...scaler, spec: { ...scaler.spec, minReplicas: min, maxReplicas: max } },
    replicas: listed(all.map((each) => `${each.name} (${each.count})`)),
    guesses,
  };
}

function sizeOf({ workload, scaler }: Version) {
  const stated = Number(workload.spec?.replicas ?? 1) || 0;
  const { min, max } = isScaledObject(scaler)
    ? rangeOf(scaler)
    : { min: scaler ? (scaler.spec?.minReplicas ?? 1) : stated, max: scaler?.spec?.maxReplicas ?? stated };
  return { min, max, count: Math.min(max, Math.max(min, stated)) };
}
