/** The experiments of recorded.yaml give the orders that the real brokers gave. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { type Experiment, experiment } from './rig.js';

type Recorded = Experiment & { readonly name: string; readonly got: Record<string, Record<string, string>> };

const all: Recorded[] = parse(readFileSync(new URL('recorded.yaml', import.meta.url), 'utf8'));

/** The one experiment in which the model differs from the real broker. The guide documents it. */
const DIFFERS = 'exhausted messages stay in a full stream';

for (const { name, got, ...given } of all)
  test.each(Object.keys(got))(`%s: ${name}`, (like) => {
    const { order } = experiment({ like, ...given });
    const orders = [...Object.keys(given.consumers!), 'dead', 'unconfirmed'].map((of) => [of, order(of)]);
    const ours = expect(Object.fromEntries(orders.filter(([, text]) => text !== '')));
    (name === DIFFERS ? ours.not : ours).toEqual(got[like]);
  });
