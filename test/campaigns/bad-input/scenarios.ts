/** Mutants of all scenario files. Most changes keep the syntax, so that many mutants reach the simulator. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse, stringify } from 'yaml';
import { filesIn, ROOT } from '../../support/repository.js';
import type { Dice, Mutant } from './mutant.js';
import { mutateText, replaceOne } from './text.js';
import {
  type Change,
  extremeNumber,
  isTree,
  mutateTree,
  remove,
  repeat,
  replacing,
  type Slot,
  slotsOf,
  type Tree,
  valueAt,
  wrongType,
} from './tree.js';

const EVENTS_MAX = 2000;
const FILE = 'mutant.yaml';

/** YAML splits `[f(a, b)]` at the comma. Foretell joins the parts again, and so does this function. */
function rejoined(value: unknown): unknown {
  if (!isTree(value)) return value;
  const entries: [string, unknown][] = [];
  for (const [key, each] of Object.entries(value)) {
    const last = entries.at(-1);
    const isOpen = typeof last?.[1] === 'string' && last[1].split('(').length > last[1].split(')').length;
    if (isOpen) last[1] += `, ${Array.isArray(value) ? each : key}`;
    else entries.push([key, rejoined(each)]);
  }
  return Array.isArray(value) ? entries.map(([, each]) => each) : Object.fromEntries(entries);
}

const originals = [...filesIn('scenarios'), ...filesIn('test/scenarios')]
  .filter((path) => path.endsWith('.yaml'))
  .sort()
  .map((path) => {
    // The mutant is written elsewhere, so it needs absolute paths to programs.
    const text = readFileSync(join(ROOT, path), 'utf8').replace(/[\w./-]+\.ts\b/g, (name) => {
      const absolute = join(ROOT, dirname(path), name);
      return existsSync(absolute) ? absolute : name;
    });
    return { path, text, tree: rejoined(parse(text)) as Tree };
  });

const donors = originals.map(({ tree }) => ({ tree, slots: slotsOf(tree) }));
const donated = donors.flatMap(({ slots }) => slots);

const namesIn = (slots: readonly Slot[], section: string) =>
  slots.filter(({ path, key }) => path === `${section}.${key}`).map(({ key }) => key);
const wordsOf = (names: readonly string[]) =>
  new RegExp(`(?<![\\w-])(${names.map(RegExp.escape).join('|')})(?![\\w/-]*[a-z])`, 'g');

/** Refers to another group, which makes self-references, cycles and calls to models that cannot answer them. */
const otherGroup: Change = (slots, dice) => {
  const names = [...namesIn(slots, 'nodes'), ...namesIn(slots, 'clients')];
  const words = wordsOf(names);
  return replacing(
    (slot) => slot.key !== 'model' && !isTree(valueAt(slot)) && String(valueAt(slot)).search(words) >= 0,
    (slot) => replaceOne(String(valueAt(slot)), words, dice, () => dice.pick(names)),
  )(slots, dice);
};

/** Copies a value from another file, and renames the groups in it to groups of this file. */
const transplanted =
  (from: RegExp, into: RegExp): Change =>
  (slots, dice) => {
    const donor = dice.pick(donors);
    const source = dice.pick(donor.slots.filter(({ path }) => from.test(path)));
    const target = dice.pick(slots.filter((slot) => into.test(slot.path) && isTree(valueAt(slot))));
    if (source === undefined || target === undefined) return undefined;
    let text = JSON.stringify(valueAt(source));
    for (const section of ['nodes', 'clients']) {
      const theirs = namesIn(donor.slots, section);
      const ours = namesIn(slots, section);
      if (theirs.length > 0 && ours.length > 0)
        text = text.replace(wordsOf(theirs), (name, _, at) =>
          text.slice(0, at).endsWith('"model":"') ? name : dice.pick(ours),
        );
    }
    const parent = valueAt(target) as Tree;
    const isGroup = /^(nodes|clients)$/.test(target.path);
    const own = isGroup && dice.chance(0.7) ? dice.pick(Object.keys(parent)) : source.key;
    const key = Array.isArray(parent) ? String(dice.below(parent.length + 1)) : own;
    parent[key] = JSON.parse(text);
    return { parent, key, path: `${target.path}.${key}` };
  };

/** Sets a parameter that another file gives to the same model, with that value or an extreme one. */
const otherParameter: Change = (slots, dice) => {
  const group = dice.pick(slots.filter(({ path }) => /^nodes\.[^.]+\.model$/.test(path)))?.parent;
  const sameModel = donated.filter(({ key, parent }) => key === 'params' && parent.model === group?.model);
  const source = dice.pick(sameModel.flatMap((slot) => Object.entries(valueAt(slot) as Tree)));
  if (group === undefined || source === undefined) return undefined;
  const [key, value] = structuredClone(source);
  const parent = { ...(group.params as Tree), [key]: value };
  group.params = parent;
  const slot = { parent, key, path: `${group.model}.${key}` };
  if (dice.chance(0.6)) extremeNumber([slot, ...slotsOf(value)], dice);
  return slot;
};

const STEPS = /^nodes\.[^.]+\.params\.operations(\.[^.\d]+)?/.source;
const otherFault = transplanted(/^faults\.\d+$/, /^faults$/);
const otherExpectation = transplanted(/^expect\.\d+$/, /^expect$/);

const CHANGES: readonly Change[] = [
  ...Array<Change>(7).fill(extremeNumber),
  ...Array<Change>(4).fill(otherParameter),
  wrongType,
  remove,
  repeat,
  otherGroup,
  otherGroup,
  otherFault,
  otherFault,
  otherFault,
  otherExpectation,
  otherExpectation,
  transplanted(/^nodes\.[^.]+$/, /^nodes$/),
  transplanted(/^clients\.[^.]+$/, /^clients$/),
  transplanted(/^nodes\.[^.]+\.(?!model|params)[^.]+$/, /^nodes\.[^.]+$/),
  transplanted(/^clients\.[^.]+\.[^.]+$/, /^clients\.[^.]+$/),
  transplanted(/^network\.[^.]+$/, /^network$/),
  transplanted(new RegExp(`${STEPS}\\.\\d+$`), new RegExp(`${STEPS}$`)),
];

/** Lowers the load, so that a run reaches its faults and its end within {@link EVENTS_MAX}. */
function thin(tree: Tree): void {
  for (const { parent, key, path } of slotsOf(tree.clients)) {
    if (path.endsWith('.arrivals') && typeof parent[key] === 'string')
      parent[key] = parent[key].replace(/[\d.]+k?\/s/g, '2/s');
  }
}

function searchOf(tree: Tree, dice: Dice): string[] {
  const group = dice.pick(Object.keys(isTree(tree.nodes) ? tree.nodes : {}));
  return dice.pick([
    ['sweep', FILE, '--runs', '1'],
    ['size', FILE, '--vary', `nodes.${group}.count=1..4`],
    ['limit', FILE],
    ['hunt', FILE, '--runs', '3', '--shrink-for', '200ms'],
  ]);
}

export function scenarioMutant(index: number, dice: Dice): Mutant {
  const { path, text, tree: original } = originals[index % originals.length]!;
  const log: string[] = [];
  const tree: Tree = { faults: [], network: {}, ...structuredClone(original) };
  const isSearched = dice.chance(0.05);
  const isOfText = dice.chance(0.15);
  if (!isOfText) {
    // Changes to the text of a title, or to a sweep that does not run, would test little.
    for (const key of ['name', 'question', ...(isSearched || dice.chance(0.2) ? [] : ['sweep'])])
      delete tree[key];
    if (dice.chance(0.8)) thin(tree);
    mutateTree(tree, CHANGES, dice.pick([1, 1, 1, 2]), dice, log);
  }
  const content = isOfText ? mutateText(text, dice, log) : stringify(tree);
  const cheap = [
    '--set',
    `maxEvents=${EVENTS_MAX}`,
    '--jobs',
    '1',
    ...(dice.chance(0.03) ? [] : ['--no-report']),
  ];
  const commands = [
    ['validate', FILE],
    ['estimate', FILE],
    ['run', FILE, '--runs', dice.pick(['1', '1', '1', '2']), ...cheap, ...dice.pick([[], [], ['--verbose']])],
    ...(isSearched ? [[...searchOf(tree, dice), '--for', '300ms', ...cheap]] : []),
  ];
  return { origin: `${path}: ${log.join('; ')}`, files: { [FILE]: content }, commands };
}
