/**
 * Arbitraries for fast-check: fault plans, workloads, networks, and whole scenarios.
 *
 * All generated values are valid for the scenario and respect the assumptions of its models, so failures are bugs.
 */

import type * as fc from 'fast-check';
import { PASSES, shrinkPlans } from '../../experiment/hunt/candidates.js';
import { withinAssumptions } from '../../experiment/hunt/fault-assumptions.js';
import { clusterOf, generateFaults, generateScheduledFaults } from '../../experiment/hunt/generate/faults.js';
import { generateNetwork } from '../../experiment/hunt/generate/network.js';
import { generateWorkload } from '../../experiment/hunt/generate/workload.js';
import { generateScenario } from '../../experiment/hunt/generate.js';
import type { Models } from '../../experiment/run/simulate.js';
import { chance } from '../../kernel/choose.js';
import { UsageError } from '../../kernel/thrown.js';
import { withHuntDefaults } from '../../scenario/defaults/apply.js';
import { printScenario } from '../../scenario/print.js';
import type { Hunting, Network, Scenario } from '../../scenario/scenario.js';
import type { Fault } from '../../sim/faults/index.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { arbitraryOf, hasKeys, type Pass } from './arbitrary.js';
import type { Loaded } from './load.js';
import type { Runnable } from './run.js';

/** Options for generated fault plans. They override the file's `hunt` settings. */
export interface PlanOptions extends Partial<Pick<Hunting, 'kinds' | 'targets'>> {
  /** Number of faults; default 0 to 12. */
  readonly faults?: Hunting['faults'];
}

export interface CaseOptions extends PlanOptions {
  /** Whether to randomise loss, duplication, reordering and latencies of the network. */
  readonly network?: boolean;
  /** Whether to randomise the number of clients, their arrivals, operations, keys, retries and balancing. */
  readonly workload?: boolean;
}

/** A random scenario, including its seed, with its models. */
export type Case = Pick<Runnable, 'scenario' | 'models'>;

/**
 * Fault plans with all kinds of faults that the models tolerate. They shrink towards fewer, shorter and simpler faults.
 *
 *     fc.property(faultPlans(loaded), (faults) => expect(runScenario(loaded, { faults })).toBeLinearizable())
 */
export function faultPlans(loaded: Loaded, options: PlanOptions = {}): fc.Arbitrary<readonly Fault[]> {
  const { models, cases } = loaded.withSettings(settingsOf(options));
  const { hunting } = cases;
  const scenario = withHuntDefaults(loaded.scenario);
  const cluster = clusterOf(scenario, models, hunting, cases.probeResults?.groups);
  return arbitraryOf<readonly Fault[]>({
    draw: (choose) =>
      withinAssumptions(
        scenario,
        (chance(choose, 0.5) && generateScheduledFaults(choose, cluster, hunting.faults)?.faults) ||
          generateFaults(choose, cluster, hunting.faults),
      ),
    passes: (plan) => [{ ways: shrinkPlans(plan, scenario), goesOn: true }],
    belongs: (value) => Array.isArray(value) && value.every((each) => hasKeys(each, 'at', 'action')),
    text: planText,
  });
}

/**
 * Client groups with random numbers of clients, arrivals, operations, keys, retries and balancing.
 *
 *     fc.property(workloads(loaded), (clients) => expect(runScenario(loaded, { clients })).toBeLinearizable())
 */
export function workloads(loaded: Loaded): fc.Arbitrary<readonly ClientGroup[]> {
  const { models, cases } = loaded;
  const scenario = withHuntDefaults(loaded.scenario);
  const cluster = clusterOf(scenario, models, cases.hunting, cases.probeResults?.groups);
  return arbitraryOf<readonly ClientGroup[]>({
    draw: (choose) => scenario.clients.map((client) => generateWorkload(choose, client, cluster)),
    passes: (clients) => partPasses('clients', { ...scenario, clients }, models),
    belongs: (value) => Array.isArray(value) && value.every((each) => hasKeys(each, 'target', 'arrivals')),
    text: (clients) => sectionText('clients', { ...scenario, clients }, models),
  });
}

/**
 * Networks with random latencies, loss, duplication and order.
 *
 *     fc.property(networks(loaded), (network) => expect(runScenario(loaded, { network })).toBeLinearizable())
 */
export function networks(loaded: Loaded): fc.Arbitrary<Network> {
  const { models, cases } = loaded;
  const scenario = withHuntDefaults(loaded.scenario);
  const cluster = clusterOf(scenario, models, cases.hunting, cases.probeResults?.groups);
  return arbitraryOf<Network>({
    draw: (choose) => generateNetwork(choose, scenario.network, cluster),
    passes: (network) => partPasses('network', { ...scenario, network }, models),
    belongs: (value) => hasKeys(value, 'latency', 'loss', 'links'),
    text: (network) => sectionText('network', { ...scenario, network }, models),
  });
}

/**
 * Generates whole scenarios in the same way as `foretell hunt`, with random faults, network, workload and `hunt.vary`
 * values. Each case uses a random subset of the fault kinds. Shrinking can change everything except the seed.
 *
 *     fc.property(scenarios(loaded), (generated) => expect(runScenario(generated)).toSatisfy('read-your-writes'))
 */
export function scenarios(loaded: Loaded, options: CaseOptions = {}): fc.Arbitrary<Case> {
  const { models, cases } = loaded.withSettings(settingsOf(options));
  return arbitraryOf<Case>({
    // The case depends only on the seed, so that `foretell hunt --seed` generates the same case.
    draw: (choose) => ({
      scenario: generateScenario(cases, models, String(choose.integer(1, SEED_MAX))),
      models,
    }),
    passes: ({ scenario }) =>
      PASSES.map(({ propose, resumes: goesOn }) => ({
        ways: shrinkCases(propose(scenario, { models }), models),
        goesOn,
      })),
    belongs: (value) => hasKeys(value, 'scenario', 'models'),
    text: ({ scenario }) => caseText(scenario),
  });
}

/** The options as settings of the key `hunt`. */
export function settingsOf(options: CaseOptions): Record<string, string> {
  for (const name of ['kinds', 'targets'] as const)
    if (options[name]?.length === 0)
      throw new UsageError(
        `the option ${name} is empty; for cases without faults, use faults: { min: 0, max: 0 }`,
      );
  const { faults, kinds, targets, network, workload } = options;
  return {
    ...(faults && { 'hunt.faults': `${faults.min}..${faults.max}` }),
    ...(kinds && { 'hunt.kinds': JSON.stringify(kinds) }),
    ...(targets && { 'hunt.targets': JSON.stringify(targets) }),
    ...(network !== undefined && { 'hunt.network': network ? 'vary' : 'as-is' }),
    ...(workload !== undefined && { 'hunt.workload': workload ? 'vary' : 'as-is' }),
  };
}

const SEED_MAX = 999_999_999;

type Steps = ReturnType<(typeof PASSES)[number]['propose']>;

function* shrinkCases(steps: Steps, models: Models): Iterable<Case> {
  for (const { scenario } of steps) yield { scenario, models };
}

/** The shrinking passes that change only this part of the scenario. */
function partPasses<K extends 'clients' | 'network'>(
  part: K,
  scenario: Scenario,
  models: Models,
): readonly Pass<Scenario[K]>[] {
  const others = (Object.keys(scenario) as (keyof Scenario)[]).filter((key) => key !== part);
  function* alone(steps: Steps): Iterable<Scenario[K]> {
    for (const { scenario: candidate } of steps)
      if (others.every((key) => candidate[key] === scenario[key])) yield candidate[part];
  }
  return PASSES.map(({ propose, resumes: goesOn }) => ({
    ways: alone(propose(scenario, { models })),
    goesOn,
  }));
}

/** The YAML of one top-level key of the scenario. */
function sectionText(name: 'clients' | 'network', scenario: Scenario, models: Models): string {
  const section = new RegExp(`^${name}:\\n(?: .*\\n)*`, 'm').exec(printScenario(scenario, models));
  return (section?.[0] ?? `${name}: {}`).trimEnd();
}

/** The faults in their printed form. */
const planText = (plan: readonly Fault[]): string =>
  plan.length === 0 ? 'no faults' : plan.map(({ text }) => text).join('; ');

const caseText = ({ seed, faults }: Scenario): string => `seed ${seed}: ${planText(faults)}`;
