/** Writes a copy of this page that opens another design. */
import { byId } from './dom.js';
import type { Opened } from './messages.js';

/** The page as it was delivered, up to the running script. This module must load before anything changes the page. */
const delivered = document.documentElement.cloneNode(true) as HTMLElement;

/** The parts that follow the running script. */
const LATER = ':is(script[type="text/plain"], template)';

export function pageWith(opened: Opened): string {
  const copy = delivered.cloneNode(true) as HTMLElement;
  const later = [...byId('opened').parentElement!.querySelectorAll(`:scope > ${LATER}`)].filter(
    ({ id }) => copy.querySelector(`#${id}`) === null,
  );
  copy.querySelector('body')!.append(...later.map((each) => each.cloneNode(true)));
  copy.querySelector('#opened')!.textContent = JSON.stringify(opened).replaceAll('<', '\\u003c');
  // The outline describes the former design, which the recipient should not get.
  copy.querySelector('#outlined')!.textContent = '';
  // `foretell open` replaces only pages that have the plain title.
  copy.querySelector('title')!.textContent = `${opened.original.file} – Foretell`;
  return `<!doctype html>\n${copy.outerHTML}\n`;
}
