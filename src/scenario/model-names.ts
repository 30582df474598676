/** The names by which a scenario can refer to a model: `caching/cache`, `cache` without the family, or an alias. */
import type { AnyModel } from '../model/model.js';

type Models = ReadonlyMap<string, AnyModel>;

/** The full names of the models that a name can mean. A full name always means only its own model. */
export function modelsNamed(name: string, models: Models): readonly string[] {
  if (models.has(name)) return [name];
  return [...models].flatMap(([full, model]) => (shortNamesOf(full, model).includes(name) ? full : []));
}

/** Returns an unknown or ambiguous name unchanged. */
export function fullModelName(name: string, models: Models): string {
  const found = modelsNamed(name, models);
  return found.length === 1 ? found[0]! : name;
}

/** All names that mean only this model, beginning with its full name. */
export const acceptedNamesOf = (model: AnyModel, models: Models): readonly string[] =>
  [...new Set([model.name, ...shortNamesOf(model.name, model)])].filter(
    (name) => fullModelName(name, models) === model.name,
  );

/** A model in a file is known only by its path. */
const shortNamesOf = (full: string, model: AnyModel): readonly string[] =>
  full.startsWith('.') ? [] : [full.slice(full.indexOf('/') + 1), ...(model.aliases ?? [])];
