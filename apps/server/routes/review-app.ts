// Serves the files of the review app. They hold no data, so they need no key.
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import fastifyStatic from '@fastify/static';
import type { FastifyInstance } from 'fastify';
import { reviewAppFolder } from '#pipeline/system/config/installation.ts';
import { HttpError } from '../http-errors.ts';
import { addHelp } from './help.ts';

const pages = [
  '/',
  '/meetings/:id',
  '/documents',
  '/documents/:id',
  '/search',
  '/compare',
  '/decisions',
  '/sql',
  '/people',
  '/people/votes',
  '/person',
  '/case',
  '/followed',
  '/followed/:id',
  '/open-matters',
  '/spending',
  '/spending/largest',
  '/manage',
  '/manage/sort',
  '/manage/name',
  '/check-up',
  '/publish',
  '/settings',
  '/teach',
  '/teach/*',
];

/** pdf.js needs a worker, WebAssembly for its image decoders, and the fonts and images that it takes from a PDF. */
const policy = [
  "default-src 'none'",
  "script-src 'self' 'wasm-unsafe-eval'",
  "worker-src 'self'",
  "style-src 'self'",
  "img-src 'self' blob: data:",
  "font-src 'self' data:",
  "connect-src 'self'",
  "form-action 'self'",
  "base-uri 'none'",
  "frame-ancestors 'none'",
].join('; ');

/** Data that pdf.js loads on demand. Its engine for PDF scripts, QuickJS, is left out. */
const pdfjsData = /^\/?(?:cmaps|iccs|standard_fonts|wasm)\/(?!quickjs)\w[\w.-]{0,100}$/i;

export async function reviewAppRoutes(app: FastifyInstance): Promise<void> {
  app.addHook('onRequest', async (_request, reply) => {
    reply.headers({ 'content-security-policy': policy, 'cross-origin-opener-policy': 'same-origin' });
  });
  await app.register(fastifyStatic, {
    root: path.join(reviewAppFolder, 'assets'),
    prefix: '/assets/',
    index: false,
    // The file names contain a content hash.
    immutable: true,
    maxAge: '1y',
    suppressWarning: true,
  });
  await app.register(fastifyStatic, {
    root: path.dirname(createRequire(import.meta.url).resolve('pdfjs-dist/package.json')),
    prefix: '/pdfjs/',
    allowedPath: (file) => pdfjsData.test(file),
    decorateReply: false,
  });
  addHelp(app);
  for (const page of pages)
    app.get(page, { schema: { hide: true } }, async (_request, reply) => {
      if (!existsSync(reviewAppFolder)) throw new HttpError('not_found', 'The app is not built. Run `npm run build`.');
      return reply.sendFile('index.html', reviewAppFolder, { cacheControl: false });
    });
}
