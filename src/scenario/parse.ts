/**
 * Parses YAML text into a validated {@link Scenario} with defaults applied, or returns a list of all problems.
 *
 * The parser never throws, and every problem has a position. It does no I/O itself: the caller supplies data files
 * through `readFile` and models through `models`.
 */

import { childOf, type Node } from '../language/document.js';
import type { ReadFile } from '../language/outside.js';
import { NOTHING_OUTSIDE } from '../language/outside.js';
import type { Problem } from '../language/problem.js';
import { readSettings } from '../language/read-settings.js';
import { createParseContext, itemsOf, join, type PathProblem, plain, received } from '../language/section.js';
import { didYouMean, someOf } from '../language/suggest.js';
import type { AnyModel } from '../model/model.js';
import { OperationKinds } from '../model/operations.js';
import { faultsWith } from '../sim/faults/index.js';
import { readFaults } from '../sim/faults/read.js';
import type { ClientGroup } from '../sim/workload/client-group.js';
import { changesIn, type Ignored } from './changes.js';
import type { ScenarioContext } from './context.js';
import { withCorrections } from './corrections/index.js';
import { withTimeoutsOf } from './defaults/apply.js';
import { writerOf } from './defaults/former.js';
import { withOrdinaryDefaults } from './defaults/ordinary.js';
import type { WarmUp } from './expression/warm-up.js';
import { keywordsOf } from './family.js';
import { readKeyClasses } from './key-classes.js';
import { TOP } from './keys/top.js';
import { withRoles } from './node-group.js';
import { declaredModel, declaredPath, withDeclaredNames } from './other-names.js';
import { readRegions } from './places/regions.js';
import { expandStacks, withHintsAboutCopies } from './places/stacks.js';
import { located } from './positions.js';
import { readClients } from './read/clients.js';
import { reportUnconnected } from './read/connections.js';
import { checkDeclaredOperations, readDeclaredOperations } from './read/declared-operations.js';
import { readExpectations } from './read/expectations.js';
import { readHunt } from './read/hunt.js';
import { withImpliedFault } from './read/implied-fault.js';
import { reportIneffective } from './read/ineffective.js';
import { checkEmptyKeyClasses, checkKeyClassNames } from './read/key-classes.js';
import { checkLeaders } from './read/leader.js';
import { readNetwork } from './read/network.js';
import { reportContradictions } from './read/never.js';
import { readNodes, type Sketch, sketchGroups } from './read/nodes.js';
import { readTrafficPrices } from './read/price.js';
import { checkRecurring, hasRates, recurringOf } from './read/recurring.js';
import { type Check, readSweep, type SweptPath } from './read/sweep.js';
import { withTiming } from './read/timing.js';
import { readUnknown } from './read/unknown.js';
import { reportUnsent, usedOperations } from './read/unsent.js';
import { asRecorded, DIGEST_LINE, needsFormerNetwork } from './recorded.js';
import type { Family, Hunting, Scenario } from './scenario.js';
import {
  afterSettings,
  applySettings,
  groupPathHints,
  type Override,
  put,
  settingText,
  textIn,
} from './settings.js';
import { type Composed, compose, endOf } from './sharing/compose.js';
import { withVariables } from './sharing/variables.js';
import { dailyIn, onOneClock, varies } from './time-of-day.js';
import { DURATION_MAX } from './timing.js';

export interface ParseOptions {
  /** Name of the file for messages, and the default name of the scenario. */
  readonly file: string;
  /** Models by the name in `model:`, including `./file.js`. */
  readonly models: ReadonlyMap<string, AnyModel>;
  /** Returns the text of a data file or an included file, by its path relative to the scenario file. By default, there are no such files. */
  readonly readFile?: ReadFile | undefined;
  /** The built-in families, and those that the scenario lists under `plugins`. */
  readonly families: readonly Family[];
  /** The chart names that are valid under `report:`. If omitted, any name is valid. */
  readonly charts?: readonly string[];
  /** Settings to apply to the document before it is read. If there are any, the file's own `sweep` is ignored. */
  readonly settings?: readonly Override[];
  /**
   * Paths that the caller has changed in the text. It is not an error if these changes leave another setting without
   * effect.
   */
  readonly varied?: readonly string[] | undefined;
  /**
   * Whether a hunt has written the text. Shrinking may have left settings without effect, and the text lists all faults
   * of its run. By default, a recorded digest in the text decides.
   */
  readonly isShrunk?: boolean;
}

export type ParseResult =
  | {
      readonly ok: true;
      readonly scenario: Scenario;
      /** The file's `sweep`: values by path, in the notation of settings. */
      readonly sweep: readonly SweptPath[];
      /** The file's `hunt`, with defaults. */
      readonly hunt: Hunting;
      /** The settings that were accepted although they have no effect. */
      readonly ignored: readonly Ignored[];
      /** The facts that the file must state before its results mean anything. A hunt does not need them. */
      readonly missing: readonly Problem[];
    }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/** The costly part of parsing, which does not depend on settings. A sweep runs it once for all points. */
export function prepare(
  text: string,
  {
    file,
    readFile = NOTHING_OUTSIDE.readFile,
    families,
  }: Pick<ParseOptions, 'file' | 'readFile' | 'families'>,
  document: Composed = compose(text, { file, readFile }),
) {
  const outside = { readFile, keywords: keywordsOf(families) };
  return { document, outside, questions: new Map<string, ParseResult>() };
}

/** Parses a scenario. Problems in the file are sorted by position, and problems in settings follow them. */
export function parseScenario(
  text: string,
  options: ParseOptions,
  { document, outside } = prepare(text, options),
): ParseResult {
  const { settings = [] } = options;
  const { parts } = document;
  if (!document.ok) return { ok: false, problems: located(parts, [], document.problems) };
  const isShrunk = options.isShrunk ?? DIGEST_LINE.test(text);
  const written = isShrunk
    ? asRecorded(document.root, text)
    : withImpliedFault(document.root, settings, faultsWith(outside.keywords.fault), options);
  const {
    root: changed,
    problems: ofSettings,
    placed,
    replaced,
  } = applySettings(written, settings, endOf(parts));
  const { root, problems } =
    ofSettings.length > 0 ? { root: changed, problems: ofSettings } : withVariables(changed);
  if (problems.length > 0) return { ok: false, problems: located(parts, placed, problems) };
  const current = withDeclaredNames(root, options);
  const found = [...current.problems];
  const ignored: Ignored[] = replaced.map(({ setting, by }) => ({
    path: setting.path,
    warning: `${settingText(setting)} has no effect, because the later ${settingText(by)} replaces it`,
  }));
  const context = {
    ...createParseContext(outside, found),
    ...changesIn([document.root, changed], settings, options.varied ?? [], (path) =>
      declaredPathIn(root, path, options),
    ),
    ignored,
    writer: writerOf(text),
    hasFormerNetwork: needsFormerNetwork(text),
    isRecorded: isShrunk,
  };
  const expanded = expandStacks(context, current.root, options.models);
  const scenario = readScenario(context, expanded, options);
  if (scenario !== undefined && found.length === 0 && !isShrunk)
    reportIneffective(context, expanded, scenario);
  const isValid = scenario !== undefined && found.length === 0;
  // The sweep is checked only in a valid file, because otherwise every value would have the same problems.
  const sweep = isValid && settings.length === 0 ? sweepOf(context, changed, root, options) : [];
  if (isValid && settings.length === 0)
    readUnknown(context, root, settings, (all) => problemsWith(context, root, all, options));
  const hunt = isValid ? huntOf(context, changed, current.root, scenario, options) : undefined;
  if (!isValid || hunt === undefined || found.length > 0) {
    const problemsOf = (other: Node) => readChanged(context, other, options).problems;
    const corrected = withCorrections({ root: current.root, families: options.families, problemsOf }, found);
    return { ok: false, problems: located(parts, placed, withHintsAboutCopies(root, corrected)) };
  }
  const ordinary = withOrdinaryDefaults(scenario, expanded, options.models);
  const missing = located(parts, placed, ordinary.missing);
  return { ok: true, scenario: ordinary.scenario, sweep, hunt, ignored, missing };
}

/**
 * Like {@link parseScenario}, for a variant of an experiment. Its unstated timeouts are those of the question: the file
 * with the settings that the user has stated, and with the expectations.
 */
export function parseVariant(
  text: string,
  options: ParseOptions,
  prepared = prepare(text, options),
): ParseResult {
  const { settings: all = [] } = options;
  const variant = parseScenario(text, options, prepared);
  const settings = all.filter(({ path, isStated }) => isStated || /^expect\b/.test(path));
  if (!variant.ok || settings.length === all.length) return variant;
  const key = JSON.stringify(settings);
  const question = prepared.questions.get(key) ?? parseScenario(text, { ...options, settings }, prepared);
  prepared.questions.set(key, question);
  return question.ok
    ? { ...variant, scenario: withTimeoutsOf(question.scenario, variant.scenario) }
    : variant;
}

const declaredPathIn = (root: Node, path: string, options: ParseOptions): string =>
  declaredPath(path, (group) =>
    options.models.get(declaredModel(textIn(root, `nodes.${group}.model`) ?? '', options)),
  );

/** Reads `sweep`; each value is checked by parsing the file with it. `root` still has its variables, and `filled` their values. */
function sweepOf(
  context: ScenarioContext,
  root: Node,
  filled: Node,
  options: ParseOptions,
): readonly SweptPath[] {
  const check: Check = (path, value, offset) =>
    readWith(context, root, { path, value, offset }, options).problems;
  return readSweep(context, childOf(filled, 'sweep'), check);
}

/**
 * Reads `hunt`. If there are settings, the varied values are not checked, because the settings may replace them.
 */
function huntOf(
  context: ScenarioContext,
  root: Node,
  current: Node,
  scenario: Scenario,
  options: ParseOptions,
): Hunting {
  const { models, settings = [] } = options;
  const variants: Scenario[] = [];
  const check: Check = (path, value, offset) => {
    const read = readWith(context, root, { path, value, offset }, options);
    if (read.scenario !== undefined) variants.push(read.scenario);
    return read.problems;
  };
  const textAt = (path: string) => {
    const filled = afterSettings(root, []);
    return textIn(filled, path) ?? textIn(current, declaredPathIn(filled, path, options));
  };
  const around = { scenario, variants, models, textAt, check: settings.length === 0 ? check : undefined };
  return readHunt(context, childOf(current, 'hunt'), around);
}

interface Replacement {
  readonly path: string;
  readonly value: Node;
  readonly offset: number;
}

/** Parses the file after replacing the value at one path. */
function readWith(
  context: ScenarioContext,
  root: Node,
  { path, value, offset }: Replacement,
  options: ParseOptions,
) {
  const set = put(root, path, value, offset);
  return Array.isArray(set) ? { scenario: undefined, problems: set } : readChanged(context, set, options);
}

/** Parses the file once, with the values at all these paths replaced. */
function problemsWith(
  context: ScenarioContext,
  root: Node,
  all: readonly Replacement[],
  options: ParseOptions,
): readonly PathProblem[] {
  const problems: PathProblem[] = [];
  let changed = root;
  for (const { path, value, offset } of all) {
    const set = put(changed, path, value, offset);
    if (Array.isArray(set)) problems.push(...set);
    else changed = set;
  }
  return [...problems, ...readChanged(context, changed, options).problems];
}

function readChanged(context: ScenarioContext, changed: Node, options: ParseOptions) {
  const { root, problems: ofVariables } = withVariables(changed);
  if (ofVariables.length > 0) return { scenario: undefined, problems: ofVariables };
  const current = withDeclaredNames(root, options);
  const problems = [...current.problems];
  const own = { ...context, ...createParseContext(context, problems), ignored: [] };
  const scenario = readScenario(own, expandStacks(own, current.root, options.models), options);
  return { scenario, problems };
}

/** A time that is simulated has narrower limits than the period of an SLO. */
const WITHOUT_RATES = { ...TOP, duration: { ...TOP.duration, kind: 'duration' } } as const;

function readScenario(outer: ScenarioContext, root: Node, options: ParseOptions): Scenario | undefined {
  const keys = hasRates(root) ? TOP : WITHOUT_RATES;
  const top = readSettings(outer, root, '', keys, root.offset, groupPathHints(root));
  const { values, node } = top;
  if (root.kind !== 'map') return undefined;
  const regions = readRegions(outer, node('regions'));
  const keyClasses = readKeyClasses(outer, node('keyClasses'));
  const operations = readDeclaredOperations(outer, node('operations'));
  const context = { ...outer, regions, keyClasses, operations, isCold: values.start === 'cold' };
  const seed = readSeed(context, node('seed'));
  const { duration, warmUp } = hasRates(root) ? { ...values, duration: undefined } : values;
  const end = duration ?? DURATION_MAX;
  const warmUpNode = node('warmUp');
  if (warmUpNode !== undefined && duration !== undefined && warmUp !== undefined && warmUp.at >= duration)
    context.report(warmUpNode, 'warmUp', {
      expected: 'a warm-up shorter than the duration of the run',
      received: received(warmUpNode),
      hint: undefined,
    });
  const known = { models: options.models, families: options.families, kinds: new OperationKinds(operations) };
  const sketch = sketchGroups({ ...context, duration }, node('nodes'), node('clients'), known, root.offset);
  checkKeyClassNames(context, node('keyClasses'), sketch.groups);
  const nodes = readNodes(
    { ...context, duration },
    sketch,
    readTrafficPrices(context, top.part('network').part('price')),
  );
  const clients = readClients(context, sketch, nodes, end, options.models);
  const network = readNetwork(context, top.part('network'), sketch.groups);
  const { faults, recurring } = readFaults(
    context,
    node('faults'),
    withRoles(sketch.groups, nodes),
    duration,
  );
  if (nodes.length + clients.length === sketch.groups.size) {
    const parts = { nodes, clients, faults, operations };
    reportContradictions(context, sketch, { nodes, faults, network });
    checkLeaders(context, sketch, nodes, options.models);
    reportUnsent(context, root, parts, options.models);
    reportUnconnected(context, root, parts, options.models, sketch.groups);
    checkEmptyKeyClasses(context, node('keyClasses'), clients);
    const used = usedOperations(parts, options.models);
    checkDeclaredOperations(context, node('operations'), operations, sketch.groups, used);
  }
  const measured = duration && warmUp && duration - warmUp.at;
  const expect = readExpectations(context, node('expect'), sketch.groups, nodes, measured);
  const observe = readExpectations(context, node('observe'), sketch.groups, nodes, measured, 'observe');
  const report = readReport(context, node('report'), options.charts);
  const unknown = readUnknown(context, root, options.settings);
  if (warmUp === undefined || network === undefined) return undefined;
  const { continue: isContinued = true, effort = 1, scaleDown = Infinity, start: _, ...plainValues } = values;
  if (values.question === undefined || values.maxEvents === undefined) return undefined;
  const name = values.name ?? nameFrom(options.file);
  const plugins = readPlugins(context, node('plugins'));
  const head = { ...plainValues, name, duration: end, warmUp: warmUp.at, warmUpBy: warmUp.by, seed };
  const parts = {
    operations,
    plugins,
    families: options.families,
    ...unknown,
    ...(regions.length > 0 && { regions }),
    ...(keyClasses.length > 0 && { keyClasses }),
  };
  const read = { ...parts, ...head, nodes, network, clients, faults, expect, observe, report } as Scenario;
  const timed = withTiming(read, root, options.models, {
    isContinued,
    effort,
    scaleDown,
    ...(context.isRecorded && { isRecorded: true }),
    ...(recurring.length > 0 && { recurring: recurringOf(recurring, clients, values.duration) }),
  });
  if (recurring.length > 0) checkRecurring(context, root, timed);
  return {
    ...timed,
    clients: readClock(context, sketch, timed.clients, { duration: timed.duration, warmUp, warmUpNode }),
  };
}

/** Reads the paths of the plugin modules. Errors inside a module are reported when it is loaded. */
function readPlugins(context: ScenarioContext, node: Node | undefined): readonly string[] {
  return itemsOf(context, node, 'plugins', '[ ./my-family.js ]').flatMap((item, index) => {
    const path = plain(item);
    if (typeof path === 'string' && /^\.\.?\//.test(path)) return [path];
    const expected = 'a file that exports a family or a keyword, such as ./my-family.js';
    context.report(item, join('plugins', index), { expected, received: received(item), hint: undefined });
    return [];
  });
}

/** Reads the seed, which is text or an integer. An integer keeps its leading zeros. */
function readSeed(context: ScenarioContext, node: Node | undefined): string {
  if (node === undefined || (node.kind === 'scalar' && node.value === null)) return '1';
  if (node.kind === 'scalar' && typeof node.value === 'string' && node.text !== '') return node.text;
  if (node.kind === 'scalar' && typeof node.value === 'number' && /^[+-]?\d+$/.test(node.text))
    return node.text;
  const hint =
    node.kind === 'scalar' && typeof node.value === 'number'
      ? `put quotes around it: "${node.text}"`
      : undefined;
  const expected = 'a string or an integer';
  context.report(node, 'seed', {
    expected,
    received: node.kind === 'scalar' && node.text === '' ? 'an empty string' : received(node),
    hint,
  });
  return '1';
}

/** Charts of earlier versions. */
const NOW_PANELS = [
  'latency-over-time',
  'throughput',
  'worst-window',
  'stations-over-time',
  'memory',
  'throttling',
  'cache-over-time',
  'connections-over-time',
  'burst-credits',
  'backlog',
  'rollout',
];

const chartHint = (name: string, charts: readonly string[]) =>
  NOW_PANELS.includes(name)
    ? 'write dashboard, which shows the series of a run over time'
    : didYouMean(name, charts);

function readReport(
  context: ScenarioContext,
  node: Node | undefined,
  charts: readonly string[] | undefined,
): readonly string[] {
  return itemsOf(context, node, 'report', '[ dashboard, operations ]').flatMap((item, index) => {
    const chart = plain(item);
    if (typeof chart === 'string' && (charts === undefined || charts.includes(chart))) return [chart];
    context.report(item, join('report', index), {
      expected:
        charts === undefined ? 'the name of a chart' : `a chart: ${someOf(charts, 'run foretell schema')}`,
      received: received(item),
      hint: typeof chart === 'string' ? chartHint(chart, charts ?? []) : undefined,
    });
    return [];
  });
}

/** The default name of a scenario: `raft` for `scenarios/raft.yaml`. */
function nameFrom(file: string): string {
  const base = file.split(/[\\/]/).at(-1) ?? file;
  return base.replace(/\.ya?ml$/i, '');
}

interface Timing {
  readonly duration: number;
  readonly warmUp: WarmUp;
  readonly warmUpNode: Node | undefined;
}

/** Gives all client groups with daily traffic the same time of day, and reports conflicting settings. */
function readClock(
  context: ScenarioContext,
  sketch: Sketch,
  read: readonly ClientGroup[],
  { duration, warmUp, warmUpNode }: Timing,
): readonly ClientGroup[] {
  if (warmUp.at >= duration) return read;
  const timing = { duration, warmUp: warmUp.at };
  for (const argument of ['day', 'start'] as const) {
    const statedBy = (group: ClientGroup) => dailyIn([group])[0]?.[argument];
    const [first, ...others] = read.filter((group) => statedBy(group) !== undefined);
    for (const { name } of others.filter((group) => statedBy(group) !== statedBy(first!))) {
      const { section, path } = sketch.clients.find(({ entry }) => entry.key === name)!;
      context.report(section.node('arrivals')!, `${path}.arrivals`, {
        expected: `the same value of ${argument} as in the arrivals of ${first!.name}`,
        received: received(section.node('arrivals')!),
        hint: `all client groups share one clock, so state ${argument} only once`,
      });
    }
  }
  const clients = onOneClock({ ...timing, clients: read });
  if (warmUp.by.kind === 'mser-5' && dailyIn(clients).some((each) => varies(each, timing)))
    context.report(warmUpNode!, 'warmUp', {
      expected: 'a duration such as 5s, because the daily traffic changes during the run',
      received: received(warmUpNode!),
      hint: 'mser-5 needs a constant load, and would discard the daily peak as part of the warm-up',
    });
  else if (warmUp.by.kind === 'mser-5' && [...sketch.groups.values()].some(({ changesSize }) => changesSize))
    context.report(warmUpNode!, 'warmUp', {
      expected: 'a duration such as 5s, because a group changes size during the run',
      received: received(warmUpNode!),
      hint: 'mser-5 would discard the time that the group takes to grow as part of the warm-up',
    });
  return clients;
}
