// Serves the manual in docs/ as web pages, so that help needs no network.
import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import type { FastifyInstance } from 'fastify';
import { packageRoot } from '../../../pipeline/config/installation.ts';
import { HttpError } from '../http-errors.ts';

const folder = path.join(packageRoot, 'docs');

/** Pages of earlier releases, which may be bookmarked, and the pages that have their contents now. */
const moved = new Map([
  ['configuration.md', 'installation.md'],
  ['corrections.md', 'review.md'],
  ['extraction.md', 'architecture.md'],
  ['glossary.md', 'record.md'],
  ['labelling.md', 'accuracy.md'],
  ['linking.md', 'questions.md'],
  ['reading.md', 'importing.md'],
  ['server.md', 'operating.md'],
  ['store.md', 'operating.md'],
  ['teaching.md', 'assist.md'],
  ['walkthrough.md', 'publishing.md'],
]);

const style = `body { max-width: 50rem; margin: 2rem auto; padding: 0 1rem; color: #20262a; font: 1rem/1.55 system-ui, sans-serif }
a { color: #1d5c63 }
nav { margin-top: 2rem; padding-top: 1rem; border-top: 1px solid #e1dfd9 }
table { border-collapse: collapse }
th, td { padding: 0.3rem 0.6rem; border: 1px solid #e1dfd9; text-align: left; vertical-align: top }
pre, code { border-radius: 4px; background: #efeeea }
pre { padding: 0.75rem; font-size: 0.8rem; white-space: pre-wrap }`;

export function addHelp(app: FastifyInstance): void {
  const options = { schema: { hide: true } };
  app.get('/help/style.css', options, async (_request, reply) => reply.type('text/css').send(style));
  app.get<{ Params: { page: string } }>('/help/:page', options, async ({ params: { page } }, reply) => {
    const successor = moved.get(page);
    if (successor) return reply.redirect(successor);
    const pages = (await readdir(folder)).filter((name) => name.endsWith('.md')).sort();
    if (!pages.includes(page)) throw new HttpError('not_found', 'The manual has no such page.');
    const links = pages.map((name) => `<a href="${name}">${path.parse(name).name}</a>`).join(' · ');
    return reply.type('text/html; charset=utf-8').send(`<!doctype html>
<html lang="en"><head><meta name="viewport" content="width=device-width"><title>${path.parse(page).name} · minutebook</title>
<link rel="stylesheet" href="style.css"></head>
<body><main>${await toHtml(await readFile(path.join(folder, page), 'utf8'))}</main><nav>${links}</nav></body></html>`);
  });
}

/** The package has neither the pictures nor the source files that the manual links to. Anchors are as on GitHub. */
async function toHtml(markdown: string): Promise<string> {
  const parser = (await import('markdown-it')).default();
  const text = markdown
    .replaceAll(/^<!--.*-->$|!\[[^\]]*\]\([^)]*\)/gm, '')
    .replaceAll(/\[([^\]]*)\]\((?![\w-]*\.md|#|https:)[^)]*\)/g, '$1');
  const tokens = parser.parse(text, {});
  for (const [index, token] of tokens.entries()) {
    const title = token.type === 'heading_open' && tokens[index + 1]?.content.toLowerCase();
    if (title) token.attrSet('id', title.replaceAll(/[^\p{L}\p{N} _-]/gu, '').replaceAll(' ', '-'));
  }
  return parser.renderer.render(tokens, parser.options, {});
}
