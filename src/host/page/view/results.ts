/** The main metrics, the charts, and the sections of the report. */
import { seconds } from '../../../../reports/charts/text.js';
import { writeBlocks } from '../../../../reports/pages/html.js';
import type { Block } from '../../../../reports/pages/page.js';
import { formatCount } from '../../../analysis/format.js';
import type { Row } from '../../../analysis/results/result.js';
import { byId, html, refill } from '../dom.js';
import type { Metrics } from '../messages.js';
import { createCharts } from './charts.js';
import { tiles } from './tiles.js';

/** Sections that are open by default, and appear above the charts. */
const FINDINGS = ['failure'];

export function createResults() {
  const figures = createCharts();
  let rows: readonly Row[] = [];
  /** The verdict of the file's own runs, which further runs may change. */
  let ofFile = '';
  let kept: readonly Row[] = [];
  byId('keep').onclick = () => {
    kept = kept.length === 0 ? rows : [];
    byId('keep').ariaPressed = String(kept.length > 0);
    refill(byId('tiles'), tiles(rows, kept));
  };
  return {
    outdate: figures.outdate,
    show({ stage, report: { result, detail }, blocks, charts }: Metrics): void {
      const runs = formatCount(result.seeds.length, 'run');
      const length = seconds(detail.duration_s, 2);
      rows = result.rows;
      refill(byId('tiles'), tiles(rows, kept));
      if (stage === 'complete') ofFile = result.verdict;
      const differs = stage === 'refined' && result.verdict !== ofFile;
      byId('basis').textContent =
        stage === 'preview'
          ? `Preview of the first ${length}, warm-up included.`
          : `${runs} of ${length}. Ranges are 95 % confidence intervals.${differs ? ` With only the file’s runs, the verdict is “${ofFile}”.` : ''}`;
      if (stage !== 'refined')
        byId('as-written').textContent =
          stage === 'complete'
            ? `Result of the file’s ${runs}, identical to foretell run: ${result.verdict.toUpperCase()}, digest ${result.digest}`
            : 'The runs of the file are not complete yet.';
      if (stage === 'preview') return;
      const [, ...sections] = sectionsOf(blocks);
      showSections(
        byId('findings'),
        sections.filter(({ id }) => FINDINGS.includes(id)),
      );
      showSections(
        byId('tables'),
        sections.filter(({ id }) => !FINDINGS.includes(id) && id !== 'charts'),
      );
      figures.show(charts);
    },
  };
}

interface Section {
  readonly id: string;
  readonly text: string;
  readonly blocks: Block[];
}

/** Splits blocks into sections: first the blocks before any heading, then one section per heading. */
function sectionsOf(blocks: readonly Block[]): readonly Section[] {
  const sections: Section[] = [{ id: '', text: '', blocks: [] }];
  for (const block of blocks) {
    if (block.kind === 'heading') sections.push({ ...block, blocks: [] });
    else sections.at(-1)!.blocks.push(block);
  }
  return sections;
}

/** Replaces the sections, and preserves whether each one is expanded or collapsed. */
function showSections(parent: HTMLElement, sections: readonly Section[]): void {
  const elements = sections.map(({ id, text, blocks }) => {
    const details = html('details', { id: `section-${id}` }, html('summary', {}, text));
    details.insertAdjacentHTML('beforeend', writeBlocks(blocks));
    details.open = parent.querySelector<HTMLDetailsElement>(`#${details.id}`)?.open ?? FINDINGS.includes(id);
    return details;
  });
  refill(parent, elements);
}
