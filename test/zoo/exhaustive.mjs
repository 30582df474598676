/**
 * Searches each mutant that qualifies with and without the reductions, and fails if the two verdicts contradict each other.
 *
 *     npm run campaign -- zoo-exhaustive
 *
 * The plain search gets the largest bounds that the reduced one has finished, or a larger budget if that has found a failure.
 */
import { join } from 'node:path';
import { openForHunt } from '../../dist/src/host/files/scenario-file.js';
import { partOf } from '../support/part.mjs';
import { readCatalogue } from './catalogue.mjs';
import { loadMutant } from './mutant.mjs';

const WORK = Number(process.env.WORK ?? 1_000_000);
const PLAIN_FACTOR = 5;

/** The mutants of other code than models concern what the search replaces, such as the call engine. */
const mutants = readCatalogue().filter(({ test, file }) => test === undefined && file.startsWith('models/'));
/** The scenarios whose models do not qualify. */
const refused = new Set();
const counts = { 'both fail': 0, 'both hold': 0, unfinished: 0, contradiction: 0 };

for (const mutant of partOf(mutants)) {
  if (refused.has(mutant.scenario)) continue;
  const loaded = await loadMutant(mutant);
  const outcome = compared(loaded, mutant.scenario);
  loaded.remove();
  if (outcome === undefined) continue;
  counts[outcome]++;
  console.log(`${outcome.padEnd(14)}${mutant.name}`);
}
console.log(counts);
process.exitCode = Number(counts.contradiction > 0 || counts['both fail'] === 0);

function compared({ root, models, families, searchExhaustively, withHuntDefaults }, file) {
  const source = openForHunt(join(root, file));
  if (source.modelFiles([]).programs.length > 0) return undefined;
  const { scenario, hunting } = source.loadWith(models, [], families);
  const searched = (more, options) => {
    const steps = searchExhaustively(withHuntDefaults(scenario), models, { ...hunting, ...more }, options);
    for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
  };
  const { result, failure } = searched({}, { work: WORK });
  if (result.obstacle !== undefined && !result.obstacle.includes('seems to')) refused.add(file);
  if (result.obstacle !== undefined) return undefined;
  const options = { work: PLAIN_FACTOR * WORK, reduces: false };
  if (failure) {
    const plain = searched({}, options);
    return plain.failure ? 'both fail' : isFinished(plain) ? 'contradiction' : 'unfinished';
  }
  // Each search must have finished the bounds.
  const finished = result.searches.map((each) => each.finished.map(withUnlimited));
  const covers = (outer, inner) => Object.keys(inner).every((key) => outer[key] >= inner[key]);
  const exhaustive = finished
    .flat()
    .findLast((each) => finished.every((own) => own.some((other) => covers(other, each))));
  if (exhaustive === undefined) return 'unfinished';
  const plain = searched({ exhaustive }, options);
  return plain.failure ? 'contradiction' : isFinished(plain) ? 'both hold' : 'unfinished';
}

function isFinished({ result }) {
  return result.obstacle === undefined && result.searches.every(({ unfinished }) => unfinished.length === 0);
}

function withUnlimited({ states: _, ...bounds }) {
  return { ...bounds, timeouts: bounds.timeouts ?? Infinity, overtakes: bounds.overtakes ?? Infinity };
}
