/** The style sheets of HTML reports. They are readable on phones and in print. */
import { TABLE_STYLE } from './html-table.js';
import { PHONE } from './phone.js';
import { ZOOM_STYLE } from './zoom.js';

/** The styles of blocks, in light colours. The browser page uses them too. */
export const STYLE = `
:root { --ink: #1c2128; --soft: #57606a; --line: #d8dee4; --paper: #fff; --shade: #f4f6f8; --link: #0b5cad;
  --pass: #14703c; --fail: #b42318; --inconclusive: #855a00; --answer: #0b5cad;
  --mono: ui-monospace, SFMono-Regular, Menlo, Consolas, "Liberation Mono", monospace; }
* { box-sizing: border-box; }
body { margin: 0 auto; padding: 1.5rem 1.25rem 4rem; max-width: 68rem; color: var(--ink); background: var(--paper);
  font: 16px/1.5 system-ui, -apple-system, "Segoe UI", Roboto, Helvetica, Arial, sans-serif; overflow-wrap: anywhere; }
h1 { font-size: 1.6rem; line-height: 1.25; margin: 0 0 .5rem; }
h2 { font-size: 1.2rem; line-height: 1.3; margin: 2.5rem 0 .75rem; }
h3 { font-size: 1rem; line-height: 1.3; margin: 1.5rem 0 .5rem; }
p { margin: .5rem 0; max-width: 52rem; }
a, summary { color: var(--link); }
.question { font-size: 1.05rem; color: var(--soft); }
.note, figcaption { font-size: .875rem; color: var(--soft); max-width: 52rem; }
.pass { --tone: var(--pass); } .fail { --tone: var(--fail); }
.inconclusive { --tone: var(--inconclusive); } .answer { --tone: var(--answer); }
.verdict { padding: .8rem 1rem; margin: 1rem 0; border-left: 5px solid var(--tone); border-radius: .4rem;
  background: color-mix(in srgb, var(--tone) 9%, var(--paper)); }
.verdict p { margin: 0; max-width: none; font-size: 1.1rem; line-height: 1.45; }
.verdict strong { color: var(--tone); text-transform: uppercase; letter-spacing: .05em; margin-right: .4rem; }
.tag { white-space: nowrap; color: var(--tone); font-weight: 600; padding: .1rem .45rem; border-radius: .3rem;
  background: color-mix(in srgb, var(--tone) 12%, var(--paper)); }
.scroll { overflow-x: auto; max-width: 100%; }
table { border-collapse: collapse; font-size: .875rem; margin: .5rem 0; overflow-wrap: normal; }
th, td { padding: .4rem .9rem .4rem 0; border-bottom: 1px solid var(--line); vertical-align: top; min-width: 3.5rem; max-width: 40rem; }
td { overflow-wrap: break-word; }
th { font-weight: 600; color: var(--soft); }
.left { text-align: left; } .right { text-align: right; font-variant-numeric: tabular-nums; }
td.right { white-space: nowrap; }
small { color: var(--soft); font-size: .85em; }
td.right small { display: block; }
table:has(th:nth-child(8)) { font-size: .8rem; }
table:has(th:nth-child(8)) :is(th, td) { padding-right: .6rem; white-space: normal; }
.phases table { width: 100%; font-size: .8rem; line-height: 1.3; border-bottom: 1px solid var(--line); }
.phases :is(th, td) { min-width: 0; padding: .2rem 0 .2rem .8rem; } .phases tr > :first-child { padding-left: 0; font-weight: 600; }
.phases th small { font-weight: 400; white-space: nowrap; }
.phases td { border: 0; } .phases tr:has(td:first-child:not(:empty)) { border-top: 1px solid var(--line); }
.phases tbody tr:hover { background: var(--shade); }
.phases + details { margin-top: 0; font-size: .8rem; }
code { font: .85rem/1.45 var(--mono); }
pre { background: var(--shade); border-radius: .3rem; padding: .7rem .9rem; white-space: pre-wrap; }
.timeline { list-style: none; margin: .5rem 0; padding: 0; border-left: 2px solid var(--line); }
.timeline li { display: grid; grid-template-columns: 6.5rem 1fr; gap: .75rem; padding: .25rem 0 .25rem .9rem; }
.timeline time { text-align: right; color: var(--soft); font-variant-numeric: tabular-nums; }
.timeline .fault { background: var(--shade); }
.timeline .failing { box-shadow: inset 4px 0 var(--fail); }
figure { margin: 1.5rem 0; }
.picture { border: 1px solid var(--line); border-radius: .4rem; }
.picture :is(svg, img) { display: block; margin: 0 auto; max-width: 100%; height: auto; }
.mark-rect [fill-opacity="0"]:hover { fill: #0b5cad; fill-opacity: .15; }
details { margin: .75rem 0; font-size: .9rem; }
figcaption details { margin: .3rem 0 0; font-size: inherit; }
summary { cursor: pointer; }
@media (max-width: 40rem) { .timeline li { grid-template-columns: 1fr; gap: 0; } .timeline time { text-align: left; } body { padding: 1rem .8rem 3rem; } }
${TABLE_STYLE}`;

/**
 * The layout of `report.html`, and its dark colours. Charts are drawn for white paper, so the dark theme inverts their
 * lightness and keeps their hues.
 */
export const REPORT_STYLE = `${ZOOM_STYLE}
body { max-width: 87rem; padding: 1.75rem 2rem 4rem; }
.overview, .charts { display: grid; gap: 1.25rem 2.5rem; grid-template-columns: minmax(0, 1fr); align-items: start; }
.parts { display: flex; flex-wrap: wrap; gap: 1.25rem; } .parts figure { width: 44.2rem; max-width: 100%; }
.overview figure, .charts figure, .parts figure { margin: 0; }
.verdict p { font-weight: 500; }
.warnings { margin: .75rem 0; padding: .3rem .8rem; font-size: .875rem; border: 1px solid var(--inconclusive); border-radius: .4rem; }
.warnings p { margin: .2rem 0; } .warnings b { color: var(--inconclusive); }
.checks { list-style: none; margin: .75rem 0; padding: 0; font-size: .9rem; }
.checks li { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline; gap: 0 1rem; position: relative;
  padding: .4rem 0 .4rem 1.5rem; border-bottom: 1px solid var(--line); }
.sign { position: absolute; left: .1rem; color: var(--tone); }
.remarks { display: grid; grid-template-columns: max-content minmax(0, 1fr); gap: .45rem 1rem; margin: 1rem 0; font-size: .9rem; line-height: 1.45; }
.remarks dt { grid-column: 1; font-weight: 600; } .remarks dd { grid-column: 2; margin: 0; }
.remarks code { display: block; padding: .2rem .5rem; border-radius: .3rem; background: var(--shade); user-select: all; }
.numbers table { width: 100%; } .numbers :is(th, td):last-child { padding-right: 0; }
.numbers :is(th, td) { white-space: normal; } .numbers td.right small { display: inline; }
figure { max-width: 46rem; }
.picture { background: #fff; padding: 2px; }
figcaption { display: flex; flex-wrap: wrap; gap: .2rem 1rem; align-items: baseline; margin-top: .3rem; }
.zoom, .save { font-size: .75rem; }
figcaption details { margin: 0 auto 0 0; } figcaption details[open] { flex-basis: 100%; }
.save button { font: inherit; color: var(--link); background: none; border: 1px solid var(--line); border-radius: .3rem; padding: .05rem .4rem; cursor: pointer; }
article { max-width: 56rem; margin: 0 auto; } article figure { max-width: none; }
article td.left small { color: inherit; font-size: inherit; }
article th.right { white-space: normal; } article td.right small { white-space: nowrap; }
article table:has(th:nth-child(6)) .tag + small { display: block; font-size: .85em; }
.overview .picture svg, .charts .picture svg { max-height: 50rem; }
.section { margin: 0; border-top: 1px solid var(--line); font-size: .95rem; }
.section > summary { padding: .55rem 0; color: var(--ink); font-weight: 500; }
.section[open] { padding-bottom: 1rem; }
@media screen and (min-width: 70rem) {
  .overview:has(.proof) { grid-template-columns: minmax(0, 6fr) minmax(0, 7fr); }
  .charts { grid-template-columns: repeat(2, minmax(0, 1fr)); }
}
@media (max-width: 40rem) { body { padding: 1rem .8rem 3rem; } .remarks { display: block; } .remarks dd { margin-bottom: .5rem; } }
.picture > img.phone { display: none; }
@media ${PHONE} {
  .picture:has(> .phone) { max-width: none; margin-inline: -.8rem; padding: 0; border-inline: 0; border-radius: 0; }
  .picture:has(> .phone) > :first-child { display: none; }
  .picture > img.phone { display: block; }
}
@media screen and (prefers-color-scheme: dark) {
  :root { color-scheme: dark; --ink: #e6e8eb; --soft: #a2aab3; --line: #363b42; --paper: #141414; --shade: #23262b; --link: #79b8ff;
    --pass: #56d381; --fail: #ff8a80; --inconclusive: #e3b341; --answer: #79b8ff; }
  .picture { background: var(--paper); }
  .picture :is(svg, img) { filter: invert(.92) hue-rotate(180deg); }
}
@media print {
  body { max-width: none; padding: 0; font-size: 14px; print-color-adjust: exact; }
  figure, .verdict, tr { break-inside: avoid; } h2, h3 { break-after: avoid; }
  .appendix { break-before: page; }
  article { font-size: 12px; line-height: 1.35; }
  article h2 { margin: 1rem 0 .4rem; }
  article :is(p, figure) { margin: .35rem 0; }
  article :is(table, code, .question, .note) { font-size: 11px; }
  article :is(th, td) { padding-block: .15rem; }
  article .picture { border: 0; } article p:has(+ ul) { break-after: avoid; }
  article section:has(> .table, > ul):not(:has(figure, .appendix)) { break-inside: avoid; }
  article table:has(th:nth-child(7)) { font-size: 10px; } article :is(th, td) { min-width: 0; }
  article .picture img { zoom: .82; max-height: 52rem; }
  .save, details:not([open]), .details:not(:has([open])) { display: none; }
}
`;
