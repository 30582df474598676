/** An option without its faults: the latency at the planned load, and the highest load that meets the bounds. */

import type { Latency, OptionResult } from '../../../analysis/results/options.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { MILLISECOND, SECOND } from '../../../kernel/time.js';
import { isStatistical } from '../../../scenario/expectations/bounded.js';
import { withoutWindow } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import { accepts } from '../../../scenario/source.js';
import { type Aggregate, createAggregate } from '../../explain/aggregate.js';
import { theoryOf } from '../../predict/theory.js';
import { loadOf } from '../../run/load.js';
import type { Runner } from '../../run/runs.js';
import { seedsOf } from '../../run/simulate.js';
import { FLOOR, SEEDS } from '../../verdict/constants.js';
import { leadersOf } from '../../verdict/hazards/index.js';
import { requirementsOf } from '../../verdict/trials.js';
import { type Collector, runVariant, type Variant } from '../../verdict/variants.js';
import { availabilityOf, requiredOf } from '../size/slo.js';
import type { OptionStudy } from './as-stated.js';
import { expecting, limitOf, type Subject, settingsOfTimes, type Times, timesNearLimit } from './limit.js';
import type { Option } from './list.js';

export type Intact = Pick<OptionResult, 'latency' | 'limit'>;

/** Yields the latency, and then the limit. It ends early if the command is interrupted. */
export async function* runIntact(
  option: Option,
  study: OptionStudy,
  runner: Runner,
): AsyncGenerator<Partial<Intact>, void, void> {
  const { source } = study;
  const stated = option.loaded.scenario;
  const calm = withoutFaults(option, study);
  if (calm === undefined || stated.clients.length === 0) {
    const unchecked = calm ? 'the file has no clients' : 'the file is not valid without its faults';
    return yield { latency: { unchecked }, limit: { unchecked } };
  }
  const bounds = boundsOf(stated).filter((text) => accepts(source, [...calm, expecting([text])]));
  const settings = [...calm, expecting(bounds)];
  const loaded = source.loadAgain(settings);
  const subject = subjectOf(loaded.scenario);
  const name = `${source.file}: ${option.text}`;
  const seed = study.seed ?? stated.seed;
  const pilot = await aggregateOf({ ...loaded, name, isSearched: true }, [seed], runner);
  if (pilot === undefined) return;
  const { merged, runs } = pilot.evaluator;
  const times = await timesNearLimit(settings, merged, study, runner);
  const places = await placesOf(
    [...settings, ...settingsOfTimes(atPlannedLoad(times, stated))],
    name,
    study,
    runner,
  );
  if (places === undefined) return;
  yield { latency: latencyOf(subject, places) };
  if (loadOf(loaded.scenario) === undefined)
    return yield { limit: { unchecked: 'no clients have a load that can be raised' } };
  // A bound such as that on the time of a failover has nothing to check now.
  const checked = bounds.filter((_, i) => runs.some(({ evaluations }) => evaluations[i]!.checked > 0));
  const slo = checked.length > 0 ? checked : availabilityOf(stated);
  const limit = await limitOf(
    { settings: [...calm, ...settingsOfTimes(times)], slo, subject },
    study,
    runner,
  );
  if (limit) yield { limit };
}

/** The least operations of a run for the latency. Ten such runs show the p99.9. */
const OPERATIONS_MIN = 2000;

function atPlannedLoad(times: Times | undefined, stated: Scenario): Times | undefined {
  const load = loadOf(stated);
  if (times === undefined || load?.unit !== '1/s') return times;
  return {
    ...times,
    length: Math.max(times.length, roundUp(Math.ceil((OPERATIONS_MIN * SECOND) / load.stated))),
  };
}

/** The times of a file were meant for its faults, so a pilot run chooses them anew. */
function withoutFaults({ settings, loaded }: Option, { source }: OptionStudy): Override[] | undefined {
  const { faults, timing, observe } = loaded.scenario;
  const tolerated = observe.flatMap(({ kind, text }) => (kind === 'invariant' ? text : []));
  const plain = [
    ...settings,
    expecting([]),
    ...(observe.length > tolerated.length ? [{ path: 'observe', value: JSON.stringify(tolerated) }] : []),
  ];
  if (faults.length === 0 && !timing?.recurring) return plain;
  const calm = [...plain, { path: 'faults', value: '[]' }];
  const open = (['warmUp', 'duration'] as const).flatMap((path) =>
    timing?.open.includes(path) ? [] : { path, value: 'null' },
  );
  return [[...calm, ...open], calm].find((each) => accepts(source, each));
}

/** The bounds on performance that apply at any load. A flaw of correctness is not cured by less load, and has its own column. */
function boundsOf(scenario: Scenario): string[] {
  const expect = requirementsOf(scenario).filter((each) => {
    const inner = withoutWindow(each);
    return (
      isStatistical(each) && each.kind !== 'cost' && !('during' in inner && inner.during === 'during faults')
    );
  });
  return [
    ...requiredOf({ ...scenario, expect }, { slo: undefined, ofLoad: true, isAlwaysFaulty: false }).slo,
  ];
}

function subjectOf({ expect, clients }: Scenario): Subject {
  for (const bound of expect)
    if (bound.kind === 'bound' && bound.metric.kind === 'quantile' && bound.station === undefined)
      return { client: bound.of, operation: bound.operation, quantile: bound.metric.quantile, bound };
  return { client: clients[0]!.name, operation: undefined, quantile: 0.99, bound: undefined };
}

interface Place {
  readonly leader: string | undefined;
  readonly aggregate: Aggregate;
}

/**
 * A real leader keeps its place for months, so a mixture of the places would describe no system. The places share the seeds of a
 * verdict. Many short runs are needed, because a client may keep a near or a distant node for a whole run.
 */
async function placesOf(
  settings: readonly Override[],
  name: string,
  { source, seed, runs }: OptionStudy,
  runner: Runner,
): Promise<Place[] | undefined> {
  const { scenario } = source.loadAgain(settings);
  const all = leadersOf(scenario);
  const isOneGroup = all.every(({ group }) => group === all[0]!.group);
  const leaders = all.length === 0 ? [undefined] : all;
  const count = runs ?? Math.max(SEEDS.min, Math.floor(FLOOR.seeds / leaders.length));
  const places: Place[] = [];
  for (const leader of leaders) {
    const own = leader ? [{ path: `nodes.${leader.group}.leader`, value: leader.place }] : [];
    const point = { ...source.loadAgain([...settings, ...own]), name };
    const aggregate = await aggregateOf(point, seedsOf(seed ?? scenario.seed, count), runner);
    if (aggregate === undefined) return undefined;
    places.push({
      leader: leader && (isOneGroup ? leader.place : `${leader.place} (${leader.group})`),
      aggregate,
    });
  }
  return places;
}

async function aggregateOf(
  variant: Variant,
  seeds: readonly string[],
  runner: Runner,
): Promise<Aggregate | undefined> {
  const collect = ({ scenario, models }: Variant): Collector & Pick<Place, 'aggregate'> => {
    const aggregate = createAggregate(scenario, runner.version, theoryOf(scenario, models, []));
    return {
      aggregate,
      add: (run) => (run.kind === 'lost' ? aggregate.lose(run) : aggregate.add(run.summary)),
    };
  };
  return (await runVariant(variant, { seeds, collect, isPart: true }, runner))?.aggregate;
}

function latencyOf(
  { client, operation, quantile, bound }: Subject,
  places: readonly Place[],
): Intact['latency'] {
  const all = places.map(({ leader, aggregate }): Latency['places'][number] => {
    const ofClient = aggregate.latencyPercentiles().filter((each) => each.client === client);
    const named = ofClient.filter((each) => each.operation === operation);
    // The only operation of a client group has no entries of its own.
    const own = named.length > 0 ? named : ofClient.filter((each) => each.operation === 'all');
    const percentiles = own.map(({ quantile, latency_ms, missing, ciLow_ms: ciLow, ciHigh_ms: ciHigh }) => ({
      quantile,
      ciLow,
      ciHigh,
      ...(missing ? { value: null, missing, at_least_ms: latency_ms } : { value: latency_ms }),
    }));
    return { ...(leader !== undefined && { leader }), percentiles };
  });
  if (all.some(({ percentiles }) => percentiles.length === 0))
    return { unchecked: 'the runs without faults do not reach a steady state, or have too few operations' };
  const tailOf = ({ percentiles }: Latency['places'][number]) =>
    (percentiles.findLast((each) => each.quantile <= quantile) ?? percentiles[0]!).value ?? Number.MAX_VALUE;
  return {
    subject: operation === undefined ? client : `${client}.${operation}`,
    quantile,
    ...(bound && { bound_ms: bound.bound / MILLISECOND }),
    places: all.sort((a, b) => tailOf(b) - tailOf(a)),
  };
}
