/** One reference page for each family of models, and their index. */
import { builtinFamilies } from '../../dist/models/index.js';
import { modelsOf } from '../../dist/src/scenario/family.js';
import { acceptedNamesOf } from '../../dist/src/scenario/model-names.js';
import { productNamesOf } from '../../dist/src/scenario/products.js';
import { comparisonOf, evidenceOf } from './comparisons.mjs';
import { anchorOf, code, plain, sentence, table } from './markdown.mjs';
import { keysTable, schema } from './schema.mjs';

const COMMON = ['service', 'database', 'caching/cache', 'traffic/load-balancer', 'messaging/queue'];
const ENTRIES = builtinFamilies.flatMap(({ name, models }) =>
  models.map((model) => ({ model, page: `${name}.md` })),
);

export const modelPages = () => ({
  'models/README.md': index(),
  ...Object.fromEntries(builtinFamilies.map((family) => [`models/${family.name}.md`, familyPage(family)])),
});

const linkTo = (name, page = '') => `[${code(name)}](${page}#${anchorOf(name)})`;

const index = () => [
  '# Models',
  'The key `model` of a node group names one of these models, or a file with [your own model](../../tutorials/write-a-model.md). `npx foretell models NAME` prints the description of a model in the terminal.',
  'Each model was compared with a real program, with theory, or with nothing. The comparison covers only the behaviour that it names, and the page of the model names the test. Many presets were written from the same measurements; see [Accuracy](../../explanation/accuracy.md). A model that was compared with nothing is tested only against its own rules.',
  '## Models that most designs need',
  modelTable(COMMON.map((name) => ENTRIES.find(({ model }) => model.name === name))),
  '## Other models',
  modelTable(ENTRIES.filter(({ model }) => !COMMON.includes(model.name))),
];

const modelTable = (entries) =>
  table(
    ['Model', 'Description', 'Compared with', 'Short names'],
    entries.map(({ model, page }) => [
      linkTo(model.name, page),
      plain(model.about),
      comparisonOf(model.name),
      shortNamesOf(model),
    ]),
  );

const familyPage = ({ name, models }) => [
  `# Models: ${name}`,
  `This family contains ${models.map((model) => linkTo(model.name)).join(', ')}. See also [its guides](../../../models/${name}/README.md) and [the list of all models](README.md).`,
  ...models.flatMap(modelSection),
];

const titled = (title, body) => (body === '' ? [] : [`### ${title}`, body]);
const listed = (title, names) => (names.length === 0 ? '' : `**${title}:** ${names.map(code).join(', ')}.`);

function modelSection(model) {
  const { name, operations = {}, measures = {}, rules = [], selectors = {} } = model;
  const measureRows = Object.entries(measures).map(([key, { kind, doc }]) => [code(key), kind, plain(doc)]);
  const operationRows = Object.entries(operations).map(([key, about]) => [code(key), sentence(about)]);
  const changeable = Object.keys(model.params).filter((key) => model.params[key].changes?.length > 0);
  return [
    `## ${name}`,
    plain(model.about),
    `**Source:** ${plain(model.source)}`,
    `**Compared with:** ${evidenceOf(name)}`,
    `**Not modelled:** ${sentence(model.leavesOut)}`,
    listed('Invariants, for `invariant(GROUP.NAME)`', rules),
    listed('Node selectors, for faults', Object.keys(selectors)),
    listed('Parameters that the search for a remedy changes', changeable),
    ...titled('Operations', table(['Operation', 'Description'], operationRows)),
    ...titled('Parameters', keysTable(schema.$defs[`params.${name.replaceAll('/', '.')}`], '../')),
    ...titled('Measures', table(['Measure', 'Kind', 'Description'], measureRows)),
  ];
}

function shortNamesOf(model) {
  const [, ...short] = acceptedNamesOf(model, modelsOf(builtinFamilies));
  return [...short, ...productNamesOf(model, builtinFamilies)].map((name) => `\`${name}\``).join(', ');
}
