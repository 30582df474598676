/** The page of `foretell limit`: the answer, resources, triggers, and the search. */

import { formatBytes, formatCount, formatRate, formatRatio } from '../../src/analysis/format.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import { loadText, resourceName } from '../charts/limit-text.js';
import { limitOverview } from './decision-overviews.js';
import { searchBlocks } from './decision-pages.js';
import { type ResultPage, resultPage } from './overview.js';
import { type Block, capped, type Drawn, note, right, table, titled } from './page.js';
import { reproduce } from './reproduce.js';
import { stabilityBlocks } from './stability.js';
import { printed } from './terminal.js';

export const composeLimit = (result: LimitResult, drawn: Drawn): ResultPage =>
  resultPage(result.scenario, limitOverview(result), drawn, {
    evidence: [...searchBlocks(result), ...stabilityBlocks(result)],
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
