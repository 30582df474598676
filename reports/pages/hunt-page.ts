/** The page for a hunt: verdict, failures with explanations, coverage, and how to repeat it. */

import { formatCount } from '../../src/analysis/format.js';
import type { CaseSize, FailureGroup, HuntResult, Minimal } from '../../src/analysis/results/hunt.js';
import { findings, huntCharts } from '../charts/index.js';
import { capital } from '../charts/text.js';
import { uncontrolledTexts } from '../uncontrolled-text.js';
import { searchNote } from './advice.js';
import { chainDetails } from './chain.js';
import { huntOverview } from './hunt-overview.js';
import {
  conditionBlocks,
  faultBlocks,
  regressionBlocks,
  requiredBlocks,
  unknownBlocks,
} from './hunt-tables.js';
import {
  howOften,
  NEEDS_NOTHING,
  networkTexts,
  regressionsText,
  seedsText,
  settingsTexts,
  shrunkText,
  totalsText,
} from './hunt-text.js';
import { command, firstSentences, type ResultPage, remark, resultPage, stopped } from './overview.js';
import {
  type Block,
  capped,
  type Drawn,
  note,
  only,
  paragraph,
  right,
  table,
  titled,
  verdictCell,
} from './page.js';
import { allSeeds, reproduceHunt } from './reproduce.js';
import { printed } from './terminal.js';

/** Maximum number of failures on the page. The result file lists all of them. */
const FAILURES_MAX = 50;
const SEEDS_MAX = 200;

export function composeHunt(result: HuntResult, drawn: Drawn): ResultPage {
  const shown = result.failures.slice(0, FAILURES_MAX);
  const more = result.failures.length - shown.length;
  const past = regressionsText(result);
  return resultPage(result.scenario, huntOverview(result), drawn, {
    evidence: [
      ...shown.flatMap((group, i) => failure(group, i + 1, result)),
      ...(more > 0 ? [note(`${formatCount(more, 'more failure')} listed in result.json.`)] : []),
      ...searchNote(result),
      ...titled('Past failures', [
        ...(past === undefined ? [] : [paragraph(`${past}.`)]),
        ...only('pages', regressionBlocks(result)),
      ]),
      ...titled('Inconclusive runs', unknownBlocks(result)),
    ],
    metrics: titled('Coverage', [
      paragraph(`${capital(totalsText(result))}.`),
      ...only(
        'pages',
        findings(huntCharts, result).map((text) => paragraph(`${text}.`)),
      ),
      ...conditionBlocks(result),
      ...requiredBlocks(result),
      ...faultBlocks(result),
      ...only('pages', titled('Expectations checked', expectations(result))),
    ]),
    reproduce: reproduceHunt(result, seedsText(result)),
  });
}

/** Terminal output of `foretell hunt` and `merge`. */
export const huntSummary = printed(composeHunt);

const FOLLOWS = 'A smaller case of this failure follows.';

/** Terminal output of a hunt whose failures have yet to be shrunk. `repeat` is the command that repeats the first one. */
export const foundSummary = (repeat: string) =>
  printed((result: HuntResult, drawn) => {
    const findings = [
      remark('Found', `${stopped(firstSentences(result.failures[0]!.explanation, 1))} ${FOLLOWS}`),
    ];
    const steps = [command('Repeat', repeat)];
    return resultPage(result.scenario, { ...huntOverview(result), findings, steps }, drawn, {});
  });

function failure(group: FailureGroup, ordinal: number, result: HuntResult): Block[] {
  const { signature, seeds, minimal, explanation } = group;
  return [
    { kind: 'heading', text: `Failure ${ordinal}: ${signature}` },
    ...(minimal === null || minimal.context === '' ? [] : [paragraph(minimal.context)]),
    paragraph(minimal?.explanation ?? explanation),
    ...chainDetails(minimal?.chain, ordinal === 1),
    note(`Failed in ${howOften(group, result.seeds)}.`),
    ...(group.notRepeated ? uncontrolledTexts(result.uncontrolled, group.notRepeated) : []).map(paragraph),
    ...(minimal === null ? [] : smallest(minimal, result)),
    ...allSeeds(`All ${formatCount(seeds.length)} seeds with this failure`, seeds, SEEDS_MAX),
  ];
}

function smallest(minimal: Minimal, result: HuntResult): Block[] {
  const { faults, before, after, replay } = minimal;
  const needs = [...faults, ...networkTexts(minimal)];
  const links = ['report', 'scenario'].flatMap((what): Block[] => {
    const path = minimal.files[what];
    const text = what === 'report' ? 'Report of this failure, with charts' : 'Scenario file of this failure';
    return path === undefined ? [] : [{ kind: 'link', text, path: relativeTo(result.files.report, path) }];
  });
  const row = (name: string, of: (size: CaseSize) => string) => [name, of(before), of(after)];
  const sizes = table(
    ['Size', right('original'), right('shrunk')],
    [
      row('faults', (size) => formatCount(size.faults)),
      row('operations', (size) => formatCount(size.operations)),
      row('clients', (size) => formatCount(size.clients)),
      row('nodes', (size) => formatCount(size.nodes)),
      row('duration', (size) => `${Number(size.duration_s.toFixed(6))} s`),
    ],
  );
  return [
    paragraph(`${capital(shrunkText(minimal))}.`),
    ...settingsTexts(minimal).map((text) => paragraph(text)),
    ...only('pages', [sizes]),
    needs.length === 0
      ? paragraph(`${NEEDS_NOTHING}.`)
      : table(
          [
            `${minimal.network.length === 0 ? 'Faults' : 'Conditions'} ${minimal.tried === 0 ? 'of the case' : 'required to reproduce'}`,
          ],
          needs.map((text) => [text]),
        ),
    { kind: 'code', about: 'Replay', text: replay },
    ...links,
  ];
}

function expectations({ expectations: all }: HuntResult): Block[] {
  const rows = all.map(({ expectation, checked }) => [
    expectation,
    checked === 0 ? verdictCell('inconclusive', { text: 'nothing' }) : formatCount(checked),
  ]);
  return capped(table(['Expectation', right('Operations or checks')], rows), Infinity);
}

/** Makes `path` relative to the folder of `page`. Both arguments are relative to the working directory. */
export function relativeTo(page: string | undefined, path: string): string {
  const parts = (text: string) => text.replaceAll('\\', '/').split('/');
  const from = parts(page ?? '').slice(0, -1);
  const to = parts(path);
  const differing = to.findIndex((part, i) => part !== from[i]);
  const shared = Math.min(differing < 0 ? to.length - 1 : differing, to.length - 1);
  return [...from.slice(shared).map(() => '..'), ...to.slice(shared)].join('/');
}
