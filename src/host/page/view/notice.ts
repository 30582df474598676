/** The notice in the top bar. It covers no result, screen readers announce it, and it goes once it could be read. */
import { button, byId } from '../dom.js';

const LEAST_MS = 3000;
const PER_CHARACTER_MS = 50;

let timer: number | undefined;

/** An empty text removes the notice. */
export function notify(text: string): void {
  const notice = byId('notice');
  clearTimeout(timer);
  notice.replaceChildren(
    ...(text === '' ? [] : [text, button('×', () => notify(''), { 'aria-label': 'Close' })]),
  );
  const wait = () => {
    timer = setTimeout(
      () => (document.hidden || notice.matches(':hover, :focus-within') ? wait() : notify('')),
      LEAST_MS + PER_CHARACTER_MS * text.length,
    );
  };
  if (text !== '') wait();
}
