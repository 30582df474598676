/**
 * The faults that the user can add to the graph, either by dragging them or by pressing a fault and then its target.
 * Only the parts that the chosen fault can hit accept it.
 */
import { button, byId, html, refill } from '../dom.js';
import type { FaultOffers, OfferedFault } from '../messages.js';
import type { Selection } from './inspector.js';
import { notify } from './notice.js';

/** @param select called with the part that the user presses while no fault is chosen, or `undefined` for the background */
export function offerFaults(add: (fault: string) => void, select: (part: Selection | undefined) => void) {
  const graph = byId('graph');
  const start = createStart();
  const palette = createPalette(choose);
  let chosen: OfferedFault | undefined;

  function choose(fault: OfferedFault | undefined, isPressed = false): void {
    chosen = isPressed && fault?.label === chosen?.label ? undefined : fault;
    mark();
    const first = isPressed ? graph.querySelector<SVGElement>('.eligible') : null;
    // The part may be outside the visible area of the diagram.
    first?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    first?.focus();
  }

  /** Outlines the parts that accept the chosen fault. */
  function mark(): void {
    const parts = [...graph.querySelectorAll<SVGElement>('.part')];
    const accepts = (fault: OfferedFault | undefined, part: SVGElement) =>
      fault !== undefined && palette.entryOf(fault, selectionOf(part).ends) !== undefined;
    for (const part of parts) part.classList.toggle('eligible', accepts(chosen, part));
    palette.mark(chosen, (fault) => parts.some((part) => accepts(fault, part)));
  }

  function drop(event: Event): void {
    event.preventDefault();
    const part = (event.target as Element).closest<SVGElement>('.part');
    const pressed = part ? selectionOf(part) : undefined;
    const entry = chosen && pressed && palette.entryOf(chosen, pressed.ends);
    const times = entry && start.times();
    if (chosen === undefined) select(pressed);
    else if (entry === undefined)
      notify(`To add the fault ${chosen.label}, select a ${chosen.target} with a dashed outline.`);
    else if (times !== undefined) {
      add(`{ ${times}, ${entry} }`);
      choose(undefined);
    }
  }

  byId('reach').onchange = mark;
  graph.onclick = graph.ondrop = drop;
  graph.ondragover = (event) => {
    if ((event.target as Element).closest('.eligible')) event.preventDefault();
  };
  graph.onkeydown = (event) => {
    if (event.key === 'Escape') choose(undefined);
    if (event.key === 'Enter' || event.key === ' ') drop(event);
  };
  return {
    mark,
    startAt: start.select,
    show(offers: FaultOffers): void {
      start.show(offers);
      palette.show(offers);
      choose(offers.kinds.find(({ label }) => label === chosen?.label));
    },
  };
}

const selectionOf = ({ dataset: { name, ends } }: SVGElement): Required<Selection> => ({
  name: name!,
  ends: JSON.parse(ends!),
});

/** The buttons of the faults, and the choice of the nodes within a group. */
function createPalette(choose: (fault: OfferedFault | undefined, isPressed?: boolean) => void) {
  const reach = byId<HTMLSelectElement>('reach');
  let offers: Pick<FaultOffers, 'kinds' | 'reaches'> = { kinds: [], reaches: [] };
  let buttons: readonly HTMLButtonElement[] = [];

  function buttonOf(fault: OfferedFault): HTMLButtonElement {
    const element = button(fault.label, () => choose(fault, true), { draggable: 'true' });
    element.ondragstart = ({ dataTransfer }) => {
      // Safari starts no drag without data.
      dataTransfer?.setData('application/x-fault', fault.label);
      choose(fault);
    };
    element.ondragend = () => choose(undefined);
    return element;
  }

  return {
    show({ kinds, reaches }: FaultOffers): void {
      // Replacing a button would end its drag.
      if (JSON.stringify({ kinds, reaches }) === JSON.stringify(offers)) return;
      offers = { kinds, reaches };
      buttons = kinds.map(buttonOf);
      refill(byId('palette'), buttons);
      const labels = [...new Set(reaches.flatMap(([, selectors]) => Object.keys(selectors)))];
      const before = reach.value;
      refill(
        reach,
        labels.map((label) => html('option', {}, label)),
      );
      reach.selectedIndex = Math.max(0, labels.indexOf(before));
      byId('adding').hidden = kinds.length === 0;
      byId('no-faults').hidden = kinds.length > 0;
    },
    mark(chosen: OfferedFault | undefined, hasTarget: (fault: OfferedFault) => boolean): void {
      for (const [i, fault] of offers.kinds.entries()) {
        buttons[i]!.ariaPressed = String(fault.label === chosen?.label);
        buttons[i]!.disabled = !hasTarget(fault);
      }
    },
    /** Returns the fault's keys and values for a node or a link, or `undefined` if it cannot hit that part. */
    entryOf({ target, entry, groups }: OfferedFault, ends: readonly string[]): string | undefined {
      const nodes = offers.reaches.find(([group]) => group === ends.at(-1))?.[1][reach.value];
      const fits = ends.length === (target === 'node' ? 1 : 2) && ends.every((end) => groups.includes(end));
      return fits && nodes ? entry.replace('$nodes', nodes).replace('$caller', ends[0]!) : undefined;
    },
  };
}

/** The start of the next fault. It follows the timeline until the user types one. */
function createStart() {
  const input = byId<HTMLInputElement>('fault-start');
  let offers: Pick<FaultOffers, 'at_s' | 'end_s'> = { at_s: 0, end_s: undefined };
  let chosen_s: number | undefined;
  // The timeline may show a continuation, but a fault must begin within the file's duration.
  const isWithin = (time_s: number) => time_s >= 0 && time_s < (offers.end_s ?? Infinity);
  const update = () => {
    input.valueAsNumber = chosen_s !== undefined && isWithin(chosen_s) ? chosen_s : offers.at_s;
  };
  let isTyped = false;
  input.oninput = () => {
    chosen_s = input.valueAsNumber;
    isTyped = true;
  };
  return {
    show(next: FaultOffers): void {
      offers = next;
      if (document.activeElement !== input) update();
    },
    /** @param time_s the moment that the timeline shows, or `undefined` for the whole run */
    select(time_s: number | undefined): void {
      if (isTyped && time_s === undefined) return;
      [chosen_s, isTyped] = [time_s, false];
      update();
    },
    /** Returns the keys `at` and `for`, or tells the user why the start is not valid. */
    times(): string | undefined {
      const lasting = byId<HTMLInputElement>('lasting').valueAsNumber;
      if (isWithin(input.valueAsNumber))
        return `at: ${input.valueAsNumber}s${lasting > 0 ? `, for: ${lasting}s` : ''}`;
      notify(
        `Enter a start of 0 s or later${offers.end_s ? `, before the run ends at ${offers.end_s} s` : ''}.`,
      );
      input.focus();
      return undefined;
    },
  };
}
