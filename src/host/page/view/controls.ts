/** The controls for parameters. Each value can be typed or chosen, and each number in it has a slider. */
import type { Override } from '../../../scenario/settings.js';
import { type NumberIn, numbersIn, textOf } from '../../../scenario/vary.js';
import { html, refill } from '../dom.js';
import type { Parameter, ParameterGroup } from '../messages.js';
import { slider } from './slider.js';

/** Writes values into the scenario. */
export type Change = (settings: readonly Override[]) => void;

/** A value of up to this many characters fits next to its slider. */
const SHORT_MAX = 14;
/** A value with more numbers, such as a load profile, has no sliders. */
const NUMBERS_MAX = 5;

/**
 * Returns a function that shows groups of parameters in `parent`.
 *
 * @param actionOf returns a button for the title of a group
 */
export function createControls<Group extends ParameterGroup>(
  parent: HTMLElement,
  change: Change,
  actionOf?: (group: Group) => HTMLElement,
): (groups: readonly Group[]) => void {
  /** The values on display by path, including the user's edits. */
  let shown = new Map<string, string>();
  let offers = new Map<string, string>();
  let rows = new Map<string, HTMLElement>();
  const edit = (path: string, value: string) => {
    shown.set(path, value);
    change([{ path, value }]);
  };
  const rowOf = (parameter: Parameter) => row(parameter, (value) => edit(parameter.path, value));

  return (groups) => {
    const all = groups.flatMap(({ parameters }) => parameters);
    const before = shown;
    const offered = offers;
    offers = new Map(all.map((each) => [each.path, offerOf(each)]));
    const isSamePart = all.length === rows.size && all.every(({ path }) => rows.has(path));
    shown = new Map(all.map(({ path, value }) => [path, value]));
    // Keep the rows whose values are current, because replacing a row would end a drag or move it to another group.
    if (isSamePart) {
      for (const each of all) {
        const element = rows.get(each.path)!;
        element.classList.toggle('default', each.isDefault);
        if (each.value !== before.get(each.path) || offerOf(each) !== offered.get(each.path))
          refill(element, [...rowOf(each).children]);
      }
      return;
    }
    rows = new Map(all.map((each) => [each.path, rowOf(each)]));
    const focused = parent.querySelector(':focus');
    const sections = groups
      .filter(({ parameters }) => parameters.length > 0)
      .map((group) =>
        html(
          group.isFolded ? 'details' : 'fieldset',
          {},
          html(group.isFolded ? 'summary' : 'legend', {}, group.title, actionOf?.(group) ?? ''),
          ...group.parameters.map(({ path }) => rows.get(path)!),
        ),
      );
    parent.replaceChildren(...sections);
    const same = [...parent.querySelectorAll<HTMLElement>('[name]')].find(
      (each) => each.getAttribute('name') === focused?.getAttribute('name'),
    );
    same?.closest('details')?.setAttribute('open', '');
    same?.focus();
  };
}

/** What a row offers besides its value. It depends on other values, and on the model. */
const offerOf = ({ options, examples, min, max }: Parameter): string =>
  JSON.stringify([options, examples, min, max]);

function row(parameter: Parameter, edit: (value: string) => void): HTMLElement {
  const { path, label, about, value, isDefault, options, examples = [] } = parameter;
  const attributes = { name: path, id: `value-${path}`, 'aria-description': about };
  const field = options
    ? html('select', attributes, ...options.map((option) => html('option', {}, option)))
    : html('input', {
        ...attributes,
        list: `examples-${path}`,
        placeholder: 'set by the model',
        spellcheck: 'false',
      });
  const element = html('div', { class: `parameter${isDefault ? ' default' : ''}`, title: about });
  const sliders = html('div', { class: 'sliders' });
  let current = value;
  field.value = value;
  field.onchange = () => {
    if (field.value.trim() === '') field.value = current;
    if (field.value.trim() === current) return;
    current = field.value.trim();
    showSliders();
    edit(current);
  };

  function showSliders(): void {
    const numbers = options ? [] : numbersIn(current);
    const isShort = numbers.length === 1 && current.length <= SHORT_MAX;
    const sliderOf = (one: NumberIn, i: number) => {
      const name = numbers.length === 1 ? '' : (/(\w+)=$/.exec(one.before)?.[1] ?? `value ${i + 1}`);
      const output = html('output', { 'aria-hidden': 'true' }, `${one.number}${one.unit}`);
      const input = slider(
        `${label} ${name}`.trim(),
        one.number,
        one.unit,
        (to) => {
          output.value = `${to}${one.unit}`;
          field.value = current = textOf(numbersIn(current)[i]!, to);
          edit(current);
        },
        numbers.length === 1 && one.unit === numbersIn(value)[0]?.unit ? parameter : {},
      );
      return isShort ? [input] : [html('span', { 'aria-hidden': 'true' }, name), input, output];
    };
    sliders.classList.toggle('short', isShort);
    sliders.replaceChildren(...(numbers.length > NUMBERS_MAX ? [] : numbers.flatMap(sliderOf)));
  }

  showSliders();
  element.append(
    html('label', { for: attributes.id }, label),
    field,
    sliders,
    html('datalist', { id: `examples-${path}` }, ...examples.map((example) => html('option', {}, example))),
  );
  return element;
}
