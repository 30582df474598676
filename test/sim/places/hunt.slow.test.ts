/** Hunts generate faults of zones, and find placements that do not survive them. */
import { expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { minimalText, minimise } from '../../../src/experiment/hunt/minimal.js';
import { combineDigests } from '../../../src/kernel/digest.js';
import { type AnyModel, type Context, type Model, nodes, type Request } from '../../../src/model/index.js';
import { printScenario } from '../../../src/scenario/print.js';
import { huntingOf } from '../../../src/scenario/read/hunt.js';
import type { Hunting } from '../../../src/scenario/scenario.js';
import { models as builtin } from '../../support/small-scenario.js';
import { distinct, problemsOf, scenarioOf } from './support.js';

const params = { peer: nodes('The other copy') };
interface Mirror {
  params: typeof params;
  state: { value: Request['value'] | null; isReady: boolean };
  messages:
    | Request
    | { readonly kind: 'copy'; readonly write: Request }
    | { readonly kind: 'copied'; readonly write: Request }
    | { readonly kind: 'ask' }
    | { readonly kind: 'restore'; readonly value: Request['value'] | null };
}
const peerOf = (ctx: Context<Mirror>) => ctx.params.peer[0]!;

/** One of two copies of a register in memory. After a restart, it takes the value of the other copy. */
const mirror: Model<Mirror> = {
  name: 'mirror',
  about: '',
  source: '',
  leavesOut: '',
  params,
  init(hasRun, ctx) {
    ctx.persist(true);
    if (hasRun) ctx.send(peerOf(ctx), { kind: 'ask' });
    return { value: null, isReady: !hasRun };
  },
  on: {
    request(state, request, ctx) {
      if (!state.isReady) ctx.fail(request, 'recovering');
      else if (request.f === 'write') ctx.send(peerOf(ctx), { kind: 'copy', write: request });
      else ctx.ok(request, state.value ?? null);
    },
    copy(state, { write }, ctx) {
      state.value = write.value;
      ctx.send(peerOf(ctx), { kind: 'copied', write });
    },
    copied(state, { write }, ctx) {
      state.value = write.value;
      ctx.ok(write, write.value ?? null);
    },
    ask: ({ value }, _, ctx) => ctx.send(peerOf(ctx), { kind: 'restore', value }),
    restore: (state, { value }) => void Object.assign(state, { value, isReady: true }),
  },
};
const models = new Map([...builtin, ['mirror', mirror as unknown as AnyModel]]);

function casesOf(file: string, hunting: Partial<Hunting>) {
  const scenario = scenarioOf(file, {}, models);
  const cases = { variants: [scenario], hunting: { ...huntingOf(scenario), ...hunting } };
  return {
    cases,
    drawn: Array.from({ length: 100 }, (_, seed) => generateScenario(cases, models, `${seed}`)),
  };
}

const FILE = `
duration: 10s
regions: { us: { zones: 3 } }
nodes:
  api: { model: service, count: 3, params: { operations: [compute 1ms] } }
  other: { model: service, count: 3, params: { operations: [compute 1ms] } }
clients:
  users: { target: api, arrivals: constant(10/s), timeout: 1s }
`;
const NO_REGIONS = FILE.replace(/regions.*\n/, '');
const isOfZone = ({ text }: { text: string }) => text.includes('zone(');
const withZoneFaults = (file: string, hunting: Partial<Hunting> = {}) =>
  casesOf(file, hunting).drawn.filter(({ faults }) => faults.some(isOfZone));
const kindsIn = (drawn: ReturnType<typeof withZoneFaults>) =>
  distinct(drawn.flatMap(({ faults }) => faults.map(({ action }) => action.kind)));

test('faults of zones hit only the targets, and can be written to a file', () => {
  const drawn = withZoneFaults(FILE, { targets: ['api'] });
  const faults = drawn.flatMap((each) => each.faults.filter(isOfZone));
  expect(faults.map(({ action }) => action.kind)).toEqual(expect.arrayContaining(['outage', 'partition']));
  for (const { text } of faults) expect(text).not.toContain('other');
  for (const each of drawn) expect(problemsOf(printScenario(each, models))).toEqual([]);
});

test('faults of zones combine with other faults, within the range', () => {
  const drawn = withZoneFaults(FILE, { faults: { min: 2, max: 3 }, kinds: ['outage', 'pause'] });
  expect(distinct(drawn.map(({ faults }) => faults.length))).toEqual([2, 3]);
  expect(kindsIn(drawn)).toEqual(['outage', 'pause']);
  expect(withZoneFaults(FILE, { faults: { min: 0, max: 0 } })).toEqual([]);
});

test('without regions, there are no faults of zones, and outages only on request', () => {
  expect(withZoneFaults(NO_REGIONS)).toEqual([]);
  expect(kindsIn(casesOf(NO_REGIONS, {}).drawn)).not.toContain('outage');
  expect(kindsIn(casesOf(NO_REGIONS, { kinds: ['outage'] }).drawn)).toEqual(['outage']);
});

/** Hunts with one outage in each run, which can take both copies only if it hits a zone. */
function hunt(zoneOfCopy: string) {
  const { cases, drawn } = casesOf(
    `
duration: 2s
regions: { us: { zones: 2 } }
network: { order: fifo }
nodes:
  main: { model: mirror, placement: us-a, params: { peer: copy } }
  copy: { model: mirror, placement: ${zoneOfCopy}, params: { peer: main } }
clients:
  app: { target: main, arrivals: poisson(20/s), timeout: 100ms, operations: { read: 70%, write: 30% }, keys: uniform(1) }
expect: [linearizable(app)]
`,
    { kinds: ['outage'], faults: { min: 1, max: 1 }, network: false, workload: false },
  );
  return { cases, drawn, failing: drawn.filter((each) => runCase(each, models).failures.length > 0) };
}

test('two copies in different zones pass', () => {
  const { drawn, failing } = hunt('us-b');
  expect(drawn.filter(({ faults }) => faults.some(isOfZone)).length).toBeGreaterThan(10);
  expect(failing).toEqual([]);
});

test('two copies in one zone fail only through a fault of that zone, and the shrunk scenario replays', () => {
  const { cases, failing } = hunt('us-a');
  expect(distinct(failing.map(({ faults }) => faults.some(isOfZone)))).toEqual([true]);
  const { signature } = runCase(failing[0]!, models).failures[0]!;
  const found = minimise(cases, models, { signature, seeds: [failing[0]!.seed] });
  const text = minimalText(found, models, { foundBy: 'a test', version: '0', signature });
  const replayed = runCase(scenarioOf(text, {}, models), models);
  expect(replayed.failures.map((each) => each.signature)).toEqual([signature]);
  expect(combineDigests([replayed.digest])).toBe(found.minimal.digest);
});
