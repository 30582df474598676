/**
 * Measures the CPU time that a hunt needs to find each mutant and each published error, without start-up and shrinking.
 *
 *     npm run campaign -- hunt-speed                    measures all of them, from five starting seeds each
 *     npm run campaign -- hunt-speed lease ZAB          selects those whose names contain one of these words
 *     npm run campaign -- hunt-speed --checkout DIR     measures the build in another checkout, with this catalogue
 *     npm run campaign -- hunt-speed --limit 60         gives up on a starting seed after this many CPU seconds
 *     npm run campaign -- hunt-speed --search blind,states   compares searches of `guided.mjs`
 *
 * Each line gives the geometric mean of the CPU seconds, and the seeds and seconds from each start. `>` marks a miss,
 * and `?` a failure that the catalogue does not expect.
 */
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { readCatalogue, signatureOf } from './catalogue.mjs';
import { SEARCHES } from './guided.mjs';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    checkout: { type: 'string', default: fileURLToPath(new URL('../..', import.meta.url)) },
    search: { type: 'string', default: 'blind' },
    limit: { type: 'string', default: '60' },
    starts: { type: 'string', default: '5' },
    first: { type: 'string', default: '1' },
    part: { type: 'string', default: '1/1' },
  },
});

const ERRATA = [
  ['paxos', 'accept-without-promise'],
  ['vr', 'state-transfer'],
  ['vr', 'diskless-recovery'],
].map(([protocol, flaw]) => ({
  name: `erratum: ${flaw}`,
  scenario: `scenarios/consensus/${protocol}-hunt.yaml`,
  foundBy: ['agreement', 'linearizable(app)'],
  settings: [{ path: 'nodes.db.params.flaw', value: flaw }],
}));
/** The distance between starting seeds. */
const STRIDE = 1_000_000;

const root = resolve(options.checkout);
const load = (path) => import(pathToFileURL(join(root, path)).href);
const { loadMutant, loadParts } = await load('test/zoo/mutant.mjs');
const { readableOf } = await load('dist/src/experiment/hunt/generate/values.js');
const { createCases } = await load('dist/src/experiment/hunt/generate.js');
const { variations } = await load('dist/src/experiment/hunt/run.js');
const { openScenario } = await load('dist/src/host/files/scenario-file.js');
const { loadProgram } = await load('dist/src/host/programs/load.js');

const cpu_s = () => Object.values(process.cpuUsage()).reduce((sum, us) => sum + us) / 1e6;
const [index, of] = options.part.split('/').map(Number);
const flaws = [...readCatalogue().filter(({ test }) => test === undefined), ...ERRATA]
  .filter(({ name }) => positionals.length === 0 || positionals.some((word) => name.includes(word)))
  .filter((_, i) => i % of === index - 1);

for (const flaw of flaws) {
  const parts = flaw.file ? await loadMutant(flaw) : { ...(await loadParts()), root, remove() {} };
  const { cases, models } = casesOf(flaw, parts);
  const searches = options.search.split(',');
  const all = Array.from({ length: Number(options.starts) }, (_, i) =>
    searches.map((search) => hunt(parts, cases, models, Number(options.first) + i * STRIDE, search)),
  );
  parts.remove();
  const markOf = (signature) =>
    signature === undefined ? '>' : flaw.foundBy.map(signatureOf).includes(signature) ? '' : '?';
  searches.forEach((search, i) => {
    const starts = all.map((each) => each[i]);
    const mean = Math.exp(starts.reduce((sum, { took_s }) => sum + Math.log(took_s), 0) / starts.length);
    const each = starts.map(
      ({ signature, seeds, took_s }) => `${markOf(signature)}${seeds}:${took_s.toFixed(2)}`,
    );
    console.log(`${mean.toFixed(3)}\t${each.join(' ')}\t${search}\t${flaw.name}`);
  });
}

function casesOf({ scenario, settings = [] }, { root: folder, models: builtin, families }) {
  const source = openScenario(join(folder, scenario));
  const programs = source.modelFiles([]).programs.map((each) => [each.path, loadProgram(each)]);
  const models = new Map([...builtin, ...programs]);
  const { hunting } = source.loadWith(models, settings, families);
  const variants = variations(hunting.vary, settings).map(
    (each) => source.loadWith(models, each, families).scenario,
  );
  const readable = readableOf(source, hunting.vary, settings, families, models);
  return { cases: createCases(variants, hunting, models, readable), models };
}

function hunt({ runCase, generateScenario }, cases, models, first, name) {
  const began = cpu_s();
  const search = SEARCHES[name]((seed) => generateScenario(cases, models, seed), first);
  for (let seeds = 1, outcome; ; seeds++) {
    const { scenario, options: own } = search.next(outcome).value;
    outcome = runCase(scenario, models, own);
    const took_s = cpu_s() - began;
    if (outcome.failures.length > 0 || took_s > Number(options.limit))
      return { signature: outcome.failures[0]?.signature, seeds, took_s };
  }
}
