/**
 * Searches each mutant that qualifies with and without the reductions, within equal bounds, and fails if the two searches differ.
 *
 *     npm run campaign -- zoo-exhaustive
 *
 * Each group has as few nodes as its model accepts, and at least two, so that the plain search finishes. Both searches go on past a
 * violation of a history, and must find the same results of operations. No violation is confirmed in the simulator.
 */
import { join } from 'node:path';
import { Histories } from '../../dist/src/experiment/hunt/exhaustive/histories.js';
import { CLOCK_READ } from '../../dist/src/experiment/hunt/exhaustive/machine.js';
import { Search } from '../../dist/src/experiment/hunt/exhaustive/search.js';
import { habitatsIn, systemOf } from '../../dist/src/experiment/hunt/exhaustive/system.js';
import { Transitions } from '../../dist/src/experiment/hunt/exhaustive/transitions.js';
import { Unsearchable } from '../../dist/src/experiment/hunt/exhaustive/unsearchable.js';
import { openForHunt } from '../../dist/src/host/files/scenario-file.js';
import { withHuntDefaults } from '../../dist/src/scenario/defaults/apply.js';
import { partOf } from '../support/part.mjs';
import { readCatalogue } from './catalogue.mjs';
import { loadMutant } from './mutant.mjs';

/** The work after which a plain search gives up its bounds. */
const WORK = Number(process.env.WORK ?? 100_000);
const TIMEOUTS_MAX = 4;
/** What is added to the smallest bounds within which an operation succeeds. A list ends at its first unfinished bounds. */
const GROWTH = [
  [{ operations: 1 }, { operations: 1, crashes: 1 }, { operations: 1, overtakes: 1 }, { operations: 2 }],
  [{ crashes: 1 }, { timeouts: 1 }],
];

/** The mutants of other code than models concern what the search replaces, such as the call engine. */
const mutants = readCatalogue().filter(({ test, file }) => test === undefined && file.startsWith('models/'));
/** The scenarios whose models do not qualify. */
const refused = new Set();
const counts = { 'both fail': 0, 'both hold': 0, unfinished: 0, contradiction: 0 };

for (const mutant of partOf(mutants)) {
  if (refused.has(mutant.scenario)) continue;
  const loaded = await loadMutant(mutant);
  try {
    const compared = comparisonsOf(smallestSystem(loaded, mutant.scenario));
    const outcome = outcomeOf(compared);
    counts[outcome]++;
    console.log(`${outcome.padEnd(14)}${mutant.name} (${compared.map(comparisonText).join('; ')})`);
  } catch (error) {
    if (!(error instanceof Unsearchable)) throw error;
    refused.add(mutant.scenario);
    console.log(`${'not searched'.padEnd(14)}${mutant.scenario}: ${error.message}`);
  } finally {
    loaded.remove();
  }
}
console.log(counts);
process.exitCode = Number(
  counts.contradiction > 0 || counts['both fail'] + counts['both hold'] <= counts.unfinished,
);

function smallestSystem({ root, models, families }, file) {
  const source = openForHunt(join(root, file));
  if (source.modelFiles([]).programs.length > 0) throw new Unsearchable('the system runs programs');
  const stated = source.loadWith(models, [], families);
  const lowered = (path, value, most) =>
    value > most && source.valueAt(path) !== undefined ? { path, value: String(most) } : [];
  // A parameter, such as the size of a quorum, may count nodes too.
  const withAtMost = (nodes, counted) => {
    const settings = stated.scenario.nodes.flatMap(({ name, count, params }) => [
      lowered(`nodes.${name}.count`, count, nodes),
      ...Object.entries(params)
        .filter(([, value]) => Number.isInteger(value) && value <= count)
        .map(([key, value]) => lowered(`nodes.${name}.params.${key}`, value, counted)),
    ]);
    try {
      return source.loadWith(models, [{ path: 'faults', value: '[]' }, ...settings.flat()], families);
    } catch (error) {
      if (error.problems === undefined) throw error;
      return undefined;
    }
  };
  const { scenario, hunting } = withAtMost(2, 2) ?? withAtMost(3, 2) ?? withAtMost(3, 3) ?? stated;
  const invariants = scenario.nodes.map(({ name }) => ({
    kind: 'invariant',
    group: name,
    text: `invariant(${name})`,
  }));
  return systemOf(
    withHuntDefaults({ ...scenario, expect: [...scenario.expect, ...invariants] }),
    models,
    hunting,
  );
}

function comparisonsOf(system, clocks = 'unread') {
  const subjects = [
    system.expectations.length > 0 && 'histories',
    system.monitored.length > 0 && 'invariants',
  ];
  try {
    const transitions = new Transitions(habitatsIn(system.world, clocks, true));
    return subjects.flatMap((subject) => (subject ? growing(system, transitions, subject) : []));
  } catch (error) {
    if (error !== CLOCK_READ) throw error;
    return comparisonsOf(system, 'timers');
  }
}

/** Compares the searches within each of several bounds that the plain one finishes. */
function growing(system, transitions, subject) {
  const revived = new Set();
  const compare = (bounds) => {
    const plain = explored(system, transitions, { subject, bounds, revived: undefined }, WORK);
    return (
      plain && {
        subject,
        bounds,
        plain,
        reduced: explored(system, transitions, { subject, bounds, revived }, Infinity),
      }
    );
  };
  let first = compare({ operations: 1, crashes: 0, timeouts: 0, duplicates: 0, overtakes: 0 });
  while (first && isIdle(first) && first.bounds.timeouts < TIMEOUTS_MAX)
    first = compare({ ...first.bounds, timeouts: first.bounds.timeouts + 1 });
  if (!first || isIdle(first)) return [];
  const all = [first];
  for (const list of GROWTH)
    for (const more of list) {
      const bounds = Object.fromEntries(
        Object.entries(first.bounds).map(([name, value]) => [name, value + (more[name] ?? 0)]),
      );
      if (bounds.crashes > system.boundsMax.crashes) continue;
      const next = compare(bounds);
      if (!next) break;
      all.push(next);
    }
  return all;
}

/** The results of the successful operations in all histories, and `violation` if there is one. Undefined if the work does not suffice. */
function explored(checked, transitions, options, work) {
  const outcomes = new Set();
  const violates = (clients) => {
    const completed = clients.flatMap(({ operations }) =>
      operations.filter(({ outcome }) => outcome === 'ok'),
    );
    outcomes.add(String(completed.map(({ f, input, output }) => JSON.stringify([f, input, output])).sort()));
    if (checked.violates(clients)) outcomes.add('violation');
    return false;
  };
  const system = { ...checked, violates };
  const histories = new Histories(system, transitions);
  const search = new Search(
    { system, transitions, histories, losesReplies: false, checkedRules: new Set() },
    options,
  );
  const until = transitions.work + work;
  while (!search.isDone) {
    if (search.advance()) return { outcomes: ['violation'], states: search.states, hasSuccess: true };
    if (search.steps + transitions.work + histories.work > until) return undefined;
  }
  return { outcomes: [...outcomes].sort(), states: search.states, hasSuccess: search.hasSuccess };
}

function isIdle({ plain, reduced }) {
  return !plain.hasSuccess && !reduced.hasSuccess;
}

function differs({ plain, reduced }) {
  return String([plain.hasSuccess, plain.outcomes]) !== String([reduced.hasSuccess, reduced.outcomes]);
}

function outcomeOf(compared) {
  if (compared.length === 0) return 'unfinished';
  if (compared.some(differs)) return 'contradiction';
  return compared.some(({ plain }) => plain.outcomes.includes('violation')) ? 'both fail' : 'both hold';
}

/** As in `histories 2/1/0/0/0: 900 and 500 states`, with operations, crashes, timeouts, duplicates and overtakes. */
function comparisonText({ subject, bounds, plain, reduced }) {
  return `${subject} ${Object.values(bounds).join('/')}: ${plain.states} and ${reduced.states} states`;
}
