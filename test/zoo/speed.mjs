/**
 * Measures the CPU time that a hunt needs to find each mutant and each published error, without start-up and shrinking.
 *
 *     npm run campaign -- hunt-speed                    measures all of them, from five starting seeds each
 *     npm run campaign -- hunt-speed lease ZAB          selects those whose names contain one of these words
 *     npm run campaign -- hunt-speed --checkout DIR     measures the build in another checkout, with this catalogue
 *     npm run campaign -- hunt-speed --limit 60         gives up on a starting seed after this many CPU seconds
 *
 * Each line gives the geometric mean of the CPU seconds, and the seeds and seconds from each start. `>` marks a miss,
 * and `?` a failure that the catalogue does not expect.
 */
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { readCatalogue, signatureOf } from './catalogue.mjs';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    checkout: { type: 'string', default: fileURLToPath(new URL('../..', import.meta.url)) },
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
  const starts = Array.from({ length: Number(options.starts) }, (_, i) =>
    hunt(parts, cases, models, Number(options.first) + i * STRIDE),
  );
  parts.remove();
  const mean = Math.exp(starts.reduce((sum, { took_s }) => sum + Math.log(took_s), 0) / starts.length);
  const markOf = (signature) =>
    signature === undefined ? '>' : flaw.foundBy.map(signatureOf).includes(signature) ? '' : '?';
  const each = starts.map(
    ({ signature, seeds, took_s }) => `${markOf(signature)}${seeds}:${took_s.toFixed(2)}`,
  );
  console.log(`${mean.toFixed(3)}\t${each.join(' ')}\t${flaw.name}`);
}

function casesOf({ scenario, settings = [] }, { root: folder, models: builtin, families }) {
  const source = openScenario(join(folder, scenario));
  const programs = source.modelFiles([]).programs.map((each) => [each.path, loadProgram(each)]);
  const models = new Map([...builtin, ...programs]);
  const { hunting } = source.loadWith(models, settings, families);
  const variants = variations(hunting.vary, settings).map(
    (each) => source.loadWith(models, each, families).scenario,
  );
  // A checkout of 0.5.0 or earlier also needs the models.
  const readable = readableOf(source, hunting.vary, settings, families, models);
  return { cases: createCases(variants, hunting, models, readable), models };
}

function hunt({ runCase, generateScenario }, cases, models, first) {
  const began = cpu_s();
  for (let seeds = 1; ; seeds++) {
    const { failures } = runCase(generateScenario(cases, models, String(first + seeds - 1)), models);
    const took_s = cpu_s() - began;
    if (failures.length > 0 || took_s > Number(options.limit))
      return { signature: failures[0]?.signature, seeds, took_s };
  }
}
