/** The reference page of the JSON that commands print, from the result definitions in the schema. */
import { anchorOf, code, plain, table } from './markdown.mjs';
import { PARTS, schema } from './schema.mjs';

const RESULTS = Object.entries(schema.$defs).filter(
  ([name]) => !(name in PARTS || name.startsWith('params.')),
);

export function resultsPage() {
  /** Maps the fields of each object type, as JSON, to the place where that type was first described. */
  const described = new Map();
  return [
    '# JSON results',
    'With `--json`, a command prints its result as JSON. Each heading below names a definition under `$defs` in [foretell.schema.json](../../scenarios/foretell.schema.json). In a field name, `[]` stands for each element of an array, and `*` for each key of a map.',
    ...RESULTS.flatMap(([name, definition]) => [
      `## ${name}`,
      plain(definition.description),
      ...alternativesOf(definition).flatMap((form, index, forms) => [
        forms.length > 1 ? `### ${name}, form ${index + 1}` : '',
        forms.length > 1 ? plain(form.description) : '',
        table(['Field', 'Type', 'Description'], rowsOf(form, '', { name, described })),
      ]),
    ]),
  ];
}

const alternativesOf = (type) => (type.anyOf ?? type.oneOf)?.flatMap(alternativesOf) ?? [type];

function typeText(type) {
  const texts = alternativesOf(type).map((each) => {
    const name = each.$ref?.replace('#/$defs/', '');
    if (name !== undefined) return name in schema.$defs ? `[${name}](#${anchorOf(name)})` : 'any';
    if (each.const !== undefined) return code(each.const);
    if (each.enum !== undefined) return each.enum.map(code).join(', ');
    if (each.items) return `array of ${typeText(each.items)}`;
    return [each.type ?? 'any'].flat().join(' or ');
  });
  return [...new Set(texts)].join(' or ');
}

/** One row for each field at any depth. An object type that occurs again refers to its first description. */
function rowsOf(type, path, context) {
  return alternativesOf(type).flatMap(({ items, additionalProperties, properties, required = [] }) => {
    const prefix = path === '' ? '' : `${path}.`;
    if (items) return rowsOf(items, `${path}[]`, context);
    if (properties === undefined)
      return additionalProperties ? rowsOf(additionalProperties, `${prefix}*`, context) : [];
    const fields = JSON.stringify(properties);
    const first = context.described.get(fields);
    if (first !== undefined) return [[code(path || '.'), 'object', `Has the same fields as ${first}.`]];
    const link = `[${context.name}](#${anchorOf(context.name)})`;
    context.described.set(fields, path === '' ? link : `${code(path)} in ${link}`);
    return Object.entries(properties).flatMap(([key, field]) => [
      [
        code(prefix + key),
        typeText(field) + (required.includes(key) ? '' : ', optional'),
        plain(field.description),
      ],
      ...rowsOf(field, prefix + key, context),
    ]);
  });
}
