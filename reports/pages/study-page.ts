/** Composes the page of every study. The study supplies its headline, findings and tables. */

import { contentsOf, type Study } from '../../src/analysis/results/variants.js';
import { cellText, withPeriods } from '../follow-up-text.js';
import { assumedTexts, assumedTextsOfVariants } from './assumed.js';
import { basisOf, type Overview, type ResultPage, remark, resultPage } from './overview.js';
import { type Drawn, questionText, type Remark } from './page.js';
import { reproduce } from './reproduce.js';

export type StudyOverview = Pick<Overview, 'topic' | 'answer' | 'warnings' | 'findings' | 'steps'> &
  Partial<Pick<Overview, 'question' | 'verdict' | 'checks' | 'numbers'>> & {
    /** What the line of the runs says after their seeds and periods. */
    readonly samples?: readonly string[];
  };

export function studyPage(
  result: Study,
  { samples = [], ...own }: StudyOverview,
  drawn: Drawn,
  details: Parameters<typeof resultPage>[3],
): ResultPage {
  const { assumed, digest, rerun, files } = result;
  const { variants, answer } = contentsOf(result);
  // A search may test a value again, with longer runs.
  const latest = [...new Map(variants.map((each) => [each.text, each])).values()];
  const shown = answer ? [answer] : latest;
  const overview = {
    question: questionText(result),
    checks: [],
    ...own,
    findings: [...own.findings, ...ifAny('Traffic', result.traffic)],
    assumed: assumed ? assumedTexts(assumed) : assumedTextsOfVariants(variants, result.a ? 'in' : 'at'),
    basis: [
      withPeriods(basisOf(result), shown),
      ...samples,
      cellText(shown.map(({ period }) => period)) ?? [],
    ]
      .flat()
      .join('; '),
    rerun,
    files,
  };
  const digests = digest
    ? [['digest', digest] as const]
    : variants.flatMap((each) => (each.digest ? [[`digest of ${each.text}`, each.digest] as const] : []));
  const reproduction = reproduce(result, { rerun, digests, files });
  return resultPage(result.scenario, overview, drawn, { ...details, reproduce: reproduction });
}

export const ifAny = (label: string, text: string | undefined): Remark[] =>
  text === undefined ? [] : [remark(label, text)];
