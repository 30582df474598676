/**
 * Replays our measurements of Node.js 20.20.2 and OpenJDK 17.0.15. One thread serves requests without a break. Each needs
 * 110 µs of CPU and allocates 100 KB, and the heap is 256 MB. The tolerance is a factor of 1.5 for CPU, and 2 for pauses.
 */
import { expect, test } from 'vitest';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { MIB } from '../../../src/sim/pods/collectors.js';
import { gcCostPerRequest, heapLimitOf, heapSpecOf } from '../../../src/sim/pods/heap.js';
import type { Node } from '../../../src/sim/world/node.js';
import { effort } from '../../support/effort.js';
import { parsed } from '../../support/evaluated.js';
import { expectRightOrKnown } from '../../support/known.mjs';
import { MS } from '../../support/scenario.js';
import { models } from '../../support/small-scenario.js';

const NODE = 'node@20';
const G1 = 'jvm-g1@17';
const SERIAL = 'jvm-serial@17';
/** One simulated request stands for this many measured ones. */
const BATCH = effort(20, 1);
const WORK_US = 110;

/** A cell holds one value or the range of several runs. `none` means that no such pause occurred. */
type Cell = number | readonly [number, number] | 'none';
type Column = keyof ReturnType<typeof replay>['cells'];
type Row = readonly [
  like: string,
  livePercent: number,
  keptPercent: number,
  cells: Partial<Record<Column, Cell>>,
];

// biome-ignore format: a table
const MEASURED: Readonly<Record<string, Row>> = {
  A1: [NODE, 20, 0, { cpuUs: 12, percent: 11, youngMs: 0.6, oldMs: 'none', youngEveryMb: 13, residentMb: 126 }],
  A2: [NODE, 85, 0, { cpuUs: 16, percent: 14, youngMs: 1.3, oldMs: 'none', youngEveryMb: 13, residentMb: 300 }],
  A3: [NODE, 20, 2, { cpuUs: [46, 64], percent: [31, 37], youngMs: 1.8, oldMs: 5, longestMs: 9, youngEveryMb: 13, residentMb: 170 }],
  A4: [NODE, 50, 2, { cpuUs: [58, 94], percent: [35, 45], youngMs: 2.3, oldMs: 7, longestMs: 8, youngEveryMb: 13, residentMb: 260 }],
  A5: [NODE, 85, 2, { cpuUs: [250, 340], percent: [71, 76], youngMs: 2.6, oldMs: 12, longestMs: 24, youngEveryMb: 5, residentMb: 306 }],
  B1: [G1, 40, 0, { cpuUs: 1, percent: 1, youngMs: 1.1, longestMs: 1.4, fullMs: 'none' }],
  B2: [G1, 50, 0, { cpuUs: [41, 48], percent: [25, 30], youngMs: 1.2, longestMs: 1.8, fullMs: 'none' }],
  B3: [G1, 90, 0, { cpuUs: [107, 134], percent: [49, 53], youngMs: 0.8, longestMs: 2.5, fullMs: 'none' }],
  B4: [G1, 20, 2, { cpuUs: [9, 14], percent: [8, 11], youngMs: 8, longestMs: 14, fullMs: 'none', residentMb: [290, 303] }],
  B5: [G1, 50, 2, { cpuUs: [62, 79], percent: [36, 40], youngMs: 5, longestMs: 38, fullMs: 'none', residentMb: [290, 303] }],
  B6: [G1, 90, 2, { cpuUs: [180, 250], percent: [62, 67], youngMs: 1.3, longestMs: 17, fullMs: 125, fullEvery: 5000, residentMb: [290, 303] }],
  'C1 at 20 %': [SERIAL, 20, 0, { cpuUs: 0.8, percent: [0.5, 1.5], youngMs: 0.4, fullMs: 'none' }],
  'C1 at 50 %': [SERIAL, 50, 0, { cpuUs: 0.8, percent: [0.5, 1.5], youngMs: 0.4, fullMs: 'none' }],
  C2: [SERIAL, 70, 0, { cpuUs: 145, percent: 53, youngMs: 'none', fullMs: 106, fullEvery: 730 }],
  C3: [SERIAL, 20, 2, { cpuUs: [16, 21], percent: [13, 15], youngMs: 13, fullMs: 240, fullEvery: 70_000 }],
  C4: [SERIAL, 50, 2, { cpuUs: [26, 34], percent: [19, 22], youngMs: 13, fullMs: 380, fullEvery: 22_000 }],
  C5: [SERIAL, 90, 2, { cpuUs: [1170, 1230], percent: 83, youngMs: 'none', fullMs: 220, fullEvery: 170 }],
};

const median = (values: readonly number[]) => values.toSorted((a, b) => a - b)[values.length >> 1];

function replay(like: string, livePercent: number, keptPercent: number) {
  const base = Math.round(2.56 * livePercent * MIB);
  const read = parsed(`
duration: ${keptPercent === 0 ? 3 : livePercent < 80 ? 20 : 10}s
network: { latency: 0ms }
nodes:
  api:
    model: service
    params: { cores: 2, operations: [ compute ${WORK_US * BATCH}us ] }
    runtime:
      memory: { base: ${base} }
      gc: { like: ${like}, heap: 256Mi, allocation: ${100 * BATCH}Ki, kept: ${keptPercent}% }
clients:
  users: { target: api, count: 1, arrivals: closed(think=0ms), operations: { write: 100% }, timeout: 10s, history: false }
`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { scenario } = read;
  let node!: Node;
  const { record } = simulate(scenario, models, {
    seed: '1',
    steer(world) {
      node = world.nodes[0]!;
    },
  });
  const valuesOf = (name: string) => record.measures.find(({ key }) => key === name)!.values;
  const full = valuesOf('gc-full-pause').map((ns) => ns / MS);
  const others = valuesOf('gc-pause')
    .map((ns) => ns / MS)
    .filter((ms) => !full.includes(ms));
  const youngMs = median(others);
  const requests = node.requests * BATCH;
  const shares = valuesOf('gc-cpu');
  const cells = {
    cpuUs: node.cpu!.used() / 1000 / requests - WORK_US,
    percent: (100 * shares.reduce((sum, each) => sum + each)) / shares.length,
    youngMs,
    // The pauses that also free the old generation.
    oldMs: median(others.filter((ms) => ms > 2 * youngMs!)),
    longestMs: Math.max(...others),
    fullMs: median(full),
    fullEvery: requests / full.length,
    youngEveryMb: (requests * 100) / 1024 / others.length,
    residentMb: node.memory!.used() / MIB,
  };
  return {
    cells,
    predictedUs:
      gcCostPerRequest(heapSpecOf(scenario.nodes[0]!, 2)!, base, WORK_US * BATCH * 1000)!.cpu / BATCH / 1000,
  };
}

function missesOf(simulated: ReturnType<typeof replay>['cells'], measured: Row[3]): Column[] {
  return (Object.keys(measured) as Column[]).filter((column) => {
    const value = simulated[column];
    const cell = measured[column]!;
    if (cell === 'none' || value === undefined) return (cell === 'none') !== (value === undefined);
    const [low, high] = typeof cell === 'number' ? [cell, cell] : cell;
    const factor = column.endsWith('Ms') ? 2 : column === 'residentMb' ? 1.15 : 1.5;
    return !(value >= low / factor && value <= high * factor);
  });
}

test.each(Object.entries(MEASURED))('row %s is reproduced', (name, [like, live, kept, measured]) => {
  const { cells, predictedUs } = replay(like, live, kept);
  expectRightOrKnown(`gc/${name}`, missesOf(cells, measured).join(', '));
  expect(missesOf({ ...cells, cpuUs: predictedUs }, { cpuUs: measured.cpuUs! })).toEqual([]);
});

test.each([
  ['A1', G1, 20],
  ['B2', G1, 40],
  ['B2', SERIAL, 50],
  ['C2', SERIAL, 60],
])('the control: row %s is not reproduced by %s at %i percent', (name, like, live) => {
  const [, , kept, measured] = MEASURED[name]!;
  expect(missesOf(replay(like, live, kept).cells, measured)).toContain('cpuUs');
});

test.each([
  [70, 2, false],
  [75, 2, true],
  [80, 2, true],
  [80, 0, false],
])('G1 with %i percent live and %i percent kept makes full collections: %s', (live, kept, hasFull) => {
  expect(replay(G1, live, kept).cells.fullMs !== undefined).toBe(hasFull);
});

test.each([
  [128, 64],
  [256, 126],
  [512, 128],
  [4096, 1024],
  [8192, 2048],
])('with %i MiB of memory, the default heap of the JVM is %i MiB', (memory, heap) => {
  const read = parsed(`
duration: 1s
nodes:
  api:
    model: service
    resources: { limits: { memory: ${memory}Mi } }
    runtime: { memory: { base: 10Mi }, gc: { like: jvm-serial, allocation: 1Ki } }
`);
  expect(read.ok && heapLimitOf(read.scenario.nodes[0]!)).toBe(heap * MIB);
});
