/** Latency breakdown: the hops of the critical path for all operations, the slowest ones and the failed ones. */

import type { Spec } from '../../../src/analysis/results/chart.js';
import type { CriticalPath } from '../../../src/analysis/results/system.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { highest, metricsUpTo, nameAxis } from '../axes.js';
import { frame, notDrawn } from '../frame.js';
import { group } from '../marks.js';
import { percent, type Source } from '../text.js';
import { widestOf } from '../theme.js';
import { contentWidth, isForPhone } from '../width.js';
import { longestHop, ms, PARTS, partColors, pathName, type Variant } from './text.js';

const PANELS_MAX = 12;
/** Maximum number of kinds of operations that get a panel each. */
const KINDS_MAX = 3;
const HOPS_MAX = 8;
/** A hop is counted under "other" if its share is below this value in every path. */
const SHARE_MIN = 0.02;
const REST = 'other';
const ROW_HEIGHT = 20;
const NAMES_MAX = 250;
const GAP = 10;
const AMONG = { all: 'all', slowest: 'slowest 1 %', failed: 'failed' };

interface Panel {
  readonly title: string;
  readonly paths: readonly CriticalPath[];
}

export function criticalPathSpec(source: Source, variants: readonly Variant[]): Spec {
  const all = variants.flatMap((variant) => panelsOf(variant, variants.length));
  const panels = [...Map.groupBy(all, (each) => pathName(each.paths[0]!)).values()]
    .flat()
    .slice(0, PANELS_MAX);
  const paths = panels.flatMap((each) => each.paths);
  const color = partColors(panels.flatMap(hopsOf).map(({ part }) => ({ part: PARTS[part].label })));
  const names = Math.ceil(
    Math.min(NAMES_MAX, widestOf([REST, ...panels.flatMap(hopsOf).map(({ hop }) => hop)])),
  );
  const columns = isForPhone() ? 1 : new Set(paths.map(({ among }) => among)).size;
  const width = Math.floor((contentWidth() - names - 6) / columns) - GAP;
  // Use the same scale for a client's operations in all variants, so that the variants can be compared.
  const top = (path: CriticalPath) =>
    highest(
      paths
        .filter((each) => each.among === path.among && pathName(each) === pathName(path))
        .map(({ hops }) => hops[0]?.mean_ms ?? 0),
    );
  return frame(
    source,
    {
      title: finding(variants),
      subtitle: [
        'Each bar is the mean time that a request spends in one hop of its critical path.',
        'The slowest 1 % are taken from the successful requests. Each column has its own scale.',
        notDrawn(all.length - panels.length, 'more panel'),
      ],
    },
    { vconcat: panels.map((each) => panel(each, { color, names, width, top })) },
  );
}

/**
 * Names the hop in which the slowest requests spend the most time. With several variants, it uses the slowest variant.
 */
function finding(variants: readonly Variant[]): string {
  const all = variants.flatMap(({ name, system: { paths } }) => {
    const path = paths.find(({ among }) => among === 'slowest') ?? paths[0];
    return path?.hops[0] === undefined ? [] : [{ name, path }];
  });
  if (all.length === 0) return 'No request spends measurable time in any hop';
  const { name, path } = all.reduce((a, b) => (b.path.mean_ms > a.path.mean_ms ? b : a));
  const who = path.among === 'slowest' ? 'the slowest 1 %' : `${AMONG[path.among]} requests`;
  return `The longest hop of ${who} of ${pathName(path)}${name === '' ? '' : ` (${name})`}: ${longestHop(path)}`;
}

/** Creates one panel per kind of operation if they all fit, and otherwise one panel per client group. */
function panelsOf({ name, system }: Variant, variants: number): readonly Panel[] {
  const all = [...Map.groupBy(system.paths, pathName)];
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
  return [...Map.groupBy(large, ({ hop }) => hop).values()].slice(0, HOPS_MAX).map((same) => same[0]!);
}

interface Scales {
  readonly color: Spec;
  /** The widths of the column of names and of each column of bars. */
  readonly names: number;
  readonly width: number;
  readonly top: (path: CriticalPath) => number;
}

function panel(of: Panel, { color, names: room, width, top }: Scales): Spec {
  const large = hopsOf(of).map(({ hop }) => hop);
  const restOf = ({ hops }: CriticalPath) =>
    sumOf(hops, ({ hop, mean_ms }) => (large.includes(hop) ? 0 : mean_ms));
  const hasRest = large.length === 0 || of.paths.some((path) => restOf(path) >= SHARE_MIN * path.mean_ms);
  const names = hasRest ? [...large, REST] : large;
  const hasShares = width >= 180;
  const columns = of.paths.map((path, i): Spec => {
    const text = (time: number) =>
      time === 0 ? '0' : `${ms(time)}${hasShares ? ` (${percent(time / path.mean_ms)})` : ''}`;
    const bars = path.hops
      .filter(({ hop }) => names.includes(hop))
      .map(({ hop, part, mean_ms }) => ({ hop, part: PARTS[part].label, mean_ms, text: text(mean_ms) }));
    const rest = hasRest ? [{ hop: REST, mean_ms: 0, text: text(restOf(path)) }] : [];
    const labels =
      i === 0 || isForPhone()
        ? { minExtent: room, maxExtent: room, labelLimit: room + 4 }
        : { labels: false };
    const at = {
      x: {
        ...metricsUpTo(top(path), null, width / (width - (hasShares ? 112 : 66))),
        field: 'mean_ms',
        axis: null,
      },
      y: nameAxis('hop', names, { grid: false, labelPadding: 6, ...labels }),
    };
    return {
      title: {
        text: `${AMONG[path.among]}: ${ms(path.mean_ms)}`,
        fontWeight: 'normal',
      },
      width,
      height: ROW_HEIGHT * names.length,
      layer: [
        ...group(bars, { ...at, color }, [{ mark: { type: 'bar', height: 14 } }]),
        ...group([...bars, ...rest], { ...at, text: { field: 'text' } }, [
          { mark: { type: 'text', align: 'left', dx: 4 } },
        ]),
      ],
    };
  });
  return {
    title: { text: of.title, frame: 'bounds', fontSize: 13 },
    [isForPhone() ? 'vconcat' : 'hconcat']: columns,
    spacing: GAP,
  };
}
