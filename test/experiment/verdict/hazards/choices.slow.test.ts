/** A connection that is placed by chance and then lasts decides a whole run, so that one seed proves nothing. */
import { expect, test } from 'vitest';
import { createExperiment } from '../../../../src/experiment/experiment.js';
import { seedsOf } from '../../../../src/experiment/run/simulate.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { decided } from '../../../support/decided.js';
import { evaluated } from '../../../support/evaluated.js';
import { models, type Settings } from '../../../support/small-scenario.js';

/** A server has room for 50 requests a second, and each caller sends 30. Both callers meet at one server in one run of six. */
const STICKY = `
duration: 8s
warmUp: 1s
nodes:
  front:
    model: service
    count: 2
    params: { operations: [ call back ] }
    calls: { back: { balance: sticky, connection: tls(streams=1000) } }
  back: { model: service, count: 6, params: { cores: 1, operations: [ compute 20ms ] } }
clients:
  users: { target: front, arrivals: constant(60/s), balance: round-robin }
expect: [ p90(users) < 300ms ]
`;

/** The connections of the first seed do not meet. */
function resultOf(settings: Settings, runs: number) {
  const { scenario } = evaluated(STICKY, settings);
  const seeds = seedsOf('2', runs);
  const experiment = createExperiment(scenario, models, { seeds, version: 'test', file: 'test.yaml' });
  do experiment.add(runOne(scenario, models, seeds[experiment.done]!));
  while (experiment.done < Math.min(runs, experiment.needed));
  const result = experiment.result();
  return { verdict: result.verdict, runs: experiment.done };
}

test('sticky connections get four runs for each server, which find the bad placement', () => {
  const { verdict, runs } = resultOf({}, 24);
  expect(runs).toBe(24);
  expect(verdict).not.toBe('pass');
});

const reasonsWith = (settings: Settings) =>
  decided({ ...evaluated(STICKY, settings).scenario, seed: '2' }, 1).reasons;

test('fewer runs cannot pass', () =>
  expect(reasonsWith({})).toEqual([{ kind: 'lucky placement', runs: 1, runsNeeded: 24 }]));

test('they pass if one server has room for all connections', () =>
  expect(reasonsWith({ 'nodes.back.params.operations': '[ compute 1ms ]' })).toEqual([]));

test('they pass if each request is balanced', () =>
  expect(reasonsWith({ 'nodes.front.calls.back.balance': 'round-robin' })).toEqual([]));
