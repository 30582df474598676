import { assertHolds, loadScenario, testScenario } from 'foretell/testing';
import { test } from 'vitest';
import { quorumRegister } from '../models/quorum-register.js';

const FILE = 'scenarios/quorum-register.yaml';
const models = { '../models/quorum-register.js': quorumRegister };

// Runs the scenario file; each of its expectations is a test.
testScenario(FILE, { models, runs: 3 });

// Generates random faults, networks and workloads; a failure is shrunk to a minimal scenario.
test('a register on a majority is one register', { timeout: 600_000 }, () => {
  assertHolds(loadScenario(FILE, { models }), { runs: 100 });
});
