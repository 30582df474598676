/** Composes the design document of a scenario file: summary, system, capacity, latency, failure modes and assumptions. */

import { formatCount, roughTime } from '../../src/analysis/format.js';
import type { Assumption } from '../../src/analysis/results/assumption.js';
import type { DesignResult, FailureMode } from '../../src/analysis/results/design.js';
import { budgetText, periodNoun } from '../../src/analysis/results/error-budget.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import { type TrialResult, triggerText } from '../../src/analysis/results/stability.js';
import { greatest } from '../../src/kernel/collect.js';
import { formatRatio } from '../../src/kernel/format.js';
import { firstFew, listed } from '../../src/kernel/text.js';
import { remedyText } from '../advice-text.js';
import { leadBudget, minutesText } from '../charts/error-budget.js';
import { failureAbove } from '../charts/limit-text.js';
import { loadText } from '../charts/search-text.js';
import { distantFailureOf } from '../charts/sizing.js';
import { evidenceText } from '../charts/stability-text.js';
import { isOfDiagram } from '../charts/system.js';
import { capital } from '../charts/text.js';
import { searchQuestionText } from '../fact-text.js';
import { notReachedText, rareTexts, timeText, whenText } from '../follow-up-text.js';
import { reasonFact, warningTexts } from '../reason-text.js';
import { adviceRemarks } from './advice.js';
import { assumedInWords } from './assumed.js';
import { assumptionBlocks } from './assumptions.js';
import { costRemarks } from './cost.js';
import type { Chapter } from './document.js';
import { budgetRemarks, neverRecoversTexts } from './error-budget.js';
import {
  estimateCell,
  failureFindings,
  failureTable,
  harmfulOf,
  otherFailuresText,
  ROWS_SHOWN,
  screeningTexts,
  usualLengthOf,
  wordsOf,
  worstFailureText,
} from './failure-modes.js';
import { basisOf, remark, resultPage, sentence, withUnitsJoined } from './overview.js';
import {
  type Block,
  type ChartBlock,
  capped,
  type Drawn,
  note,
  type Page,
  paragraph,
  type Remark,
  right,
  table,
  titled,
  verdictCell,
} from './page.js';
import { printed } from './terminal.js';

export interface DesignParts {
  /** The charts of the run and of the limit. */
  readonly charts: readonly ChartBlock[];
  readonly assumptions: readonly Assumption[];
}

export const asBlock = (each: Remark): Block => ({
  kind: 'remark',
  role: 'finding',
  ...each,
  text: withUnitsJoined(each.text, '\u00a0'),
});

/** A guard limits the simulation, so the reader must not take its effects for those of the design. */
function guardTexts({ run, limit, failureModes }: DesignResult): string[] {
  const parts = [
    { text: 'the planned load', reasons: run.reasons },
    { text: 'the capacity', reasons: limit?.variants.flatMap(({ reasons }) => reasons) ?? [] },
    ...failureModes,
  ].flatMap(({ text, reasons }) => {
    const guard = reasons.find((each) => each.kind === 'guard');
    return guard ? { text, why: guard.why } : [];
  });
  const names = firstFew(
    parts.map(({ text }) => text),
    3,
  );
  return parts.slice(0, 1).map(({ why }) => `Runs ${why}, so these parts are incomplete: ${names}.`);
}

export const missingTexts = ({ missing }: Pick<DesignResult, 'missing'>): string[] =>
  missing.length === 0
    ? []
    : [`The command had not finished when this was written. These parts are missing: ${missing.join('; ')}.`];

export function designChapters(design: DesignResult, { charts, assumptions }: DesignParts): Chapter[] {
  const { run, limit, failureModes } = design;
  const chart = (name: string) => charts.filter((each) => each.name === name);
  const isTooShort = run.steadiness.kind === 'too short' && chart('latency-percentiles').length === 0;

  const budget = leadBudget(run);
  const leading = leadingOf(design);
  const chapters: Chapter[] = [
    {
      heading: 'Summary',
      blocks: [
        ...[...missingTexts(design), ...guardTexts(design)].map(
          (text): Block => ({ kind: 'remark', role: 'warning', label: 'Warning', text }),
        ),
        ...summaryOf(design).map(asBlock),
        ...objectiveTable(design),
        ...(run.advice ?? []).slice(0, 1).map((each) => asBlock(remark('Remedy', remedyText(each)))),
      ],
    },
    { heading: 'System', blocks: charts.filter(({ name }) => isOfDiagram(name)) },
    {
      heading: 'Capacity',
      blocks: [...chart('limit'), ...(limit ? recoveryBlocks(limit) : [])],
    },
    {
      heading: 'Latency',
      blocks: [
        ...chart('latency-percentiles'),
        ...chart('critical-path'),
        ...chart('measures'),
        ...(isTooShort ? [note('The stated duration is too short for a chart of the percentiles.')] : []),
      ],
    },
    {
      heading: 'Error budget',
      blocks: budget ? [...chart('error-budget'), ...budgetRemarks(budget).slice(1).map(asBlock)] : [],
    },
    { heading: 'Failure modes', blocks: failureModes.length === 0 ? [] : failureBlocks(design) },
    { heading: 'Assumptions that matter', blocks: [{ kind: 'list', texts: mainAssumptions(design) }] },
    {
      heading: 'Appendix',
      isAppendix: true,
      blocks: [
        ...titled('The design over time', chart('dashboard')),
        ...titled(
          'Further harmful failures',
          capped(
            failureTable(
              harmfulOf(design).filter((mode) => !leading.includes(mode)),
              design,
            ),
            Infinity,
          ),
        ),
        ...titled(
          'Harmless failures',
          capped(
            failureTable(
              failureModes.filter(({ isHarmless }) => isHarmless),
              design,
            ),
            Infinity,
          ),
        ),
        ...titled('All assumptions', assumptionBlocks(assumptions)),
        ...titled('How to reproduce', [
          note(
            `The results are simulations by Foretell ${design.version}. The command of a failure mode also searches for a remedy.`,
          ),
          {
            kind: 'code',
            text: [{ text: 'This document', replay: design.rerun }, ...failureModes]
              .map(({ text, replay }) => `# ${text}\n${replay}`)
              .join('\n'),
          },
        ]),
      ],
    },
  ];
  return chapters.filter(({ blocks }) => blocks.length > 0);
}

/** Terminal output. */
export const designSummary = printed((design: DesignResult, drawn) =>
  summaryPage(design, drawn, summaryOf(design), true),
);

/** Terminal output while the command goes on. It is silent about the parts that will follow. */
export const designSummarySoFar = printed((design: DesignResult, drawn) => {
  const [verdict, headroom, bottleneck] = summaryOf(design);
  const known = [verdict, design.limit && headroom, design.limit?.bottleneck && bottleneck];
  return summaryPage(
    { ...design, failureModes: [] },
    drawn,
    known.flatMap((each) => each ?? []),
    false,
  );
});

function summaryPage(
  design: DesignResult,
  drawn: Drawn,
  [verdict, ...findings]: readonly Remark[],
  isFinal: boolean,
): Page {
  const harmful = leadingOf(design);
  const overview = {
    ...design,
    topic: design.question,
    verdict: design.run.verdict,
    answer: verdict!.text,
    warnings: isFinal ? [...missingTexts(design), ...guardTexts(design)] : [],
    checks: [],
    numbers:
      harmful.length === 0 ? undefined : { table: failureTable(harmful, design), noun: 'failure mode' },
    findings,
    steps: isFinal
      ? adviceRemarks(design.run)
          .filter(({ isRemedy }) => isRemedy)
          .slice(0, 1)
      : [],
    basis: basisOf(design),
  };
  return resultPage(design.scenario, overview, drawn, {
    evidence: (isFinal ? failureFindings(design) : []).map(({ label, text }) =>
      paragraph(`${label}: ${text}`),
    ),
    reproduce: [{ kind: 'facts', facts: [], files: design.files }],
  });
}

const summaryOf = (design: DesignResult): Remark[] => [
  remark('Verdict', verdictText(design)),
  remark('Headroom', headroomText(design)),
  remark('Bottleneck', bottleneckText(design)),
  ...fragilityOf(design),
  ...ninesOf(design.run),
  remark('Worst failure', worstFailureText(design)),
  ...[otherFailuresText(design) ?? []].flat().map((text) => remark('Other failures', text)),
  costRemarks(design.run)[0] ?? remark('Cost', 'Unknown, because the design states no prices'),
];

function ninesOf(run: DesignResult['run']): Remark[] {
  const budget = leadBudget(run);
  if (budget === undefined) return [];
  const [cause] = budget.causes.filter(({ minutes }) => minutes.value > 0);
  const sentences = [
    `At the stated failure rates, the ${budget.name} is ${budgetText(budget)}.`,
    cause &&
      `The largest cause is ${cause.name}, with ${minutesText(cause.minutes.value)} minutes per ${periodNoun(budget.period_s)}.`,
    ...neverRecoversTexts(run),
  ];
  return [remark('Availability', sentences.filter(Boolean).join(' '))];
}

function verdictText(design: DesignResult): string {
  const {
    verdict,
    reasons: [reason],
    expectations,
    faults,
    followUp,
  } = design.run;
  const conditions = `at the planned load${faults.length === 0 ? '' : `, with the planned ${faults.length === 1 ? 'fault' : 'faults'}`}`;
  if (reason === undefined)
    return expectations.length === 0
      ? `The design states no objectives, and keeps up ${conditions}`
      : `The design meets its objectives (SLO) ${conditions}`;
  const what = reason.kind === 'expectation' ? wordsOf(design, reason.expectation.text) : reasonFact(reason);
  const lead =
    verdict === 'fail' ? 'The design misses' : 'The simulation does not decide whether the design meets';
  return `${lead} its objectives (SLO) ${conditions}: ${[what, whenText(followUp) ?? []].flat().join(', ')}`;
}

function headroomText({ run, limit, missing }: DesignResult): string {
  if (!limit?.load)
    return missing.length > 0
      ? 'Not measured'
      : 'Not measured, because no clients have a load that can be raised';
  const { stated, held } = limit.load;
  if (limit.interrupted && (held ?? 0) <= stated) return 'Not measured';
  const guard = limit.variants
    .flatMap(({ number, reasons }) => (number <= stated ? reasons : []))
    .find((each) => each.kind === 'guard');
  if (guard && (held ?? 0) <= stated) return `Not measured, because runs ${guard.why}`;
  if (limit.unstated) return `Not known. ${searchQuestionText(limit.unstated)}`;
  if (held === null) return 'None. No tested load is shown to meet the objectives';
  const share = Math.round(100 * (held / stated - 1));
  const isExact = failureAbove(limit) !== undefined && !distantFailureOf(limit) && !limit.interrupted;

  const amount = share > 0 ? `${isExact ? '' : 'At least '}${formatCount(share)} %` : 'None';
  const busiest = limit.resources.find(({ size }) => size !== null);
  const use = busiest
    ? `, where the busiest resource ${limit.hasTimedFaults ? 'peaks' : 'is'} at ${formatRatio(busiest.utilisation)}`
    : '';
  return `${amount}. The planned ${limit.daily ? 'peak' : 'load'} is ${loadText(limit, stated)}. ${run.errorBudgets ? 'Between failures, the' : 'The'} objectives hold up to ${loadText(limit, held)}${use}`;
}

function fragilityOf({ limit }: DesignResult): Remark[] {
  const { trials = [], load = 0 } = limit?.stability ?? {};
  const worst =
    trials.find(({ outcome }) => outcome === 'collapses') ??
    trials.find(({ outcome }) => outcome === 'unknown');
  if (worst === undefined) return [];
  const after = `At ${loadText(limit!, load)} and after ${triggerText(worst)}`;
  const seen =
    worst.outcome === 'collapses'
      ? 'the design stays down'
      : `the test ends ${roughTime(worst.within_s)} later, before it shows a recovery`;
  return [remark('Recovery', `${after}, ${seen}`)];
}

function bottleneckText({ limit }: DesignResult): string {
  if (limit?.bottleneck && limit.relief)
    return `${capital(listed(limit.bottleneck.map(({ subject }) => subject)))}, confirmed by simulations that ${limit.relief.label}`;
  if (limit === undefined || limit.interrupted) return 'Not measured';
  const busiest = limit.resources.find(({ size }) => size !== null);
  if (busiest === undefined) return 'None was confirmed';
  return `None was confirmed. The busiest resource at the limit is the ${busiest.resource} of ${busiest.group} (${formatRatio(busiest.utilisation)})`;
}

function objectiveTable({ objectives, run }: DesignResult): Block[] {
  const rows = objectives.map(({ text, words }, i) => {
    const own = run.expectations.find((each) => each.text === text);
    const { interval, ...value } = estimateCell(own?.metric);
    return [
      `${i + 1}. ${words}${own?.metric?.isOfPeriod ? ` (good requests in a bad ${periodNoun(run.errorBudgets![0]!.period_s)})` : ''}`,
      value,
      interval ?? '–',
      own ? verdictCell(own.verdict) : 'assumed for the tests below',
    ];
  });
  return capped(table(['Objective', right('Simulated'), right('95 % interval'), 'Result'], rows));
}

const disturbanceText = (trial: TrialResult): string =>
  trial.outcome === 'unknown'
    ? `After ${triggerText(trial)}, no recovery is confirmed within ${roughTime(trial.within_s)}`
    : evidenceText(trial);

function recoveryBlocks(limit: LimitResult): Block[] {
  const { stability, hasTimedFaults } = limit;
  if (!stability?.trials.length) return [];
  return [
    paragraph(
      `Short disturbances were tested at ${loadText(limit, stability.load)}${hasTimedFaults ? ', without the planned faults' : ''}:`,
    ),
    { kind: 'list', texts: stability.trials.map(disturbanceText).map(sentence) },
  ];
}

/** The rows of the chapter. */
const leadingOf = (design: DesignResult): FailureMode[] => harmfulOf(design).slice(0, ROWS_SHOWN);

function failureBlocks(design: DesignResult): Block[] {
  const usual = usualLengthOf(design);
  const harmful = harmfulOf(design);
  return [
    paragraph(
      `Each failure was simulated alone at the planned load, and lasts ${timeText(usual)} unless its row says otherwise. A lost node refuses connections, and a slow node takes ten times as long. An unreachable group and a lost zone are silent, and their TCP connections resume only at their next retransmission, which can take as long again. Errors and latency are those of the requests during the failure, and the latency covers only successes. The objectives count a failed request as too slow, and apply until the recovery. The time until the SLO is back counts from the start of the failure. ${design.failureModes.some(({ goodput }) => goodput) ? 'The work done is relative to the usual rate, and is shown if it is below 75 %. ' : ''}Parentheses give 95 % confidence intervals. The worst failure is first, and outages of whole groups follow those of parts unless they do lasting damage.`,
    ),
    ...[screeningTexts(design).join(' ')].filter(Boolean).map((text) => paragraph(text)),
    ...capped(failureTable(leadingOf(design), design), Infinity),
    ...(harmful.length > ROWS_SHOWN
      ? [note(`The appendix has the other ${formatCount(harmful.length - ROWS_SHOWN, 'harmful failure')}.`)]
      : []),
    ...failureFindings(design).map(asBlock),
    note(
      'A part is a single point of failure or a hard dependency if the SLO stays missed without it, or if most work stops.',
    ),
  ];
}

/** The defaults that acted come first, because nobody has chosen them. */
function mainAssumptions(design: DesignResult): string[] {
  const { run, limit } = design;
  const period = limit?.answer && (limit.answer.period ?? run.period);
  const all = [
    { where: '', assumed: run.assumed },
    ...harmfulOf(design).map(({ text, assumed }) => ({ where: `, with ${text}`, assumed })),
    { where: ' near the limit', assumed: limit?.assumed },
  ].flatMap(({ where, assumed = [] }) => assumed.map((each) => ({ ...each, where })));
  return [
    ...[...Map.groupBy(all, ({ setting }) => setting).values()]
      .map((own) => greatest(own, ({ where, amount }) => (where === '' ? Infinity : amount))!)
      .map((each) => `${assumedInWords(each)}${each.where}.`),
    ...(run.faults.length === 0
      ? []
      : [
          `The verdict, the capacity and the latency include: ${firstFew(
            run.faults.map(({ text }) => text),
            3,
          )}.`,
        ]),
    ...(period && run.expectations.some(({ metric }) => metric?.maximum)
      ? [
          `The capacity holds for the worst values within ${timeText(period.duration_s - period.warmUp_s)}. A longer period has higher peaks, and so a lower capacity.`,
        ]
      : []),
    ...[run.traffic ?? [], notReachedText(run.followUp) ?? [], rareTexts(run.followUp), warningTexts(run)]
      .flat()
      .map(sentence),
    'All numbers come from a simulation with the service times and the load in the appendix. They were not measured on the real system.',
  ];
}
