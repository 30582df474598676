/** Finds the models for a product such as Redis, for `foretell models`. The families provide the data. */
import { builtinFamilies } from '../../../models/index.js';
import { type Block, paragraph } from '../../../reports/pages/page.js';
import { writeTerminal } from '../../../reports/pages/terminal.js';
import { wrap } from '../../../reports/pages/terminal-text.js';
import type { ProductUse } from '../../analysis/results/command-results.js';
import { withVersion } from '../../language/read-value.js';
import { didYouMean } from '../../language/suggest.js';
import { modelsOf } from '../../scenario/family.js';
import { productNamed, productsOf } from '../../scenario/products.js';
import { UsageError } from './exit.js';

const PRODUCTS = productsOf(builtinFamilies);
export const PRODUCT_NAMES = [...new Set(PRODUCTS.flatMap(({ names }) => names))].toSorted();

/** The ways to model a product; empty if no family lists it. */
export const usesOf = (name: string): ProductUse[] =>
  PRODUCTS.filter(({ names }) => names.includes(name.toLowerCase())).map(
    ({ model, about, approximation = null, snippet }) => ({ model, about, approximation, snippet }),
  );

export function productText(name: string, uses: readonly ProductUse[]): string {
  const sections = uses.map(({ model, about, approximation, snippet }, i) => {
    const paragraphs = [
      about,
      ...(approximation === null ? [] : [`This is an approximation. ${approximation}`]),
      ...(i === 0 ? shortForm(name.toLowerCase()) : []),
      `Run "foretell models ${model}" for all parameters and limitations.`,
      'Paste this under nodes: and replace the example values with your own.',
    ];
    const text = writeTerminal({
      title: `${name}: use the model ${model}`,
      blocks: paragraphs.map(paragraph),
    });
    return `${text}\n${snippet.replace(/^/gm, '  ')}\n`;
  });
  return sections.join('\n');
}

/** Says what the product means as the name of a model, with its defaults. */
function shortForm(name: string): readonly string[] {
  const models = modelsOf(builtinFamilies);
  const product = productNamed(name, builtinFamilies, models);
  if (product === undefined) return [];
  const presets = models.get(product.model)!.like ?? {};
  const like = withVersion(product.like, Object.keys(presets));
  const defaults = Object.entries(presets[like] ?? {}).map((entry) => entry.join(': '));
  const sets = defaults.length === 0 ? '' : ` Its defaults are ${defaults.join(', ')}.`;
  return [`"model: ${name}" means this model with "like: ${like}".${sets}`];
}

export const productList = (): Block =>
  paragraph(
    `To find the model for a product, run "foretell models PRODUCT" with one of: ${PRODUCT_NAMES.join(', ')}.`,
  );

export function unknownName(name: string, models: readonly string[]): UsageError {
  const hint =
    didYouMean(name, [...models, ...PRODUCT_NAMES]) ??
    [
      'choose a similar product, or write your own model.',
      ...wrap(`Known products: ${PRODUCT_NAMES.join(', ')}.`, 80),
      'Run "foretell models" to list all models.',
    ].join('\n');
  return new UsageError(`there is no model or product "${name}"; ${hint}`);
}
