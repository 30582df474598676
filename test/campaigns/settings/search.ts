/** Searches scenario files for a witness of a parameter. */
import type { ParamSpec } from '../../../src/model/params.js';
import { unusedParams } from '../../../src/scenario/applies-when.js';
import type { NodeGroup } from '../../../src/scenario/scenario.js';
import { valuesIn } from '../../../src/scenario/settings.js';
import type { Models } from '../../../src/scenario/source.js';
import { enablersOf, scaleOf } from './values.js';
import {
  AS_WRITTEN,
  outcomeOf,
  type Parameter,
  type Place,
  parse,
  pathOf,
  readOrUndefined,
  scenarioWith,
  type Witness,
} from './witness.js';

/** The folder of the scenarios that exist only for this search. */
export const PURPOSE_MADE = 'test/campaigns/settings/scenarios/';

/** Runs are cut off after these numbers of events. Most parameters show their effect in a short run. */
const EVENTS = { short: 2000, long: 20_000 };

/** The number of candidates in each round of the search. */
const CANDIDATES_MAX = 4;

interface Candidate extends Place {
  readonly node: NodeGroup;
  /** The names of all node groups. */
  readonly groups: readonly string[];
  /** The paths that the file states, each followed by a dot. */
  readonly stated: readonly string[];
  /** The values of the file's sweep, by path. */
  readonly swept: ReadonlyMap<string, readonly string[]>;
  /** Estimates the cost of reaching the interesting part of the run. */
  readonly cost: number;
}

/** Returns a function that finds a witness in the files, or returns `undefined`. */
export function createSearch(models: Models, files: readonly string[]) {
  const byFile = new Map<string, readonly Candidate[]>();
  const candidatesFor = ({ model }: Parameter) =>
    files.flatMap((file) => {
      if (!readOrUndefined(file)?.includes(model.name)) return [];
      if (!byFile.has(file)) byFile.set(file, candidatesIn(models, file));
      return byFile.get(file)!.filter(({ node }) => node.model === model.name);
    });
  return (parameter: Parameter): Witness | undefined => {
    const all = ranked(candidatesFor(parameter), parameter);
    const own = all.filter(({ file }) => file.startsWith(PURPOSE_MADE));
    const others = all.filter((candidate) => !own.includes(candidate));
    const distinct = others.filter(({ file }, i) => others.findIndex((each) => each.file === file) === i);
    const rounds = [
      { candidates: own, events: EVENTS.long },
      { candidates: distinct, events: EVENTS.short },
      { candidates: distinct, events: EVENTS.long },
    ];
    for (const { candidates, events } of rounds)
      for (const candidate of candidates.slice(0, CANDIDATES_MAX))
        for (const place of placesOf(candidate, parameter)) {
          const values = differingValues(models, place, candidate, parameter, events);
          if (values !== undefined) return { ...place, values, events };
        }
    return undefined;
  };
}

/** The node groups of a file as it is written, and with each single value of its sweep. */
function candidatesIn(models: Models, file: string): readonly Candidate[] {
  const base = parse(models, file, {});
  if (!base.ok && file.startsWith(PURPOSE_MADE)) throw new Error(JSON.stringify(base.problems));
  if (!base.ok) return [];
  const swept = new Map(base.sweep.map(({ path, values }) => [path, values]));
  const points = base.sweep.flatMap(({ path, values }) => values.map((value) => ({ [path]: value })));
  return [{}, ...points].flatMap((settings: Place['settings']) => {
    const parsed = Object.keys(settings).length === 0 ? base : parse(models, file, settings);
    if (!parsed.ok) return [];
    const { nodes, duration } = parsed.scenario;
    const set = Object.entries(settings).map(([path, value]) => ({ path, value }));
    const values = valuesIn(readOrUndefined(file)!, set);
    const stated = values.map(({ path }) => `${path}.`);
    const cost = duration * nodes.reduce((sum, { count }) => sum + count, 0);
    const groups = nodes.map(({ name }) => name);
    return nodes.map((node) => ({ file, group: node.name, settings, node, groups, stated, swept, cost }));
  });
}

/** A scenario that sweeps or states a parameter probably depends on it. Among equals, the cheapest comes first. */
function ranked(candidates: readonly Candidate[], parameter: Parameter): readonly Candidate[] {
  const rank = (candidate: Candidate) => {
    const path = pathOf(candidate, parameter.name);
    if (candidate.swept.has(path)) return 0;
    if (candidate.stated.some((each) => each.startsWith(`${path}.`))) return 1;
    return applies(candidate, parameter) ? 2 : 3;
  };
  return candidates
    .map((candidate) => ({ candidate, rank: rank(candidate) }))
    .sort((a, b) => a.rank - b.rank || a.candidate.cost - b.candidate.cost)
    .map(({ candidate }) => candidate);
}

const applies = ({ node }: Candidate, { model, name }: Parameter): boolean =>
  !unusedParams(model, node.params).some(({ param }) => param === name);

/** The candidate itself if the parameter applies there, and otherwise with the settings that make it apply. */
function placesOf(candidate: Candidate, parameter: Parameter): readonly Place[] {
  const { file, group, settings } = candidate;
  if (applies(candidate, parameter)) return [{ file, group, settings }];
  return enablersOf(parameter.model, parameter.name).map((values) => {
    const enabling = Object.entries(values).map(([name, value]) => [pathOf(candidate, name), value]);
    return { file, group, settings: { ...settings, ...Object.fromEntries(enabling) } };
  });
}

/** Compares the lowest valid value with the highest. If the values have no order, compares the first with each other. */
function differingValues(
  models: Models,
  place: Place,
  candidate: Candidate,
  { model, name }: Parameter,
  events: number,
): Witness['values'] | undefined {
  const spec: ParamSpec = model.params[name];
  const isValid = (value: string) => scenarioWith(models, place, name, value) !== undefined;
  const scale = scaleOf(spec);
  const swept = candidate.swept.get(pathOf(place, name)) ?? [];
  const extremes = scale ? extremesOf(scale, isValid) : unordered(spec, candidate).filter(isValid);
  const [first, ...rest] = new Set([...extremes, ...swept.filter(isValid)]);
  if (first === undefined || rest.length === 0) return undefined;
  const outcomeWith = (value: string) => {
    try {
      return outcomeOf(models, scenarioWith(models, place, name, value)!, events);
    } catch (cause) {
      throw new Error(`${name}: ${value} is valid in ${JSON.stringify(place)}, but the run fails`, { cause });
    }
  };
  const outcome = outcomeWith(first);
  const second = rest.find((value) => outcomeWith(value) !== outcome);
  return second === undefined ? undefined : [first, second];
}

/** Zero often stands for all or for no limit, so the next valid value is an extreme too. */
function extremesOf(scale: readonly string[], isValid: (value: string) => boolean): readonly string[] {
  const lowest = scale.find(isValid);
  const next = lowest === '0' || lowest === '0s' ? scale.slice(1).find(isValid) : undefined;
  return [lowest, scale.findLast(isValid), next].filter((value) => value !== undefined);
}

function unordered(spec: ParamSpec, { groups }: Candidate): readonly string[] {
  if (spec.kind === 'choice') return spec.options;
  return [AS_WRITTEN, 'null', ...(spec.kind === 'nodes' ? groups : [])];
}
