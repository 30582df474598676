/** `foretell new`: writes a new scenario file. Never overwrites a file. */

import { basename, extname } from 'node:path';
import type { AnyModel } from '../../../model/model.js';
import type { ParamSpec } from '../../../model/params.js';
import { pasteable } from '../../files/pasteable.js';
import { printText } from '../../files/terminal.js';
import { checkReplaceable, writeFile } from '../../files/write/file.js';
import { UsageError } from '../exit.js';
import { known } from '../option-values.js';
import { DEFAULT_TEMPLATE, templates } from '../templates.js';
import { builtinModel } from './models.js';

export function create(
  path: string,
  { model, template }: { readonly model?: string; readonly template?: string },
): void {
  const file = extname(path) === '' ? `${path}.yaml` : path;
  if (!/\.ya?ml$/.test(file)) throw new UsageError(`${file}: the name of a scenario file must end in .yaml`);
  checkReplaceable(file);
  if (model !== undefined && template !== undefined)
    throw new UsageError('--model and --template cannot be combined; use one of them');
  const name = basename(file).replace(/\.ya?ml$/, '');
  const all = templates();
  const text =
    model === undefined
      ? all.get(known('template', template ?? DEFAULT_TEMPLATE, [...all.keys()]))!.text(name, file)
      : starter(name, builtinModel(model));
  writeFile(file, text);
  printText(pasteable(`wrote ${file}; run it with: foretell run ${file}\n`));
}

/** A store that declares no operations cannot be checked for linearizability. */
const starter = (name: string, model: AnyModel): string =>
  model.monitor === undefined || (model.kind === 'store' && model.operations === undefined)
    ? serviceStarter(name, model)
    : protocolStarter(name, model);

const head = (name: string, model: AnyModel, prompt: string): string => `# ${model.about}
# Change any value. \`npx foretell models ${model.name}\` describes the parameters.
name: ${name}
question: ${prompt}
runs: 3
`;

const specsOf = (model: AnyModel) => Object.entries(model.params as Readonly<Record<string, ParamSpec>>);

/**
 * Lists the parameters with their defaults, one per line. Parameters that have an effect only with other settings are
 * omitted.
 */
const paramLines = (model: AnyModel): readonly string[] =>
  specsOf(model)
    .filter(([param, spec]) => spec.default !== '' && model.appliesWhen?.[param] === undefined)
    .map(([param, spec]) => `      ${param}: ${String(spec.default)}`);

/** Generates a scenario that measures the latency of a service or queue. Adds worker nodes if the model needs them. */
function serviceStarter(name: string, model: AnyModel): string {
  const others = specsOf(model).flatMap(([param, { kind }]) => (kind === 'nodes' ? [param] : []));
  const isSource = model.queue?.kind === 'source';
  const workers = `  worker:
    model: queueing/station
    count: 4
    params:
      service: exponential(5ms)
`;
  const lines = [...others.map((param) => `      ${param}: worker`), ...paramLines(model)];
  const clients = `
clients:
  users:
    target: app
    arrivals: poisson(100/s)
    operations: { request: 100% }
    timeout: 10s
`;
  const measured = isSource ? 'worker' : 'users';
  return `${head(name, model, 'How long do requests take?')}
nodes:
  app:
    model: ${model.name}
    params:
${lines.join('\n')}
${others.length === 0 ? '' : workers}
network:
  latency: lognormal(p50=1ms, p99=5ms)
${isSource ? '' : clients}
expect:
  - p99(${measured}) < 1s
`;
}

/** Generates a scenario that checks whether a protocol stays linearizable when a node crashes. */
function protocolStarter(name: string, model: AnyModel): string {
  const victim = model.selectors?.leader === undefined ? 'db/1' : 'leader(db)';
  return `${head(name, model, 'What happens when one node is lost?')}
nodes:
  db:
    model: ${model.name}
    count: ${model.selectors?.leader === undefined ? 1 : 5}
    params:
${paramLines(model).join('\n')}

network:
  latency: lognormal(p50=1ms, p99=5ms)

clients:
  app:
    count: 5
    target: db
    arrivals: poisson(100/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(10)
    timeout: 1s

faults:
  - { for: 3s, crash: ${victim} }

expect:
  - linearizable(app)
  - availability(app) > 80%
`;
}
