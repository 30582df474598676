/**
 * The faults that the user can add to the graph, either by dragging them or by pressing a fault and then its target.
 */
import { button, byId, notify } from '../dom.js';
import type { Selection } from './inspector.js';

interface FaultOption {
  readonly label: string;
  readonly target: 'node' | 'link';
  /** @param caller for link faults, the node group at the calling end of the link */
  readonly action: (nodes: string, caller: string) => string;
}

const FAULT_OPTIONS: readonly FaultOption[] = [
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

/**
 * @param now returns the selected time, in seconds
 * @param select called with the part that the user presses while no fault is chosen, or `undefined` for the background
 */
export function offerFaults(
  now: () => number,
  add: (fault: string) => void,
  select: (part: Selection | undefined) => void,
): void {
  const graph = byId('graph');
  let chosen: FaultOption | undefined;
  const buttons = FAULT_OPTIONS.map((option) => {
    const press = () => {
      choose(chosen === option ? undefined : option);
      if (chosen) graph.querySelector<SVGElement>(`.${option.target}`)?.focus();
    };
    const element = button(option.label, press, { draggable: 'true', 'aria-pressed': 'false' });
    element.ondragstart = () => choose(option);
    element.ondragend = () => choose(undefined);
    return element;
  });

  function choose(option: FaultOption | undefined): void {
    chosen = option;
    graph.dataset.target = option?.target ?? '';
    for (const [i, element] of buttons.entries()) element.ariaPressed = String(FAULT_OPTIONS[i] === option);
  }

  function partAt({ target }: Event): Required<Selection> | undefined {
    const { name, ends } =
      (target as Element).closest<SVGElement>(`.${chosen?.target ?? 'part'}`)?.dataset ?? {};
    return name === undefined ? undefined : { name, ends: JSON.parse(ends!) };
  }

  function drop(event: Event): void {
    event.preventDefault();
    const pressed = partAt(event);
    if (chosen && pressed) addAt(chosen, pressed.ends);
    else if (chosen)
      notify(`To add the fault ${chosen.label}, select one of the ${chosen.target}s with a dashed outline.`);
    else select(pressed);
  }

  function addAt({ action }: FaultOption, ends: readonly string[]): void {
    const nodes = byId<HTMLSelectElement>('reach').value.replace('*', ends.at(-1)!);
    const lasting = byId<HTMLInputElement>('lasting').valueAsNumber;
    add(`{ at: ${now()}s, ${lasting > 0 ? `for: ${lasting}s, ` : ''}${action(nodes, ends[0]!)} }`);
    choose(undefined);
  }

  byId('palette').append(...buttons);
  graph.onclick = graph.ondrop = drop;
  graph.ondragover = (event) => {
    if (chosen && partAt(event)) event.preventDefault();
  };
  graph.onkeydown = (event) => {
    if (event.key === 'Escape') choose(undefined);
    if (event.key === 'Enter' || event.key === ' ') drop(event);
  };
}
