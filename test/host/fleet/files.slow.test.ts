/** The files for Kubernetes and Slurm are well-formed, and use only commands and options that exist. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { program } from '../../../src/host/cli/program.js';

const GUIDE = '../../../docs/how-to/hunt.md';

const textOf = (name: string) =>
  readFileSync(new URL(`../../../src/host/fleet/${name}`, import.meta.url), 'utf8');

/** All options that are written after `foretell COMMAND` in a text. */
function optionsIn(text: string): readonly (readonly [command: string, option: string])[] {
  const commands = text.matchAll(
    /\bforetell,? (worker|hunt|sweep|merge|run)\b([^#|]*?)(?=\n\S|\n\n|$|#|\|\|)/g,
  );
  return [...commands].flatMap(([, command, rest]) =>
    [...rest!.matchAll(/(?<![\w-])--[a-z-]+/g)].map(([option]) => [command!, option] as const),
  );
}

test.each([GUIDE, 'kubernetes.yaml', 'kubernetes-hunt.yaml', 'slurm.sh'])(
  '%s uses only commands and options that exist',
  (name) => {
    const options = optionsIn(textOf(name));
    expect(options.length).toBeGreaterThan(0);
    for (const [command, option] of options) {
      const known = program.commands.find((each) => each.name() === command)!.options.map(({ long }) => long);
      expect(known).toContain(option);
    }
  },
);

test('control: a misspelt option is extracted', () => {
  expect(optionsIn('npx foretell worker --reddis redis://x\n')).toEqual([['worker', '--reddis']]);
});

test.each([
  ['kubernetes.yaml', ['Deployment', 'ScaledObject']],
  ['kubernetes-hunt.yaml', ['Job']],
])('%s contains valid Kubernetes objects', (name, kinds) => {
  const documents = parseAllDocuments(textOf(name));
  expect(documents.flatMap(({ errors }) => errors)).toEqual([]);
  const objects = documents.map((each) => each.toJS());
  expect(objects.map(({ kind }) => kind)).toEqual(kinds);
  for (const object of objects) expect(object).toMatchObject({ apiVersion: expect.any(String), spec: {} });
  const [{ spec }] = objects;
  expect(spec.template.spec.containers[0]).toMatchObject({
    image: expect.any(String),
    command: expect.any(Array),
  });
});

test('slurm.sh is valid bash', () => {
  expect(spawnSync('bash', ['-n'], { input: textOf('slurm.sh') }).status).toBe(0);
});
