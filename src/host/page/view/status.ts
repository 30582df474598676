/** The state of the simulation in the top bar: a text, a progress bar, and the button that stops or restarts it. */
import { byId } from '../dom.js';

export function createStatus(run: () => void, stop: () => void) {
  const bar = byId('progress');
  function show(text: string, isRunning: boolean): void {
    byId('status').textContent = text;
    byId('run').textContent = isRunning ? 'Stop' : 'Run';
    byId('run').onclick = isRunning ? stop : run;
    bar.hidden = !isRunning;
  }
  return {
    /** @param done the finished share of the work, from 0 to 1, if it is known */
    running(text: string, done?: number): void {
      show(text, true);
      bar.ariaValueNow = done === undefined ? null : String(Math.round(100 * done));
      bar.style.setProperty('--done', done === undefined ? null : `${100 * done}%`);
    },
    idle: (text: string) => show(text, false),
  };
}
