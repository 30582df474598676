/** The faults of the scenario, each with its controls and a button that removes it. */
import { button, byId } from '../dom.js';
import type { PlannedFault } from '../messages.js';
import { type Change, createControls } from './controls.js';

export function createPlannedFaults(change: Change, remove: (fault: PlannedFault) => void) {
  const list = byId('planned');
  const outdate = () => list.toggleAttribute('inert', true);
  const showControls = createControls<PlannedFault>(list, change, (fault) => {
    const press = () => {
      byId('tab-faults').focus();
      outdate();
      remove(fault);
    };
    return button('Remove', press, { 'aria-label': `Remove ${fault.title.toLowerCase()}` });
  });
  return {
    /** The controls address a fault by its position, so they rest after an edit that may have moved it. */
    outdate,
    show(faults: readonly PlannedFault[]): void {
      list.inert = false;
      showControls(faults);
    },
  };
}
