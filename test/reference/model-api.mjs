/** The reference page of `foretell/model`, from its compiled declarations and their documentation comments. */

import { createRequire } from 'node:module';
import { relative } from 'node:path';
import { code, codeBlock, firstSentence, plain, table } from './markdown.mjs';

const ts = createRequire(new URL('../packages/', import.meta.url))('typescript');

const SOURCES = new URL('../../dist/src/', import.meta.url).pathname;
const INDEX = `${SOURCES}model/index.d.ts`;

/** The heading for each source file or folder, in the order of the page. The first matching prefix applies. */
const SECTIONS = [
  ['model/model.', 'Defining a model'],
  ['model/context.', 'The context'],
  ['model/params', 'Parameters and measures'],
  ['model/message.', 'Messages'],
  ['model/process.', 'Processes'],
  ['model/job.', 'Jobs'],
  ['model/meter.', 'Meters'],
  ['model/monitor.', 'Monitors'],
  ['model/policy.', 'Call policies'],
  ['model/transaction.', 'Transactions'],
  ['model/extensions.', 'Extension points for families'],
  ['model/balancing/', 'Load balancing'],
  ['', 'Time, collections and other utilities'],
];

/** The declarations that nearly every model needs. The page prints them whole, and only names the other exports. */
const PRINTED = [
  'defineModel',
  'Model',
  'Assumptions',
  'Context',
  'Disk',
  'Request',
  'Reply',
  'CallResult',
  'Process',
  'Monitor',
  'MonitoredGroup',
];

export function modelApiPage() {
  const options = { module: ts.ModuleKind.NodeNext, noLib: true, types: [] };
  const program = ts.createProgram([INDEX], options);
  const checker = program.getTypeChecker();
  const exported = checker
    .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(INDEX)))
    .map((symbol) => (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol));
  const bySection = Map.groupBy(exported, (symbol) =>
    SECTIONS.find(([prefix]) => fileOf(symbol).startsWith(prefix)),
  );
  return [
    '# Model API',
    'A model is an object of type [`Model`](#model), and its handlers act on the simulated world through a [`Context`](#context). For an introduction, see [Write a model](../tutorials/write-a-model.md).',
    'This page prints the main declarations of `foretell/model`, and names its other exports. The type declarations of the package have the signatures and comments of all of them. Your editor shows these, and they begin at `node_modules/foretell/dist/src/model/index.d.ts`.',
    ...SECTIONS.flatMap((section) => [`## ${section[1]}`, ...blocksOf(checker, bySection.get(section))]),
  ];
}

const fileOf = (symbol) => relative(SOURCES, symbol.declarations[0].getSourceFile().fileName);

const commentOf = (checker, symbol) =>
  plain(
    ts.displayPartsToString(symbol.getDocumentationComment(checker)).replace(/\{@link (\S+?) ?\}/g, '`$1`'),
  );

/** The blocks of one section: a table of its values, the names of its types, and its printed declarations. */
function blocksOf(checker, symbols) {
  const named = symbols.filter(({ name }) => !PRINTED.includes(name));
  const { true: values = [], false: types = [] } = Object.groupBy(
    named,
    ({ flags }) => (flags & ts.SymbolFlags.Value) !== 0,
  );
  const rowOf = (symbol) => [code(symbol.name), firstSentence(commentOf(checker, symbol))];
  const printed = PRINTED.flatMap((name) => symbols.filter((symbol) => symbol.name === name));
  return [
    table(['Export', 'Description'], values.map(rowOf)),
    types.length === 0 ? '' : `Types: ${types.map(({ name }) => code(name)).join(', ')}.`,
    ...printed.flatMap((symbol) => declarationOf(checker, symbol)),
  ];
}

function declarationOf(checker, symbol) {
  const statements = symbol.declarations.map((node) => (ts.isVariableDeclaration(node) ? node.parent : node));
  const text = statements.map((node) => node.getText().replace(/^(export )?(declare )?/, '')).join('\n');
  return [
    `### ${code(symbol.name)}`,
    commentOf(checker, symbol),
    codeBlock(
      'ts',
      text.replace(/^(?: {4})+/gm, (indent) => indent.slice(indent.length / 2)),
    ),
  ];
}
