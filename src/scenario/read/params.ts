/** Reads the parameters of a model, checks them against its definition, and adds defaults. */

import { invariant } from '../../kernel/invariant.js';
import type { Json } from '../../kernel/json.js';
import { type Distribution, isZero, quantile } from '../../language/distributions/index.js';
import { distribution } from '../../language/distributions/setting.js';
import type { Entry, Node } from '../../language/document.js';
import { expandSuffix } from '../../language/large-number.js';
import { NOTHING_OUTSIDE, type Outside } from '../../language/outside.js';
import { parseQuantity } from '../../language/quantity.js';
import { readScalar } from '../../language/read-settings.js';
import { expectedOf, withVersion } from '../../language/read-value.js';
import type { Reported } from '../../language/section.js';
import {
  entriesOf,
  isNull,
  join,
  type ParseContext,
  plain,
  received,
  reportEmpty,
  shown,
  unknownKey,
} from '../../language/section.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import { hostsNodes } from '../../model/control-plane.js';
import { enqueues } from '../../model/extensions.js';
import type { AnyModel, NamedGroup } from '../../model/model.js';
import {
  COUNT_MAX,
  type Draw,
  type ParamProblem,
  type ParamSpec,
  type ParamsSpec,
} from '../../model/params.js';
import { coldStartOf } from '../../model/start.js';
import type { StructuredSpec } from '../../model/structured.js';
import { type Group, type Groups, namesOf } from '../../sim/declared-groups.js';
import { unusedParams } from '../applies-when.js';
import type { ScenarioContext } from '../context.js';
import { formerValue } from '../defaults/former.js';
import { fractionalCoresHint, resourceHint } from '../pods/resource-hints.js';
import type { ParamSetting } from '../scenario.js';
import { afterReset, isTolerated, reportNoEffect, tolerate } from './no-effect.js';
import { defaultSection, isSection, readSection, type SectionSpec } from './params/sections.js';
import { NO_STRUCTURE, readStructured } from './params/structured.js';

type Setting =
  { readonly ok: true; readonly value: ParamSetting } | { readonly ok: false; readonly problem: Reported };

type Settings = Readonly<Record<string, ParamSetting>>;

type ValueSpec = Exclude<ParamSpec, SectionSpec | StructuredSpec>;

const DELAY = distribution('duration', '');

const ZONES_HINT = 'declare zones at the top of the file, as in regions: { us: { zones: 3 } }';

/**
 * Reads `params`, or returns `undefined` after an error. `own` is the group's name, and `at` is its position in the
 * file.
 */
export function readParams(
  context: ScenarioContext,
  node: Node | undefined,
  path: string,
  model: AnyModel,
  groups: Groups,
  own: string,
  at: number,
): Settings | undefined {
  const spec: ParamsSpec = model.params;
  const known = Object.keys(spec);
  const entries = node === undefined ? [] : entriesOf(context, node, path, `parameters of ${model.name}`);
  const given = new Map(entries.map((entry) => [entry.key, entry]));
  let isValid = true;
  for (const entry of entries) {
    if (Object.hasOwn(spec, entry.key)) continue;
    unknownKey(
      context,
      entry,
      path,
      known,
      entry.key === 'zones' ? ZONES_HINT : ownHint(entry, model, known),
      `run foretell models ${model.name}`,
    );
    isValid = false;
  }
  const like = presetOf(model, given, groups.get(own)?.count ?? 1);
  const defaults = like === undefined ? undefined : model.like?.[like];
  const settings: Record<string, ParamSetting> = {};
  for (const [name, param] of Object.entries(spec)) {
    const value = given.get(name)?.value;
    if (param.kind !== 'structured' && !isSection(param) && reportEmpty(context, value, join(path, name)))
      isValid = false;
    const stated = value === undefined || isNull(value) ? undefined : value;
    const setting =
      stated === undefined
        ? defaultOf(
            param,
            context,
            groups,
            (context.isCold ? coldStartOf(param) : undefined) ??
              formerValue(param.former, context.writer) ??
              (defaults?.[name] as Json | undefined),
          )
        : param.kind === 'structured'
          ? readStructured(param, stated, join(path, name), {
              context,
              groups,
              param: (key) => given.get(key)?.value,
            })
          : readParam(context, param, stated, path, name, groups);
    invariant(setting !== undefined || stated !== undefined, `the default of ${model.name} ${name} is valid`);
    if (setting === undefined) isValid = false;
    else settings[name] = setting;
  }
  if (!isValid) return undefined;
  if (like !== undefined && defaults !== undefined) settings.like = like;
  const named = (param: string) =>
    groupsNamedBy(settings[param]).map((name) => groups.get(name)?.params?.() ?? {});
  const isStated = (name: string) => given.has(name) && !isNull(given.get(name)!.value);
  for (const [name, param] of Object.entries(spec)) {
    const isSet = isStated(name) || defaults?.[name] !== undefined;
    if ('derive' in param && !isSet)
      settings[name] = param.derive(visible(settings), named, isStated) ?? settings[name]!;
  }
  return reconciled(context, settings, { model, groups, own, given, path, at });
}

interface Written {
  readonly model: AnyModel;
  readonly groups: Groups;
  readonly own: string;
  readonly given: ReadonlyMap<string, { readonly value: Node }>;
  readonly path: string;
  readonly at: number;
}

/** The name and version of the preset that `like` selects. */
function presetOf(model: AnyModel, given: Written['given'], nodes: number): string | undefined {
  const stated = (param: string): Json => (given.has(param) ? plain(given.get(param)!.value) : null);
  const like = stated('like');
  if (typeof like !== 'string') return undefined;
  return withVersion(model.presetOf?.(like, nodes, stated) ?? like, Object.keys(model.like ?? {}));
}

/** The group itself, and those that its parameters name. */
function namedGroups(groups: Groups, own: string, settings: Settings) {
  const names = new Set([own, ...Object.values(settings).flatMap(groupsNamedBy)]);
  return [...groups.values()]
    .filter(({ name }) => names.has(name))
    .map((group) => ({
      ...group,
      known: {
        isQueue: enqueues.of(group.model) === true,
        operations: group.operations,
        model: group.model,
        params: group.params,
      },
    }));
}

/** Checks the parameters against each other, and adapts defaults. Returns `undefined` after an error. */
function reconciled(
  context: ScenarioContext,
  settings: Record<string, ParamSetting>,
  { model, groups, own, given, path, at }: Written,
): Settings | undefined {
  const spec: ParamsSpec = model.params;
  const isStated = (param: string) => given.has(param) && !isNull(given.get(param)!.value);
  const problemsOf = () =>
    settingProblems(model, settings, own, namedGroups(groups, own, settings), context.duration);
  let problems = problemsOf();
  // A hunt draws its values independently, so it cannot avoid more replicas than nodes.
  const isDrawn = (param: string) =>
    [join(path, param), `nodes.${own}.count`].every((each) => context.hunted.includes(each));
  const fitted = fittedValues(problems.filter(({ param }) => !isStated(param) || isDrawn(param)));
  if (Object.keys(fitted).length > 0) {
    Object.assign(settings, fitted);
    problems = problemsOf();
  }
  const pathsOf = (causes: readonly string[]) =>
    [...causes, 'like'].map((name) =>
      join(name === 'count' && !(name in spec) ? join('nodes', own) : path, name),
    );
  // If a parameter conflicts with another one, reset it to its default in two cases: the user did not set it, or an
  // experiment varies the other parameter.
  const reset = new Set<string>();
  let current = context;
  const canReset = ({ param, causes }: ParamProblem) =>
    causes !== undefined &&
    !reset.has(param) &&
    (!given.has(param) || isTolerated(current, join(path, param), pathsOf(causes)));
  for (let next = problems.find(canReset); next !== undefined; next = problems.find(canReset)) {
    const { param, problem } = next;
    const causes = pathsOf(next.causes!);
    if (isStated(param)) tolerate(current, join(path, param), causes, problem);
    settings[param] = next.fitted ?? defaultOf(spec[param]!, context, groups)!;
    reset.add(param);
    current = afterReset(current, join(path, param), causes);
    problems = problemsOf();
  }
  reportProblems(context, problems, given, path, at);
  if (problems.length > 0) return undefined;
  for (const { param, needs, causes, hint } of unusedParams(model, settings))
    reportNoEffect(current, given.get(param)?.value, join(path, param), {
      needs,
      hint,
      causes: pathsOf(causes),
    });
  return settings;
}

/** The values that would resolve these problems, for those that have one. */
export const fittedValues = (problems: readonly ParamProblem[]): Settings =>
  Object.fromEntries(
    problems.flatMap(({ param, fitted }) => (fitted === undefined ? [] : [[param, fitted]])),
  );

/** Returns the names of a node's resources. Bounds and theoretical predictions use the first one by default. */
export const resourcesOf = (model: AnyModel, settings: Settings, withUnmeasured = false): readonly string[] =>
  Object.entries(model.resources?.(visible(settings)) ?? {}).flatMap(([name, { hasMetrics = true }]) =>
    hasMetrics || withUnmeasured ? [name] : [],
  );

/** The default value of every parameter. */
export function defaultSettings({ params }: AnyModel): Settings {
  const spec: ParamsSpec = params;
  return Object.fromEntries(
    Object.entries(spec).map(([name, param]) => [name, defaultOf(param, NOTHING_OUTSIDE, new Map())!]),
  );
}

/** Runs the model's check of its parameter combination. The check sees each delay distribution as its median. */
export function settingProblems(
  model: AnyModel,
  settings: Settings,
  own: string,
  groups: readonly (Pick<Group, 'name' | 'count' | 'changesSize'> & {
    readonly known?: Omit<NamedGroup, 'name' | 'count' | 'isOwn'>;
  })[],
  duration = Infinity,
): readonly ParamProblem[] {
  const groupsOf = (param: string) => {
    const names = groupsNamedBy(settings[param]);
    return groups
      .filter(({ name }) => names.includes(name))
      .map(({ name, count, changesSize, known }) => ({
        name,
        count,
        changesSize,
        isOwn: name === own,
        isQueue: false,
        ...known,
      }));
  };
  const unfollowed = Object.keys(settings).flatMap((param) => {
    const changing = model.follows?.includes(param)
      ? undefined
      : groupsOf(param).find((each) => each.changesSize);
    const problem = `a group of fixed size, because ${param} of ${model.name} cannot follow the changing size of ${changing?.name} (put a load balancer in front of that group)`;
    return changing === undefined ? [] : { param, problem };
  });
  const changesSize = groups.some((group) => group.name === own && group.changesSize);
  const nodes = groups.find(({ name }) => name === own)?.count;
  const found = model.checkParams?.(visible(settings), groupsOf, changesSize, duration, nodes) ?? [];
  return [...unfollowed, ...found.filter((each) => each !== false)];
}

function groupsNamedBy(setting: ParamSetting | undefined): readonly string[] {
  if (typeof setting !== 'object') return [];
  if ('routes' in setting) return setting.routes.map(({ group }) => group);
  return 'nodes' in setting ? setting.nodes : [];
}

function defaultOf(
  spec: ParamSpec,
  outside: Outside,
  groups: Groups,
  instead?: Json,
): ParamSetting | undefined {
  if (spec.kind === 'structured') return NO_STRUCTURE;
  if (spec.kind === 'delays' && typeof instead === 'string')
    return defaultSection({ ...spec, default: instead }, outside);
  if (isSection(spec)) return defaultSection(spec, outside);
  const setting = settingOf(spec, instead ?? spec.default, outside, groups);
  return setting.ok ? setting.value : undefined;
}

/** Reads one parameter; `undefined` after an error, which is reported. */
function readParam(
  context: ParseContext,
  spec: Exclude<ParamSpec, StructuredSpec>,
  node: Node,
  ofParams: string,
  name: string,
  groups: Groups,
): ParamSetting | undefined {
  const path = join(ofParams, name);
  if (isSection(spec)) return readSection(context, spec.kind, node, path, groups);
  const setting = settingOf(spec, plain(node), context, groups);
  if (setting.ok) return setting.value;
  const { problem } = setting;
  context.report(node, path, {
    ...problem,
    hint: fractionalCoresHint(name, String(plain(node))) ?? problem.hint,
  });
  return undefined;
}

/** Reads a parameter with a single value. */
function settingOf(spec: ValueSpec, given: Json, outside: Outside, groups: Groups): Setting {
  const wrong = (expected: string, hint?: string): Setting => ({
    ok: false,
    problem: { expected, received: shown(given), hint },
  });
  switch (spec.kind) {
    case 'counts': {
      const counts = given === '' ? [] : [given].flat().map(expandSuffix);
      if (counts.some((each) => Number(each) > COUNT_MAX))
        return wrong(`whole numbers of at most ${COUNT_MAX}`);
      const fits = counts.every((each) => Number.isSafeInteger(each) && Number(each) >= 0);
      return fits
        ? { ok: true, value: { counts: counts.map(Number) } }
        : wrong('whole numbers of at least 0, such as [5, 1, 1]');
    }
    case 'list': {
      const read = spec.read(given);
      return 'expected' in read ? { ok: false, problem: read } : { ok: true, value: { list: read } };
    }
    case 'nodes':
      return nodesSetting(given, groups, wrong);
    case 'delay': {
      const read = readScalar(given, { ...spec, ...DELAY, expected: expectedOf(spec) }, outside);
      const isDistribution = read.ok && typeof read.value === 'object';
      return (isDistribution ? { ok: true, value: { distribution: read.value } } : read) as Setting;
    }
    default: {
      const read = readScalar(given, spec, outside);
      const hint = 'per' in spec && rateHint(given, spec.per);
      return read.ok || !hint ? (read as Setting) : { ok: false, problem: { ...read.problem, hint } };
    }
  }
}

/** Splits a rate such as `100/s` into a count and a period. */
export function splitRate(given: unknown): { count: string; period: string } | undefined {
  const [, count, length, unit] = /^(\w+)\s*\/\s*(\d*)([a-z]+)$/.exec(String(given)) ?? [];
  const period = `${length || 1}${unit}`;
  return parseQuantity('duration', period).ok ? { count: count!, period } : undefined;
}

/** The hint for a rate in place of a count. The parameter `per` holds the period. */
function rateHint(given: unknown, per: string | undefined): string | undefined {
  const rate = splitRate(given);
  return per && rate && `write ${rate.count} here, and set ${per}: ${rate.period}`;
}

function nodesSetting(
  given: unknown,
  groups: Groups,
  wrong: (expected: string, hint?: string) => Setting,
): Setting {
  if (given === '') return { ok: true, value: { nodes: [] } };
  const names: readonly unknown[] = Array.isArray(given) ? given : [given];
  const known = namesOf(groups, 'nodes');
  const bad = names.find((name) => typeof name !== 'string' || !known.includes(name));
  if (bad === undefined) return { ok: true, value: { nodes: names.map(String) } };
  return wrong(`a node group, or a list of them: ${oneOf(known)}`, didYouMean(String(bad), known));
}

function reportProblems(
  context: ParseContext,
  problems: readonly ParamProblem[],
  given: ReadonlyMap<string, { readonly value: Node }>,
  path: string,
  at: number,
): void {
  for (const { param, problem, causes } of problems) {
    const node = given.get(param)?.value;
    const details = {
      expected: problem,
      received: node === undefined ? 'its default' : received(node),
      hint: undefined,
      hasNoEffect: causes !== undefined,
    };
    if (node === undefined) context.reportAt(at, join(path, param), details);
    else context.report(node, join(path, param), details);
  }
}

/** The parameters as a model sees them before a run. */
export function visible(settings: Settings): Readonly<Record<string, unknown>> {
  const medianOf = (distribution: Distribution): Draw => {
    const median = quantile(distribution)(0.5);
    const constant = distribution.kind === 'constant' ? Math.round(median) : undefined;
    return Object.assign(() => median, { isZero: isZero(distribution), constant });
  };
  // Each node group is represented by one placeholder id, which is the same in all parameters.
  const groups = Object.values(settings).flatMap((each) =>
    typeof each === 'object' && 'nodes' in each ? each.nodes : [],
  );
  const of = (setting: ParamSetting): unknown => {
    if (typeof setting !== 'object') return setting;
    if ('distribution' in setting) return medianOf(setting.distribution);
    if ('delays' in setting) {
      const medians = new Map(setting.delays.map((each) => [each.operation, medianOf(each.distribution)]));
      const other = medianOf(setting.other);
      const draw = (operation: string) => (medians.get(operation) ?? other)();
      const areZero = [other, ...medians.values()].every((each) => each.isZero);
      return Object.assign(draw, { operations: [...medians.keys()], isZero: areZero });
    }
    if ('routes' in setting) return setting.routes.map((route) => ({ ...route, members: [] }));
    if ('durations' in setting) return setting.durations;
    if ('list' in setting) return setting.list;
    if ('counts' in setting) return setting.counts;
    if ('written' in setting) return setting.value;
    if ('steps' in setting) return { operations: setting.steps.map(({ operation }) => operation) };
    return 'names' in setting ? setting.names : setting.nodes.map((name) => groups.indexOf(name));
  };
  return Object.fromEntries(Object.entries(settings).map(([name, setting]) => [name, of(setting)]));
}

/** A machine offers CPU and memory, so it needs its own parameter and not a block of resources. */
function ownHint(entry: Entry, model: AnyModel, known: readonly string[]): string | undefined {
  if (hostsNodes.of(model) === undefined) return resourceHint(entry);
  const meant = known.find((name) => name.toLowerCase().endsWith(entry.key.toLowerCase()));
  return meant && `did you mean ${meant}?`;
}
