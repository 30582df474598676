/** The sources of cases that the conformance campaign knows. The file `NAME.cases.ts` checks the source `NAME`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** Git checkouts, each with a path by which it is recognised. */
export const CHECKOUTS = {
  porcupine: 'porcupine_test.go',
  knossos: 'data/cas-register/',
  'elle-cli': 'histories/elle/',
};

export const SOURCES = {
  ...CHECKOUTS,
  elle: 'elle/elle-cases.json',
  jepsen: 'jepsen-checkers/cases.json',
  stateright: 'stateright/cases.json',
  'etcd-quorum': 'etcd-raft/quorum/',
  'etcd-confchange': 'etcd-raft/confchange/',
  'aws-regions': 'aws-inter-region-rtt-ms.csv',
};

/** The names of the sources in a folder. */
export const sourcesIn = (folder) =>
  Object.keys(SOURCES).filter((name) => existsSync(join(folder, SOURCES[name])));

/** The folder in which `run.mjs` found a source. */
export const folderOf = (name) => JSON.parse(process.env.CONFORMANCE_FOLDERS)[name];

/** The URL of the path by which a source was recognised. */
export const locationOf = (name) => pathToFileURL(join(folderOf(name), SOURCES[name]));
