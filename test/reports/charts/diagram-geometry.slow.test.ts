/** The geometry of the system diagram, on random graphs with cycles, long names and up to 25 groups. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Box, Point } from '../../../reports/charts/system/geometry.js';
import { graphSpec } from '../../../reports/charts/system/graph.js';
import { type Part, partsOf } from '../../../reports/charts/system/parts.js';
import { type Scene, type SceneText, sceneOf } from '../../../reports/charts/system/scene.js';
import { textWidth } from '../../../reports/charts/theme.js';
import { createRenderer } from '../../../reports/pages/render.js';
import type { Diagram } from '../../../src/analysis/results/diagram.js';
import { legibilityProblems } from './legibility.js';

const KINDS = ['service', 'cache', 'store', 'queue', 'balancer'] as const;

/** A system with three time windows, whose numbers differ widely in length. */
function diagramOf(names: readonly string[], pairs: readonly (readonly [number, number])[]): Diagram {
  const load = { utilisation: 0.5, queue: 0, utilisations: [0.001, 1, 0.4], queues: [0, 123_456, 2] };
  return {
    phase: { kind: 'whole run', from_s: 0, to_s: 3 },
    step_s: 1,
    groups: names.map((name, i) => ({
      name,
      kind: i === 0 ? 'client' : KINDS[i % 5]!,
      count: [1, 3, 200][i % 3]!,
      resources: i % 2 === 0 ? [] : [{ name: i % 7 === 3 ? `connections to ${name}` : 'threads', ...load }],
    })),
    edges: [...new Map(pairs.map((pair) => [String(pair), pair])).values()].map(([from, to], i) => ({
      from: names[from]!,
      to: names[to]!,
      isOneWay: false,
      rate_per_s: 250,
      p50_ms: 1,
      p99_ms: 12.5,
      failed: i % 4 === 0 ? 0.0123 : 0,
      retries_per_s: i % 9 === 8 ? 100 : 0,
      rates_per_s: [0, 12_345, 7],
      retryRates_per_s: [0, 45_678, 0],
      failures: [0, 1, 0],
    })),
    faults: [{ text: 'crash', kind: 'crash', nodes: [`${names[1]}/1`], from_s: 1, to_s: 2, isCause: true }],
    failure: {
      expectation: 'p99(users) < 1s',
      cause: [{ subject: 'the cores', role: 'hardware', group: names[1] ?? '' }],
    },
  };
}

const numbered = (count: number) => Array.from({ length: count }, (_, i) => `group-${i}`);

/** Most groups have one caller among their predecessors. The further edges may form cycles and loops. */
const diagrams = fc.integer({ min: 1, max: 25 }).chain((count) => {
  const each = <T>(item: fc.Arbitrary<T>) => fc.array(item, { minLength: count, maxLength: count });
  const index = fc.nat(count - 1);
  return fc
    .tuple(
      each(fc.constantFrom('db', 'api', 'recommendations', 'W'.repeat(60))),
      each(fc.constantFrom(1, 1, 1, 2, 3, 5, 9, 99)),
      fc.array(fc.tuple(index, index), { maxLength: 8 }),
    )
    .map(([names, back, more]) =>
      diagramOf(
        names.map((name, i) => `${name}${i}`),
        [...back.flatMap((by, i) => (by > i ? [] : [[i - by, i] as const])), ...more],
      ),
    );
});

const pointsIn = (path: string): Point[] =>
  [...path.matchAll(/(-?[\d.]+),(-?[\d.]+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) }));

/** Points on a chain of cubic Bézier curves, a few pixels apart. */
function along(path: string): Point[] {
  const points = pointsIn(path);
  return points.flatMap((a, i) => {
    const [b, c, d] = points.slice(i + 1);
    if (i % 3 > 0 || !b || !c || !d) return [];
    const steps = 4 + Math.ceil((Math.abs(d.x - a.x) + Math.abs(d.y - a.y)) / 4);
    return Array.from({ length: steps + 1 }, (_, n) => {
      const t = n / steps;
      const u = 1 - n / steps;
      const at = (k: 'x' | 'y') => u * u * (u * a[k] + 3 * t * b[k]) + t * t * (3 * u * c[k] + t * d[k]);
      return { x: at('x'), y: at('y') };
    });
  });
}

const dot = (point: Point): Box => ({ ...point, width: 0, height: 0 });
const grown = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});
const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const contains = (a: Box, b: Box) =>
  a.x <= b.x && a.y <= b.y && b.x + b.width <= a.x + a.width && b.y + b.height <= a.y + a.height;

function boxOf({ x, y, text, size, isBold, anchor }: SceneText): Box {
  const width = textWidth(text, size, isBold ? 'bold' : 'normal');
  return { x: anchor === 'end' ? x - width : x, y: y - 0.8 * size, width, height: size };
}

function problemsOf({ width, height, nodes, edges }: Scene): string[] {
  const problems = new Set<string>();
  const check = (problem: string, isPresent: boolean) => isPresent && problems.add(problem);
  const anyOverlap = (all: readonly Box[]) => all.some((a, i) => all.slice(0, i).some((b) => overlap(a, b)));
  const boxes = [...nodes.map(({ box }) => box), ...edges.map(({ label }) => label)];
  const drawn = [...boxes, ...nodes.flatMap(({ stack }) => stack)];
  const labels = edges.map(({ label }) => grown(label, 2));
  const cards = nodes.map(({ box }) => grown(box, -0.5));
  check('boxes overlap', anyOverlap(boxes.map((box) => grown(box, 2))));
  for (const { path, arrowhead, from, to } of edges) {
    const line = along(path).map(dot);
    const all = [...line, ...pointsIn(arrowhead).map(dot)];
    drawn.push(...all);
    check(
      'a label covers an arrow',
      labels.some((label) => all.some((point) => overlap(label, point))),
    );
    check(
      'an arrow crosses a node',
      cards.some((card) => all.some((point) => overlap(card, point))),
    );
    const touches = (name: string, point: Box) =>
      contains(grown(nodes.find((node) => node.name === name)!.box, 0.5), point);
    check('an arrow misses its node', !touches(from, line[0]!) || !touches(to, all[line.length]!));
  }
  for (const part of [...nodes, ...edges]) {
    const room = grown('box' in part ? part.box : part.label, 0.01);
    const bar = 'bar' in part && part.bar ? [part.bar.track] : [];
    check('a text sticks out', !part.texts.every((text) => contains(room, boxOf(text))));
    check('texts overlap', anyOverlap([...part.texts.map(boxOf), ...bar]));
    check(
      'a text is too small',
      part.texts.some(({ size }) => size < 11),
    );
  }
  const canvas = { x: 0, y: 0, width, height };
  check('something is cut off', !drawn.every((box) => contains(canvas, box)));
  const reaches = (side: Box) => drawn.some((box) => overlap(side, box));
  const margins = [{ width: 16 }, { height: 16 }, { x: width - 16 }, { y: height - 40 }];
  check('a margin is empty', !margins.every((margin) => reaches({ ...canvas, ...margin })));
  return [...problems];
}

const positionsOf = ({ width, height, nodes, edges }: Scene) => [
  width,
  height,
  nodes.map(({ box, bar }) => [box, bar?.track]),
  edges.map(({ path, arrowhead, label }) => [path, arrowhead, label]),
];

test('nothing overlaps, and no position depends on the moment', async () => {
  await fc.assert(
    fc.property(diagrams, fc.constantFrom(undefined, 0.6, 2), (diagram, aspect) => {
      const whole = sceneOf(diagram, { aspect });
      const moment = sceneOf(structuredClone(diagram), { aspect, at_s: 1.7 });
      expect([...problemsOf(whole), ...problemsOf(moment)]).toEqual([]);
      expect(positionsOf(moment)).toEqual(positionsOf(whole));
    }),
    { seed: 1, numRuns: 25 },
  );
});

/** Puts each group in one of three regions, in two of them, or nowhere. The first fault hits the zones of the second group. */
const placed = (diagram: Diagram, choices: readonly number[]): Diagram => ({
  ...diagram,
  groups: diagram.groups.map((group, i) => ({
    ...group,
    places: [['us'], ['eu'], ['ap-southeast-1'], ['us', 'eu'], []][choices[i]!]!.flatMap((region) =>
      [...'abc'].map((zone) => ({
        region,
        zone: `${region}-${zone}`,
        count: 40,
        faults: i === 1 ? [0] : [],
      })),
    ),
  })),
  faults: diagram.faults.map((fault) => ({ ...fault, kind: 'outage' })),
});

test('a frame contains the groups of its region, and touches no other group or frame', async () => {
  const choices = fc.array(fc.nat(4), { minLength: 25, maxLength: 25 });
  await fc.assert(
    fc.property(diagrams, choices, fc.constantFrom(undefined, 2), (plain, chosen, aspect) => {
      const scene = sceneOf(placed(plain, chosen), { aspect });
      const { frames, nodes, width, height } = scene;
      // A frame may be all that reaches a margin.
      expect(problemsOf(scene).filter((problem) => problem !== 'a margin is empty')).toEqual([]);
      for (const { name, box } of frames) {
        const own = nodes.filter((_, i) => ['us', 'eu', 'ap-southeast-1'][chosen[i]!] === name);
        expect(nodes.filter((node) => overlap(box, node.box))).toEqual(own);
        expect(own.every((node) => contains(box, node.box))).toBe(true);
        expect(frames.filter((other) => overlap(box, other.box))).toHaveLength(1);
        expect(contains({ x: 0, y: 0, width, height }, box)).toBe(true);
      }
    }),
    { seed: 1, numRuns: 15 },
  );
});

const tree = (count: number, callees: number) =>
  diagramOf(
    numbered(count),
    numbered(count - 1).map((_, i) => [Math.floor(i / callees), i + 1]),
  );

test.each([
  ['a chain of 4 groups', tree(4, 1), 700, 260],
  ['a chain of 6 groups', tree(6, 1), 720, 420],
  ['a binary tree of 25 groups', tree(25, 2), 900, 1400],
  ['one group that calls 24 others', tree(25, 24), 1000, 1800],
])('%s is compact', (_, diagram, widthMax, heightMax) => {
  const scene = sceneOf(diagram);
  expect(problemsOf(scene)).toEqual([]);
  expect(scene.width).toBeLessThan(widthMax);
  expect(scene.height).toBeLessThan(heightMax);
});

test('the layout follows the shape of the available area', () => {
  const [wide, tall] = [3, 0.4].map((aspect) => sceneOf(tree(13, 3), { aspect }));
  expect(wide!.width / wide!.height).toBeGreaterThan(1.5);
  expect(tall!.width / tall!.height).toBeLessThan(0.8);
});

test('the checks detect each kind of defect', () => {
  const scene = sceneOf(tree(4, 3));
  const [edge, other] = scene.edges;
  const node = scene.nodes[1]!;
  const text = node.texts[0]!;
  const onArrow = along(other!.path)[12]!;
  const withEdge = (change: object) => ({ ...scene, edges: [{ ...edge!, ...change }, other!] });
  const withNode = (change: object) => ({ ...scene, nodes: scene.nodes.with(1, { ...node, ...change }) });
  const defects: Record<string, Scene> = {
    'boxes overlap': withEdge({ label: other!.label }),
    'a label covers an arrow': withEdge({ label: { ...edge!.label, ...onArrow } }),
    'an arrow crosses a node': withNode({ box: grown(dot(onArrow), 9) }),
    'an arrow misses its node': withEdge({ from: edge!.to, to: edge!.from }),
    'a text sticks out': withNode({ texts: [{ ...text, text: 'W'.repeat(40) }] }),
    'texts overlap': withNode({ texts: [text, text] }),
    'a text is too small': withNode({ texts: [{ ...text, size: 10 }] }),
    'something is cut off': { ...scene, width: scene.width - 20 },
    'a margin is empty': { ...scene, width: scene.width + 20 },
  };
  expect(problemsOf(scene)).toEqual([]);
  for (const [problem, defective] of Object.entries(defects))
    expect(problemsOf(defective)).toContain(problem);
});

const complete = (count: number) =>
  diagramOf(
    numbered(count),
    numbered(count).flatMap((_, to) => numbered(to).map((_, from) => [from, to] as const)),
  );

test.each([
  ['a tree of 35 groups', tree(35, 3)],
  ['one group that calls 40 others', tree(41, 40)],
  ['a chain of 30 groups', tree(30, 1)],
  ['9 groups that all call each other', complete(9)],
  [
    '30 groups in three regions',
    placed(
      tree(30, 2),
      numbered(30).map((_, i) => i % 5),
    ),
  ],
  ['25 groups of which only two have a call', diagramOf(numbered(25), [[0, 1]])],
])(
  'the diagram of %s is split into legible pages that have every group, and each arrow once',
  async (_, diagram) => {
    const parts = partsOf(diagram);
    const arrows = parts.flatMap((part) => part.diagram.edges);
    expect(parts.length).toBeGreaterThan(1);
    expect([arrows.length, new Set(arrows)]).toEqual([diagram.edges.length, new Set(diagram.edges)]);
    expect(new Set(parts.flatMap((part) => part.diagram.groups))).toEqual(new Set(diagram.groups));
    // The cause of the failure is in the first part.
    expect(parts[0]!.diagram.groups).toContain(diagram.groups[1]);
    for (const part of parts) expect(await problemsOnPage(part)).toEqual([]);
  },
);

test('a group with arrows in several parts names the others, and a small diagram stays whole', () => {
  const [first, ...others] = partsOf(tree(25, 24));
  const { texts } = sceneOf(first!.diagram, first).nodes[0]!;
  expect(texts.at(-1)!.text).toBe('also in part 2');
  expect(others).toHaveLength(1);
  expect(partsOf(tree(8, 2))).toHaveLength(1);
});

test('control: a large diagram in one piece is illegible', async () => {
  expect(await problemsOnPage({ diagram: tree(25, 24) })).toEqual([expect.stringMatching(/^on a page/)]);
});

async function problemsOnPage(part: Part): Promise<string[]> {
  const spec = graphSpec({ scenario: 'test', version: '0', seeds: ['1'] }, part, '');
  return legibilityProblems(await (await createRenderer()).svg('diagram', spec));
}
