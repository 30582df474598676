/** The real products that the families can model, and their use as the name of a model. */
import { cached } from '../kernel/cached.js';
import { withVersion } from '../language/read-value.js';
import type { AnyModel } from '../model/model.js';
import { modelsNamed } from './model-names.js';
import type { Family, Product } from './scenario.js';

/** All uses of all products, with versions in their snippets. The main uses come first, and then the measured ones. */
export const productsOf = cached((families: readonly Family[]): readonly Product[] => {
  const models = families.flatMap((family) => family.models);
  const rankOf = ({ like, approximation }: Product): number =>
    like !== undefined ? 0 : approximation === undefined ? 1 : 2;
  return families
    .flatMap(({ products }) => products)
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((product) => {
      const presets = models.find(({ name }) => name === product.model)?.params.like?.options ?? [];
      const snippet = product.snippet.replace(/(?<=\blike: )[\w@.-]+/g, (like) => withVersion(like, presets));
      return { ...product, snippet };
    });
});

/**
 * The model and the `like` that a product means, as in `model: rabbitmq` or `model: rabbitmq@3.10`. A model of the same
 * name wins over a product.
 */
export function productNamed(
  written: string,
  families: readonly Family[],
  models: ReadonlyMap<string, AnyModel>,
): { readonly model: string; readonly like: string } | undefined {
  const name = written.replace(/@.*/, '');
  const product = productsOf(families).find(({ names, like }) => like !== undefined && names.includes(name));
  if (product === undefined || modelsNamed(written, models).length > 0) return undefined;
  return { model: product.model, like: product.like + written.slice(name.length) };
}

/** The products that a scenario can write in place of this model. */
export const productNamesOf = (model: AnyModel, families: readonly Family[]): readonly string[] =>
  productsOf(families).flatMap((each) => (each.model === model.name && each.like ? each.names : []));
