/** Loads the compiled modules of a checkout into this process, so that one campaign can measure several builds. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { Document, parse, stringify } from 'yaml';

export const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

const MODULES = `experiment/experiment experiment/local-runner experiment/run-one experiment/run-scenario
  experiment/run/constant-load experiment/run/load experiment/run/simulate host/cli/commands/limit
  host/cli/commands/compare host/cli/commands/report host/cli/commands/run host/cli/commands/sweep
  host/cli/commands/size host/files/scenario-file
  kernel/kernel scenario/edit scenario/expectations/bounded scenario/print`.split(/\s+/);

/** A design is the YAML of a scenario as plain data. */
export const yamlOf = (design) => stringify(design, { aliasDuplicateObjects: false, lineWidth: 0 });

export const settingsOf = (set) => Object.entries(set).map(([path, value]) => ({ path, value }));

/** `folder` receives temporary files. */
export async function openBuild(checkout, folder) {
  const api = {};
  for (const path of MODULES)
    Object.assign(api, await import(pathToFileURL(resolve(checkout, `dist/src/${path}.js`)).href));
  // Early builds have no compiled tier.
  const loop = resolve(checkout, 'dist/src/sim/compiled/loop.js');
  if (existsSync(loop)) api.Loop = (await import(pathToFileURL(loop).href)).Loop;
  const fileOf = (design) => {
    if (typeof design === 'string') return design;
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'design.yaml'), yamlOf(design));
    return join(folder, 'design.yaml');
  };
  const open = (design) => api.openScenario(fileOf(design));
  return {
    api,
    checkout,
    /** Parses a design or a file. Returns `undefined` if it is invalid. */
    load: (design) =>
      open(design)
        .load()
        .catch((error) => {
          if (!(error instanceof api.ScenarioError)) throw error;
        }),
    withSettings: (design, settings) => parse(api.rewritten(yamlOf(design), settings)),
    /** Removes the keys that a change has left without effect, such as a backoff for one attempt. A file must not have them. */
    async withoutUnused(design) {
      const { problems = [] } = await open(design)
        .load()
        .catch((error) => error);
      const document = new Document(design);
      for (const { path, expected } of problems)
        if (expected.includes('no effect')) document.deleteIn(path.split('.'));
      return document.toJS();
    },
    /** The result of `foretell run`. */
    async run(design, advice = false) {
      const source = open(design);
      const runner = api.createLocalRunner('campaign', { histories: 'needed' });
      return (await api.runScenario(source, await source.load(), { advice, report: false }, runner)).result;
    },
    /** The result of a command, such as `size`. */
    async command(name, design, options) {
      const file = fileOf(design);
      const files = { run: [[file]], report: [[file]], compare: [file, undefined] }[name] ?? [file];
      const common = { json: true, report: false, advice: false, jobs: 1, out: folder };
      return JSON.parse(await stdoutOf(() => api[name](...files, { ...common, ...options })));
    },
    /** Counts in the event loops of both engines, which includes pilot runs, baselines and replays whatever the result reports. */
    async countEvents(work) {
      let events = 0;
      const restores = [api.Kernel, api.Loop ?? []].flat().map(({ prototype }) => {
        const { run } = prototype;
        prototype.run = function (until, maxEvents) {
          const before = this.events;
          const reason = run.call(this, until, maxEvents);
          events += this.events - before;
          return reason;
        };
        return () => Object.assign(prototype, { run });
      });
      try {
        return { value: await work(), events };
      } finally {
        for (const restore of restores) restore();
      }
    },
  };
}

async function stdoutOf(work) {
  const { write } = process.stdout;
  let text = '';
  process.stdout.write = (chunk) => {
    text += chunk;
    return true;
  };
  try {
    await work();
  } finally {
    process.stdout.write = write;
  }
  return text;
}
