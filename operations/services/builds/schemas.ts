// The request and the status of a build: a website or an export that the server writes.
import * as z from 'zod';
import { allFormats, exportFormats } from '#exports/formats.ts';
import { siteUrl } from '#operations/tasks/output/options.ts';
import { siteSettings } from './settings.ts';

const exportRequest = z.strictObject({
  kind: z.literal('export'),
  format: z.enum(allFormats.map(({ name }) => name)),
  all: z.boolean().optional().describe('everything, closed business included; default: what is cleared and public'),
  passages: z.boolean().optional().describe('passages instead of items; for the search feeds and `ndjson`'),
  siteUrl: siteUrl.describe('for search feeds and passages: the address of the website that each hit links to'),
  sitePdf: z.boolean().optional().describe('false if that website has no PDFs'),
  office: z
    .enum(['en', 'da'])
    .optional()
    .describe('the language of `xlsx`; with it, `pdf` files are named by date and body'),
});

export const buildRequest = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('site'), settings: siteSettings }),
  exportRequest
    .refine(
      ({ format, passages }) =>
        !passages || exportFormats.some(({ name, openPassages }) => name === format && openPassages),
      { path: ['passages'], error: 'needs the format ndjson, opensearch, meilisearch or typesense' },
    )
    .refine(
      ({ format, passages, siteUrl: url }) =>
        !url || passages || exportFormats.some(({ name, isSearchFeed }) => name === format && isSearchFeed),
      { path: ['siteUrl'], error: 'needs a search feed or passages' },
    ),
]);
export type BuildRequest = z.infer<typeof buildRequest>;

export const buildStatus = exportRequest.partial().extend({
  id: z.string(),
  siteUrl: z.string().optional(),
  kind: z.enum(['site', 'export']),
  state: z.enum(['running', 'done', 'failed']),
  progress: z.object({ step: z.enum(['read', 'pdf', 'pages', 'search']), done: z.int(), total: z.int() }).optional(),
  documents: z.int().optional().describe('in the result'),
  files: z.int().optional().describe('in the result; 0 if no site was written, because nothing is cleared'),
  leftOut: z.array(z.object({ reason: z.string(), count: z.int() })).optional(),
  undecided: z
    .array(z.object({ id: z.string(), name: z.string(), date: z.string().nullable(), matches: z.array(z.string()) }))
    .optional()
    .describe('documents on the site with words that may be a masked name'),
  withheldTexts: z
    .array(z.string())
    .optional()
    .describe('typed names and offices that the site leaves out, because they may have masked words'),
  problems: z.array(z.string()).describe('why the build failed, or which documents had an error'),
  outdated: z.boolean().describe('true if a new build may differ from this one'),
});
export type BuildStatus = z.infer<typeof buildStatus>;

/** Milliseconds in which a cancelled build may finish the step that it is in. */
export const gracePeriod = 60_000;
