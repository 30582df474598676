/** The middle column of the page: the call graph, the time slider, the fault palette and the stepper. */
import { seconds } from '../../../../reports/charts/text.js';
import { byId } from '../dom.js';
import type { Metrics } from '../messages.js';
import { offerFaults } from './faults.js';
import { highlight, showGraph } from './graph.js';
import { createStepper } from './stepper.js';
import { createTimeline } from './timeline.js';

/** @param add called with each new fault, in the notation of scenario files */
export function createSystem(add: (fault: string) => void) {
  const timeline = createTimeline();
  const stepper = createStepper(({ time_s, at }) => {
    timeline.pointAt(time_s);
    highlight(at);
  });
  offerFaults(timeline.now, add);
  return {
    show({ stage, report, layout }: Metrics): void {
      const { seed, duration_s } = report.detail;
      const caveat =
        report.result.steadiness.kind === 'too short'
          ? 'too short for reliable results'
          : 'no confidence intervals';
      byId('graph-about').textContent = `one run of ${seconds(duration_s)}, seed ${seed}: ${caveat}`;
      showGraph(layout);
      if (stage === 'preview') return;
      // Faults are added to the file, so the timeline keeps the file's duration even if the runs are extended.
      if (report.result.settings === undefined) timeline.show(report);
      stepper.show(report, report.result.seeds.length > 1);
    },
  };
}
