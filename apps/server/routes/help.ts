// Serves the manual in docs/ as web pages, so that help needs no network.
import { glob, readFile } from 'node:fs/promises';
import path from 'node:path';
import type { FastifyInstance } from 'fastify';
import { zipSync } from 'fflate';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { HttpError } from '../http-errors.ts';
import { helpPage, helpStyle, indexPage } from './help-page.ts';

const folder = path.join(packageRoot, 'docs');

/** The manual links to this folder, and here the link downloads it. */
const example = 'example';

export function addHelp(app: FastifyInstance): void {
  const options = { schema: { hide: true } };
  app.get('/help', options, async (_request, reply) => reply.redirect(`/help/${indexPage}`));
  app.get('/help/style.css', options, async (_request, reply) => reply.type('text/css').send(helpStyle));
  app.get(`/help/${example}`, options, async (_request, reply) =>
    reply
      .type('application/zip')
      .header('content-disposition', 'attachment; filename="example.zip"')
      .send(await packExample()),
  );
  app.get<{ Params: { '*': string } }>('/help/*', options, async ({ params: { '*': name } }, reply) => {
    if (name === '') return reply.redirect(indexPage);
    const served = await filesIn(folder, ['*.md', 'handbook/*.md', 'pictures/*.png']);
    if (!served.includes(name)) throw new HttpError('not_found', 'The manual has no such page.');
    if (name.endsWith('.png')) return reply.type('image/png').send(await readFile(path.join(folder, name)));
    const read = (page: string): Promise<string> => readFile(path.join(folder, page), 'utf8');
    return reply.type('text/html; charset=utf-8').send(await helpPage(name, read, new Set([...served, example])));
  });
}

/** Leaves out whatever else the folder holds, such as the store of someone who has followed the manual in it. */
async function packExample(): Promise<Buffer> {
  const root = path.join(folder, example);
  const names = await filesIn(root, ['{aflevering,delivery}/*.pdf', 'book/*.jpg', 'finding-aid.csv']);
  const entries = await Promise.all(names.map(async (name) => [name, await readFile(path.join(root, name))]));
  return Buffer.from(zipSync(Object.fromEntries(entries)));
}

/** Relative paths with forward slashes, as in an address. */
function filesIn(cwd: string, patterns: readonly string[]): Promise<string[]> {
  return Array.fromAsync(glob(patterns, { cwd }), (file) => file.replaceAll(path.sep, '/'));
}
