/** The reference page of `foretell/model`, from its compiled declarations and their documentation comments. */

import { createRequire } from 'node:module';
import { relative } from 'node:path';
import { code, codeBlock, plain } from './markdown.mjs';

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

export function modelApiPage() {
  const options = { module: ts.ModuleKind.NodeNext, noLib: true, types: [] };
  const program = ts.createProgram([INDEX], options);
  const checker = program.getTypeChecker();
  const symbols = documentedSymbols(checker, checker.getSymbolAtLocation(program.getSourceFile(INDEX)));
  return [
    '# Model API',
    'This page lists the exports of `foretell/model`, and the types that they refer to. A model is an object of type [`Model`](#model), and its handlers act on the simulated world through a [`Context`](#context). For an introduction, see [Write a model](../tutorials/write-a-model.md).',
    ...SECTIONS.flatMap((section) => [
      `## ${section[1]}`,
      ...[...symbols]
        .filter(([symbol]) => SECTIONS.find(([prefix]) => fileOf(symbol).startsWith(prefix)) === section)
        .flatMap(([symbol, isExported]) => entry(checker, symbol, isExported)),
    ]),
  ];
}

const fileOf = (symbol) => relative(SOURCES, symbol.declarations[0].getSourceFile().fileName);

/** Collects the exports and the types in src/model that they refer to. The map says whether each symbol is exported. */
function documentedSymbols(checker, index) {
  const resolved = (symbol) =>
    symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
  const symbols = new Map(checker.getExportsOfModule(index).map((symbol) => [resolved(symbol), true]));
  const visit = (node) => {
    const named = ts.isIdentifier(node) ? checker.getSymbolAtLocation(node) : undefined;
    const symbol = named && resolved(named);
    const isType =
      symbol?.declarations && symbol.flags & (ts.SymbolFlags.Interface | ts.SymbolFlags.TypeAlias);
    if (isType && !symbols.has(symbol) && fileOf(symbol).startsWith('model/')) symbols.set(symbol, false);
    ts.forEachChild(node, visit);
  };
  // The iterator of a Map also yields the entries that are added during the loop.
  for (const [symbol] of symbols) symbol.declarations.forEach(visit);
  return symbols;
}

function entry(checker, symbol, isExported) {
  const comment = ts.displayPartsToString(symbol.getDocumentationComment(checker));
  const statements = symbol.declarations.map((node) => (ts.isVariableDeclaration(node) ? node.parent : node));
  const text = statements.map((node) => node.getText().replace(/^(export )?(declare )?/, '')).join('\n');
  return [
    `### ${code(symbol.name)}`,
    plain(comment.replace(/\{@link (\S+?) ?\}/g, '`$1`')),
    isExported ? '' : 'This type is not exported.',
    codeBlock(
      'ts',
      text.replace(/^(?: {4})+/gm, (indent) => indent.slice(indent.length / 2)),
    ),
  ];
}
