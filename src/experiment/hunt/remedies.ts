/** Tests changes by short hunts: for the failure that a hunt has found, and for a violation in an ordinary run. */

import type { Advised } from '../../analysis/results/advice.js';
import type { HuntResult } from '../../analysis/results/hunt.js';
import { greatest, put } from '../../kernel/collect.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Override } from '../../scenario/settings.js';
import { ifMistake, type ScenarioFile } from '../../scenario/source.js';
import { effectOf, isSafety, type ShortHunt } from '../explain/interventions/advise.js';
import { type Bench, createBench } from '../explain/interventions/bench.js';
import type { Editable } from '../explain/interventions/candidate.js';
import { candidatesOf } from '../explain/interventions/candidates.js';
import { type Listener, searchRemedies, type Trials } from '../explain/interventions/remedies.js';
import { type Score, scorerOf } from '../explain/interventions/score.js';
import { hasRealServer } from '../run/determinism/unrepeatable-runs.js';
import type { Runner } from '../run/runs.js';
import { freshSeeds } from '../verdict/until-ci.js';
import { type Cases, createCases, generateScenario } from './generate.js';
import { type Case, caseOf, type Hunter, runSeries, seedsFrom } from './remedies/cases.js';
import { type Baseline, evidenceOf, HUNT_RUNS } from './remedies/evidence.js';
import { safeguardsOf } from './remedies/safeguards.js';
import { variationsOf } from './remedies/variations.js';
import { casesOf, type HuntRequest } from './run.js';

/** The runs of the hunt by which variants are compared. */
const SCREEN_RUNS = 20;
/** After an ordinary run, a hunt with large cases ends early. */
const SHORT_HUNT_EVENTS = 5_000_000;
/** This many failures show how rare they are. */
const FAILURES_COUNTED = 10;
const VARIANTS_MAX = 12;

const withSeeds = (cases: Cases, seeds: readonly string[]): Case[] => seeds.map((seed) => ({ cases, seed }));

const variedCases = (failing: Scenario, hunter: Hunter): Case[] =>
  variationsOf(failing).map((each) => caseOf(each, hunter));

/** A change can alter the faults that a seed generates, so those of the original case are kept. */
const withFaultsOf = ({ faults, network, duration }: Scenario, changed: Scenario): Scenario => ({
  ...changed,
  faults,
  network,
  duration,
});

/** The tests that the remedy for a failure in an ordinary run must survive. Their hunts vary no values. */
export const shortHuntOf =
  (design: Editable, runner: Runner): ShortHunt =>
  (bench, { scenario, failed }, seed) => {
    const loaded = bench.load([])!;
    const hunter = { file: design.source.file, loaded, runner, eventsMax: SHORT_HUNT_EVENTS, runs: 0 };
    const expect = scenario.expect.filter(isSafety);
    const designWith = (changes: readonly Override[]) => ({ ...bench.load(changes)!.scenario, seed, expect });
    // The failure occurred with the ordinary defaults, so its variations treat them as stated.
    const failingWith = (changes: readonly Override[]) => ({ ...designWith(changes), unstated: [] });
    // The file's faults are tested by the variations. Together with random ones, they could exceed what the models tolerate.
    const calmWith = (changes: readonly Override[]) => [{ ...designWith(changes), faults: [] }];
    const randomWith = (changes: readonly Override[], count: number) => {
      const { hunting, models } = bench.load(changes)!;
      const cases = createCases(calmWith(changes), { ...hunting, vary: [], progress: undefined }, models);
      return withSeeds(cases, seedsFrom('confirm', count));
    };
    const others = expect.filter((each) => !failed.includes(scenario.expect.indexOf(each)));
    const isOwn = (signature: string) => !others.some(({ text }) => text === signature);
    const measure = async () => {
      const variations = await runSeries(hunter, variedCases(failingWith([]), hunter), Infinity, isOwn);
      const random = await runSeries(hunter, randomWith([], HUNT_RUNS.min), FAILURES_COUNTED, isOwn);
      const seen = [...variations.outcomes, ...random.outcomes].flatMap(({ failures }) => failures);
      // A change is not to blame for another expectation that random faults break without it too.
      const counts = (text: string) => isOwn(text) || !seen.some(({ signature }) => signature === text);
      return { variations, runsPerFailure: random.runs / random.failed.length, counts };
    };
    let measured: ReturnType<typeof measure> | undefined;
    const counterexamples: Case[] = [];
    const costsOf = safeguardsOf(hunter, bench, failingWith([]));
    return {
      costsOf: (changes) => costsOf(failingWith(changes)),
      async test(changes) {
        measured ??= measure();
        const { counts, ...baseline } = await measured;
        const variations = variedCases(failingWith(changes), hunter);
        const random = (count: number) => randomWith(changes, count);
        const found = await evidenceOf(hunter, baseline, { changes, variations, random, counts });
        if (found.counterexample) counterexamples.push(found.counterexample);
        return found;
      },
      async mayPass(changes) {
        const again = counterexamples.map(({ cases, seed: own }) => {
          const generated = (variants: Cases['variants']) =>
            generateScenario({ ...cases, variants }, loaded.models, own);
          return caseOf(withFaultsOf(generated(cases.variants), generated(calmWith(changes))), hunter);
        });
        return (await runSeries(hunter, again, 1, (await measured)?.counts)).failed.length === 0;
      },
      runs: () => hunter.runs,
    };
  };

/** Searches for the changes with which a failed hunt passes. Returns `undefined` if it is interrupted at once. */
export async function adviseHunt(
  source: ScenarioFile,
  request: HuntRequest,
  result: Pick<HuntResult, 'failures' | 'seeds'>,
  runner: Runner,
  listener?: Listener,
): Promise<Advised | undefined> {
  const design = { source, settings: request.settings };
  const inTime = runner.within(request.for ?? Infinity);
  const bench = createBench(design, 'searching for a remedy', runner);
  const loaded = bench.load([])!;
  const clues = { scenario: loaded.scenario, failed: [], isOfSafety: true };
  // A failure that occurs without a group is not that group's fault. A change there could only make the failure rarer.
  const innocent = result.failures.flatMap(({ minimal }) => minimal?.removed ?? []);
  const guarantees = candidatesOf(design).filter(
    ({ against, factor: { group } }) => against.includes('safety') && !innocent.includes(group ?? ''),
  );
  // Each variant costs minutes with a real server, unless shrinking has ruled out most of them.
  const isTooCostly =
    hasRealServer(clues.scenario, loaded.models) && result.failures.some(({ minimal }) => !minimal?.finished);
  if (guarantees.length === 0 || isTooCostly)
    return { advice: [], diagnosis: { causes: [], tried: [], runs: 0, complete: true } };
  const ordinary = [clues.scenario.seed];
  const [before] = await bench.observe([[]], ordinary);
  if (before === undefined) return undefined;
  const hunter = { file: source.file, loaded, runner, eventsMax: Infinity, runs: 0 };
  let variants = 0;
  // The trial runs of a variant take as long as dozens of its cases.
  const probed = new Map<string, Promise<Cases>>();
  const casesWith = (changes: readonly Override[]) => {
    const settings = [...request.settings, ...changes];
    const key = JSON.stringify(changes);
    return (
      probed.get(key) ?? put(probed, key, casesOf(source, bench.load(changes)!, { ...request, settings }))
    );
  };
  const known = [
    ...new Set([
      ...result.failures.map(({ seeds }) => seeds[0]!),
      ...seedsFrom(result.seeds.first, SCREEN_RUNS),
    ]),
  ];
  const test = testOf(hunter, bench, await casesWith([]), result);
  const trials: Trials = {
    isOfProperty: true,
    base: scoreOf(false, before),
    accepts: (changes) => bench.load(changes) !== undefined,
    async score(all) {
      const scores = [];
      for (const changes of all) {
        const cases = await casesWith(changes).catch(ifMistake(undefined));
        const hunted = cases && (await runSeries(hunter, withSeeds(cases, known), 1));
        variants += 1;
        scores.push(
          scoreOf(
            !runner.stopped && hunted?.failed.length === 0 && 2 * hunted.checked >= hunted.runs,
            before,
          ),
        );
      }
      return scores;
    },
    async confirm(changes) {
      const cases = await casesWith(changes).catch(ifMistake(undefined));
      const found = cases && (await test(changes, cases));
      variants += 1;
      const [after] = await bench.observe([changes], ordinary);
      if (found === undefined || after === undefined || runner.stopped) return undefined;
      const effect = { ...effectOf(before, after, clues), ...found.effect };
      if (found.shortfall === 'hunt')
        return { effect: { ...effect, verdict: 'fail' }, shortfall: 'unconfirmed' };
      if (scorerOf(before, [], true)(after).isHarmful) return { effect, shortfall: 'harms' };
      return {
        effect: { ...effect, verdict: found.shortfall ? 'inconclusive' : 'pass' },
        shortfall: found.shortfall,
      };
    },
    effectOf: async () => ({ verdict: 'inconclusive', seeds: known }),
    runs: () => hunter.runs + bench.counts.runs,
    spent: () => variants / VARIANTS_MAX,
    isStopped: () => runner.stopped || !inTime(),
  };
  return searchRemedies(guarantees, clues, trials, listener);
}

const scoreOf = (isMet: boolean, observation: Score['observation']): Score => ({
  isMet,
  tightness: isMet ? 0 : Infinity,
  distance: Number(!isMet),
  isHarmful: false,
  observation,
});

/** Tests changes against the rarest failure of a hunt with these cases. */
function testOf(
  hunter: Hunter,
  bench: Bench,
  original: Cases,
  { failures, seeds }: Pick<HuntResult, 'failures' | 'seeds'>,
) {
  const rarest = greatest(failures, (each) => -each.seeds.length)!.seeds;
  const generated = (cases: Cases) => generateScenario(cases, hunter.loaded.models, rarest[0]!);
  const failing = generated(original);
  const { probeResults } = original;
  const costsOf = safeguardsOf(hunter, bench, failing);
  let baseline: Baseline | undefined;
  return async (changes: readonly Override[], cases: Cases) => {
    baseline ??= {
      runsPerFailure: seeds.done / rarest.length,
      variations: await runSeries(hunter, variedCases(failing, hunter), Infinity),
    };
    const changed = withFaultsOf(failing, generated(probeResults ? { ...cases, probeResults } : cases));
    let fresh: readonly string[] = [];
    const { effect, shortfall } = await evidenceOf(hunter, baseline, {
      changes,
      variations: variedCases(changed, hunter),
      random(count) {
        fresh = freshSeeds(count);
        return withSeeds(cases, fresh);
      },
    });
    return { shortfall, effect: { ...effect, seeds: fresh, ...(await costsOf(changed)) } };
  };
}
