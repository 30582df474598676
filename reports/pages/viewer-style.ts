/** The style sheet of the viewer of a counterexample. Each row has its dot at the height `--dot`, and arrows end `--gap` before its middle. */
export const VIEWER_STYLE = `
.viewer { --dot: 14px; --gap: 14px; margin: 1rem 0; font-size: .85rem; container-type: inline-size; }
.viewer fieldset { display: flex; flex-wrap: wrap; gap: .1rem .9rem; margin: .3rem 0; padding: 0; border: 0; }
.viewer legend { float: left; width: 3.4rem; padding: 0; font-weight: 600; }
.viewer .panes { --lane: var(--widest); --width: calc(var(--lane) * var(--lanes)); display: flex; gap: 1rem; align-items: start; }
.viewer .steps { flex: 1; min-width: 0; display: grid; grid-template-columns: var(--width) minmax(12rem, 1fr);
  max-height: 85vh; overflow: auto; border: 1px solid var(--line); border-radius: .4rem; align-content: start; grid-auto-rows: max-content; }
.viewer .lanes { grid-area: 1 / 1 / 2 / 3; display: flex; align-items: end; position: sticky; top: 0; z-index: 2; padding: .3rem 0;
  background: var(--paper); border-bottom: 1px solid var(--line); }
.viewer .lanes b { flex: 0 0 var(--lane); text-align: center; font-size: .8rem; white-space: nowrap; }
.viewer .narrow b { writing-mode: vertical-rl; line-height: var(--lane); }
.viewer .row { display: contents; }
.viewer .row label { grid-column: 1 / 3; display: flex; gap: .5rem; padding-right: .5rem; min-height: 2.1rem; cursor: pointer; line-height: 1.35; }
.viewer .row label > :not(.dots) { margin: 5px 0; }
.viewer .row input { flex: none; height: 1.1rem; scroll-margin: 4rem; }
.viewer time { flex: 0 0 6.4rem; color: var(--soft); font-variant-numeric: tabular-nums; white-space: nowrap; }
.viewer small { display: block; }
.viewer .fault label { background: var(--shade); }
.viewer .row label:has(:checked) { background: color-mix(in srgb, var(--link) 14%, var(--paper)); }
.viewer .dots { flex: 0 0 var(--width); position: relative;
  background: linear-gradient(90deg, #0000 calc(50% - 1px), var(--line) 0 calc(50% + 1px), #0000 0) 0 0 / var(--lane); }
.viewer :is(.dots i, svg) { left: calc((var(--at) + .5) * var(--lane)); }
.viewer .dots i { position: absolute; z-index: 1; top: var(--dot); translate: -50% -50%; width: 22px; border-radius: 11px;
  font: 600 11px/20px system-ui, sans-serif; text-align: center; background: var(--paper); border: 1px solid var(--ink); }
.viewer .fault i { border-radius: 2px; }
.viewer .witness i { color: var(--paper); background: var(--fail); border-color: var(--fail); }
.viewer .witness time { color: var(--fail); font-weight: 600; }
.viewer svg { grid-column: 1; position: relative; top: var(--dot); width: max(1px, var(--across) * var(--lane) - var(--gap)); height: 100%; min-height: 1px; contain: size;
  overflow: visible; pointer-events: none; color: var(--link); }
.viewer .leftward { translate: var(--gap); }
.viewer line { stroke: currentColor; stroke-width: 1.3; }
.viewer text { fill: currentColor; font-size: 10px; text-anchor: middle; dominant-baseline: central; }
.viewer .delayed { color: var(--inconclusive); } .viewer .delayed line { stroke-width: 2.2; }
.viewer .lost { color: var(--fail); } .viewer .lost line { stroke-dasharray: 4 3; } .viewer .lost text { font-size: 18px; }
.viewer .span line { stroke-width: 9; opacity: .45; }
.viewer aside { flex: 0 0 27%; min-width: 0; max-height: 85vh; overflow: auto; }
:where(.viewer aside) :is(h3, section, mark) { display: none; } .viewer aside h3 { margin-top: 0; }
.viewer aside ul { margin: 0 0 .6rem; padding: 0; list-style: none; font: .78rem/1.4 var(--mono); }
.viewer aside li { position: relative; padding-left: 1em; text-indent: -1em; }
.viewer mark { position: absolute; inset: 0; background: color-mix(in srgb, var(--inconclusive) 22%, #0000); }
@container (max-width: 58rem) { .viewer .panes { display: block; } .viewer .steps { max-height: 60vh; } .viewer aside { margin-top: .5rem; } }
@container (max-width: 42rem) { .viewer .panes { --lane: 26px; } .viewer .lanes b { writing-mode: vertical-rl; line-height: var(--lane); }
  .viewer .row label { display: grid; grid-template: auto 1fr / var(--width) auto 1fr; gap: 0 .3rem; }
  .viewer .dots { grid-row: 1 / 3; } .viewer .row label > span:last-child { grid-column: 2 / 4; margin-top: 0; overflow-wrap: anywhere; } }
@media print { .viewer .steps { max-height: none; } .viewer :is(fieldset, aside, input) { display: none; } }
`;
