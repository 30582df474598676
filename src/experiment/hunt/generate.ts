/**
 * Generates the scenario of a seed: the file's scenario, with random faults, network, workload and values.
 *
 * Swarm testing (Groce et al., ISSTA 2012): each seed first chooses which kinds of faults occur at all, so that some runs
 * have many of one kind and none of another. All scenarios are valid, and respect the assumptions of their models.
 */

import { cached } from '../../kernel/cached.js';
import { type Choose, chance, chooseBy, oneOf } from '../../kernel/choose.js';
import { createStreams } from '../../kernel/random.js';
import { durationNotation } from '../../language/quantity-format.js';
import type { Selector } from '../../language/selectors/selector.js';
import { withHuntDefaults } from '../../scenario/defaults/apply.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import { currencyIn } from '../../scenario/price.js';
import type { Hunting, Scenario } from '../../scenario/scenario.js';
import { limitOf } from '../../sim/faults/crash.js';
import type { Target } from '../../sim/faults/generate/cluster.js';
import { groupOf, union } from '../../sim/faults/generate/nodes.js';
import { generateDuration, generateInstant, WAIT } from '../../sim/faults/generate/times.js';
import { type Fault, generateAction, type HuntedCluster } from '../../sim/faults/index.js';
import { placesOfNodes } from '../../sim/places/placement.js';
import { type ClientGroup, isListener } from '../../sim/workload/client-group.js';
import { hasSocketPrograms } from '../run/simulate/programs.js';
import type { Models } from '../run/simulate.js';
import { withinAssumptions } from './fault-assumptions.js';
import { clusterOf, drawSpan, generateFaults, generateScheduledFaults, withText } from './generate/faults.js';
import { outlastingTimers } from './generate/long-timers.js';
import { longRunOf } from './generate/longer-runs.js';
import { generateNetwork, usualNetwork } from './generate/network.js';
import { inSizeOf, isLarge } from './generate/smaller-cases.js';
import { withTwins } from './generate/twins.js';
import { generateVariant, type Readable } from './generate/values.js';
import {
  dense,
  fallingSilent,
  forPrograms,
  generateWorkload,
  mayFallSilent,
  observing,
  sparse,
  withBursts,
  withMoreLoad,
} from './generate/workload.js';
import { type ProbeResults, probeResultsOf } from './probe.js';

/** The input from which a hunt generates its scenarios. Plain data. */
export interface Cases {
  /**
   * The scenarios that result from `hunting.vary`, in any order. If nothing is varied, this is just the file's
   * scenario.
   */
  readonly variants: readonly Scenario[];
  readonly hunting: Hunting;
  /** The behaviour of the models as observed in trial runs. If it is omitted, all supported faults are generated. */
  readonly probeResults?: ProbeResults;
  /** The file itself, needed if values are drawn from ranges. */
  readonly readable?: Readable;
  /** The case that the exhaustive search has found. It has a seed of its own. */
  readonly searched?: Scenario;
}

declare module '../run/job.js' {
  interface Point {
    /** For a hunt: the input from which each seed's scenario is generated. */
    readonly cases?: Cases | undefined;
  }
}

/** Observes the models' behaviour in trial runs, and adds it to the cases. */
export const createCases = (
  variants: readonly Scenario[],
  hunting: Hunting,
  models: Models,
  readable?: Readable,
): Cases => ({
  variants: variants.map((each) => withHuntDefaults(each)),
  hunting,
  probeResults: probeResultsOf(
    variants.map((each) => withHuntDefaults(each)),
    models,
  ),
  ...(readable && { readable }),
});

/**
 * Share of seeds whose faults are limited by the probe results. The other seeds ignore them, because models may behave
 * differently under faults.
 */
const BY_PROBE_RESULTS = 0.9;

/**
 * The share of seeds that use the schedules of `generate/schedules.ts`. The other two numbers are the shares of those
 * seeds that use fresh keys in bursts, and that send few operations.
 */
const SCHEDULED = 0.75;
const BURSTS = 0.4;
const SPARSE = 0.7;

/**
 * The shares of seeds in a scenario with programs that use schedules, and that keep
 * the file's network, so that a schedule is the only disturbance. Their workload is never sparse, because a race
 * needs concurrent operations.
 */
const OF_PROGRAMS = { scheduled: 0.85, quiet: 0.6 };

/**
 * The shares of seeds with an aimed schedule that use bursts, that send few operations, that send them close together, and
 * that keep the file's network. A lost write shows only if its key is read again, so bursts on fresh keys are rare.
 */
const WHEN_AIMED = { bursts: 0.15, sparse: 0.15, dense: 0.6, quiet: 0.7 };

/** The share of seeds whose runs are long enough for many timeouts. The others keep their operations close together. */
const LONG = 0.5;

/** A schedule causes many failures, so it is not used if the file allows fewer faults than this. */
const SCHEDULED_FAULTS_MIN = 3;

/** The scenario of a seed. Each part has its own random stream, so that they do not affect each other. */
export function generateScenario(cases: Cases, models: Models, seed: string): Scenario {
  const { variants, probeResults, readable, searched } = cases;
  if (seed === searched?.seed) return searched;
  const streams = createStreams(seed);
  const choose = (purpose: string): Choose => chooseBy(streams.named(`hunt/${purpose}`));
  const drawn = readable && generateVariant(choose, cases.hunting.vary, readable, models);
  const listed = variants.length === 1 ? variants[0]! : oneOf(choose('vary'), variants);
  // Use the expectations of the first variant, because a property test may have replaced those in the file.
  const stated = withHuntDefaults(drawn ? { ...drawn, expect: variants[0]!.expect } : listed);
  const [variant, hunting] = outlastingTimers(seed, choose, stated, models, cases.hunting, probeResults);
  const runsPrograms = hasSocketPrograms(variant);
  const ofPrograms = (share: keyof typeof OF_PROGRAMS) =>
    runsPrograms && chance(choose(share), OF_PROGRAMS[share]);
  const isResized = probeResults !== undefined && variant === stated && mayBeResized(variant, hunting);
  const sized = isResized ? inSizeOf(seed, choose('size'), variant, models, hunting, probeResults) : variant;
  const { base, observed, assumed } = baseOf(
    isResized && chance(choose('long'), LONG) ? longRunOf(sized, models, probeResults) : sized,
    models,
    hunting,
    probeResults,
  );
  const cluster = observed !== undefined && chance(choose('habits'), BY_PROBE_RESULTS) ? observed : assumed;
  const schedule = choose('schedule');
  const places = choose('places');
  const placed = generatePlaceFaults(places, base, cluster, hunting.faults);
  const room = roomBeside(places, placed, hunting.faults);
  const isScheduled =
    room.max >= SCHEDULED_FAULTS_MIN && chance(schedule, runsPrograms ? OF_PROGRAMS.scheduled : SCHEDULED);
  const scheduled = isScheduled ? generateScheduledFaults(schedule, observed ?? assumed, room) : undefined;
  const hasBursts = isScheduled && chance(schedule, scheduled?.isAimed ? WHEN_AIMED.bursts : BURSTS);
  const isSparse =
    !runsPrograms &&
    scheduled?.faults.every(({ action }) => action.kind !== 'interrupt') &&
    chance(schedule, scheduled.isAimed ? WHEN_AIMED.sparse : SPARSE);
  // Only a network that is bad throughout the run disturbs a workload that ends early.
  const isDense =
    scheduled?.isAimed &&
    scheduled.faults.every(({ action }) => action.kind === 'degrade') &&
    (cluster.healedAt === undefined || mayFallSilent(base, cluster)) &&
    chance(schedule, WHEN_AIMED.dense);
  const isQuiet = scheduled?.isAimed ? chance(schedule, WHEN_AIMED.quiet) : scheduled && ofPrograms('quiet');
  const others = scheduled?.faults ?? generateFaults(choose('faults'), cluster, room);
  const faults = placed.length === 0 ? others : [...placed, ...others].sort((a, b) => a.at - b.at);
  const workloadOf = (client: ClientGroup) => {
    if (isListener(client)) return client;
    const own = choose(`workload/${client.name}`);
    const drawn = generateWorkload(own, runsPrograms ? withMoreLoad(client, cluster) : client, cluster);
    const paced = isSparse ? sparse(own, drawn, observed ?? assumed) : isDense ? dense(own, drawn) : drawn;
    const reading = scheduled?.pace ? observing(own, drawn, client, scheduled.pace, cluster) : undefined;
    const shaped = reading ?? (hasBursts ? withBursts(own, paced, client) : paced);
    const ending = mayFallSilent(base, cluster) ? fallingSilent(own, shaped, others) : shaped;
    const workload = runsPrograms ? forPrograms(own, ending, client, cluster) : ending;
    // Keep the file's keys if it has key classes, because generated keys could leave a class empty.
    return base.keyClasses === undefined ? workload : { ...workload, keys: client.keys };
  };
  const scenario = {
    ...base,
    seed,
    network: hunting.network
      ? {
          ...(isQuiet
            ? usualNetwork(base.network, cluster)
            : generateNetwork(choose('network'), base.network, cluster)),
          ...variedIn(base.network, 'network', hunting),
        }
      : base.network,
    clients: hunting.workload
      ? base.clients.map((client) => ({
          ...workloadOf(client),
          ...variedIn(client, `clients.${client.name}`, hunting),
        }))
      : base.clients,
    faults: base.faults.concat(withinAssumptions(base, faults)),
  };
  return hunting.faults.max === 0 ? scenario : withTwins(scenario, cluster, () => choose('twins'));
}

export const hasSmallerCases = ({ variants, hunting, probeResults }: Cases): boolean =>
  probeResults !== undefined && isLarge(probeResults) && mayBeResized(variants[0]!, hunting);

/** Data common to all seeds of a variant: duration, expectations, and the cluster with and without probe results. */
const baseOf = cached(
  (base: Scenario, models: Models, hunting: Hunting, probeResults: ProbeResults | undefined) => {
    const observed = probeResults && clusterOf(base, models, hunting, probeResults.groups);
    return {
      // Drop `observe` expectations, because a hunt reports only failures. It ignores bounds, so it needs no time windows
      // and no prices.
      base: {
        ...base,
        // A counterexample is written as a file of this release.
        network: base.network.isFormer ? { ...base.network, isFormer: false } : base.network,
        nodes: currencyIn(base.nodes) ? base.nodes.map(({ price: _, ...group }) => group) : base.nodes,
        expect: [
          ...base.expect.filter(({ kind }) => kind !== 'in every' && kind !== 'cost'),
          ...progressExpectations(base, hunting),
        ],
        observe: [],
      },
      observed,
      assumed: withLimitsOf(observed, clusterOf(base, models, hunting)),
    };
  },
);

/** Even the seeds that ignore the probe results leave no node down that a condition needs. */
const withLimitsOf = (observed: HuntedCluster | undefined, cluster: HuntedCluster): HuntedCluster => ({
  ...cluster,
  groups: cluster.groups.map((group, i) => ({ ...group, goneMax: (observed?.groups[i] ?? group).goneMax })),
});

/** Whether a run may get another length and another rate. This is ruled out if the file depends on them. */
const mayBeResized = ({ expect }: Scenario, { workload, progress, vary }: Hunting): boolean =>
  workload &&
  progress === undefined &&
  !expect.some(({ kind }) => kind === 'recovers') &&
  !vary.some(({ path }) => /^duration$|^clients\.[^.]*\.(arrivals|from|until)/.test(path));

/** The values in this mapping that the file varies explicitly. They take precedence over generated values. */
function variedIn<T extends object>(section: T, path: string, { vary }: Hunting): Partial<T> {
  const names = vary
    .filter((each) => each.path.startsWith(`${path}.`))
    .map((each) => each.path.slice(path.length + 1).split(/[.[]/)[0]!);
  // A generated limit on operations would not match the rate that the file sets.
  if (names.includes('arrivals')) names.push('maxOperations');
  return Object.fromEntries(Object.entries(section).filter(([key]) => names.includes(key))) as Partial<T>;
}

/** Creates the implicit expectations of a hunt: client operations must succeed again after the faults end. */
function progressExpectations({ clients }: Scenario, { progress }: Hunting): readonly Expectation[] {
  if (progress === undefined) return [];
  return clients
    .filter((group) => group.history && !isListener(group))
    .map(({ name }) => ({
      kind: 'progress',
      text: `progress(${name}) within ${durationNotation(progress)}`,
      client: name,
      within: progress,
    }));
}

/** The share of seeds with such a fault, and the share of those in which it hits a whole region. */
const CORRELATED = 0.3;
const REGIONAL = 0.3;
const KINDS = ['outage', 'crash', 'partition', 'slow', 'degrade'];

/** Generates at most `max` faults, all at the same time and in the same place. Most seeds have none. */
function generatePlaceFaults(
  choose: Choose,
  { regions = [], nodes: groups }: Scenario,
  cluster: HuntedCluster,
  { max }: Hunting['faults'],
): readonly Fault[] {
  const kinds = cluster.kinds.filter(({ name }) => KINDS.includes(name));
  if (regions.length === 0 || kinds.length === 0 || !chance(choose, CORRELATED)) return [];
  const kind = oneOf(choose, kinds);
  const region = oneOf(choose, regions);
  const isRegion = regions.length > 1 && chance(choose, REGIONAL);
  const place = isRegion ? region.name : oneOf(choose, region.zones);
  const countIn = ({ name, count }: Target): number => {
    const placement = groups.find((group) => group.name === name)?.placement;
    const places = placement === undefined ? [] : placesOfNodes(placement, regions, count);
    return places.filter((each) => each === place || (isRegion && region.zones.includes(each))).length;
  };
  const isDown = kind.name === 'crash' || kind.name === 'outage';
  const tolerates = (group: Target) => !isDown || countIn(group) <= group.downMax;
  const hit = cluster.groups.filter(
    (each) => countIn(each) > 0 && kind.canDraw(cluster, each) && tolerates(each),
  );
  const span = drawSpan(choose, cluster);
  if (span.endsBy < 4 * WAIT) return [];
  const at = generateInstant(choose, span, []);
  const duration = generateDuration(choose, span, at);
  // A fault has one limit on the nodes that are down, so groups with different limits need faults of their own.
  const limit = (group: Target) => (isDown ? limitOf(group).downMax : undefined);
  return [...new Set(hit.map(limit))].slice(0, max).flatMap((downMax) => {
    const own = hit.filter((group) => limit(group) === downMax);
    const nodes: Selector = { kind: isRegion ? 'region' : 'zone', place, of: union(own.map(groupOf)) };
    const action =
      kind.name === 'partition'
        ? ({ kind: 'partition', shape: { kind: 'isolate', of: nodes } } as const)
        : generateAction(choose, kind, cluster, own[0]!, { at, duration, nodes, others: [] });
    return action === undefined ? [] : withText({ at, duration, action });
  });
}

/**
 * Among seeds with a zone or region fault, the share that get no other faults, if the range of fault counts allows it.
 */
const ALONE = 0.4;

/** The number of faults that a plan may have in addition to its zone or region faults. */
function roomBeside(
  choose: Choose,
  { length }: readonly Fault[],
  { min, max }: Hunting['faults'],
): Hunting['faults'] {
  const isAlone = length > 0 && length >= min && chance(choose, ALONE);
  return { min: Math.max(0, min - length), max: isAlone ? 0 : max - length };
}
