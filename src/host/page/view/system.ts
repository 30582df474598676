/** The system: its diagram with the load slider and the timeline, and the tabs that act on the diagram. */
import { seconds } from '../../../../reports/charts/text.js';
import { byId } from '../dom.js';
import type { Metrics, Outline } from '../messages.js';
import { type Change, createControls } from './controls.js';
import { offerFaults } from './faults.js';
import { highlight, showGraph } from './graph.js';
import { createInspector } from './inspector.js';
import { createLoad } from './load.js';
import { showTab } from './panels.js';
import { createStepper } from './stepper.js';
import { createTimeline } from './timeline.js';

/** @param add called with each new fault, in the notation of scenario files */
export function createSystem(change: Change, add: (fault: string) => void) {
  const timeline = createTimeline(() => {});
  const inspector = createInspector(change, select);
  const showLoad = createLoad(change);
  const showFaults = createControls(byId('planned'), change);
  const stepper = createStepper(({ time_s, at }) => {
    timeline.pointAt(time_s);
    highlight(at);
  });

  function select(name: string): void {
    showTab('inspector');
    inspector.select(name);
    highlight([name]);
  }

  offerFaults(timeline.now, add, (name) => {
    select(name);
    byId('inspector').focus();
  });
  return {
    showOutline(outline: Outline): void {
      showLoad(outline.load);
      showFaults(outline.faults);
      inspector.showOutline(outline);
    },
    show({ stage, report, layout }: Metrics): void {
      const { seed, duration_s } = report.detail;
      byId('graph-about').textContent = `one run of ${seconds(duration_s)}, seed ${seed}`;
      showGraph(layout);
      inspector.showResult(report.result);
      if (stage === 'preview') return;
      // Faults are added to the file, so the timeline keeps the file's duration even if the runs are extended.
      if (report.result.settings === undefined) timeline.show(report);
      stepper.show(report, report.result.seeds.length > 1);
    },
  };
}
