/** Finds and creates elements. Strings become text nodes, never markup. */
import { fromBase91 } from './base91.js';
import { inflated } from './link.js';

type Attributes = Readonly<Record<string, string | number>>;
type Child = Node | string;

export const byId = <E extends HTMLElement = HTMLElement>(id: string): E => document.getElementById(id) as E;

export const html = <Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Attributes = {},
  ...children: Child[]
) => filled(document.createElement(tag), attributes, children);

export const svg = <Tag extends keyof SVGElementTagNameMap>(
  tag: Tag,
  attributes: Attributes = {},
  ...children: Child[]
) => filled(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);

function filled<E extends Element>(element: E, attributes: Attributes, children: readonly Child[]): E {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children);
  return element;
}

export function button(content: Child, action: () => void, attributes: Attributes = {}): HTMLButtonElement {
  const element = html('button', { type: 'button', ...attributes }, content);
  element.onclick = action;
  return element;
}

/** Replaces the children of an element. If a child had the focus, the new child at the same position gets it. */
export function refill(parent: Element, children: readonly Child[]): void {
  const controls = () => [...parent.querySelectorAll<HTMLElement>('button, input, summary, [tabindex]')];
  const focused = controls().indexOf(document.activeElement as HTMLElement);
  parent.replaceChildren(...children);
  controls()[focused]?.focus({ preventScroll: true });
}

/** Decompresses the part of the page that the element with this id contains. */
export const part = (id: string): Response => new Response(inflated(fromBase91(byId(id).textContent)));

/** Returns a URL from which a web worker can start the part with this id. */
export async function workerAddress(id: string): Promise<string> {
  return URL.createObjectURL(new Blob([await part(id).arrayBuffer()], { type: 'text/javascript' }));
}

/** Executes the part with this id. The content security policy must list its hash. */
export async function runScript(id: string): Promise<void> {
  document.head.append(html('script', {}, await part(id).text()));
}
