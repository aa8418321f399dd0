// Turns a Markdown page of docs/ into a web page, with the manual's contents beside it.
import { posix } from 'node:path';

type ReadPage = (name: string) => Promise<string>;

export const indexPage = 'README.md';

export const helpStyle = `body { display: flex; flex-wrap: wrap; gap: 0 3rem; max-width: 70rem; margin: 0 auto; padding: 1rem; color: #20262a; font: 1rem/1.55 system-ui, sans-serif }
nav { flex: 0 0 14rem; padding-top: 1.6rem }
nav a { display: block; padding: 0.25rem 0.6rem; border-radius: 4px; text-decoration: none }
nav a:hover, nav a[aria-current] { background: #efeeea }
nav a[aria-current] { font-weight: 600 }
main { flex: 1 1 30rem; min-width: 0 }
a { color: #1d5c63 }
img { max-width: 100%; border: 1px solid #e1dfd9; border-radius: 4px }
blockquote { margin: 1rem 0; padding: 0.1rem 1rem; border-left: 4px solid #b7791f; background: #fdf6e7 }
table { border-collapse: collapse }
th, td { padding: 0.3rem 0.6rem; border: 1px solid #e1dfd9; text-align: left; vertical-align: top }
pre, code { border-radius: 4px; background: #efeeea }
pre { padding: 0.75rem; font-size: 0.85rem; white-space: pre-wrap; overflow-wrap: anywhere }
pre:has(.language-text) { border: 1px solid #e1dfd9 }
pre:has(.language-text), .language-text { background: none }`;

/** `served` has the paths below docs/ that a link may lead to. */
export async function helpPage(name: string, read: ReadPage, served: ReadonlySet<string>): Promise<string> {
  const parser = (await import('markdown-it')).default();
  const { escapeHtml } = parser.utils;
  const markdown = await read(name);
  const tokens = parser.parse(withoutDeadLinks(markdown, name, served).replaceAll(/^<!--.*-->$/gm, ''), {});
  // Anchors are as on GitHub.
  for (const [index, token] of tokens.entries()) {
    const title = token.type === 'heading_open' && tokens[index + 1]?.content.toLowerCase();
    if (title) token.attrSet('id', title.replaceAll(/[^\p{L}\p{N} _-]/gu, '').replaceAll(' ', '-'));
  }
  const contents = await Array.fromAsync(await listedPages(read, served), async (page) => {
    const current = page === name ? ' aria-current="page"' : '';
    return `<a href="/help/${page}"${current}>${escapeHtml(titleOf(await read(page)))}</a>`;
  });
  return `<!doctype html>
<html lang="${name.endsWith('-da.md') ? 'da' : 'en'}"><head><meta name="viewport" content="width=device-width"><title>${escapeHtml(titleOf(markdown))} · minutebook</title>
<link rel="stylesheet" href="/help/style.css"></head>
<body><nav lang="en" aria-label="Manual">${contents.join('')}</nav><main>${parser.renderer.render(tokens, parser.options, {})}</main></body></html>`;
}

const titleOf = (markdown: string): string => /^# (.+)$/m.exec(markdown)?.[1] ?? 'Help';

/** In the order in which the index links them. */
async function listedPages(read: ReadPage, served: ReadonlySet<string>): Promise<Set<string>> {
  const linked = Array.from((await read(indexPage)).matchAll(/\]\(([\w-]+\.md)\)/g), ([, page = '']) => page);
  return new Set([indexPage, ...linked.filter((page) => served.has(page))]);
}

/** The package lacks the source files that some pages link to, so those links become plain text. */
function withoutDeadLinks(markdown: string, name: string, served: ReadonlySet<string>): string {
  return markdown.replaceAll(
    /!?\[([^\]]*)\]\((?!#|https:)([^)#]*)(?:#[^)]*)?\)/g,
    (link, text: string, target: string) => (served.has(posix.join(posix.dirname(name), target)) ? link : text),
  );
}
