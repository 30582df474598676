/**
 * The control that zooms a picture in a report. It needs no script: the choices are radio buttons, and style rules
 * follow them.
 *
 * Put {@link ZOOM_HTML} anywhere in an element of the class `zoomable`, and the picture directly in a descendant of the
 * class `zoomed`. The picture then becomes a multiple of that descendant's width, and scrolls inside it.
 */

const FACTORS = [1, 2, 3];

const choice = (factor: number) =>
  `<label><input type="radio" name="zoom" value="${factor}"${factor === 1 ? ' checked' : ''}>${factor === 1 ? 'Fit' : `${factor}×`}</label>`;

export const ZOOM_HTML = `<form class="zoom" role="radiogroup" aria-label="Zoom">Zoom ${FACTORS.map(choice).join('')}</form>`;

const IS_ZOOMED = '.zoomable:has(.zoom :checked:not([value="1"]))';

/** The rules are important, so that they override whatever fits the picture into its area. */
export const ZOOM_STYLE = `
.zoom { display: flex; gap: .1rem .6rem; align-items: center; white-space: nowrap; }
.zoom label { display: flex; align-items: center; min-height: 1.5rem; cursor: pointer; }
.zoom input { margin: 0 .2rem 0 0; }
@media screen {
${FACTORS.map((factor) => `  .zoomable:has(.zoom [value="${factor}"]:checked) { --zoom: ${factor}; }`).join('\n')}
  ${IS_ZOOMED} .zoomed { overflow: auto !important; max-height: 85vh; }
  ${IS_ZOOMED} .zoomed > :is(svg, img) { width: calc(var(--zoom) * 100%) !important; height: auto !important;
    max-width: none !important; max-height: none !important; }
}
@media print { .zoom { display: none; } }
`;
