/** What the documents of `foretell report` for a scenario file share: the options, the objectives in words, and the command. */

import type { DesignResult } from '../../analysis/results/design.js';
import { flagsText } from '../../experiment/run/seeds.js';
import type { SeedOptions } from '../../experiment/verdict/until-ci.js';
import { quoted } from '../../kernel/text.js';
import { boundedBy } from '../../scenario/expectations/bounded.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import { inWords, subjectInWords } from '../../scenario/expectations/words.js';
import type { OutputOptions } from './results.js';
import type { RunnerOptions } from './runner.js';

export interface DesignOptions
  extends RunnerOptions,
    Pick<OutputOptions, 'out' | 'json' | 'verbose' | 'png'>,
    Pick<SeedOptions, 'seed' | 'runs'> {
  readonly title?: string;
  readonly set?: readonly string[];
  readonly advice: boolean;
  readonly force?: boolean;
}

export function objectiveOf(expectation: Expectation): DesignResult['objectives'][number] {
  const series = boundedBy(expectation)?.series?.name;
  return {
    text: expectation.text,
    words: inWords(expectation),
    subject: subjectInWords(expectation),
    ...(series && { series }),
  };
}

export function rerunOf(file: string, options: DesignOptions): string {
  const { seed, runs, set = [] } = options;
  const flags = [
    seed && ` --seed ${quoted(seed)}`,
    runs && ` --runs ${runs}`,
    flagsText({ ...options, settings: set }),
  ];
  return `foretell report ${quoted(file)}${flags.join('')}`;
}
