/** Runs a hunt: one case for each seed. */

import { formatCount } from '../../analysis/format.js';
import type { HuntResult } from '../../analysis/results/hunt.js';
import { isOfSearch } from '../../analysis/results/search-seed.js';
import { quoted, withShortArguments } from '../../kernel/text.js';
import { UsageError } from '../../kernel/thrown.js';
import { withHuntDefaults } from '../../scenario/defaults/apply.js';
import type { Hunting, Scenario } from '../../scenario/scenario.js';
import type { Override } from '../../scenario/settings.js';
import type { LoadedScenario, Models, ScenarioFile } from '../../scenario/source.js';
import type { Point, RunOptions } from '../run/job.js';
import { type Job, type Runner, runAll } from '../run/runs.js';
import { flagsText, settingText, shardOf } from '../run/seeds.js';
import { hasPrograms } from '../run/simulate/programs.js';
import { runCase } from './case.js';
import { defaultSeedsOf } from './default-seeds.js';
import { EXHAUSTIVE_WORK, searchExhaustively } from './exhaustive/exhaustive.js';
import { readableOf } from './generate/values.js';
import { type Cases, createCases, generateScenario, hasSmallerCases } from './generate.js';
import { distinctTimes } from './own-times.js';
import { type Checkpoint, createHunt, type Found, type Hunt, type Surroundings } from './tracker.js';
import { partsToExercise } from './unexercised-parts.js';

export interface HuntRequest extends Partial<Pick<Hunting, 'faults' | 'progress'>> {
  readonly seed?: string;
  readonly seeds?: number;
  /** Time limit in milliseconds. */
  readonly for?: number;
  /** Continue after the first failure. */
  readonly all?: boolean;
  /** Run the scenario as it is, without random changes. */
  readonly asIs?: boolean;
  /** Every condition that a model declares must be reached. */
  readonly require?: boolean;
  /** Run no seeds, and give the whole budget to the exhaustive search. */
  readonly exhaustive?: boolean;
  readonly shard?: Shard;
  readonly settings: readonly Override[];
  readonly resume?: boolean;
}

/** Everything besides the build that determines the outcomes of a hunt and their order. */
export interface HuntInputs {
  readonly sources: ReturnType<ScenarioFile['sources']>;
  /** The command of the hunt, without its limits on runs and time. */
  readonly command: string;
}

export interface Checkpoints {
  /** The checkpoint to resume from. */
  readonly kept: Checkpoint | undefined;
  /** Sentences that say why there is none, and what the checkpoints that cannot be used had found. */
  readonly notes: readonly string[];
  /** Failures in the checkpoints of other versions. They become part of the result if the hunt finds none itself. */
  readonly unresolved: HuntResult['regressions'];
  /** Called after each seed and at the end of the hunt. It saves a checkpoint periodically. */
  save(hunt: Hunt, isLast: boolean): void;
}

export interface Shard {
  /** Number of the shard, from 1. */
  readonly index: number;
  readonly of: number;
}

export interface Hunted {
  readonly file: string;
  readonly models: Models;
  readonly cases: Cases;
  readonly options: RunOptions;
  /** The seeds to run, whose outcomes `search` takes in this order. */
  readonly seeds: ReturnType<typeof shardOf>;
  readonly search: Hunt;
  /** The command that repeats the hunt. */
  readonly rerun: string;
  /** Everything besides the file that determines the outcome of a seed. */
  readonly parts: readonly unknown[];
  /** `source` is a digest of the file and the parts. */
  result(around: Pick<Surroundings, 'minimals' | 'source' | 'regressions' | 'interrupted'>): HuntResult;
}

/** If only a time limit is given, the hunt runs as many seeds as fit. */
const SEEDS_MAX = 1_000_000_000;
/**
 * With programs, these seeds run before any thread is started. A thread has to bundle the code and start its own servers,
 * which takes about as long, and this thread has done so for the trial runs.
 */
const EARLY_SEEDS = 10;

/** Plans a hunt, for the command and for the test library. It runs no seed yet. */
export function startHunt(
  file: string,
  { scenario, models }: Pick<LoadedScenario, 'scenario' | 'models'>,
  cases: Cases,
  request: HuntRequest,
  { version, options }: Pick<Runner, 'version' | 'options'>,
): Hunted {
  const { shard } = request;
  const required = request.require ? 'all' : cases.hunting.sometimes;
  const all = runsAll(request);
  const search = createHunt(scenario, {
    all,
    required,
    ownTimes: distinctTimes(scenario, models),
    toExercise: partsToExercise(cases, models),
    ownChecks: [
      ...cases.hunting.sometimes,
      ...(cases.hunting.progress === undefined ? [] : ['hunt.progress']),
    ],
  });
  const first = request.seed ?? scenario.seed;
  const count = request.exhaustive
    ? 0
    : (request.seeds ?? (request.for === undefined ? defaultSeedsOf(cases, models) : SEEDS_MAX));
  const commandFor = (part?: Shard) => rerunOf(file, first, count, { ...request, all }, part, options);
  const rerun = commandFor(shard);
  return {
    file,
    models,
    cases,
    options,
    seeds: shardOf(first, count, shard?.index, shard?.of),
    search,
    rerun,
    // Omit `ownFaults`: fault definitions are code, and are already identified by the version and the sources.
    parts: [request.settings, { ...cases.hunting, ownFaults: [] }, required, options.shuffleTies ?? false],
    result: (around) =>
      search.result({
        ...around,
        version,
        file,
        rerun,
        files: {},
        first,
        ...(hasSmallerCases(cases) && { fileOperations: cases.probeResults!.operations }),
        shard: shard ? { ...shard, rerunAll: commandFor() } : null,
        requested: count === SEEDS_MAX ? null : count,
        ...(request.for !== undefined && { timeLimit_s: request.for / 1000 }),
      }),
  };
}

/**
 * The budget of the exhaustive search, or 0 if there is none. A hunt whose length the user has chosen has one only if the file
 * states its bounds. Of several shards, the first makes it.
 */
function searchWorkOf(
  { exhaustive, seeds, for: limit, asIs, shard }: HuntRequest,
  { hunting }: Cases,
): number {
  if (exhaustive && limit !== undefined) return Infinity;
  if (asIs || (shard?.index ?? 1) > 1) return 0;
  if (hunting.exhaustive) return EXHAUSTIVE_WORK.stated;
  if (exhaustive) return EXHAUSTIVE_WORK.alone;
  return (seeds ?? limit) === undefined ? EXHAUSTIVE_WORK.beside : 0;
}

/** Makes the exhaustive search of a hunt whose seeds have run. It yields after each turn, and ends early if it gets true. */
export function* exhaust(
  hunted: Hunted,
  scenario: Scenario,
  request: HuntRequest,
): Generator<number, Hunted, boolean> {
  const { cases, models, search } = hunted;
  const work = searchWorkOf(request, cases);
  if (work === 0 || (search.found.length > 0 && !runsAll(request))) return hunted;
  const searched = yield* searchExhaustively(withHuntDefaults(scenario), models, cases.hunting, { work });
  search.takeSearch(searched);
  return { ...hunted, cases: { ...cases, ...(searched.failure && { searched: searched.failure.scenario }) } };
}

/** Shards always run all their seeds. */
const runsAll = ({ all, shard }: HuntRequest): boolean => all === true || shard !== undefined;

/**
 * Runs a hunt with a runner, from its checkpoint if there is one.
 *
 * @param loaded the scenario file with settings applied
 * @param hasRecurred whether a past failure has failed again
 */
export async function runHunt(
  source: ScenarioFile,
  loaded: LoadedScenario,
  request: HuntRequest,
  hasRecurred: boolean,
  runner: Runner,
  checkpointsOf: (inputs: HuntInputs) => Checkpoints,
): Promise<Hunted> {
  const { file } = source;
  const { scenario, models } = loaded;
  const hunted = startHunt(file, loaded, await casesOf(source, loaded, request), request, runner);
  const { cases, search, seeds } = hunted;
  const all = runsAll(request);
  const { for: _, ...unlimited } = { ...request, all };
  const command = rerunOf(
    file,
    request.seed ?? scenario.seed,
    undefined,
    unlimited,
    request.shard,
    runner.options,
  );
  const { kept, notes, unresolved, save } = checkpointsOf({ sources: source.sources(), command });
  for (const note of notes) runner.report(`${file}: ${note}`);
  if (kept)
    search.restore(kept, (seed) => runCase(generateScenario(cases, models, seed), models, runner.options));
  const before = `${file}: ${formatCount(search.done, 'seed')} already completed`;
  if (search.done > seeds.length)
    throw new UsageError(`${before}; request more with --runs, or run the hunt without --resume`);
  if (kept) runner.report(before);
  const point: Point = { ...loaded, name: file, cases };
  const hasFailed = () => search.found.length > 0 || hasRecurred;
  const outcomes = outcomesOf(point, seeds, search.done, { ...request, all }, runner);
  for await (const { outcome } of all || !hasFailed() ? outcomes : []) {
    const isEnough = search.take(outcome);
    const last = search.found.at(-1);
    if (isEnough) break;
    if (hasPrograms(scenario) && last?.outcome === outcome) announce(file, last, request, runner);
    save(search, false);
  }
  save(search, true);
  const isOver = runner.stopped || (hasRecurred && !all);
  const searched = isOver
    ? hunted
    : await exhaustWith(runner, exhaust(hunted, scenario, request), file, request);
  // A hunt that stops at its first failure is complete.
  const interrupted = runner.stopped && (all || search.found.length === 0);
  return {
    ...searched,
    result: ({ regressions, ...around }) =>
      hunted.result({
        ...around,
        regressions: hasFailed() ? regressions : [...regressions, ...unresolved],
        ...(interrupted && { interrupted: true }),
      }),
  };
}

/** Shows the progress of the search, and lets signals through. It has a time limit of its own, as long as that of the seeds. */
async function exhaustWith(
  runner: Runner,
  steps: ReturnType<typeof exhaust>,
  file: string,
  { for: limitMs = Infinity }: HuntRequest,
): Promise<Hunted> {
  const progress = runner.progress({ label: `${file}: exhaustive search`, runs: undefined });
  const inTime = runner.within(limitMs);
  for (let step = steps.next(false); ; step = steps.next(runner.stopped || !inTime())) {
    if (step.done) {
      progress.end();
      return step.value;
    }
    progress.update(0, `${formatCount(step.value, 'state')}, `);
    await runner.pause?.();
  }
}

/** Runs the seeds from the index `from` on. */
async function* outcomesOf(
  point: Point,
  seeds: ReturnType<typeof shardOf>,
  from: number,
  request: HuntRequest,
  runner: Runner,
) {
  function* jobs(begin: number, end: number): Generator<Job, void, void> {
    for (let i = begin; i < end; i++) yield { point, seed: seeds.at(i)! };
  }
  const limitMs = request.for;
  const runs = limitMs !== undefined && request.seeds === undefined ? undefined : seeds.length - from;
  const work = { label: point.name, runs, atMost: !request.all, limitMs };
  const isSlow = hasPrograms(point.scenario) && limitMs === undefined;
  const early = isSlow && !request.all ? Math.min(EARLY_SEEDS, seeds.length - from) : 0;
  if (early > 0) yield* runAll('case', { ...work, jobs: jobs(from, from + early), isPart: true }, runner);
  const rest = { ...work, runs: runs && runs - early, jobs: jobs(from + early, seeds.length) };
  yield* runAll('case', { ...rest, announcesTime: isSlow }, runner);
}

/** A hunt of programs that goes on after a failure takes long enough for the user or a CI server to end it before its result. */
function announce(file: string, found: Found, request: HuntRequest, runner: Runner): void {
  const { seed } = found.outcome;
  runner.report(
    `${file}: seed ${seed} fails ${withShortArguments(found.signature)}. To repeat it: ${caseCommand(file, seed, request, runner.options)}`,
  );
}

/** The command that repeats the case of one seed of a hunt. */
export function caseCommand(file: string, seed: string, request: HuntRequest, options: RunOptions): string {
  const { for: _, all: __, require: ___, ...ofCases } = request;
  if (isOfSearch(seed))
    return `${rerunOf(file, seed, 0, { ...ofCases, exhaustive: true }, undefined, options)} --no-shrink`;
  return `${rerunOf(file, seed, 1, ofCases, undefined, options)} --no-shrink`;
}

/** The input for generating scenarios: the file's `hunt` mapping, overridden by the command's options. */
export async function casesOf(
  source: ScenarioFile,
  { scenario, hunting, models }: LoadedScenario,
  { faults, progress, asIs, settings }: HuntRequest,
): Promise<Cases> {
  const configured: Hunting = {
    ...hunting,
    ...(faults && { faults }),
    ...(progress !== undefined && { progress }),
  };
  if (asIs) {
    const nothing = { faults: { min: 0, max: 0 }, network: false, workload: false, vary: [] };
    return { variants: [scenario], hunting: { ...configured, ...nothing } };
  }
  const vary = stillVaried(configured.vary, settings);
  const variants: Scenario[] = [];
  for (const each of variations(vary, settings)) variants.push((await source.load(each)).scenario);
  return createCases(
    variants,
    { ...configured, vary },
    models,
    readableOf(source, vary, settings, scenario.families),
  );
}

/** Removes from `vary` the values that a setting overrides. */
export const stillVaried = (vary: Hunting['vary'], settings: readonly Override[]): Hunting['vary'] =>
  vary.filter(({ path }) => !settings.some((setting) => setting.path === path));

/** The settings for every combination of varied values, appended to the common ones. */
export const variations = (
  vary: Hunting['vary'],
  settings: readonly Override[],
): readonly (readonly Override[])[] =>
  vary.reduce<readonly (readonly Override[])[]>(
    (all, { path, values }) => all.flatMap((before) => values.map((value) => [...before, { path, value }])),
    [settings],
  );

function rerunOf(
  file: string,
  first: string,
  count: number | undefined,
  { seeds, for: time, faults, progress, asIs, all, require, exhaustive, settings }: HuntRequest,
  shard: Shard | undefined,
  { shuffleTies = false }: RunOptions,
): string {
  const parts = [
    `foretell hunt ${quoted(file)} ${exhaustive ? '--exhaustive' : `--seed ${quoted(first)}`}`,
    count && (time === undefined || seeds !== undefined) && `--runs ${count}`,
    time !== undefined && `--for ${time / 1000}s`,
    asIs && '--as-is',
    faults && `--faults ${faults.min}..${faults.max}`,
    progress !== undefined && `--progress ${progress / 1e9}s`,
    all && '--all',
    require && '--require',
    shard && `--shard ${shard.index}/${shard.of}`,
  ];
  const flags = flagsText({ settings: settings.map(settingText), shuffleTies });
  return `${parts.filter((part) => part).join(' ')}${flags}`;
}
