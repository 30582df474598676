/** The page of `foretell limit`: the answer, resources, overloads, and the search. */

import { formatBytes, formatCount, formatRate, formatRatio } from '../../src/analysis/format.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import { afterText, loadText, resourceName, timeText } from '../charts/limit-text.js';
import { limitOverview } from './decision-overviews.js';
import { searchBlocks } from './decision-pages.js';
import { measuredCell, withKey } from './metric-cells.js';
import { type ResultPage, resultPage } from './overview.js';
import { type Block, capped, type Drawn, left, note, right, table, titled, verdictCell } from './page.js';
import { reproduce } from './reproduce.js';
import { printed } from './terminal.js';

export const composeLimit = (result: LimitResult, drawn: Drawn): ResultPage =>
  resultPage(result.scenario, limitOverview(result), drawn, {
    evidence: [...searchBlocks(result), ...overloads(result)],
    components: resources(result),
    reproduce: reproduce(result, { rerun: result.rerun, digests: [], files: result.files }),
  });

/** Terminal output of `foretell limit`. */
export const limitSummary = printed(composeLimit);

function resources(result: LimitResult): Block[] {
  if (result.resources.length === 0) return [];
  const rows = result.resources.map((each) => [
    resourceName(each),
    each.size === null
      ? '–'
      : (each.isRate ? formatRate : each.isMemory ? formatBytes : formatCount)(each.size),
    formatRatio(each.utilisation),
    each.fullAt === null ? '–' : loadText(result, Number(each.fullAt.toPrecision(3))),
  ]);
  return titled('Utilisation', [
    ...capped(
      table(
        ['Resource', right('Per node'), right('Utilisation at the limit'), right('Saturates near')],
        rows,
      ),
    ),
    note(
      'Utilisation is measured at the busiest node or key. For a message queue, it is the throughput at the limit divided by the throughput under overload. The column "Saturates near" assumes that utilisation grows in proportion to the load. Threads and connections saturate sooner if they wait for another saturated resource.',
      'pages',
    ),
  ]);
}

const VERDICTS = { recovers: 'pass', collapses: 'fail', unknown: 'inconclusive' } as const;

function overloads(result: LimitResult): Block[] {
  const [first] = result.overloads;
  if (first === undefined) return [];
  const rows = result.overloads.map((each) => [
    `${each.factor} ×`,
    loadText(result, each.load),
    measuredCell({ value: each.succeeded, unit: 'ratio' }),
    measuredCell({ ...each.p99, unit: 'ms' }),
    verdictCell(VERDICTS[each.after], { text: afterText(each) }),
  ]);
  return titled('Above the limit', [
    ...withKey(
      table(['Overload', right('Load'), right('Success'), right('p99'), left('Afterwards', 9)], rows),
    ),
    note(
      `Each overload lasts ${timeText(first.to_s - first.from_s)}, with a load of ${loadText(result, first.usual)} before and after it (${formatCount(first.runs, 'run')}).`,
    ),
    ...result.overloads.flatMap(({ factor, within_s, why }) =>
      why === null ? [] : [note(`${timeText(within_s)} after the ${factor} × overload: ${why}.`)],
    ),
  ]);
}
