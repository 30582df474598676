/** Latency breakdown: the hops of the critical path for all operations, the slowest ones and the failed ones. */

import type { Spec } from '../../../src/analysis/results/chart.js';
import type { CriticalPath } from '../../../src/analysis/results/system.js';
import { groupedBy, sumOf } from '../../../src/kernel/collect.js';
import { highest, metricsUpTo, nameAxis } from '../axes.js';
import { frame, notDrawn } from '../frame.js';
import { group } from '../marks.js';
import { number, percent, type Source } from '../text.js';
import { longestHop, ms, PARTS, partColors, pathName, type Variant } from './text.js';

const PANELS_MAX = 12;
/** Maximum number of kinds of operations that get a panel each. */
const KINDS_MAX = 4;
const HOPS_MAX = 12;
/** A hop pathName share of every path is below this is counted under "other". */
const SHARE_MIN = 0.02;
const REST = 'other';
const [ROW_HEIGHT, BARS, NAMES] = [20, 690, 270];
const AMONG = { all: 'all', slowest: 'slowest 1 %', failed: 'failed' };

interface Panel {
  readonly title: string;
  readonly paths: readonly CriticalPath[];
}

export function criticalPathSpec(source: Source, variants: readonly Variant[]): Spec {
  const all = variants.flatMap((variant) => panelsOf(variant, variants.length));
  const panels = [...groupedBy(all, (each) => pathName(each.paths[0]!)).values()].flat().slice(0, PANELS_MAX);
  const paths = panels.flatMap((each) => each.paths);
  const color = partColors(panels.flatMap(hopsOf).map(({ part }) => ({ part: PARTS[part].label })));
  const width = BARS / new Set(paths.map(({ among }) => among)).size;
  // Use the same scale for a client's operations in all variants, so that the variants can be compared.
  const top = (path: CriticalPath) =>
    highest(
      paths
        .filter((each) => each.among === path.among && pathName(each) === pathName(path))
        .map(({ hops }) => hops[0]?.mean_ms ?? 0),
    );
  const slowest = variants[0]!.system.paths.find(({ among }) => among === 'slowest');
  return frame(
    source,
    {
      title:
        variants.length > 1 || slowest === undefined
          ? 'Latency breakdown'
          : `The longest hop of the slowest 1 % of ${slowest.client}: ${longestHop(slowest)}`,
      subtitle: [
        'Mean time on the critical path. The slowest 1 % are taken from the successful operations. Columns have their own scales.',
        notDrawn(all.length - panels.length, 'more panel'),
      ],
    },
    { vconcat: panels.map((each) => panel(each, { color, width, top })) },
  );
}

/** Creates one panel per kind of operation if they all fit, and otherwise one panel per client group. */
function panelsOf({ name, system }: Variant, variants: number): readonly Panel[] {
  const all = [...groupedBy(system.paths, pathName)];
  const kinds = all.filter(([who]) => !all.some(([other]) => other.startsWith(`${who}.`)));
  const fits = kinds.length <= Math.min(KINDS_MAX, PANELS_MAX / variants);
  const shown = fits ? kinds : all.filter(([, paths]) => paths[0]!.operation === 'all');
  return shown.map(([who, paths]) => ({ title: name === '' ? who : `${who}: ${name}`, paths }));
}

/** The hops with the largest share of any path. */
function hopsOf({ paths }: Panel): CriticalPath['hops'] {
  const hops = paths.flatMap((path) =>
    path.hops.map((hop) => ({ ...hop, share: hop.mean_ms / path.mean_ms })),
  );
  const large = hops.filter(({ share }) => share >= SHARE_MIN).sort((a, b) => b.share - a.share);
  return [...groupedBy(large, ({ hop }) => hop).values()].slice(0, HOPS_MAX).map((same) => same[0]!);
}

interface Scales {
  readonly color: Spec;
  readonly width: number;
  readonly top: (path: CriticalPath) => number;
}

function panel(of: Panel, { color, width, top }: Scales): Spec {
  const names = [...hopsOf(of).map(({ hop }) => hop), REST];
  const columns = of.paths.map((path, i): Spec => {
    const text = (time: number) => (time === 0 ? '0' : `${ms(time)}, ${percent(time / path.mean_ms)}`);
    const bars = path.hops
      .filter(({ hop }) => names.includes(hop))
      .map(({ hop, part, mean_ms }) => ({ hop, part: PARTS[part].label, mean_ms, text: text(mean_ms) }));
    const rest = sumOf(path.hops, ({ hop, mean_ms }) => (names.includes(hop) ? 0 : mean_ms));
    const labels = i === 0 ? { minExtent: NAMES, maxExtent: NAMES, labelLimit: NAMES } : { labels: false };
    const at = {
      x: { ...metricsUpTo(top(path), null, width / (width - 115)), field: 'mean_ms', axis: null },
      y: nameAxis('hop', names, { grid: false, labelPadding: 6, ...labels }),
    };
    return {
      title: {
        text: `${AMONG[path.among]} (${number(path.operations)}): ${ms(path.mean_ms)}`,
        fontWeight: 'normal',
      },
      width,
      height: ROW_HEIGHT * names.length,
      layer: [
        ...group(bars, { ...at, color }, [{ mark: { type: 'bar', height: 14 } }]),
        ...group([...bars, { hop: REST, mean_ms: 0, text: text(rest) }], { ...at, text: { field: 'text' } }, [
          { mark: { type: 'text', align: 'left', dx: 4 } },
        ]),
      ],
    };
  });
  return { title: { text: of.title, frame: 'bounds', fontSize: 13 }, hconcat: columns, spacing: 10 };
}
