/** Small models as users write them, and hunts of scenarios that use them. */
import { builtinModels } from '../../../models/index.js';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { type Cases, createCases, generateScenario } from '../../../src/experiment/hunt/generate.js';
import { parseScenario } from '../../../src/host/builtin.js';
import type { AnyModel } from '../../../src/model/index.js';

const model = (parts: Pick<AnyModel, 'init' | 'on'> & Partial<AnyModel>): AnyModel => ({
  name: 'own',
  about: '',
  source: '',
  leavesOut: '',
  params: {},
  ...parts,
});

/** A register. `saves` decides from the number of writes so far whether to persist the state. */
const register = (saves: (writes: number) => boolean) =>
  model({
    init: (saved) => saved ?? { values: {}, writes: 0 },
    on: {
      request(state, request, ctx) {
        const { f, key, value } = request;
        if (f === 'cas') return ctx.fail(request, 'not supported');
        if (f === 'write') state.values[key] = value;
        if (f === 'write' && saves(++state.writes)) ctx.persist(state);
        ctx.ok(request, f === 'write' ? value : (state.values[key] ?? null));
      },
      compact() {},
    },
  });

/** Nodes that announce the highest value that was written, once or repeatedly. */
const highest = (repeats: boolean) =>
  model({
    eventually: ['all-agree', 'all-have-a-value'],
    monitor: () => ({
      after: () => undefined,
      eventually: {
        'all-agree': (nodes) =>
          new Set(nodes.map(({ state }) => state.value)).size <= 1 || 'the values differ',
        'all-have-a-value': (nodes) => nodes.every(({ state }) => state.value > 0),
      },
    }),
    init(_, ctx) {
      if (repeats) ctx.setTimer({ kind: 'repeat' }, 100e6);
      return { value: 0, readAt: ctx.wallClock() };
    },
    on: {
      request(state, request, ctx) {
        state.value = Math.max(state.value, 1 + request.value);
        state.readAt = ctx.wallClock();
        ctx.broadcast({ kind: 'announce', value: state.value });
        ctx.ok(request, request.value);
      },
      announce(state, { value }) {
        state.value = Math.max(state.value, value);
      },
      repeat(state, _, ctx) {
        ctx.broadcast({ kind: 'announce', value: state.value });
        ctx.setTimer({ kind: 'repeat' }, 100e6);
      },
    },
  });

/** Takes a second to finish each request. A crash cancels that timer, whatever the node remembers. */
const halfDone = model({
  rules: ['finishes'],
  monitor({ check }) {
    const begun = new Map<number, number>();
    return {
      after(_, { began, finished }, now) {
        if (began > finished && !begun.has(began)) begun.set(began, now);
        if (began === finished && began > 0) begun.delete(began);
        const isLate = [...begun.values()].some((at) => now > at + 1.5e9);
        return check('finishes', !isLate, () => 'a request was left half done');
      },
    };
  },
  init: () => ({ began: 0, finished: 0 }),
  on: {
    request(state, request, ctx) {
      if (state.began === state.finished) {
        state.began = ctx.wallClock();
        ctx.setTimer({ kind: 'finish' }, 1e9);
      }
      ctx.ok(request, null);
    },
    finish(state) {
      state.finished = state.began;
    },
  },
});

/** Answers, and counts itself as serving, while `needed` nodes have sent a heartbeat in the last 100 ms. */
const quorum = (needed: number) =>
  model({
    eventually: ['serving', 'complete'],
    monitor: () => ({
      after: () => undefined,
      eventually: {
        serving: (nodes) => nodes.every(({ state }) => state.isServing),
        complete: (nodes) => nodes.length === 3,
      },
    }),
    init(_, ctx) {
      ctx.setTimer({ kind: 'tick' }, 50e6);
      return { heard: [], isServing: false };
    },
    on: {
      request: (state, request, ctx) => (state.isServing ? ctx.ok(request, 0) : ctx.fail(request, 'alone')),
      beat(state, { from }) {
        state.heard[from] = 2;
      },
      tick(state, _, ctx) {
        state.isServing = 1 + state.heard.filter((ticks: number) => ticks > 0).length >= needed;
        state.heard = state.heard.map((ticks: number) => ticks - 1);
        ctx.broadcast({ kind: 'beat' });
        ctx.setTimer({ kind: 'tick' }, 50e6);
      },
    },
  });

export const models = new Map<string, AnyModel>([
  ...builtinModels.map((each) => [each.name, each] as const),
  ['./in-memory.js', register(() => false)],
  ['./saves-rarely.js', register((writes) => writes % 10 === 0)],
  ['./durable.js', register(() => true)],
  ['./repeats.js', highest(true)],
  ['./once.js', highest(false)],
  ['./majority.js', quorum(2)],
  ['./unanimous.js', quorum(3)],
  ['./half-done.js', halfDone],
]);

export const parsed = (text: string) => parseScenario(text, { file: 'own.yaml', models });

export function casesIn(text: string): Cases {
  const read = parsed(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return createCases([read.scenario], read.hunt, models);
}

export const seedsUpTo = (count: number): string[] => Array.from({ length: count }, (_, i) => String(i + 1));

/** The first failures of a hunt. */
export function failuresIn(cases: Cases, count: number) {
  const found = [];
  for (const seed of seedsUpTo(500)) {
    const [failure] = runCase(generateScenario(cases, models, seed), models).failures;
    if (failure !== undefined) found.push({ signature: failure.signature, seeds: [seed] });
    if (found.length === count) return found;
  }
  throw new Error(`fewer than ${count} seeds fail`);
}
