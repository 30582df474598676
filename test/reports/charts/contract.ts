/** The contract that every chart must satisfy. One call per kind of result declares the tests. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { parse, View } from 'vega';
import { beforeAll, expect, test } from 'vitest';
import * as z from 'zod';
import type { Chart, Spec } from '../../../reports/charts/index.js';
import { forPhone } from '../../../reports/charts/width.js';
import { createRenderer, type Renderer } from '../../../reports/pages/render.js';
import type { Provenance } from '../../../src/analysis/results/sweep.js';
import type { Json } from '../../../src/kernel/json.js';
import { markProblems } from './agreement.js';
import { legibilityProblems } from './legibility.js';

const schemaFile = createRequire(import.meta.url).resolve('vega-lite/vega-lite-schema.json');
export const vegaLite = z.fromJSONSchema(JSON.parse(readFileSync(schemaFile, 'utf8')));

export function deepFreeze<T>(value: T): T {
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) {
    Object.freeze(value);
    Object.values(value).forEach(deepFreeze);
  }
  return value;
}

/** Every string of a specification. */
export function texts(value: Json): string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  return Object.values(value).flatMap(texts);
}

/** The title of a specification, without its subtitle. */
export function titleOf(spec: Spec): string {
  return (spec.title as { text: string[] }).text.join(' ');
}

/** The line under the title, followed by the notes. */
export function subtitleOf(spec: Spec): string {
  const { subtitle = [] } = spec.title as { subtitle?: string[] };
  return [...subtitle, ...(spec.usermeta as { notes: string[] }).notes].join(' ');
}

/** Lists the ways in which a rendered chart would be illegible or cluttered in a document that is 700 pixels wide. */
export function layoutProblems(spec: Spec, svg: string): string[] {
  const { text, subtitle = [] } = spec.title as { text: string[]; subtitle?: string[] };
  const width = Number(/<svg[^>]* width="([\d.]+)"/.exec(svg)![1]);
  const sizes = [...svg.matchAll(/font-size="([\d.]+)px"/g)].map(([, size]) => Number(size));
  const smallest = Math.min(...new Set(sizes)) * Math.min(1, 700 / width);
  return [
    width > 760 && `the chart is ${width} px wide`,
    smallest < 11 && `the smallest text has ${smallest.toFixed(1)} px at a width of 700 px`,
    text.length > 2 && `the title has ${text.length} lines`,
    subtitle.length > 1 && `${subtitle.length} lines stand under the title`,
    subtitle.some((line) => !/[.?]$/.test(line)) &&
      `the line under the title is not a whole sentence: ${subtitle}`,
  ].filter((problem) => problem !== false);
}

export interface Contract<Data> {
  readonly charts: readonly Chart<Data>[];
  /** Returns a small input for the named chart. The resulting specification is compared with a golden file. */
  readonly pinned: (name: string) => Data;
  /** Arbitrary inputs. Each chart must either not apply or render without warnings. */
  readonly fixtures: readonly (readonly [string, Data])[];
}

export function keepsContract<Data extends Pick<Provenance, 'scenario' | 'version'>>({
  charts,
  pinned,
  fixtures,
}: Contract<Data>): void {
  let renderer: Renderer;
  beforeAll(async () => {
    renderer = await createRenderer();
  });

  for (const chart of charts) {
    test(`${chart.name} matches the Vega-Lite schema and its golden file`, async () => {
      const data = pinned(chart.name);
      expect(chart.applies(data)).toBe(true);
      const spec = chart.spec(data);
      expect(vegaLite.safeParse(spec).error?.issues[0] ?? 'pass').toBe('pass');
      expect(JSON.parse(JSON.stringify(spec))).toStrictEqual(spec);
      const text = `${JSON.stringify(spec, null, 1)}\n`;
      await expect(text).toMatchFileSnapshot(`../../golden/reports/${chart.name}.vl.json`);
    });

    test(`${chart.name} does not modify its input, and the same data gives the same specification`, () => {
      const frozen = JSON.stringify(chart.spec(deepFreeze(pinned(chart.name))));
      expect(JSON.stringify(chart.spec(pinned(chart.name)))).toBe(frozen);
    });

    for (const [name, data] of fixtures) {
      test(`${chart.name} of ${name} renders without warnings, or does not apply`, async () => {
        if (!chart.applies(data)) return;
        const spec = chart.spec(data);
        const svg = await renderer.svg(chart.name, spec);
        expect(svg).not.toMatch(/NaN|Infinity|undefined|\[object/);
        expect([...layoutProblems(spec, svg), ...legibilityProblems(svg, true)]).toEqual([]);
        expect(markProblems(spec, data)).toEqual([]);
        const forPhones = forPhone(() => chart.spec(data));
        const phoneSvg = await renderer.svg(chart.name, forPhones);
        expect([...legibilityProblems(phoneSvg, true), ...markProblems(forPhones, data)]).toEqual([]);
        expect(titleOf(forPhones).replaceAll(' ', '')).toBe(titleOf(spec).replaceAll(' ', ''));
        const titleText = `${titleOf(spec)} ${subtitleOf(spec)}`;
        for (const part of [data.scenario, `foretell ${data.version}`]) expect(titleText).toContain(part);
        const explained = chart.howToRead(data);
        expect(`${titleText} ${explained}`).not.toMatch(/NaN|Infinity|undefined|null|\[object/);
      });
    }
  }
}

/** The data rows of all layers of a specification that have this column. */
export function rowsIn<Row>(spec: unknown, column: keyof Row & string): Row[] {
  if (typeof spec !== 'object' || spec === null) return [];
  const { values = [] } = (spec as { data?: { values?: object[] } }).data ?? {};
  const own = values.filter((row) => column in row) as Row[];
  return [...own, ...Object.values(spec).flatMap((inner) => rowsIn<Row>(inner, column))];
}

/** The label that an axis gives to a value. */
export function labelOn(axis: unknown, value: number): string {
  const { labelExpr } = axis as { labelExpr: string };
  const signals = [
    { name: 'tick', value: { value } },
    { name: 'label', update: labelExpr.replaceAll('datum', 'tick') },
  ];
  return new View(parse({ signals })).run().signal('label');
}
