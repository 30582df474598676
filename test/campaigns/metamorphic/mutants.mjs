/** Generates small mutants of the shipped scenarios and the corpus, with bounds that hold in their stated period. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { withMargin } from './bounds.mjs';
import { hashOf } from './cache.mjs';
import { boundsFor, MUTATIONS, servicesOf } from './mutations.mjs';
import { plainRun, secondsOf, timeText } from './oracle.mjs';

/** A scenario is reduced to about this many events in a run. Mutations add some. */
const EVENTS = 2000;
/** It is first shortened to this duration. Its load is then reduced, but not below this share. */
const DURATION_S_MIN = 15;
const LOAD_SHARE_MIN = 0.1;
const NODES_MAX = 24;
const PLACING_SEEDS = ['place-1', 'place-2', 'place-3', 'place-4'];
const ATTEMPTS_MAX = 100;
const SHARE_WITHOUT_TIMES = 0.25;

const shareOf = (key) => Number.parseInt(hashOf(key).slice(0, 8), 16) / 2 ** 32;

/** This list and its order are fixed, so that adding or renaming a scenario changes no mutant. */
export const ORIGINALS = readFileSync(new URL('originals.txt', import.meta.url), 'utf8')
  .trim()
  .split('\n');

export const filesOf = ({ checkout }, set) => (set === 'development' ? otherFilesIn(checkout) : ORIGINALS);

/** Files that refer to other files are left out. */
const otherFilesIn = (checkout) =>
  ['scenarios', 'test/corpus']
    .flatMap((folder) =>
      readdirSync(join(checkout, folder), { recursive: true }).map((file) => join(folder, file)),
    )
    .filter((file) => file.endsWith('.yaml') && !file.includes('node_modules'))
    .filter((file) => !ORIGINALS.includes(file))
    .filter((file) => !/^[^#\n]*\.\//m.test(readFileSync(join(checkout, file), 'utf8')))
    .sort();

/** A mutant for searches has a service, whose size can vary. */
export async function mutantOf({ build, cache }, files, seed, isSearched = false) {
  const random = randomOf(seed);
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const file = random.pick(files);
    const small = await cache(['small', file], () => reduced(build, file));
    if (small === null || (isSearched && servicesOf(small.design).length === 0)) continue;
    const context = { ...random, length: secondsOf(small.design.duration), rate: small.rate };
    const { design: mutated, mutations } = await mutate(build, small.design, context);
    const design = mutations.length > 0 && (await withBounds(build, mutated, context));
    if (!design) continue;
    // Without a duration, other bounds apply only from the fault to the recovery, which is another question.
    const keepsMeaning =
      !design.faults || design.expect.every((text) => /^(max|rto)\(| in every /.test(text));
    return { file, mutations, design, omitsTimes: keepsMeaning && random.share() < SHARE_WITHOUT_TIMES };
  }
  throw new Error(`no mutant for the seed ${seed}`);
}

function randomOf(seed) {
  let draws = 0;
  const share = () => shareOf([seed, draws++]);
  return {
    share,
    pick: (options) => options[Math.floor(share() * options.length)],
    between: (low, high) => low * (high / low) ** share(),
  };
}

/** A small version of a file, or null if it has none or its load does not last. */
async function reduced(build, file) {
  const { api, checkout } = build;
  const loaded = await build.load(join(checkout, file));
  if (!loaded) return null;
  const { scenario, models } = loaded;
  const load = api.loadOf(scenario);
  const isLasting = scenario.clients.every(({ arrivals }) => ['poisson', 'constant'].includes(arrivals.kind));
  if (!load || !isLasting || !api.hasConstantLoad(scenario) || scenario.warmUpBy.kind !== 'time') return null;
  if (scenario.nodes.reduce((sum, { count }) => sum + count, 0) > NODES_MAX) return null;
  const stated = scenario.duration / 1e9;
  const shortest = Math.min(stated, DURATION_S_MIN);
  if (load.stated * LOAD_SHARE_MIN * shortest > EVENTS / 3) return null;
  const written = parse(readFileSync(join(checkout, file), 'utf8'), { merge: true });
  const { name, question, runs, seed, observe, report, sweep, hunt, continue: _, ...rest } = written;
  const { warmUp, faults, expect } = parse(api.printScenario(scenario, models));
  const whole = { ...rest, warmUp, faults, expect };
  const probe = api.simulate({ ...scenario, maxEvents: EVENTS }, models, { seed: 'probe' }).record;
  const reached = Math.min(stated, probe.endedAt / 1e9);
  const length = Math.ceil(Math.max(shortest, reached));
  if (reached / length < LOAD_SHARE_MIN) return null;
  const rate = reached < shortest ? Number(((load.stated * reached) / length).toPrecision(2)) : load.stated;
  const scaled = (time) => time && timeText((secondsOf(time) * length) / stated);
  const design = {
    ...build.withSettings(whole, load.settingsAt(rate)),
    duration: timeText(length),
    warmUp: scaled(whole.warmUp),
    faults: whole.faults?.map(({ pinned, ...fault }) => ({
      ...fault,
      at: scaled(fault.at),
      for: scaled(fault.for),
    })),
  };
  const small = await build.load(design);
  if (!small) return null;
  const { events } = await build.countEvents(() => plainRun(build, small, 'probe'));
  return events > 2 * EVENTS ? null : { design, rate };
}

async function mutate(build, original, context) {
  let design = original;
  const mutations = [];
  for (const [name, mutation] of Object.entries(MUTATIONS)) {
    if (context.share() > (CHANCES[name] ?? CHANCES.other)) continue;
    const changed = structuredClone(design);
    mutation(changed, context);
    if (hashOf(changed) === hashOf(design) || !(await build.load(changed))) continue;
    design = changed;
    mutations.push(name);
  }
  return { design, mutations };
}

/** The first two apply to few scenarios. */
const CHANCES = { 'long timer': 0.7, skew: 0.4, 'expiring cache': 0.2, 'late work': 0.2, other: 0.35 };

/** Adds two bounds to the expectations of the file, and places all of them beyond the worst of a few runs. */
async function withBounds(build, mutated, context) {
  const kinds = boundsFor(mutated, context);
  const expect = [...new Set([...(mutated.expect ?? []), context.pick(kinds), context.pick(kinds)])];
  const loaded = await build.load({ ...mutated, expect });
  if (!loaded) return undefined;
  const runs = PLACING_SEEDS.map((seed) => plainRun(build, loaded, seed));
  const placed = loaded.scenario.expect.flatMap((expectation, i) => {
    const metric = build.api.boundedBy(expectation);
    const values = runs.map((run) => run[i]).sort((a, b) => b.used - a.used);
    const hasValue = metric && values.every(({ value }) => Number.isFinite(value));
    const text = hasValue
      ? withMargin(expectation.text, metric, values[0].value, context.between(1.3, 2.2))
      : expectation.text;
    return text !== expectation.text || values.every(({ verdict }) => verdict === 'pass') ? text : [];
  });
  const design = withTimeouts(build, { ...mutated, expect: [...new Set(placed)] }, loaded);
  const final = placed.length > 0 && (await build.load(design));
  return final && !failsAtOnce(build, final) ? design : undefined;
}

/** States the default timeouts, because they depend on the bounds and must not move with them. */
function withTimeouts({ api }, original, { scenario, models }) {
  const { nodes, clients } = parse(api.printScenario(scenario, models));
  const design = structuredClone(original);
  for (const [name, group] of Object.entries(design.nodes)) group.calls = nodes[name]?.calls;
  for (const [name, group] of Object.entries(design.clients)) group.timeout = clients[name]?.timeout;
  return design;
}

/** An overloaded system, or a fault that hits nothing, fails with any bounds. */
function failsAtOnce({ api }, { scenario, models }) {
  const experiment = api.createExperiment(scenario, models, {
    file: 'mutant',
    seeds: ['probe'],
    version: '',
  });
  experiment.add(api.runOne(scenario, models, 'probe'));
  return experiment.result().verdict === 'fail';
}
