/** Runs a script with several connections against a real server, and collects what it prints. */
import { logged, programFolder } from '../../support/programs.js';

const SCHEMA = `CREATE EXTENSION "uuid-ossp";
CREATE EXTENSION moddatetime;
CREATE TABLE counters (id integer PRIMARY KEY, value integer NOT NULL DEFAULT 0);
INSERT INTO counters (id) VALUES (1), (2);
CREATE TABLE notes (
  id serial, text text, created timestamptz DEFAULT CURRENT_TIMESTAMP, key uuid DEFAULT uuid_generate_v4()
);
CREATE TRIGGER touch BEFORE UPDATE ON notes FOR EACH ROW EXECUTE FUNCTION moddatetime(created);
CREATE VIEW old_notes AS SELECT id FROM notes WHERE created < now() - interval '0.5 s';`;

/** `say` prints the first row or the error code of a query, and the simulated time in tenths of a second. */
const PRELUDE = `import pg from 'pg';
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const began = Date.now();
const print = (...words) => console.log(...words, 'at', ((Date.now() - began) / 1000).toFixed(1));
async function open(options) {
  const client = new pg.Client({ host: 'db', user: 'anyone', database: 'any', ...options });
  client.on('error', (error) => error.code && print('closed', error.code));
  await client.connect();
  return client;
}
const say = (name, query) => query.then(
  (result) => print(name, [result].flat().at(-1).rows.map((row) => Object.values(row).join()).join(' ') || 'ok'),
  (error) => print(name, error.code ?? error.message),
);
const bump = (client, id = 1) => client.query('UPDATE counters SET value = value + 1 WHERE id = $1', [id]);
const [a, b] = [await open(), await open()];`;

export function scripts() {
  const project = programFolder({ 'schema.sql': SCHEMA });
  let count = 0;
  const scenarioOf = (script: string, rest = '', schema = './schema.sql') => {
    const file = `script-${++count}.ts`;
    project.write({ [file]: `${PRELUDE}\n${script}` });
    return `duration: 6s
nodes:
  web: { code: ./${file} }
  db: { model: databases/postgres-server, params: { schema: ${JSON.stringify(schema)} } }
${rest}`;
  };
  const load = (...args: Parameters<typeof scenarioOf>) => project.load(scenarioOf(...args));
  return {
    ...project,
    scenarioOf,
    load,
    run: (...args: Parameters<typeof scenarioOf>) => logged(load(...args)),
  };
}
