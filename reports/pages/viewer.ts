/**
 * The viewer of a counterexample: a sequence diagram beside its steps, the state of each node at the chosen step, and
 * filters by node and key. It needs no script: the choices are radio buttons, and style rules follow them.
 */
import { formatStepTime } from '../../src/analysis/format.js';
import type { Chain, ChainStep } from '../../src/analysis/results/chain.js';
import { gapText, marksOf, omissionTexts, titleOf } from './chain.js';
import { escapeHtml } from './escape-html.js';
import { VIEWER_STYLE } from './viewer-style.js';

/** Widths in pixels. The lanes share `all`, as far as their limits allow. */
const LANE = { min: 26, max: 76, all: 320 };
const LETTER_WIDTH = 8;

/** What the rows of one viewer share. */
interface Layout {
  readonly nodes: readonly string[];
  readonly keys: readonly string[];
  /** A recorded history may have no timestamps. */
  readonly hasTimes: boolean;
}

export function viewerHtml(chain: Chain): string {
  const inOrder = (names: readonly string[]) =>
    [...new Set(names)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const nodes = inOrder(chain.flatMap((step) => (step.isFault ? [] : nodesOf(step))));
  const keys = inOrder(chain.flatMap(({ key }) => key ?? []));
  const lane = Math.max(LANE.min, Math.min(LANE.max, Math.floor(LANE.all / nodes.length)));
  const layout = { nodes, keys, hasTimes: chain.some(({ time_s }) => time_s !== 0) };
  const isNarrow = nodes.some(({ length }) => length * LETTER_WIDTH > lane);
  return [
    `<form class="viewer" style="--widest:${lane}px;--lanes:${nodes.length}">`,
    `<style>${VIEWER_STYLE}${rulesOf(chain, layout)}</style>`,
    `<p>${escapeHtml(titleOf(chain))}. Choose a step, and move with the arrow keys.</p>`,
    filterHtml('Node', nodes),
    filterHtml('Key', keys),
    '<div class="panes"><div class="steps">',
    `<div class="lanes${isNarrow ? ' narrow' : ''}">${nodes.map((node) => `<b>${escapeHtml(node)}</b>`).join('')}</div>`,
    ...chain.map((step, i) => rowHtml(step, i, layout)),
    '</div>',
    statesHtml(chain),
    '</div>',
    ...omissionTexts(chain).map((text) => `<p class="note">${escapeHtml(text)}</p>`),
    '</form>',
  ].join('\n');
}

const nodesOf = ({ nodes, messages }: ChainStep): string[] => [
  ...nodes,
  ...messages.flatMap(({ from, to }) => [from, to]),
];

/** Names and keys are the user's text, so the rules refer to them by their numbers. */
function rulesOf(chain: Chain, { nodes, keys }: Layout): string {
  const when = (name: string, i: number) => `.viewer:has([name=${name}][value="${i}"]:checked)`;
  return [
    ...nodes.map((_, i) => `${when('Node', i)} .row:not(.n${i}){display:none}`),
    ...keys.map((_, i) => `${when('Key', i)} .row.keyed:not(.k${i}){display:none}`),
    ...chain.map((_, i) => `${when('step', i)} .at${i}{display:block}`),
  ].join('');
}

function filterHtml(name: string, options: readonly string[]): string {
  if (options.length < 2) return '';
  const choice = (text: string, i: number) =>
    `<label><input type="radio" name="${name}" value="${i}"${i < 0 ? ' checked' : ''}>${escapeHtml(text)}</label>`;
  return `<fieldset><legend>${name}</legend>${choice('all', -1)}${options.map(choice).join('')}</fieldset>`;
}

function rowHtml(step: ChainStep, index: number, layout: Layout): string {
  const { time_s, text, key, difference, omittedBefore, isWitness, isFault } = step;
  const { nodes, keys, hasTimes } = layout;
  const involved = isFault ? nodes : nodesOf(step);
  const classes = [
    'row',
    ...new Set(involved.map((node) => `n${nodes.indexOf(node)}`)),
    key !== undefined && `keyed k${keys.indexOf(key)}`,
    isWitness && 'witness',
    isFault && 'fault',
  ];
  const dots = step.nodes
    .filter((node) => nodes.includes(node))
    .map((node) => `<i style="--at:${nodes.indexOf(node)}">${index + 1}</i>`);
  const notes = [
    difference && `≠ ${difference}`,
    omittedBefore && `${gapText(omittedBefore)} before this one`,
  ];
  return [
    `<div class="${classes.filter(Boolean).join(' ')}">`,
    `<label style="grid-row:${index + 2}"><span class="dots">${dots.join('')}</span>`,
    `<input type="radio" name="step" value="${index}"${index === 0 ? ' checked' : ''}>`,
    `<time>${marksOf(step)}${index + 1}. ${hasTimes ? formatStepTime(time_s) : ''}</time><span>${escapeHtml(text)}`,
    ...notes.flatMap((note) => (note ? `<small>${escapeHtml(note)}</small>` : [])),
    '</span></label>',
    ...step.messages.map((message) => arrowHtml(message, index, layout)),
    '</div>',
  ].join('');
}

/** An arrow spans the rows from its sending to its arrival, so it keeps its ends whatever their heights are. */
function arrowHtml(
  { from, to, sentIn, fate }: ChainStep['messages'][number],
  index: number,
  { nodes }: Layout,
): string {
  const source = nodes.indexOf(from);
  const target = nodes.indexOf(to);
  const isSloped = fate !== 'lost' && sentIn > 0 && sentIn <= index;
  const rows = isSloped ? `${sentIn + 1}/${index + 2}` : `${index + 2};height:1px`;
  const [x1, x2] = target < source ? ['100%', '0'] : ['0', from === to ? '0' : '100%'];
  const line = `<line x1="${x1}" y1="0" x2="${x2}" y2="100%"/>`;
  const end = fate === 'lost' ? '×' : from === to ? '' : target > source ? '▶' : '◀';
  const head = `<text x="${x2}" y="100%">${end}</text>`;
  const classes = `${from === to ? 'span' : fate}${target < source ? ' leftward' : ''}`;
  const place = `--at:${Math.min(source, target)};--across:${Math.abs(target - source)};grid-row:${rows}`;
  return `<svg class="${classes}" style="${place}" aria-hidden="true">${line}${head}</svg>`;
}

/** Each version of a node's state is written once, with the steps at which it is shown. */
function statesHtml(chain: Chain): string {
  const versions = chain.flatMap(({ states = [] }, from) => states.map((state) => ({ ...state, from })));
  const byNode = [...Map.groupBy(versions, ({ node }) => node)].sort(([a], [b]) =>
    a.localeCompare(b, 'en', { numeric: true }),
  );
  const blocks = byNode.flatMap(([node, own]) =>
    own.map(({ fields, from }, i) => {
      const steps = [...chain.keys()].slice(from, own[i + 1]?.from).map((step) => `at${step}`);
      const items = fields.map((field) => {
        const isNew = i > 0 && !own[i - 1]!.fields.includes(field);
        return `<li>${isNew ? `<mark class="at${from}"></mark>` : ''}${escapeHtml(field)}</li>`;
      });
      return `<section class="${steps.join(' ')}"><b>${escapeHtml(node)}</b><ul>${items.join('')}</ul></section>`;
    }),
  );
  const headings = chain.map((_, i) => `<h3 class="at${i}">State after step ${i + 1}</h3>`);
  return blocks.length === 0 ? '' : `<aside>${headings.join('')}${blocks.join('')}</aside>`;
}
