/**
 * Queue histories with random, mostly plausible results. Many of them are legal, and every kind of violation occurs.
 */
import type { Json, Operation } from '../../../src/analysis/history/history.js';
import type { Random } from './atomic.js';
import { randomFrom } from './atomic.js';

export interface WildHistory {
  readonly operations: readonly Operation[];
  readonly initial: readonly Json[];
}

const NEVER_ENQUEUED = 77;

/** A history of 3 to 7 operations, some unfinished. One history in eight enqueues duplicate values. */
export function wildQueueHistory(seed: number): WildHistory {
  const random = randomFrom(seed);
  const count = 3 + random(5);
  const clients = 2 + random(5);
  const infoPercent = [0, 10, 30, 50][random(4)] as number;
  const repeats = random(8) === 0;
  const initial = [[], [], [], [1], [50, 51], [50, 50]][random(6)] as Json[];
  const results = dequeueResults(random, [...initial]);
  const done: Operation[] = [];
  const active: (Operation | undefined)[] = Array.from({ length: clients }, () => undefined);
  for (let id = 0, position = 0; id < count || active.some((one) => one !== undefined);) {
    const client = random(clients);
    const one = active[client];
    if (one === undefined) {
      if (id === count) continue;
      const f = random(2) === 0 ? 'enqueue' : 'dequeue';
      const input = f === 'dequeue' ? null : repeats ? random(3) : id;
      active[client] = unfinished(id++, client, f, input, position++);
      if (f === 'enqueue') results.offer(input);
    } else {
      active[client] = undefined;
      const lost = random(100) < infoPercent;
      const output = one.f === 'enqueue' ? one.input : results.take();
      const end = position;
      if (!lost) position++;
      done.push(lost ? one : { ...one, outcome: 'ok', output, end, completedAt: end });
    }
  }
  return { operations: done.sort((a, b) => a.start - b.start), initial };
}

function unfinished(id: number, process: number, f: string, input: Json, start: number): Operation {
  const rest = {
    key: undefined,
    output: null,
    outcome: 'info',
    end: Infinity,
    completedAt: undefined,
  } as const;
  return { id, process, f, input, start, invokedAt: start, ...rest };
}

/** A dequeue returns one of the first enqueued values, nothing, or (rarely) a value that was never enqueued. */
function dequeueResults(random: Random, offered: Json[]) {
  const empties = 2 + random(5);
  const reach = 1 + random(3);
  return {
    offer: (value: Json) => offered.push(value),
    take(): Json {
      const roll = random(60);
      if (roll === 0) return NEVER_ENQUEUED;
      if (roll < 4) return random(7);
      if (offered.length === 0 || random(empties) === 0) return null;
      return offered.splice(random(Math.min(offered.length, reach)), 1)[0] as Json;
    },
  };
}
