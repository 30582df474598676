/** A new key is not silently ignored by the estimate, by the test for a certain overload or by the compiled tier. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { estimate } from '../../../src/experiment/predict/estimate/estimate.js';
import { theoryOf } from '../../../src/experiment/predict/theory.js';
import { refusalsOf } from '../../../src/experiment/run/simulate/engine.js';
import { estimable, type Setting, type Settings } from '../../../src/language/setting.js';
import { CLIENT } from '../../../src/scenario/keys/client.js';
import { NETWORK } from '../../../src/scenario/keys/network.js';
import { NODE } from '../../../src/scenario/keys/node.js';
import { DISK } from '../../../src/sim/world/hardware.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';

const NEW: Setting = { kind: 'count', default: 1, doc: 'A new key.' };

/** Both have a load of 200 %. Closed forms give that of the station, and the estimate that of the service. */
const SERVICE = '{ model: service, params: { cores: 1, operations: [ compute 10ms ] } }';
const STATION = '{ model: queueing/station, params: { servers: 1, service: exponential(10ms) } }';

/** Declares the key `novel` in a table, and reads a file with these settings. */
function findings(table: Settings, setting: Setting, settings: Record<string, string>) {
  Reflect.set(table, 'novel', setting);
  onTestFinished(() => void Reflect.deleteProperty(table, 'novel'));
  const [service, station] = [SERVICE, STATION].map((group) => {
    const text = `nodes: { api: ${group} }\nclients: { users: { target: api, arrivals: poisson(200/s) } }`;
    const read = parsed(text, settings);
    if (!read.ok) throw new Error(JSON.stringify(read.problems));
    return read.scenario;
  });
  const { omitted } = estimate(service!, models, { utilisation: 0.7, nodeAvailability: 0.999 });
  const stated = theoryOf(service!, models, []).loads.get('api');
  return {
    ignored: omitted.find(({ group, name }) => group === 'api' && name === null)?.reason,
    overloads: [
      stated?.saturation?.('cores') !== undefined,
      stated?.seemsOverloaded?.() === true,
      theoryOf(station!, models, []).loads.get('api')?.load !== undefined,
    ],
    refused: refusalsOf(service!, models),
  };
}

const SUPPORTED = { ignored: undefined, overloads: [true, true, true], refused: [] };

describe.each([
  ['nodes.api.disk.novel', DISK],
  ['clients.users.novel', CLIENT],
  ['network.novel', NETWORK],
])('the new key %s', (path, table) => {
  test('is named by the estimate, makes no overload certain and does not compile', () => {
    expect(findings(table, NEW, { [path]: '2' })).toEqual({
      ignored: path,
      overloads: [false, false, false],
      refused: [path],
    });
  });

  test('control: changes nothing with its default', () => {
    expect(findings(table, NEW, { [path]: '1' })).toEqual(SUPPORTED);
  });

  test('control: is left to the estimate if it is estimable, but still does not compile', () => {
    expect(findings(table, estimable(NEW), { [path]: '2' })).toEqual({ ...SUPPORTED, refused: [path] });
  });
});

test('a new mapping counts only if one of its keys differs from its default', () => {
  const mapping: Setting = { kind: 'mapping', keys: { size: NEW } };
  expect(findings(NODE, mapping, { 'nodes.api.novel.size': '2' }).ignored).toBe('nodes.api.novel.size');
  expect(findings(NODE, mapping, {})).toEqual(SUPPORTED);
});

test.each([
  ['network.duplicate', '50%'],
  ['network.corrupt', '60%'],
  ['clients.users.maxInFlight', '1'],
])('%s changes the load, so the estimate names it, and no overload is certain', (path, value) => {
  expect(findings(NODE, NEW, { [path]: value })).toMatchObject({
    ignored: path,
    overloads: [false, false, false],
  });
});
