/** The system: its diagram with the load slider and the timeline, and the tabs that act on the diagram. */
import { periodText } from '../../../../reports/charts/system/title.js';
import { seconds } from '../../../../reports/charts/text.js';
import type { ReportData } from '../../../analysis/results/result.js';
import { byId } from '../dom.js';
import type { Metrics, Outline } from '../messages.js';
import { type Change, createControls } from './controls.js';
import { offerFaults } from './faults.js';
import { createGraph } from './graph.js';
import { createInspector, type Selection } from './inspector.js';
import { createLoad } from './load.js';
import { showTab } from './panels.js';
import { createStepper } from './stepper.js';
import { createTimeline } from './timeline.js';

/** @param add called with each new fault, in the notation of scenario files */
export function createSystem(change: Change, add: (fault: string) => void) {
  const graph = createGraph();
  let latest: ReportData | undefined;
  /**
   * The run shown on the timeline. Faults are added to the file, so the timeline keeps the file's duration even if the
   * runs are extended.
   */
  let timed: ReportData | undefined;
  let at_s: number | undefined;
  let isPreview = true;
  const timeline = createTimeline((time_s) => {
    at_s = time_s;
    draw();
  });
  const inspector = createInspector(change, select);
  const showLoad = createLoad(change);
  const showFaults = createControls(byId('planned'), change);
  const stepper = createStepper(({ time_s, at }) => {
    timeline.pointAt(time_s);
    graph.highlight(at);
  });

  function draw(): void {
    const moment = isPreview ? undefined : at_s;
    const report = moment === undefined ? latest : timed;
    if (report === undefined) return;
    const { seed, duration_s } = report.detail;
    const { diagram } = report;
    const period = diagram && `, ${periodText(diagram)}`;
    graph.show(diagram, moment);
    byId('graph-about').textContent = isPreview
      ? `Preview of the first ${seconds(duration_s, 2)}`
      : moment === undefined
        ? `Seed ${seed}${period ?? ''}. Select a node or link to edit it.`
        : `Load, queues and faults at ${seconds(timeline.now())}`;
  }

  function select(part: Selection): void {
    showTab('inspector');
    inspector.select(part);
    graph.highlight([part.name]);
  }

  function deselect(): void {
    showTab('results');
    graph.highlight([]);
  }

  offerFaults(timeline.now, add, (part) => {
    if (part === undefined) return deselect();
    select(part);
    byId('inspector').focus();
  });
  byId('inspector').onkeydown = ({ key }) => {
    if (key !== 'Escape') return;
    (byId('graph').querySelector<SVGElement>('.current') ?? byId('tab-results')).focus();
    deselect();
  };
  return {
    showOutline(outline: Outline): void {
      showLoad(outline);
      showFaults(outline.faults);
      inspector.showOutline(outline);
    },
    show({ stage, report }: Metrics): void {
      latest = report;
      isPreview = stage === 'preview';
      if (!isPreview && report.result.settings === undefined) {
        timed = report;
        timeline.show(report);
      }
      if (!isPreview) stepper.show(report, report.result.seeds.length > 1);
      inspector.showResult(report.result);
      draw();
    },
  };
}
