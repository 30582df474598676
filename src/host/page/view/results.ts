/** The table of phases, the charts, and the sections of the report. */
import { seconds } from '../../../../reports/charts/text.js';
import { periodText } from '../../../../reports/follow-up-text.js';
import { writeBlocks } from '../../../../reports/pages/html.js';
import { sectionsOf } from '../../../../reports/pages/page.js';
import { formatCount } from '../../../analysis/format.js';
import { byId, html, refill } from '../dom.js';
import type { Metrics } from '../messages.js';
import { createCharts } from './charts.js';
import { createPhases } from './phases.js';

export function createResults() {
  const figures = createCharts();
  const showPhases = createPhases();
  /** The verdict of the file's own runs, which further runs may change. */
  let ofFile = '';
  return {
    outdate: figures.outdate,
    show({ stage, report: { result, detail }, blocks, charts }: Metrics): void {
      // The charts come first, so that their worker draws while this thread updates the page.
      if (stage !== 'preview') figures.show(charts);
      const runs = formatCount(result.seeds.length, 'run');
      const length =
        stage !== 'preview' && result.period
          ? periodText(result.period, result.followUp)
          : seconds(detail.duration_s, 2);
      showPhases(blocks);
      if (stage === 'complete') ofFile = result.verdict;
      const differs = stage === 'refined' && result.verdict !== ofFile;
      byId('basis').textContent =
        stage === 'preview'
          ? `Preview of the first ${length}, warm-up included.`
          : `${runs} of ${length}. The table shows one run. The ranges of expectations are 95 % confidence intervals.${differs ? ` With only the file’s runs, the verdict is “${ofFile}”.` : ''}`;
      if (stage !== 'refined')
        byId('as-written').textContent =
          stage === 'complete'
            ? `Result of the file’s ${runs}, identical to foretell run: ${result.verdict.toUpperCase()}, digest ${result.digest}`
            : 'The runs of the file are not complete yet.';
      if (stage === 'preview') return;
      const sections = sectionsOf(blocks).filter(({ id }) => id !== 'charts');
      // The evidence of a failure is open, and precedes the charts.
      const isOpen = ({ id }: Section) => id === 'evidence' && detail.failure !== undefined;
      showSections(byId('findings'), sections.filter(isOpen), true);
      showSections(
        byId('tables'),
        sections.filter((each) => !isOpen(each)),
        false,
      );
    },
  };
}

type Section = ReturnType<typeof sectionsOf>[number];

/** Replaces the sections, and preserves whether each one is expanded or collapsed. */
function showSections(parent: HTMLElement, sections: readonly Section[], isOpen: boolean): void {
  const elements = sections.map(({ id, title, blocks }) => {
    const details = html('details', { id: `section-${id}` }, html('summary', {}, title));
    details.insertAdjacentHTML('beforeend', writeBlocks(blocks));
    details.open = parent.querySelector<HTMLDetailsElement>(`#${details.id}`)?.open ?? isOpen;
    return details;
  });
  const before = parent.querySelector('.viewer');
  const scrolled = before?.querySelector('.steps')?.scrollTop ?? 0;
  refill(parent, elements);
  const after = parent.querySelector('.viewer');
  if (before && after?.isEqualNode(before)) resume(after, before, scrolled);
}

/** Further runs repeat the counterexample, so its reader stays at the chosen step, with the same filters. */
function resume(viewer: Element, former: Element, scrolled: number): void {
  const inputs = viewer.querySelectorAll('input');
  for (const [i, { checked }] of [...former.querySelectorAll('input')].entries())
    inputs[i]!.checked = checked;
  viewer.querySelector('.steps')!.scrollTop = scrolled;
}
