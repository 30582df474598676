/** The parts of the page that can be hidden: the tabs next to the diagram, and the side panel with the YAML. */
import { byId } from '../dom.js';

type Tab = 'results' | 'inspector' | 'faults' | 'stepper';

const TABS: readonly Tab[] = ['results', 'inspector', 'faults', 'stepper'];
const MOVES: Readonly<Record<string, number>> = { ArrowLeft: TABS.length - 1, ArrowRight: 1 };

export function showTab(chosen: Tab): void {
  for (const tab of TABS) {
    byId(tab).hidden = tab !== chosen;
    byId(`tab-${tab}`).ariaSelected = String(tab === chosen);
    byId(`tab-${tab}`).tabIndex = tab === chosen ? 0 : -1;
  }
}

export function showSource(isShown: boolean): void {
  byId('source').hidden = !isShown;
  byId('fold').ariaExpanded = String(isShown);
}

export function connectPanels(): void {
  byId('fold').onclick = () => {
    showSource(byId('fold').ariaExpanded !== 'true');
    byId('source').scrollIntoView({ block: 'nearest' });
  };
  for (const [i, tab] of TABS.entries()) {
    byId(`tab-${tab}`).onclick = () => showTab(tab);
    byId(`tab-${tab}`).onkeydown = ({ key }) => {
      const next = TABS[(i + (MOVES[key] ?? 0)) % TABS.length]!;
      showTab(next);
      byId(`tab-${next}`).focus();
    };
  }
}
