/** The inspector: the metrics and the parameters of the selected group or edge. */
import { groupsOfPart } from '../../../analysis/format.js';
import type { Result } from '../../../analysis/results/result.js';
import { byId, html, refill } from '../dom.js';
import type { Outline, Part } from '../messages.js';
import { type Change, createControls } from './controls.js';
import { partTiles } from './part-tiles.js';

/** @param selected called when the user chooses a part from the inspector's list */
export function createInspector(change: Change, selected: (name: string) => void) {
  const choice = byId<HTMLSelectElement>('parts');
  const showControls = createControls(byId('parameters'), change);
  let parts: readonly Part[] = [];
  let result: Result | undefined;
  let name = '';

  const showMetrics = () => refill(byId('part-metrics'), result ? partTiles(name, result) : []);

  function show(): void {
    const known = parts.find((part) => part.name === name);
    const network = parts.find(({ about }) => about === 'network')?.groups ?? [];
    // The diagram can have edges without a call policy, such as the replication between two groups.
    const part = known ?? { name, about: 'messages', groups: network };
    refill(
      choice,
      (known ? parts : [...parts, part]).map((each) => html('option', {}, each.name)),
    );
    choice.value = name;
    byId('part-about').textContent = part.about;
    showControls(part.groups);
    showMetrics();
  }

  choice.onchange = () => selected(choice.value);
  return {
    select(next: string): void {
      name = next;
      show();
      byId('inspector').scrollTop = 0;
    },
    showOutline(outline: Outline): void {
      parts = outline.parts;
      const exists = (group: string) => parts.some((part) => part.name === group);
      if (!groupsOfPart(name).every(exists)) name = parts[0]!.name;
      show();
    },
    showResult(next: Result): void {
      result = next;
      showMetrics();
    },
  };
}
