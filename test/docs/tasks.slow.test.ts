/** Runs the code blocks of the how-to guides, and checks the results that their text states. */
import { expect, onTestFinished, test } from 'vitest';
import { mismatches, runAll } from '../support/documents.js';
import { type Project, projectOutside, projectWithoutCode } from '../support/outside.js';

const withCode = () => projectOutside({ without: ['fast-check', 'vitest'] });

/** Runs the commands of a guide, which must print what it shows and end with these exit codes. */
function follow(guide: string, project: Project, codes: readonly number[], options = {}) {
  onTestFinished(project.remove);
  const ran = runAll(`docs/how-to/${guide}.md`, project, options);
  expect(mismatches(ran)).toEqual([]);
  expect(ran.map(({ code }) => code)).toEqual(codes);
  return ran;
}

test('the remedy that the guide to results shows makes its scenario pass', () => {
  follow('read-a-result', projectWithoutCode(), [1, 0]);
});

test('the guide to size and cost prints what it shows, and only the throttled pods fail', () => {
  follow('size-and-cost', projectWithoutCode(), [0, 0, 1, 0, 0, 0]);
});

test('the guide to availability fails because of a rare episode', () => {
  follow('availability', projectWithoutCode(), [1], { hasReports: true });
});

test('the exhaustive search of the guide to hunts passes within two operations, and fails with three', () => {
  follow('hunt', withCode(), [0, 1]);
});

test('the guide to histories finds the stale replica, and reports the mistakes in a history', () => {
  const ran = follow('check-a-history', withCode(), [0, 1, 1, 1]);
  expect(ran[3]!.output).toMatch(
    /not in time order[\s\S]*milliseconds since 1970[\s\S]*completed write "OK"/,
  );
});
