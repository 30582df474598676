/** Defines the MCP tools that run the command of the same name, and converts their inputs into arguments. */
import * as z from 'zod';
import { fileOf, scenarioInput } from './scenario-input.js';

export interface CommandTool {
  readonly description: string;
  /** Each input is passed as the option of the same name, except `seconds`, `advice` and the scenarios. */
  readonly inputs: z.ZodRawShape;
  /** The defaults that depend on other inputs. */
  readonly defaults?: (inputs: Inputs) => Inputs;
  /** The options that enforce the time budget. Absent if the command does not simulate. */
  readonly budget?: (ms: number) => readonly string[];
}

export type Inputs = Readonly<Record<string, unknown>>;

/** This budget plus the time for the report stays within 60 seconds, which is the timeout of most clients. */
export const SECONDS_DEFAULT = 30;
const SECONDS_MAX = 3600;
const HUNT_RUNS = 1000;

const texts = (description: string) => z.array(z.string()).optional().describe(description);
const count = z.number().int().min(1);
const set = texts('Overrides as path=value, such as "nodes.db.count=5".');
const advice = z.boolean().optional().describe('False skips the search for remedies after a failure.');
const simulating = {
  ...scenarioInput,
  set,
  seed: z.string().optional().describe('The first seed. Default: the seed in the scenario.'),
  runs: count
    .optional()
    .describe('The number of runs. By default, run adds runs until the bounds are decided.'),
  seconds: z
    .number()
    .min(0.1)
    .max(SECONDS_MAX)
    .default(SECONDS_DEFAULT)
    .describe('The time budget. When it ends, the best answer so far is returned.'),
};
const searching = {
  ...simulating,
  slo: texts('Bounds to meet, such as "p99(users) < 200ms". Default: the bounds under expect.'),
  surviving: texts('Faults that are active throughout, such as "crash(api/1)" or "zone".'),
};
const budget = (ms: number) => [`--for=${Math.ceil(ms)}ms`];

export const COMMANDS: Readonly<Record<string, CommandTool>> = {
  estimate: {
    description: 'Estimate load, bottleneck, size and cost from mean values, at once and without simulating.',
    inputs: { ...scenarioInput, set },
  },
  run: {
    description:
      'Simulate a scenario and check its expectations. After a failure, returns its cause and simulated remedies, best first.',
    inputs: { ...simulating, advice },
    budget,
  },
  sweep: {
    description: 'Simulate a scenario at each of several values.',
    inputs: {
      ...simulating,
      set: texts('Values to try, such as "nodes.db.count=3,5,7". Default: the sweep in the scenario.'),
    },
    budget,
  },
  compare: {
    description:
      'Simulate two designs with the same seeds, and report the differences. The second design is the first one changed by set, or another scenario.',
    inputs: {
      ...simulating,
      set: texts('Overrides for the second design as path=value, such as "nodes.db.count=5".'),
      secondFile: scenarioInput.file.describe('Path or example id of the second design.'),
      secondScenario: scenarioInput.scenario.describe('The YAML text of the second design.'),
    },
    budget,
  },
  size: {
    description: 'Find the smallest or largest value that meets an SLO, such as the number of nodes.',
    inputs: {
      ...searching,
      vary: z
        .array(z.string())
        .min(1)
        .optional()
        .describe(
          'Ranges, such as "nodes.db.count=1..9". With several, size finds the cheapest combination.',
        ),
      pods: z
        .string()
        .optional()
        .describe('In place of vary: a node group whose count, CPU and memory to size.'),
    },
    budget,
  },
  limit: {
    description: 'Find the maximum sustainable load, the bottleneck, and the behaviour under overload.',
    inputs: searching,
    budget,
  },
  hunt: {
    description:
      'Search for a violation of a correctness expectation, such as linearizable(app), in many runs with random faults. Shrinks a failure to a minimal scenario.',
    inputs: {
      ...simulating,
      advice,
      runs: count.optional().describe(`The number of runs. Default: ${HUNT_RUNS}.`),
      exhaustive: z
        .boolean()
        .optional()
        .describe('True tries every order of events in small cases, in place of random runs.'),
    },
    defaults: ({ exhaustive }) => (exhaustive ? {} : { runs: HUNT_RUNS }),
    budget: (ms) => [...budget(ms * 0.7), `--shrink-for=${Math.ceil(ms * 0.3)}ms`],
  },
};

/**
 * Returns the scenario files and the options. Options are written as `--name=value`, so that a value is never parsed as
 * an option. A boolean is an option without a value.
 */
export function argumentsOf(inputs: Inputs): { readonly files: string[]; readonly options: string[] } {
  const { file, scenario, secondFile, secondScenario, seconds: _, advice: searches, ...others } = inputs;
  const pairs = [[file, scenario], ...((secondFile ?? secondScenario) ? [[secondFile, secondScenario]] : [])];
  const options = Object.entries(others).flatMap(([name, values]) =>
    typeof values === 'boolean'
      ? values
        ? `--${name}`
        : []
      : [values ?? []].flat().map((value) => `--${name}=${value}`),
  );
  return {
    files: pairs.map((pair) => fileOf(...(pair as [string | undefined, string | undefined]))),
    options: searches === false ? [...options, '--no-advice'] : options,
  };
}
