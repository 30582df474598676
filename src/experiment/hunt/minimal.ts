/**
 * Turns a failing seed into a scenario file: generates the case again, shrinks it, and prints it.
 *
 * The file expects only what failed, and begins with a comment about its origin.
 */

import { formatCount } from '../../analysis/format.js';
import type { CaseSize, Minimal } from '../../analysis/results/hunt.js';
import { isOfSearch } from '../../analysis/results/search-seed.js';
import { cached } from '../../kernel/cached.js';
import { sumOf } from '../../kernel/collect.js';
import { combineDigests } from '../../kernel/digest.js';
import { withShortArguments } from '../../kernel/text.js';
import { firstKeys } from '../../language/keys/index.js';
import { DIGEST_LINE } from '../../scenario/recorded.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { ScenarioFile } from '../../scenario/source.js';
import { unrepeatable } from '../run/determinism/unrepeatable-runs.js';
import type { Models } from '../run/simulate.js';
import { type CaseOptions, type CaseOutcome, runCase } from './case.js';
import { designChanges, statedDesign } from './changed-settings.js';
import { controlsOf } from './controls.js';
import { simplerDesign } from './design.js';
import { explicit } from './explicit.js';
import { type Cases, generateScenario } from './generate.js';
import { smallerNearby } from './nearby-shrinking.js';
import { printElsewhere } from './print-elsewhere.js';
import { keyOf, noLargerThan, type ShrinkOptions, type Shrunk } from './shrink.js';
import { inTwoStages } from './stages.js';
import type { Found } from './tracker.js';

export interface Minimised {
  readonly scenario: Scenario;
  readonly minimal: Omit<Minimal, 'replay' | 'files' | 'network' | 'chain'>;
}

type MinimiseOptions = CaseOptions & Pick<ShrinkOptions, 'goOn'>;

const NS_PER_S = 1e9;

/** Shrinks the case of a failure's first seed. */
export function minimise(
  cases: Cases,
  models: Models,
  { signature, seeds, outcome }: Pick<Found, 'signature' | 'seeds'> & Partial<Pick<Found, 'outcome'>>,
  { goOn, ...options }: MinimiseOptions = {},
): Minimised {
  const seed = seeds[0]!;
  const drawn = generateScenario(cases, models, seed);
  const before = outcome ?? runCase(drawn, models, options);
  const failureIn = ({ failures }: CaseOutcome) => failures.find((each) => each.signature === signature);
  const stated = drawn.expect.find(({ text }) => text === signature);
  const expect = stated ? [stated] : (failureIn(before)?.expect ?? drawn.expect);
  const failing = withoutWarmUp({ ...drawn, expect, runs: 1, report: [] }, models, signature, options);
  const isSame = controlsOf(failing, models, signature);
  const fails = (candidate: Scenario) => {
    const failure = failureIn(runCase(candidate, models, options));
    return failure !== undefined && isSame(candidate) ? failure : false;
  };
  const common = { ...options, goOn, isSame };
  const isUnchanged = (each: Scenario) => keyOf(each) === keyOf({ ...drawn, runs: 1, report: [] });
  const outcomeOf = cached((each: Scenario) => (isUnchanged(each) ? before : runCase(each, models, options)));
  const smaller = (): Shrunk => {
    const toExplicit = (each: Shrunk) => explicit(each, models, signature, common);
    const [random, second] = inTwoStages(failing, fails, toExplicit, {
      models,
      failedAt: failureIn(before)?.at,
      goOn,
    });
    const last = simplerDesign(
      smallerNearby(second, models, signature, common),
      failing,
      models,
      signature,
      common,
    );
    return noLargerThan(
      failing,
      random,
      last,
      (each) => (each === failing ? before : outcomeOf(each)).operations,
    );
  };
  const shrunk = goOn === undefined || goOn(0) ? smaller() : { scenario: failing, tried: 0, finished: false };
  const after = outcomeOf(shrunk.scenario);
  const failure = failureIn(after);
  if (failure === undefined) throw unrepeatable(shrunk.scenario, models, seed);
  const clients = shrunk.scenario.clients.map((group) =>
    group.history && !group.schedule
      ? { ...group, keys: firstKeys(group.keys, after.operations + 1) }
      : group,
  );
  return {
    scenario: { ...shrunk.scenario, clients },
    minimal: {
      seed,
      digest: combineDigests([after.digest]),
      explanation: failure.explanation,
      context: failure.context,
      before: sizeOf(drawn, before),
      after: sizeOf(shrunk.scenario, after),
      tried: shrunk.tried,
      finished: shrunk.finished,
      faults: failure.faults ?? shrunk.scenario.faults.map(({ text }) => text),
      ...designChanges(statedDesign(cases, models, seed), shrunk.scenario, models),
    },
  };
}

/** The size of a case, to compare before and after shrinking. */
export function sizeOf(
  { faults, clients, nodes, duration }: Scenario,
  { operations }: CaseOutcome,
): CaseSize {
  return {
    faults: faults.length,
    operations,
    clients: sumOf(clients, ({ count }) => count),
    nodes: sumOf(nodes, ({ count }) => count),
    duration_s: duration / NS_PER_S,
  };
}

export interface Provenance {
  /** The command that found the failure. */
  readonly foundBy: string;
  readonly version: string;
  readonly signature: string;
  /** Makes the path of a user-defined model relative to the new file. By default, paths are left unchanged. */
  readonly modelPath?: (path: string) => string;
}

/** What the comment of a replay file says about the run that failed. */
export interface Recording {
  readonly digest: string | undefined;
  /** The version that wrote the file, unless it is the running one. */
  readonly otherVersion: string | undefined;
}

export function recordingOf(source: ScenarioFile, running: string): Recording {
  const [, text] = source.sources()[0]!;
  const [, digest, version] = DIGEST_LINE.exec(text) ?? [];
  return { digest, otherVersion: version === running ? undefined : version };
}

export const digestLine = (digest: string, version: string): string =>
  `digest ${digest} with foretell ${version}`;

/** The text of the scenario file, with a comment about the failure. */
export function minimalText(
  { scenario, minimal }: Minimised,
  models: Models,
  { foundBy, version, signature, modelPath = (path) => path }: Provenance,
): string {
  const programs = [
    ...scenario.nodes.flatMap(({ model, env }) => (env ? model : [])),
    ...scenario.clients.flatMap(({ driver }) => driver ?? []),
  ];
  const { before, after } = minimal;
  const head = [
    `${signature} fails. Found by`,
    `  ${foundBy}`,
    `${isOfSearch(minimal.seed) ? 'in its exhaustive search' : `with seed ${minimal.seed}`}; shrunk from ${sizeText(before)} to ${sizeText(after)}.`,
    ...designTexts(minimal).flatMap(wrapped),
    '',
    ...wrapped(minimal.explanation),
    '',
    ...(minimal.context === '' ? [] : [...wrapped(minimal.context), '']),
    digestLine(minimal.digest, version),
    ...[...new Set(programs)].map((path) => `${modelPath(path)}: ${models.get(path)!.program!.build}`),
  ];
  const brief = withShortArguments(signature);
  const name = `${brief} in ${scenario.name}`;
  const text = printElsewhere({ ...scenario, name, question: `Does ${brief} hold?` }, models, modelPath);
  const comment = head.flatMap((line) => line.split('\n')).map((line) => `# ${line}`.trimEnd());
  return `${comment.join('\n')}\n${text}`;
}

const sizeText = ({ faults, operations }: CaseSize): string =>
  `${formatCount(faults, 'fault')} and ${formatCount(operations, 'operation')}`;

/** States every change of the design. The list is empty if there is none. */
const designTexts = ({ settings, removed }: Pick<Minimal, 'settings' | 'removed'>): string[] => [
  ...(removed ? [`Shrinking removed ${removed.join(', ')}.`] : []),
  ...(settings ? [`This scenario changes ${settings.join(', ')}.`] : []),
];

const LINE_WIDTH = 100;

function wrapped(text: string): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(/\s+/)) {
    const last = lines.at(-1);
    if (last === undefined || last.length + word.length >= LINE_WIDTH) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return lines;
}

/** Removes the warm-up, unless the failure depends on it. A warm-up can change the initial state of the nodes. */
export function withoutWarmUp(
  scenario: Scenario,
  models: Models,
  signature: string,
  options?: Parameters<typeof runCase>[2],
): Scenario {
  if (scenario.warmUp === 0 && scenario.warmUpBy.kind === 'time') return scenario;
  const plain: Scenario = { ...scenario, warmUp: 0, warmUpBy: { kind: 'time' } };
  return runCase(plain, models, options).failures.some((each) => each.signature === signature)
    ? plain
    : scenario;
}
