/** Lists what a scenario assumes for the readers of a report. */

import { formatCount, formatDuration, trimZeros } from '../analysis/format.js';
import type { Assumption } from '../analysis/results/assumption.js';
import { groupRepeated } from '../analysis/results/repeated.js';
import { firstFew } from '../kernel/text.js';
import { LINK, printLink } from '../language/links/link.js';
import { printSettings } from '../language/print-settings.js';
import { durationNotation } from '../language/quantity-format.js';
import type { Tree } from '../language/setting.js';
import type { Fault } from '../sim/faults/index.js';
import { rttBetween } from '../sim/places/regions.js';
import { gcOmissions } from './pods/gc-notes.js';
import { clientTree, nodeTree } from './print.js';
import { defaultSettings } from './read/params.js';
import { slotsOf } from './resized.js';
import type { NodeGroup, Scenario } from './scenario.js';
import type { LoadedScenario } from './source.js';
import { entriesOf as faultEntriesOf } from './timing.js';

const FAULTS_MAX = 8;

/**
 * The load, the nodes with the parameters that are not defaults, the network, the faults and the models' limits.
 *
 * @param varied a sentence that says which values of the scenario the experiment replaces
 */
export function assumptionsOf(
  { scenario, models }: Pick<LoadedScenario, 'scenario' | 'models'>,
  varied?: string,
): Assumption[] {
  const { clients, nodes } = scenario;
  const slots = slotsOf(nodes, ({ model }) => models.get(model));
  const countOf = (name: string) => slots.get(name) ?? nodes.find((group) => group.name === name)?.count;
  const used = [...new Set(nodes.map(({ model }) => model))].flatMap((name) => models.get(name) ?? []);
  return [
    ...(varied === undefined
      ? []
      : [{ topic: 'Varied', lines: [`${varied}. The other entries describe the scenario file.`] }]),
    ...clients.map((group) => {
      const { history: _, object: __, ...tree } = clientTree(group, scenario, models);
      return { topic: `Load from ${group.name}`, lines: linesOf(tree) };
    }),
    ...nodes.map((group) => {
      const model = models.get(group.model);
      const { model: _, count: __, params, ...rest } = nodeTree(group, models, countOf);
      const defaults =
        model && nodeTree({ ...group, params: defaultSettings(model) }, models, countOf).params;
      const changed = entriesOf(params).filter(
        ([name, value]) =>
          !entriesOf(defaults).some((each) => JSON.stringify(each) === JSON.stringify([name, value])),
      );
      const lead = sizeText(group, slots.has(group.name));
      return {
        topic: `Nodes of ${group.name}`,
        lines: linesOf({ ...Object.fromEntries(changed), ...rest }, lead),
      };
    }),
    ...(scenario.guesses ?? []).map(({ setting, reason }) => ({
      topic: 'Guess',
      lines: [`${setting}: ${reason}`],
    })),
    ...regionsOf(scenario),
    networkOf(scenario),
    { topic: 'Faults', lines: [faultsText(scenario)] },
    { topic: 'Duration', lines: [durationText(scenario)] },
    ...used.flatMap(({ name, leavesOut }) =>
      leavesOut ? [{ topic: name, lines: clausesOf(leavesOut), isOmission: true as const }] : [],
    ),
    ...gcOmissions(scenario),
  ];
}

function sizeText({ count, model }: NodeGroup, changesSize: boolean): string {
  if (!changesSize) return `${count} × ${model}`;
  return count === 0 ? `${model}, started on demand` : `${count} × ${model} at the start`;
}

/** Splits a text at the full stops and semicolons outside parentheses, and quotes what it marks as code. */
const clausesOf = (text: string): string[] =>
  text
    .replace(/`([^`]*)`/g, '“$1”')
    .replace(/\.$/, '')
    .split(/(?:; |\. (?=[A-Z]))(?![^(]*\))/);

const PAIRS_MAX = 10;

function regionsOf({ regions }: Scenario): Assumption[] {
  if (regions === undefined) return [];
  const sizes = regions.map(({ name, zones }) => `${name} with ${formatCount(zones.length, 'zone')}`);
  const times = regions.flatMap((a, i) =>
    regions.slice(i + 1).map((b) => `${a.name} to ${b.name} ${formatDuration(rttBetween(a, b)!)}`),
  );
  const more = times.length > PAIRS_MAX ? `, and ${times.length - PAIRS_MAX} more` : '';
  const rtts = times.length === 0 ? '' : `. Round trips: ${times.slice(0, PAIRS_MAX).join(', ')}${more}`;
  return [{ topic: 'Regions', lines: [sizes.join(', ') + rtts] }];
}

function networkOf({ network }: Scenario): Assumption {
  const { length } = network.links;
  const { latency } = printLink(network);
  const own = entriesOf(printSettings(LINK, network, { latency: undefined }));
  const text = length === 0 ? '' : `${formatCount(length, 'link rule')}, and for all other links`;
  return {
    topic: 'Network',
    lines: linesOf(
      {
        latency,
        ...Object.fromEntries(own),
        ...(network.zoneLatency !== undefined && { zoneLatency: durationNotation(network.zoneLatency) }),
      },
      text,
    ),
  };
}

const faultsText = ({ faults, timing }: Scenario): string =>
  firstFew(
    timing?.open.includes('duration')
      ? faultEntriesOf(faults).map((each) => entryText(each, timing.open.includes('at')))
      : groupRepeated(faults).map(({ text }) => text),
    FAULTS_MAX,
  ) || 'none';

/** Describes a fault whose number of repetitions, and perhaps whose start, are not known yet. */
const entryText = ({ text, at, repeats }: Fault, isOpen: boolean): string =>
  `${isOpen ? text.replace(` at ${durationNotation(at)}`, '') : text}${repeats ? ` every ${durationNotation(repeats.every)}` : ''}`;

const timeText = (ns: number): string => trimZeros(formatDuration(ns));

const durationText = ({ duration, warmUp, timing }: Scenario): string =>
  timing?.open.includes('duration')
    ? 'chosen automatically'
    : `${timeText(duration)} of simulated time${warmUp > 0 ? `, of which the first ${timeText(warmUp)} are not measured` : ''}`;

const entriesOf = (tree: Tree): (readonly [string, Tree])[] =>
  Object.entries(tree ?? {}).filter(([, value]) => value !== undefined);

const isNested = (tree: Tree): boolean => typeof tree === 'object' && tree !== null;

/** The plain values share the first line with `lead`. Each mapping, and each operation or call in one, gets a line. */
function linesOf(tree: Tree, lead = ''): string[] {
  const plain = entriesOf(tree).filter(([, value]) => !isNested(value));
  const nested = entriesOf(tree).flatMap(([name, value]) => {
    if (!isNested(value)) return [];
    return Array.isArray(value) || !entriesOf(value).every(([, each]) => isNested(each))
      ? `${name}: ${inline(value)}`
      : entriesOf(value).map(([key, each]) => `${name}, ${key}: ${inline(each)}`);
  });
  const first = [lead, ...plain.map(([name, value]) => `${name}: ${value}`)].filter(Boolean).join('; ');
  return first === '' ? nested : [first, ...nested];
}

/** Writes a tree on one line, such as `call cache, if missing: (call db, call cache.fill)`. */
function inline(tree: Tree, isInner = false): string {
  if (!isNested(tree)) return String(tree);
  const parts = Array.isArray(tree)
    ? tree.map((each) => inline(each, true))
    : entriesOf(tree).map(([name, value]) => `${name}: ${inline(value, true)}`);
  return isInner && parts.length > 1 ? `(${parts.join(', ')})` : parts.join(', ') || 'none';
}
