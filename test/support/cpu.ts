/** Appends the CPU seconds of each file of tests to the file named by `CPU_LOG`, for `../campaigns/cpu.mjs`. */
import { appendFileSync } from 'node:fs';
import { afterAll, expect } from 'vitest';
import { cpuSeconds } from './cpu-seconds.mjs';

const log = process.env.CPU_LOG;

if (log !== undefined) {
  const before = cpuSeconds();
  afterAll(() => appendFileSync(log, `${expect.getState().testPath}\t${cpuSeconds() - before}\n`));
}
