/** Writes the settings of Kubernetes workloads and of Compose services into a draft. Only names and numbers are copied. */
import { stringify } from 'yaml';
import { formatCount } from '../analysis/format.js';
import { listed } from '../kernel/text.js';
import type { Draft, Written } from './draft.js';
import type { Found } from './found.js';
import { LimitError, SERVICES_MAX } from './limits.js';
import { entryOf } from './manifests/entry.js';
import { matchWorkloads, placeholderNameOf } from './manifests/match.js';
import { cpuMetricOf, metricText } from './manifests/metrics.js';
import {
  type Autoscaler,
  autoscalersOf,
  CORE_SERVICE,
  type Container,
  containersOf,
  type KubernetesObject,
  refersTo,
  type ScaledObject,
  scaledObjectsOf,
  unusedObjectsOf,
  type Workload,
  workloadsOf,
} from './manifests/read.js';
import { resourcesOf } from './manifests/resources.js';
import { backlogOf, convert, rangeOf } from './manifests/scaled-object.js';
import { strategyOf } from './manifests/strategy.js';
import { combined, isScaledObject, type Scaler } from './manifests/versions.js';
import { toScenarioName } from './names.js';
import {
  addConsumerPlaceholder,
  addDatabasePlaceholder,
  addEntry,
  addPlaceholder,
  addPlaceholderCalls,
  hasTraces,
} from './placeholder.js';

/** A workload with the group that it matches. */
interface Match {
  readonly workload: Workload;
  /** The container whose work is simulated. */
  readonly main: Container;
  readonly group: string;
  /** The replicas of each version, if the workload stands for several. */
  readonly replicas: string | undefined;
  readonly draft: Draft;
  /** Records a guess. `text` continues a sentence that begins with the workload's kind and name. */
  readonly guess: (path: readonly string[], text: string) => void;
  /** Like `guess`, for something on which no answer depends. */
  readonly warn: (text: string) => void;
}

export function applyManifests(draft: Draft, found: Found): void {
  const workloads = workloadsOf(found);
  if (workloads.length > SERVICES_MAX)
    throw new LimitError(
      `the files have more than ${formatCount(SERVICES_MAX)} workloads; import a part of the system`,
    );
  const scalers = new Set<Scaler>([...scaledObjectsOf(found), ...autoscalersOf(found)]);
  const scalerOf = (workload: Workload) =>
    [...scalers].find((each) => refersTo(each, each.spec?.scaleTargetRef, workload));
  found.warnings.push(...unusedText(found), ...unusedKeysText(found));
  if (!hasTraces(found)) addPlaceholders(draft, found, workloads, scalerOf);
  const matched = matchWorkloads(workloads, draft.keys(['nodes']), found);
  for (const [group, own] of matched) {
    const versions = own.map((each) => ({ workload: each, scaler: scalerOf(each) }));
    for (const each of versions) scalers.delete(each.scaler!);
    const { workload, scaler, replicas, guesses } = combined(versions);
    if (replicas !== undefined) found.account.push(`${group} has the replicas of ${replicas}.`);
    const name = workload.metadata?.name;
    const warn = (text: string) => void found.warnings.push(`${workload.kind} ${name} ${text}`);
    const main = mainContainerOf(workload, group, scaler);
    const guess: Match['guess'] = (path, text) => draft.guess(path, `${workload.kind} ${name} ${text}`);
    const match = { workload, main, group, replicas, draft, guess, warn };
    setResources(match);
    const isScaled = isScaledObject(scaler)
      ? applyScaledObject(match, scaler)
      : applyAutoscaler(match, scaler);
    for (const { key, text } of guesses) guess(['nodes', group, key], text);
    const lifecycle = lifecycleOf(match);
    if (isScaled)
      draft.set(
        ['nodes', group, 'lifecycle'],
        lifecycle,
        'ready is the initial delay of the probes; add the real start time as start, and subtract it from ready',
      );
    if (main.lifecycle?.preStop !== undefined && preStopSecondsOf(main) === undefined) {
      const text = 'has a preStop hook of unknown length, which is taken as 0 s.';
      // Without an autoscaler, the lifecycle is only in a comment, and no answer depends on it.
      if (isScaled) guess(['nodes', group, 'lifecycle', 'preStop'], text);
      else warn(text);
    }
    if (workload.kind !== 'StatefulSet') describeRollout(match, isScaled ? {} : { lifecycle });
    else if (draft.get(['nodes', group, 'model']) === 'service')
      guess(
        ['nodes', group, 'model'],
        'is simulated as a service without data. Its volumes and its update strategy are left out.',
      );
  }
  for (const scaler of scalers) {
    const isSecond = [...matched.values()]
      .flat()
      .some((each) => refersTo(scaler, scaler.spec?.scaleTargetRef, each));
    found.warnings.push(
      `${scaler.kind} ${scaler.metadata?.name} is ignored, because its target ${isSecond ? 'has another autoscaler' : 'is not among the imported workloads'}.`,
    );
  }
}

/** The container that has the name of the service, or else the one that its autoscaler measures, or else the first. */
function mainContainerOf(workload: Workload, group: string, scaler: Scaler | undefined): Container {
  const containers = workload.spec?.template?.spec?.containers ?? [];
  const metrics = isScaledObject(scaler) ? [] : (scaler?.spec?.metrics ?? []);
  const names = [group, workload.metadata?.name, ...metrics.map((each) => each.containerResource?.container)];
  const named = names.flatMap((name) =>
    containers.filter((each) => name !== undefined && each.name === name),
  );
  return named[0] ?? containers[0] ?? {};
}

/** Objects that have the same unused keys share a sentence. */
function unusedKeysText({ manifests }: Found): readonly string[] {
  const nameOf = ({ kind, metadata }: KubernetesObject) =>
    `${kind === CORE_SERVICE ? 'Service' : kind} ${metadata?.name}`;
  const byKeys = Map.groupBy(
    manifests.filter(({ unused }) => unused.length > 0),
    ({ unused }) => listed(unused.toSorted()),
  );
  return Array.from(byKeys, ([keys, same]) => {
    const names = same.map(({ object }) => nameOf(object as KubernetesObject));
    return `These keys of ${listed(names)} may affect capacity, and are not imported: ${keys}.`;
  });
}

/** Names each object that the import does not use, such as a DaemonSet, a CronJob or a VerticalPodAutoscaler. */
function unusedText(found: Found): readonly string[] {
  const kinds = Array.from(
    Map.groupBy(unusedObjectsOf(found), ({ kind }) => kind),
    ([kind, all]) => `${kind} ${all.map(({ metadata }) => metadata?.name ?? '(unnamed)').join(', ')}`,
  );
  return kinds.length === 0
    ? []
    : [`These objects are left out, because their kinds are not imported: ${kinds.join('; ')}.`];
}

/** A workload that is scaled on a backlog becomes a consumer, unless a load test has measured it as a service. */
function addPlaceholders(
  draft: Draft,
  found: Found,
  workloads: readonly Workload[],
  scalerOf: (workload: Workload) => Scaler | undefined,
): void {
  const consumers = new Map<string, number | undefined>();
  const nameOf = (workload: Workload) => placeholderNameOf(workload, workloads);
  const serving: Workload[] = [];
  for (const workload of workloads) {
    const scaler = scalerOf(workload);
    const backlog = isScaledObject(scaler) && found.measurements.length === 0 && backlogOf(scaler);
    if (backlog) consumers.set(nameOf(workload), backlog.isLog ? rangeOf(scaler).max : undefined);
    else serving.push(workload);
  }
  const entry = serving.length > 0 ? entryOf(found, serving) : undefined;
  if (entry !== undefined) addEntry(draft, entry);
  for (const each of serving)
    (each.compose?.isDatabase ? addDatabasePlaceholder : addPlaceholder)(draft, nameOf(each));
  // The latency of a load test already includes the calls.
  const calls = new Map(
    serving.map((each) => {
      const { dependsOn = [], isDatabase } = each.compose ?? {};
      return [nameOf(each), isDatabase || found.measurements.length > 0 ? [] : dependsOn.map(toScenarioName)];
    }),
  );
  for (const [name, callees] of calls) addPlaceholderCalls(draft, name, callees);
  for (const [name, partitions] of consumers) addConsumerPlaceholder(draft, name, partitions);
  if (entry !== undefined) found.warnings.push(...unreachedText(entry.name, calls));
}

/** Names the services to which no call leads from the entry point. */
function unreachedText(entry: string, calls: ReadonlyMap<string, readonly string[]>): readonly string[] {
  const reached = new Set([entry]);
  // The loop also visits the services that it adds.
  for (const name of reached) for (const callee of calls.get(name) ?? []) reached.add(callee);
  const others = [...new Set(calls.keys()).difference(reached)];
  return others.length === 0
    ? []
    : [
        `The users call ${entry}, and no request reaches ${listed(others, others.length)}. A bound on such a group fails until a step such as "call ${others[0]}" or a client leads there.`,
      ];
}

/** Sets the size of the group, and returns whether it has got an autoscaler. */
function applyAutoscaler(match: Match, stated: Autoscaler | undefined): boolean {
  // Only a metric from outside the pods can start the first of them, and such metrics are left out.
  const isFromZero = stated?.spec?.minReplicas === 0;
  const autoscaler = isFromZero ? { ...stated, spec: { ...stated.spec, minReplicas: 1 } } : stated;
  setSize(match, autoscaler);
  if (isFromZero)
    match.guess(['nodes', match.group, 'count'], 'can be scaled to zero, but keeps one node here.');
  return autoscaler !== undefined && addAutoscaler(match, autoscaler);
}

function applyScaledObject(match: Match, object: ScaledObject): boolean {
  const { draft, group, guess } = match;
  const { autoscaler, params, leftOut } = convert(object, group, consumes(draft, group));
  const usesCpu = autoscaler.spec!.metrics!.length > 0;
  const { min, max } = rangeOf(object);
  setSize(match, autoscaler);
  if (usesCpu) addAutoscaler(match, autoscaler, params);
  else if (params !== undefined)
    draft.set(['nodes', `${group}-autoscaler`], { model: 'scaling/autoscaler', params });
  const isScaled = usesCpu || params !== undefined;
  const by = `is scaled from ${min} to ${max} pods by the ScaledObject ${object.metadata?.name}`;
  const parts = listed(leftOut) || 'its metrics';
  if (!isScaled)
    guess(
      ['nodes', group, 'count'],
      `${by}, but its size is fixed here, because the import leaves out ${parts}.`,
    );
  else if (leftOut.length > 0)
    guess(['nodes', group, 'count'], `${by}, of which the import leaves out ${parts}.`);
  return isScaled;
}

/** Whether a group of the draft takes its work from a log or a queue. */
const consumes = (draft: Draft, group: string): boolean =>
  draft.get(['nodes', group, 'params', 'log']) !== undefined ||
  draft
    .keys(['nodes'])
    .some((queue) =>
      ['consumers', 'subscribers'].some((param) =>
        [draft.get(['nodes', queue, 'params', param])].flat().includes(group),
      ),
    );

function setSize(
  { workload, group, replicas, draft, guess }: Match,
  autoscaler: Autoscaler | undefined,
): void {
  const { minReplicas = 1, maxReplicas = Infinity } = autoscaler?.spec ?? {};
  const stated = workload.spec?.replicas ?? 1;
  const count = Math.min(maxReplicas, Math.max(minReplicas, Number(stated) || 0));
  const before = draft.get(['nodes', group, 'count']) ?? count;
  const traced = before === count ? '' : `; the traces show ${before}`;
  const origin =
    count === Number(stated)
      ? `the replicas of ${replicas ?? `the ${workload.kind}`}`
      : 'the nearest size that is allowed';
  draft.set(['nodes', group, 'count'], count, origin + traced);
  if (!/^\d+$/.test(String(stated))) guess(['nodes', group, 'count'], 'has replicas that are not a number.');
  else if (Number(stated) === 0 && autoscaler === undefined)
    guess(['nodes', group, 'count'], 'has no replicas, but a group without an autoscaler needs a node.');
}

function setResources({ workload, group, draft, guess }: Match): void {
  const { written, cpuLimit, guesses } = resourcesOf(workload);
  const path = ['nodes', group, 'resources'];
  if (written !== undefined) draft.set(path, written);
  for (const { within, text } of guesses) guess([...path, ...within], text);
  const cores = ['nodes', group, 'params', 'cores'];
  // A database has a finite default, which is listed as a guess.
  if (draft.get(['nodes', group, 'model']) === 'database') return;
  // Up to one core, the limit sets the capacity however many threads the process has.
  if (cpuLimit <= 1) draft.unknown.delete(cores.join('.'));
  else if (draft.get(cores) === undefined && !draft.unknown.has(cores.join('.')))
    draft.unknown.set(cores.join('.'), {
      what:
        cpuLimit === Infinity
          ? `the cores of each node of ${group}, which has no CPU limit`
          : `the cores that a node of ${group} can use; a single-threaded process can use only 1`,
      option: `--cores ${group}=N`,
    });
}

/** `instead` holds parameters that replace the spec. */
function addAutoscaler(
  { group, main, draft, guess }: Match,
  { spec = {} }: Autoscaler,
  instead?: Readonly<Record<string, Written>>,
): boolean {
  const { minReplicas, maxReplicas, targetCPUUtilizationPercentage, behavior, metrics: all = [] } = spec;
  const metrics = all.map((each) => cpuMetricOf(each, main)).filter((each) => each !== undefined);
  const leftOut = all.filter((each) => cpuMetricOf(each, main) === undefined).map(metricText);
  if (leftOut.length > 0)
    guess(
      ['nodes', group, 'count'],
      `is scaled by metrics that are not simulated. The import leaves out ${listed(leftOut)}${metrics.length === 0 ? ', and therefore the autoscaler' : ''}.`,
    );
  if (metrics.length === 0 && all.length > 0) return false;
  draft.set(['nodes', `${group}-autoscaler`], {
    model: 'scaling/autoscaler',
    params: instead ?? {
      spec: {
        scaleTargetRef: { name: group },
        minReplicas,
        maxReplicas,
        targetCPUUtilizationPercentage,
        metrics: metrics.length > 0 ? metrics : undefined,
        behavior,
      },
    },
  });
  const request = ['nodes', group, 'resources', 'requests', 'cpu'];
  if (draft.get(request) === undefined)
    guess(
      request,
      'requests no CPU, so Kubernetes cannot compute its utilisation. The simulation assumes one core.',
    );
  return true;
}

const seconds = (value: number | undefined): string | undefined => (value ? `${value}s` : undefined);

/**
 * Writes the rollout settings as a comment, so that a default run has no rollout. `needed` holds further keys that the
 * group needs for a rollout.
 */
function describeRollout({ workload, main, group, draft, warn }: Match, needed: object): void {
  const { kind, spec = {} } = workload;
  const { strategy, minReadySeconds, progressDeadlineSeconds, template } = spec;
  const settings = [
    strategy?.type,
    strategy?.rollingUpdate,
    minReadySeconds,
    template?.spec?.terminationGracePeriodSeconds,
    main.lifecycle?.preStop,
    main.readinessProbe,
  ];
  if (kind !== 'Rollout' && settings.every((each) => each === undefined)) return;
  const { params: own, leftOut } = strategyOf(workload, Number(draft.get(['nodes', group, 'count'])));
  if (leftOut.length > 0) warn(`has a strategy of which the import leaves out ${listed(leftOut)}.`);
  if (spec.workloadRef !== undefined && template === undefined)
    warn(`takes its pods from ${spec.workloadRef.name}, which is not among the manifests.`);
  const params = {
    group,
    version: 'v2',
    at: '30s',
    ...own,
    minReady: seconds(minReadySeconds),
    progressDeadline: seconds(progressDeadlineSeconds),
  };
  const linesOf = (keys: object) =>
    Object.entries(keys).map(
      ([key, value]) => `${key}: ${stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim()}`,
    );
  draft.comment(
    ['nodes', group],
    [
      `To simulate a release of ${group}, uncomment this group:`,
      ...linesOf({ [`${group}-rollout`]: { model: 'releases/rollout', params } }),
      `Then add to ${group}:`,
      ...linesOf({ versions: { v2: {} }, ...needed }),
    ],
  );
}

function preStopSecondsOf({ lifecycle }: Container) {
  const hook = lifecycle?.preStop;
  return hook?.sleep?.seconds ?? /\bsleep\s+(\d+)/.exec([hook?.exec?.command].flat().join(' '))?.[1];
}

function lifecycleOf({ workload, main }: Match) {
  const sleep = preStopSecondsOf(main);
  // A pod is ready when all its containers are.
  const delay = Math.max(
    0,
    ...containersOf(workload)
      .flatMap(({ readinessProbe, startupProbe }) => [readinessProbe, startupProbe])
      .map((probe) => probe?.initialDelaySeconds ?? 0),
  );
  const grace = workload.spec?.template?.spec?.terminationGracePeriodSeconds ?? 30;
  return { ready: `${delay}s`, preStop: `${sleep ?? 0}s`, gracePeriod: `${grace}s` };
}
