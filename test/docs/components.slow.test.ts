/** Runs the code blocks of the guides to the components; see support/documents.ts. */

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/host/builtin.js';
import { blocksOf, mismatches, runAll, unwrapped } from '../support/documents.js';
import { projectOutside, projectWithoutCode } from '../support/outside.js';
import { models } from '../support/small-scenario.js';

const PAGES = readdirSync(new URL('../../docs/components', import.meta.url));

/** What the text says about a command whose output the page abridges. */
const FINDINGS = {
  'pods.md': { 'run memory.yaml': /run out of memory by 13 days/ },
  'queues.md': { 'run memory.yaml': /messages lost.*Cause: .*crash orders/ },
  'transactions.md': {
    'isolation=read-committed': /lost-update in/,
    'idempotencyKeyTtl=1s': /ledger charged/,
    'validate=writes': /\(write skew\)|G2-item/,
  },
};

test.each(PAGES)('the commands of %s print what it shows', (page) => {
  const path = `docs/components/${page}`;
  const hasCode = blocksOf(path).some(({ language }) => language === 'js');
  const project = hasCode ? projectOutside({ without: ['fast-check', 'vitest'] }) : projectWithoutCode();
  const ran = runAll(path, project, ['regions.md', 'releases.md'].includes(page) ? { hasReports: true } : {});
  project.remove();
  expect(ran.length).toBeGreaterThan(0);
  expect(mismatches(ran)).toEqual([]);
  expect(ran.map(({ code }) => code)).toEqual(ran.map(({ printed }) => (/^FAIL/.test(printed) ? 1 : 0)));
  for (const [part, finding] of Object.entries(FINDINGS[page] ?? {}))
    expect(unwrapped(ran.find(({ command }) => command.includes(part))!)).toMatch(finding);
});

test('each example that has nodes and needs no other file is a valid scenario', () => {
  const examples = PAGES.flatMap((page) => blocksOf(`docs/components/${page}`)).filter(
    ({ language, text }) => language === 'yaml' && /^nodes:/m.test(text) && !/\.(mjs|csv)/.test(text),
  );
  expect(examples.length).toBeGreaterThan(30);
  expect(examples.filter(({ text }) => !parseScenario(text, { file: 'example.yaml', models }).ok)).toEqual(
    [],
  );
});
