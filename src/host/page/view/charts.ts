/** The charts. A worker draws them one at a time, and only when they come into view. */
import { printable } from '../../../../reports/pages/printable.js';
import { button, byId, html, refill, workerAddress } from '../dom.js';
import type { Painted, Picture } from '../messages.js';
import { pngOf, save, svgAddress } from '../save.js';

/** Returns a function that replaces the charts. The old charts stay visible in grey until the new ones are drawn. */
export function createCharts(): (charts: readonly Picture[]) => void {
  const parent = byId('charts');
  let worker: Worker | undefined;
  let waiting: Picture[] = [];
  let isBusy = false;
  let isInView = false;
  const elementOf = ({ name, title }: Picture) =>
    parent.querySelector(`#chart-${name}`) ?? html('figure', { id: `chart-${name}` }, `${title}…`);

  async function drawNext(): Promise<void> {
    const chart = isInView && !isBusy && waiting.shift();
    if (!chart) return;
    isBusy = true;
    worker ??= new Worker(await workerAddress('painter'));
    worker.onmessage = ({ data }: MessageEvent<Painted>) => {
      const element = elementOf(chart);
      refill(element, 'svg' in data ? contentOf(chart, printable(data.svg)) : [data.error]);
      element.classList.toggle(
        'outdated',
        waiting.some(({ name }) => name === chart.name),
      );
      isBusy = false;
      drawNext();
    };
    worker.postMessage(chart);
  }

  new IntersectionObserver((entries) => {
    isInView = entries.at(-1)!.isIntersecting;
    drawNext();
  }).observe(parent);

  return (charts) => {
    waiting = [...charts];
    refill(parent, charts.map(elementOf));
    for (const element of parent.children) element.classList.add('outdated');
    drawNext();
  };
}

function contentOf({ name, title, question, howToRead }: Picture, svg: string): readonly HTMLElement[] {
  const image = () => html('img', { src: svgAddress(svg), alt: `${title}. ${question}` });
  const dialog = byId<HTMLDialogElement>('enlarged');
  const enlarge = () => {
    refill(dialog, [
      button('Close', () => dialog.close()),
      html('p', {}, howToRead),
      html('div', { class: 'scroll' }, image()),
    ]);
    dialog.showModal();
  };
  return [
    button(image(), enlarge, { class: 'enlarge' }),
    html(
      'figcaption',
      { class: 'row' },
      html('span', {}, question),
      button('SVG', () => save(`${name}.svg`, svg), { 'aria-label': `Save ${title} as SVG` }),
      button('PNG', async () => save(`${name}.png`, await pngOf(svg)), {
        'aria-label': `Save ${title} as PNG`,
      }),
    ),
  ];
}
