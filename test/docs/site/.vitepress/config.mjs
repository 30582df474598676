/** The settings of VitePress, which builds the documentation site from the sources that ../pages.mjs collects. */
import { readdirSync, readFileSync } from 'node:fs';
import { anchorOf } from '../../../reference/markdown.mjs';

const DOCS = new URL('../out/docs/', import.meta.url);
const BROWSER_PAGE = /^(\.\.\/)+run\//;
const STYLE = `
.vp-doc a.run, .vp-doc a.run:hover { display: inline-block; padding: 6px 20px; border-radius: 20px;
  background: var(--vp-button-brand-bg); color: var(--vp-button-brand-text); text-decoration: none }
#app .vp-doc { --vp-code-font-size: 0.8125em; --vp-code-line-height: 1.5 }
.vp-doc pre:not(.shiki) { overflow-x: auto; padding: 16px 24px; border-radius: 8px; font-size: 13px;
  background: var(--vp-code-block-bg) }
#app .VPDoc.has-aside .content-container { max-width: 860px }`;

const read = (path) => readFileSync(new URL(path, DOCS), 'utf8');
const index = read('index.md');

/** Lists all pages of a folder under their titles, in the order of the index. */
function section(text, folder) {
  const items = readdirSync(new URL(folder, DOCS))
    .filter((name) => name.endsWith('.md'))
    .map((name) => `${folder}/${name}`)
    .sort((a, b) => positionOf(a) - positionOf(b))
    .map((path) => ({ text: /^# (.+)/m.exec(read(path))[1].replaceAll('`', ''), link: `/docs/${path}` }));
  return { text, items, collapsed: true };
}

function positionOf(path) {
  return index.includes(path) ? index.lastIndexOf(path) : index.length;
}

/** The browser page is not a page of VitePress. A `target` makes its router leave the link alone. */
function linkToBrowserPage({ renderer: { rules } }) {
  const others = rules.link_open;
  rules.link_open = (tokens, i, ...rest) => {
    const href = tokens[i].attrGet('href');
    return BROWSER_PAGE.test(href)
      ? `<a class="run" target="_self" href="${href}">`
      : others(tokens, i, ...rest);
  };
}

// biome-ignore lint/style/noDefaultExport: VitePress requires it.
export default {
  title: 'Foretell',
  description: 'A deterministic simulator of distributed systems',
  base: `${process.env.SITE_BASE ?? ''}/`,
  srcDir: 'out',
  outDir: '../../../out/site',
  metaChunk: true,
  // The page of a scenario has long lines and no sections.
  transformPageData: ({ relativePath, frontmatter }) => ({
    frontmatter: { ...frontmatter, aside: !relativePath.endsWith('.yaml.md') },
  }),
  head: [
    ['style', {}, STYLE],
    ['link', { rel: 'icon', href: 'data:,' }],
  ],
  // The documents are written for GitHub, so they have its anchors, and braces are plain text.
  markdown: { anchor: { slugify: anchorOf }, attrs: { disable: true }, config: linkToBrowserPage },
  themeConfig: {
    search: { provider: 'local', options: { miniSearch: { searchOptions: { combineWith: 'AND' } } } },
    nav: [
      { text: 'Documentation', link: '/docs/' },
      { text: 'Scenarios', link: '/scenarios/' },
      { text: 'Gallery', link: '/reports/gallery/' },
      { text: 'Simulator', link: '/run/index.html', target: '_self' },
    ],
    sidebar: [
      { text: 'Overview', link: '/' },
      { text: 'Find a guide', link: '/docs/' },
      { text: 'Cheat sheet', link: '/docs/cheat-sheet' },
      { ...section('Tutorials', 'tutorials'), collapsed: false },
      section('How-to guides', 'how-to'),
      section('Components', 'components'),
      section('Models', 'reference/models'),
      section('Reference', 'reference'),
      section('Explanation', 'explanation'),
      section('Contributing', 'contributing'),
    ],
  },
};
