/** A register model with a bug, a correct version of it, and scenario files for both. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadScenario } from '../../../src/host/testing/index.js';
import type { Loaded, LoadOptions } from '../../../src/host/testing/load.js';
import { type AnyModel, defineModel, duration, type Model, type Request } from '../../../src/model/index.js';

interface State {
  readonly values: Record<string, number>;
}

const head = { about: 'a register', source: 'made up', leavesOut: 'replication' };

function apply(state: State, { f, key, value }: Request): number | null {
  if (f === 'write') state.values[String(key)] = value as number;
  return f === 'write' ? (value as number) : (state.values[String(key)] ?? null);
}

/** Saves periodically and responds before saving, so a crash loses acknowledged writes. */
const params = { saveEvery: duration('100ms', 'time between two saves') };
const savesLater: Model<{
  params: typeof params;
  state: State;
  messages: Request | { readonly kind: 'save' };
}> = {
  ...head,
  name: 'forgetful',
  params,
  init(saved, ctx) {
    ctx.setTimer({ kind: 'save' }, ctx.params.saveEvery);
    return { values: { ...(saved as State | undefined)?.values } };
  },
  on: {
    request: (state, request, ctx) => ctx.ok(request, apply(state, request)),
    save(state, _message, ctx) {
      ctx.persist(state);
      ctx.setTimer({ kind: 'save' }, ctx.params.saveEvery);
    },
  },
};
export const forgetful: AnyModel = savesLater;

/** Saves before it responds. */
export const durable: AnyModel = defineModel({
  ...head,
  name: 'durable',
  params: {},
  init: (saved): State => ({ values: { ...(saved as State | undefined)?.values } }),
  on: {
    request(state, request, ctx) {
      const result = apply(state, request);
      if (request.f === 'write') ctx.persist(state);
      ctx.ok(request, result);
    },
  },
});

/** Has two bugs: it loses data in a crash, and throws on a request while it holds a 7. */
export const doublyWrong: AnyModel = {
  ...forgetful,
  name: 'doubly-wrong',
  on: {
    ...forgetful.on,
    request(state: State, request: Request, ctx: { ok: (request: Request, value: number | null) => void }) {
      if (Object.values(state.values).includes(7)) throw new Error('the register holds a 7');
      ctx.ok(request, apply(state, request));
    },
  },
};

export const OUT = 'out/test-testing';

export const TEXT = `
name: A register
duration: 3s
runs: 3
nodes:
  store: { model: ./register.js }
clients:
  app:
    count: 3
    target: store
    arrivals: poisson(50/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(3)
expect:
  - linearizable(app)
`;

/** Writes a scenario file with this text, and returns its path. */
export function fileOf(name: string, text: string): string {
  mkdirSync(OUT, { recursive: true });
  const file = join(OUT, `${name}.yaml`);
  writeFileSync(file, text);
  return file;
}

export const load = (
  name: string,
  model: AnyModel = forgetful,
  set: LoadOptions['set'] = {},
  text = TEXT,
): Loaded => loadScenario(fileOf(name, text), { models: { './register.js': model }, set });

/** Returns the message of the error that `run` throws. */
export function messageOf(run: () => unknown): string {
  try {
    run();
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error('it did not fail');
}
