/**
 * The faults that the user can add to the graph, either by dragging them or by pressing a fault and then its target.
 */
import { button, byId, notify } from '../dom.js';

interface Offer {
  readonly label: string;
  readonly target: 'node' | 'link';
  /** @param caller the other end of a link */
  readonly action: (nodes: string, caller: string) => string;
}

const OFFERS: readonly Offer[] = [
  { label: 'Crash', target: 'node', action: (nodes) => `crash: ${nodes}` },
  { label: 'Slow', target: 'node', action: (nodes) => `slow: ${nodes}, by: 5` },
  { label: 'Pause', target: 'node', action: (nodes) => `pause: ${nodes}` },
  { label: 'Errors', target: 'node', action: (nodes) => `fail: ${nodes}, share: 50%` },
  { label: 'Isolate', target: 'node', action: (nodes) => `partition: isolate(${nodes})` },
  {
    label: 'Cut link',
    target: 'link',
    action: (nodes, caller) => `degrade: ${nodes}, to: ${caller}, loss: 100%`,
  },
  {
    label: 'Lossy link',
    target: 'link',
    action: (nodes, caller) => `degrade: ${nodes}, to: ${caller}, loss: 10%`,
  },
  {
    label: 'Slow link',
    target: 'link',
    action: (nodes, caller) => `degrade: ${nodes}, to: ${caller}, latency: 100ms`,
  },
];

/** @param now returns the selected time, in seconds */
export function offerFaults(now: () => number, add: (fault: string) => void): void {
  const graph = byId('graph');
  let chosen: Offer | undefined;
  const buttons = OFFERS.map((offer) => {
    const press = () => {
      choose(chosen === offer ? undefined : offer);
      if (chosen) graph.querySelector<SVGElement>(`.${offer.target}`)?.focus();
    };
    const element = button(offer.label, press, { draggable: 'true', 'aria-pressed': 'false' });
    element.ondragstart = () => choose(offer);
    element.ondragend = () => choose(undefined);
    return element;
  });

  function choose(offer: Offer | undefined): void {
    chosen = offer;
    graph.dataset.target = offer?.target ?? '';
    for (const [i, element] of buttons.entries()) element.ariaPressed = String(OFFERS[i] === offer);
  }

  const targetOf = ({ target }: Event) =>
    chosen && (target as Element).closest<SVGElement>(`.${chosen.target}`)?.dataset.name;

  function drop(event: Event): void {
    event.preventDefault();
    const ends = targetOf(event)?.split(' → ');
    if (chosen === undefined || ends === undefined) {
      notify(
        chosen
          ? `${chosen.label} needs one of the dashed ${chosen.target}s.`
          : 'Choose a fault first, then its target.',
      );
      return;
    }
    const nodes = byId<HTMLSelectElement>('reach').value.replace('*', ends.at(-1)!);
    const lasting = byId<HTMLInputElement>('lasting').valueAsNumber;
    add(`{ at: ${now()}s, ${lasting > 0 ? `for: ${lasting}s, ` : ''}${chosen.action(nodes, ends[0]!)} }`);
    choose(undefined);
  }

  byId('palette').append(...buttons);
  graph.onclick = graph.ondrop = drop;
  graph.ondragover = (event) => {
    if (targetOf(event)) event.preventDefault();
  };
  graph.onkeydown = (event) => {
    if (event.key === 'Escape') choose(undefined);
    if (event.key === 'Enter' || event.key === ' ') drop(event);
  };
}
