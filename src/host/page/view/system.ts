/** The system: its diagram with the load slider and the timeline, and the tabs that act on the diagram. */
import { periodText } from '../../../../reports/charts/system/title.js';
import { seconds } from '../../../../reports/charts/text.js';
import type { ReportData } from '../../../analysis/results/result.js';
import { byId } from '../dom.js';
import type { Metrics, Outline, PlannedFault } from '../messages.js';
import type { Change } from './controls.js';
import { offerFaults } from './faults.js';
import { createGraph } from './graph.js';
import { createInspector, type Selection } from './inspector.js';
import { createLoad } from './load.js';
import { showTab } from './panels.js';
import { createPlannedFaults } from './planned-faults.js';
import { createStepper } from './stepper.js';
import { createTimeline } from './timeline.js';

export interface Edits {
  readonly change: Change;
  /** Gets a new fault and the time of the file's first fault, in the notation of scenario files. */
  readonly add: (fault: string, firstAt: string) => void;
  readonly remove: (fault: PlannedFault) => void;
}

export function createSystem({ change, add, remove }: Edits) {
  const graph = createGraph(() => faults.mark());
  let latest: ReportData | undefined;
  /** The time of the first fault: that of the run that is shown, or else the parser's. */
  let firstFault_s: number | undefined;
  let at_s: number | undefined;
  let isPreview = true;
  const timeline = createTimeline((time_s) => {
    at_s = time_s;
    faults.startAt(time_s === undefined ? undefined : timeline.now());
    draw();
  });
  const inspector = createInspector(change, select);
  const showLoad = createLoad(change);
  const planned = createPlannedFaults(change, remove);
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

  const addFault = (fault: string) => add(fault, `${firstFault_s ?? 0}s`);
  const faults = offerFaults(addFault, (part) => {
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
    outdateFaults: planned.outdate,
    showOutline(outline: Outline): void {
      firstFault_s = outline.offers.firstAt_s;
      faults.show(outline.offers);
      showLoad(outline);
      planned.show(outline.faults);
      inspector.showOutline(outline);
    },
    show({ stage, report }: Metrics): void {
      latest = report;
      isPreview = stage === 'preview';
      if (!isPreview) {
        firstFault_s = report.detail.faults[0]?.from_s ?? firstFault_s;
        timeline.show(report);
        stepper.show(report, report.result.seeds.length > 1);
      }
      inspector.showResult(report.result);
      draw();
    },
  };
}
