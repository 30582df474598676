/**
 * Builds the CI report of `foretell hunt`. It has one check for each expectation, past failure and required condition,
 * and one check for the runs as a whole.
 */

import { formatCount } from '../../../src/analysis/format.js';
import type { FailureGroup, HuntResult } from '../../../src/analysis/results/hunt.js';
import { huntReasonText, pastFailureText, reasonText } from '../../reason-text.js';
import { uncontrolledTexts } from '../../uncontrolled-text.js';
import { conditionBlocks, faultBlocks, regressionBlocks } from '../hunt-tables.js';
import {
  howOften,
  isFailureOf,
  networkTexts,
  seedList,
  shrunkText,
  totalsText,
  unchecked,
  warningsOf,
} from '../hunt-text.js';
import { type Check, lineOf, type Problem, remedyLines, type Suite, withVerdict } from './suite.js';

/** @param source text of the scenario file, to find line numbers */
export function suiteOfHunt(result: HuntResult, source?: string): Suite {
  const { file, expectations, failures, regressions, required, seeds } = result;
  const plain = (verdict: Problem['verdict'], title: string, message: string): Problem => ({
    verdict,
    title,
    message,
    timeline: [message],
    replay: undefined,
    file,
    line: lineOf(source, title),
  });
  const found = (groups: readonly FailureGroup[]) => groups.map((group) => ofFailure(group, result, source));
  const otherFailures = failures.filter(
    (each) => !expectations.some(({ expectation }) => isFailureOf(each, expectation)),
  );
  const CHECKED = 'every run has a verdict';
  const checks: Check[] = [
    ...expectations.map(({ expectation, checked }) => ({
      name: expectation,
      problems:
        checked === 0 && failures.length === 0
          ? [plain('inconclusive', expectation, 'the expectation had nothing to check')]
          : found(failures.filter((each) => isFailureOf(each, expectation))),
    })),
    ...otherFailures.map((group) => ({ name: group.signature, problems: found([group]) })),
    {
      name: CHECKED,
      problems: [
        ...(seeds.done === 0 ? ['no seed was run'] : []),
        ...unchecked(result).map(
          ({ why, seeds: own }) =>
            `${formatCount(own.length, 'run')} inconclusive: ${why} (seed ${seedList(own)})`,
        ),
      ].map((message) => plain('inconclusive', CHECKED, message)),
    },
    ...regressions.map(({ verdict, ...past }) => ({
      name: `past failure: ${past.file}`,
      problems: verdict === 'pass' ? [] : [ofRegression(past, verdict)],
    })),
    ...required.map(({ condition, seeds: reached }) => ({
      name: `reached: ${condition}`,
      problems:
        reached > 0 ? [] : [plain('fail', condition, `never reached in ${formatCount(seeds.done, 'run')}`)],
    })),
  ];
  return withVerdict({ ...about(result), checks }, result.verdict, result.reasons.map(huntReasonText));
}

function about(result: HuntResult): Omit<Suite, 'checks' | 'verdict'> {
  const { file, scenario, seeds, digest, version, source, rerun, shard } = result;
  const tables = [
    { summary: 'Conditions reached', blocks: conditionBlocks(result) },
    { summary: 'Fault types', blocks: faultBlocks(result) },
    { summary: 'Past failures', blocks: regressionBlocks(result) },
  ];
  return {
    file,
    title: scenario,
    totals: totalsText(result),
    warnings: warningsOf(result),
    properties: [
      ['seed', seeds.first],
      ['runs', String(seeds.done)],
      ...(shard === null ? [] : [['shard', `${shard.index}/${shard.of}`] as const]),
      ['digest', digest],
      ['source', source],
      ['foretell', version],
      ['rerun', rerun],
    ],
    rerun,
    details: tables.filter(({ blocks }) => blocks.length > 0),
  };
}

function ofFailure(group: FailureGroup, result: HuntResult, source: string | undefined): Problem {
  const { signature, minimal } = group;
  const explanation = minimal?.explanation ?? group.explanation;
  const often = howOften(group, result.seeds);
  const smallest =
    minimal === null
      ? []
      : [
          `${shrunkText(minimal)}${minimal.faults.length + minimal.network.length > 0 ? ':' : ''}`,
          ...[...minimal.faults, ...networkTexts(minimal)].map((fault) => `- ${fault}`),
        ];
  return {
    verdict: 'fail',
    title: signature,
    message: `${often}: ${explanation}`,
    timeline: [
      explanation,
      ...(minimal === null || minimal.context === '' ? [] : [minimal.context]),
      group.seeds.length === 1 ? often : `${often} (${seedList(group.seeds)})`,
      ...smallest,
      ...uncontrolledTexts(result.uncontrolled, group.notRepeated),
      ...remedyLines(result),
    ],
    replay: minimal?.replay,
    file: result.file,
    line: lineOf(source, signature),
  };
}

function ofRegression(
  { file, reasons, recurrence }: Omit<HuntResult['regressions'][number], 'verdict'>,
  verdict: Problem['verdict'],
): Problem {
  const title = verdict === 'fail' ? 'a past failure has recurred' : 'a past failure is inconclusive';
  const timeline = recurrence ? [pastFailureText({ reasons, recurrence })!] : reasons.map(reasonText);
  const [message = 'did not pass'] = timeline;
  return { verdict, title, message, timeline, replay: recurrence?.replay, file, line: undefined };
}
