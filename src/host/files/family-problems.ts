/** Validates a plugin's model family at load time, because plugins written in JavaScript are not type-checked. */
import { chartNames } from '../../../reports/charts/index.js';
import { ARRIVALS } from '../../language/arrivals/index.js';
import { DISTRIBUTION_SYNTAX } from '../../language/distributions/index.js';
import { KEY_CHOICES } from '../../language/keys/index.js';
import { EXPECTATIONS } from '../../scenario/expectations/index.js';
import type { Family } from '../../scenario/scenario.js';
import { FAULTS } from '../../sim/faults/index.js';
import { STEPS } from '../../sim/steps/index.js';

const CORE_KEYWORDS = {
  distribution: DISTRIBUTION_SYNTAX,
  arrivals: ARRIVALS,
  keys: KEY_CHOICES,
  expectation: EXPECTATIONS,
  fault: FAULTS,
  step: STEPS,
};

const KEYWORD_FIELDS = ['name', 'about', 'example'];
const REQUIRED: Readonly<Record<string, readonly string[]>> = {
  expectation: [...KEYWORD_FIELDS, 'groups', 'read', 'groupOf', 'evaluate', 'summary', 'needs'],
  step: [...KEYWORD_FIELDS, 'inside', 'read', 'print', 'compile'],
  fault: [...KEYWORD_FIELDS, 'fields', 'read', 'print', 'inject', 'weight', 'canDraw', 'draw'],
  chart: ['name', 'title', 'question', 'howToRead', 'needs', 'applies', 'spec'],
};

/** Returns the family's first problem. `others` are the families that were loaded before it. */
export function problemOfFamily(family: Family, others: readonly Family[]): string | undefined {
  const parts = [
    ...family.keywords.map((each) => [each.keyword, each] as const),
    ...[...family.charts, ...family.sweepCharts].map((each) => ['chart', each] as const),
  ];
  for (const [kind, part] of parts) {
    const missing = (REQUIRED[kind] ?? KEYWORD_FIELDS).filter((key) => Reflect.get(part, key) === undefined);
    if (missing.length > 0) return `the ${kind} ${part.name ?? 'without a name'} lacks ${missing.join(', ')}`;
  }
  const names = [
    ...Object.entries(CORE_KEYWORDS).flatMap(([kind, keywords]) =>
      keywords.map(({ name }) => `${kind} ${name}`),
    ),
    ...chartNames([]).map((name) => `chart ${name}`),
    ...[...others, family].flatMap(namesIn),
  ];
  const twice = namesIn(family).find((name) => names.indexOf(name) < names.lastIndexOf(name));
  return twice && `the ${twice} is defined twice; choose another name`;
}

const namesIn = ({ name, models, keywords, charts, sweepCharts }: Family): readonly string[] => [
  ...models.map((each) => `model ${each.name}`),
  ...keywords.map((each) => `${each.keyword} ${each.name}`),
  ...new Set([...charts, ...sweepCharts].map((each) => `chart ${each.name}`)),
  `family ${name}`,
];
