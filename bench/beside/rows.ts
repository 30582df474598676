/** The benchmarks that are compared. Each row defines the work. */
import { type Atom, generate, registerAtom } from '../histories.js';
import { type Build, load } from '../load.js';
import { seedsPerSecond, usedMs } from '../measure.js';
import { type Layout, PERSISTING, persistingStore } from './persisting.js';
import {
  broker,
  CUSTOMERS,
  HUNT,
  LEADER_FOLLOWER,
  MM1,
  RAFT,
  RAFT_SECONDS,
  REQUESTS,
  THROUGH_SERVICE,
  THROUGH_STEPS,
} from './scenarios.js';

interface Row {
  /** The unit of work for which time is reported. */
  readonly unit: string;
  /** Number of measured rounds. A quarter as many run first as warm-up. */
  readonly rounds: number | 'as hunt.js';
  readonly prepare: (build: Build) => Work;
}

/** Runs one round, and returns the number of units of work done. */
type Work = (seed: string) => number;

export const ROWS: Readonly<Record<string, Row>> = {
  mm1: {
    unit: 'request',
    rounds: 6,
    prepare: (build) => simulating(build, MM1, REQUESTS),
  },
  customers: {
    unit: 'customer',
    rounds: 6,
    prepare: (build) => simulating(build, CUSTOMERS, REQUESTS),
  },
  raft: {
    unit: 'simulated s',
    rounds: 12,
    prepare: (build) => simulating(build, RAFT, RAFT_SECONDS),
  },
  broker: brokerRow(1),
  'raft-broker': brokerRow(3),
  hunt: { unit: 'seed', rounds: 'as hunt.js', prepare: hunting },
  // As many seeds as `foretell hunt` tries by default. V8 is still compiling then.
  'short-hunt': { unit: 'seed', rounds: 1000, prepare: hunting },
  persist: persistRow('numbers'),
  'persist-integers': persistRow('integers'),
  'persist-objects': persistRow('objects'),
  'persist-map': persistRow('map'),
  check: {
    unit: 'operation',
    rounds: 4,
    prepare: (build) => evaluating(build.checkLinearizable, build.casRegister(), 5, registerAtom(5, true)),
  },
  register: {
    unit: 'operation',
    rounds: 1,
    prepare: (build) => evaluating(build.checkLinearizable, build.register(), 50, registerAtom(5, false)),
  },
  distinct: {
    unit: 'operation',
    rounds: 1,
    prepare: (build) =>
      evaluating(build.checkLinearizable, build.register(), 50, registerAtom('distinct', false)),
  },
  service: {
    unit: 'request',
    rounds: 3,
    prepare: (build) => simulating(build, THROUGH_STEPS, REQUESTS),
  },
  forward: {
    unit: 'request',
    rounds: 6,
    prepare: (build) => simulating(build, THROUGH_SERVICE, REQUESTS),
  },
};

function persistRow(layout: Layout): Row {
  return {
    unit: 'seed',
    rounds: 100,
    prepare: (build) =>
      hunting({ ...build, builtinModels: [...build.builtinModels, persistingStore(layout)] }, PERSISTING),
  };
}

/** A build without the queue runs its leader/follower store instead. */
function brokerRow(count: number): Row {
  return {
    unit: 'event',
    rounds: 4,
    prepare(build) {
      const hasQueue = build.builtinModels.some(({ name }) => name === 'messaging/queue');
      const { models, parsed } = read(build, hasQueue ? broker(count) : LEADER_FOLLOWER);
      return (seed) => build.simulate(parsed.scenario, models, { seed }).record.events;
    },
  };
}

function read({ builtinModels, parseScenario }: Build, text: string) {
  const models = new Map(builtinModels.map((model) => [model.name, model]));
  const parsed = parseScenario(text, { file: 'beside.yaml', models, readFile: () => undefined });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return { models, parsed };
}

function hunting(build: Build, text = HUNT): Work {
  const { models, parsed } = read(build, text);
  const cases = { variants: [parsed.scenario], hunting: parsed.hunt };
  return (seed) => {
    const { failures } = build.runCase(build.generateScenario(cases, models, seed), models);
    if (failures.length > 0) throw new Error(`seed ${seed}: ${failures[0]!.explanation}`);
    return 1;
  };
}

function evaluating(
  check: Build['checkLinearizable'],
  spec: ReturnType<Build['register']>,
  clients: number,
  atom: () => Atom,
): Work {
  const shape = { clients, operations: 50_000, infoPercent: 0, keys: 1, staleRead: false };
  const history = generate(shape, atom);
  return () => {
    const { verdict } = check(history, spec);
    if (verdict !== 'pass')
      throw new Error(`expected a correct history to pass, but the verdict is ${verdict}`);
    return history.length;
  };
}

function simulating(build: Build, text: string, units: number): Work {
  const { models, parsed } = read(build, text);
  return (seed) => {
    const { record } = build.simulate(parsed.scenario, models, { seed });
    if (record.stopped !== undefined) throw new Error(record.stopped);
    return units;
  };
}

/** CPU time in nanoseconds that a build takes for one unit of a row's work. */
export async function measure(name: string, folder: string): Promise<number> {
  const { prepare, rounds } = ROWS[name]!;
  const work = prepare(await load(folder));
  if (rounds === 'as hunt.js') return 1e9 / seedsPerSecond(work, 5);
  for (let i = 0; i < Math.round(rounds / 4); i++) work(`warm-up ${i}`);
  const began = usedMs();
  let units = 0;
  for (let i = 0; i < rounds; i++) units += work(String(i));
  return ((usedMs() - began) / units) * 1e6;
}
