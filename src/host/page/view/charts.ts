/** The charts. A worker draws them one at a time: the main chart at once, and the others when they come into view. */
import { legibleWidth, PHONE } from '../../../../reports/pages/phone.js';
import { printable } from '../../../../reports/pages/printable.js';
import { button, byId, html, refill, workerAddress } from '../dom.js';
import type { Painted, Picture } from '../messages.js';
import { pngOf, save } from '../save.js';

const TOOLTIP_GAP = 16;

export function createCharts() {
  const lead = byId('lead');
  const others = byId('charts');
  let worker: Worker | undefined;
  const phone = matchMedia(PHONE);
  let shown: readonly Picture[] = [];
  let waiting: Picture[] = [];
  let isBusy = false;
  let isInView = false;
  /** Counts the versions of the scenario, so that a chart of an earlier version stays marked as outdated. */
  let version = 0;
  const find = ({ name }: Picture) => document.getElementById(`chart-${name}`);
  const elementOf = (chart: Picture) => find(chart) ?? html('figure', { id: `chart-${chart.name}` });

  async function drawNext(): Promise<void> {
    const [chart] = waiting;
    if (chart === undefined || isBusy || !(isInView || lead.contains(find(chart)))) return;
    waiting.shift();
    isBusy = true;
    const drawn = version;
    worker ??= new Worker(await workerAddress('painter'));
    worker.onmessage = ({ data }: MessageEvent<Painted>) => {
      const element = elementOf(chart);
      refill(element, 'svg' in data ? contentOf(chart, printable(data.svg)) : [data.error]);
      element.classList.toggle('outdated', drawn !== version);
      element.classList.toggle('provisional', chart.isProvisional);
      isBusy = false;
      drawNext();
    };
    worker.postMessage({ name: chart.name, spec: phone.matches ? chart.phoneSpec : chart.spec });
  }

  phone.onchange = () => {
    waiting = [...shown];
    drawNext();
  };
  addEventListener('pointerover', showValues);
  new IntersectionObserver((entries) => {
    isInView = entries.at(-1)!.isIntersecting;
    drawNext();
  }).observe(others);

  return {
    /** Marks the charts as outdated. They stay visible in grey until new ones are drawn. */
    outdate(): void {
      version++;
      shown = [];
      waiting = [];
      for (const element of document.querySelectorAll('figure')) element.classList.add('outdated');
    },
    show(charts: readonly Picture[]): void {
      shown = charts;
      waiting = [...charts];
      const [first, ...rest] = charts.map(elementOf);
      refill(lead, [first ?? html('p', {}, 'This result has no chart.')]);
      refill(others, rest);
      drawNext();
    },
  };
}

/** The titles of marks become a tooltip of the page, because that of the browser appears only after a delay. */
function imageOf(svg: string, label: string): HTMLElement {
  const image = html('div', { class: 'chart', role: 'img', 'aria-label': label });
  image.innerHTML = svg;
  image.style.setProperty('--legible', `${legibleWidth(svg)}px`);
  for (const title of image.querySelectorAll('title')) {
    title.parentElement!.dataset.values = title.textContent;
    title.remove();
  }
  return image;
}

function showValues({ target, clientX, clientY }: PointerEvent): void {
  const tooltip = byId('tooltip');
  tooltip.textContent = (target as SVGElement).dataset?.values ?? '';
  // Opening it again puts it above a dialog.
  tooltip.togglePopover(false);
  tooltip.togglePopover(tooltip.textContent !== '');
  // The tooltip is after the pointer if it fits there, and otherwise before it.
  const place = (at: number, size: number, room: number) =>
    `${at + size + 2 * TOOLTIP_GAP < room ? at + TOOLTIP_GAP : Math.max(0, at - size - TOOLTIP_GAP)}px`;
  tooltip.style.left = place(clientX, tooltip.offsetWidth, innerWidth);
  tooltip.style.top = place(clientY, tooltip.offsetHeight, innerHeight);
}

function contentOf(
  { name, title, question, finding, howToRead, isProvisional }: Picture,
  svg: string,
): readonly HTMLElement[] {
  const image = () => imageOf(svg, `${title}${isProvisional ? ' (provisional)' : ''}: ${finding}`);
  const dialog = byId<HTMLDialogElement>('enlarged');
  const caption = (...more: readonly HTMLElement[]) =>
    html(
      'figcaption',
      { class: 'row' },
      html('span', {}, question),
      button('SVG', () => save(`${name}.svg`, svg), { 'aria-label': `Save ${title} as SVG` }),
      button('PNG', async () => save(`${name}.png`, await pngOf(svg)), {
        'aria-label': `Save ${title} as PNG`,
      }),
      ...more,
    );
  const enlarge = () => {
    refill(dialog, [
      caption(button('Close', () => dialog.close())),
      html('div', { class: 'scroll' }, image()),
      html('p', { class: 'note' }, howToRead),
    ]);
    dialog.showModal();
  };
  return [button(image(), enlarge, { class: 'enlarge' }), caption()];
}
