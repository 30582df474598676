/** The buttons that enlarge and shrink the diagram, or fit all of it into its area. */
import { byId } from '../dom.js';

const STEP = 1.25;
const SCALE_MAX = 3;

export function createZoom(area: HTMLElement, draw: () => void) {
  /** The user's choice. Without one, the diagram has its legible scale. */
  let chosen: number | 'fit' | undefined;
  let shown = 1;

  /** Keeps the middle of the view in its place. */
  function choose(next: typeof chosen): void {
    const x = (area.scrollLeft + area.clientWidth / 2) / area.scrollWidth;
    const y = (area.scrollTop + area.clientHeight / 2) / area.scrollHeight;
    chosen = next;
    draw();
    area.scrollTo(x * area.scrollWidth - area.clientWidth / 2, y * area.scrollHeight - area.clientHeight / 2);
  }

  byId('zoom-in').onclick = () => choose(shown * STEP);
  byId('zoom-out').onclick = () => choose(shown / STEP);
  byId('zoom-fit').onclick = () => choose(chosen === 'fit' ? undefined : 'fit');
  return {
    /** Returns the scale to draw at. `fitting` is the largest that shows the whole diagram. */
    scaleOf(fitting: number, legible: number): number {
      const least = Math.min(fitting, legible);
      shown = chosen === 'fit' ? least : Math.max(least, Math.min(SCALE_MAX, chosen ?? legible));
      byId('zoom-fit').ariaPressed = String(chosen === 'fit');
      byId<HTMLButtonElement>('zoom-out').disabled = shown <= least;
      byId<HTMLButtonElement>('zoom-in').disabled = shown >= SCALE_MAX;
      return shown;
    },
  };
}
