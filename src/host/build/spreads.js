/**
 * Rewrites `{ ...a, b }` as `{ ...null, ...a, b }`, which has the same value.
 *
 * With a leading spread, the V8 of Node 20 gives each object that gains a property a hidden class of its own. Creating it is slow,
 * and the code that reads such objects is compiled again for each run, until it stays generic.
 */
import { parseAst } from 'rolldown/parseAst';

/** Apply it after the bundler has removed dead code, which would undo it. */
export function withSharedShapes(code) {
  if (!/\{\s*\.\.\./.test(code)) return code;
  const starts = [];
  const visit = (node) => {
    if (typeof node !== 'object' || node === null) return;
    const { type, properties, start } = node;
    if (type === 'ObjectExpression' && properties.length > 1 && properties[0].type === 'SpreadElement')
      starts.push(start + 1);
    for (const key in node) visit(node[key]);
  };
  visit(parseAst(code));
  return [0, ...starts.sort((a, b) => a - b)].map((at, i) => code.slice(at, starts[i])).join(' ...null,');
}
