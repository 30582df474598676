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

/** @param add called with each new fault and the time of the file's first fault, in the notation of scenario files */
export function createSystem(change: Change, add: (fault: string, firstAt: string) => void) {
  const graph = createGraph();
  let latest: ReportData | undefined;
  /** The time of the first fault in the run that the timeline shows. */
  let firstFault_s: number | undefined;
  let end_s = Infinity;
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
    if (latest === undefined) return;
    const { seed, duration_s } = latest.detail;
    const { diagram } = latest;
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

  // The timeline may show a continuation, but a fault must begin within the file's duration.
  const now = () => (timeline.now() < end_s ? timeline.now() : end_s / 2);
  const addFault = (fault: string) => add(fault, `${firstFault_s ?? now()}s`);
  offerFaults(now, addFault, (part) => {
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
      end_s = outline.duration_s ?? Infinity;
      showLoad(outline);
      showFaults(outline.faults);
      inspector.showOutline(outline);
    },
    show({ stage, report }: Metrics): void {
      latest = report;
      isPreview = stage === 'preview';
      if (!isPreview) {
        firstFault_s = report.detail.faults[0]?.from_s;
        timeline.show(report);
        stepper.show(report, report.result.seeds.length > 1);
      }
      inspector.showResult(report.result);
      draw();
    },
  };
}
