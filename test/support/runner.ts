/** A test version of the runner that commands pass to experiments. It takes any executor and records all messages. */

import type { Executor, Runner } from '../../src/experiment/run/runs.js';
import { createInProcess } from '../../src/host/executors/in-process.js';

export interface TestRunner extends Runner {
  stopped: boolean;
  readonly reported: readonly string[];
}

export function runnerOf(executor: Executor = createInProcess({})): TestRunner {
  const reported: string[] = [];
  return {
    options: {},
    version: 'test',
    stopped: false,
    reported,
    executor: async () => executor,
    progress: () => ({ update() {}, end() {} }),
    report: (line) => void reported.push(line),
    within: () => () => true,
  };
}

export async function listOf<T>(source: AsyncIterable<T>): Promise<readonly T[]> {
  const list: T[] = [];
  for await (const each of source) list.push(each);
  return list;
}
