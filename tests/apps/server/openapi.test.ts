// The OpenAPI document of the server, as another program's validator sees it; nothing but the server itself runs.
import { Validator } from '@seriousme/openapi-schema-validator';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod';
import type { App } from '#apps/server/app.ts';
import { buildServer } from '#apps/server/server.ts';
import { testContext } from './context.ts';

describe('the OpenAPI document', () => {
  let app: App;
  let document: Record<string, unknown>;

  beforeAll(async () => {
    app = await buildServer({ context: testContext(), board: null, logLevel: 'silent' });
    document = z.record(z.string(), z.unknown()).parse((await app.inject('/openapi.json')).json());
  });
  afterAll(() => app.close());

  it('is valid OpenAPI 3.1', async () => {
    const validator = new Validator();
    expect(await validator.validate(document)).toEqual({ valid: true });
    expect(validator.version).toBe('3.1');
  });

  it('tells every route, with the problems it may answer with', () => {
    const operations = z.record(
      z.string(),
      z.record(z.string(), z.object({ responses: z.record(z.string(), z.unknown()) })),
    );
    const { paths } = z.object({ paths: operations }).parse(document);
    expect(Object.keys(paths).toSorted()).toEqual([
      '/healthz',
      '/metrics',
      '/readyz',
      '/v1/ask',
      '/v1/ask/events',
      '/v1/batches/{id}',
      '/v1/batches/{id}/events',
      '/v1/builds',
      '/v1/builds/{id}',
      '/v1/builds/{id}/download',
      '/v1/case',
      '/v1/cases',
      '/v1/cases/open',
      '/v1/catalogue',
      '/v1/changes',
      '/v1/check-up',
      '/v1/check-up/undo',
      '/v1/check-up/{id}',
      '/v1/compare',
      '/v1/compare.csv',
      '/v1/decisions',
      '/v1/decisions.csv',
      '/v1/decisions.xlsx',
      '/v1/decisions/latest',
      '/v1/disputes',
      '/v1/documents',
      '/v1/documents/{id}',
      '/v1/documents/{id}/assist',
      '/v1/documents/{id}/corrections',
      '/v1/documents/{id}/gold',
      '/v1/documents/{id}/mask-suggestions',
      '/v1/documents/{id}/meetings',
      '/v1/documents/{id}/metadata',
      '/v1/documents/{id}/original',
      '/v1/documents/{id}/pages',
      '/v1/documents/{id}/pages/{page}',
      '/v1/documents/{id}/public-pdf',
      '/v1/documents/{id}/public-view',
      '/v1/documents/{id}/publication-answer',
      '/v1/documents/{id}/record',
      '/v1/documents/{id}/retry',
      '/v1/documents/{id}/revised',
      '/v1/documents/{id}/suggestions',
      '/v1/documents/{id}/text',
      '/v1/events/s3',
      '/v1/failures',
      '/v1/followed',
      '/v1/followed/undo',
      '/v1/followed/{search}',
      '/v1/learning',
      '/v1/learning/{id}',
      '/v1/learning/{id}/apply',
      '/v1/links/matter',
      '/v1/links/paper',
      '/v1/links/payee',
      '/v1/links/{subject}',
      '/v1/look-alikes',
      '/v1/masks',
      '/v1/masks/{id}',
      '/v1/meeting',
      '/v1/meeting-dates',
      '/v1/meeting-organization',
      '/v1/meeting/summary',
      '/v1/metadata',
      '/v1/model',
      '/v1/model/names',
      '/v1/model/runs',
      '/v1/model/runs/{id}',
      '/v1/model/runs/{id}/status',
      '/v1/model/runs/{id}/{action}',
      '/v1/model/setup',
      '/v1/news',
      '/v1/ocr-models',
      '/v1/ocr-models/offer',
      '/v1/open-questions',
      '/v1/organizations',
      '/v1/other-versions',
      '/v1/overview',
      '/v1/paper-choices',
      '/v1/papers',
      '/v1/people',
      '/v1/people/agreement',
      '/v1/person',
      '/v1/poor-pages',
      '/v1/poor-pages/rereading',
      '/v1/privacy-prompts',
      '/v1/privacy-prompts/{id}',
      '/v1/profiles/{hash}/rollback',
      '/v1/publication',
      '/v1/publication-answers',
      '/v1/query',
      '/v1/query.csv',
      '/v1/query/guide',
      '/v1/rejected-files',
      '/v1/repairs',
      '/v1/replacements',
      '/v1/review-queue',
      '/v1/roster',
      '/v1/search',
      '/v1/search.csv',
      '/v1/search/facets',
      '/v1/search/similar',
      '/v1/series',
      '/v1/session',
      '/v1/site-settings',
      '/v1/sorting',
      '/v1/source-meetings',
      '/v1/source-previews',
      '/v1/source-sheets',
      '/v1/sources',
      '/v1/sources/{id}',
      '/v1/sources/{id}/dismissal',
      '/v1/sources/{id}/resumption',
      '/v1/sources/{id}/settings',
      '/v1/spending',
      '/v1/spending.csv',
      '/v1/spending/amounts',
      '/v1/spending/largest',
      '/v1/spending/recurring',
      '/v1/updates',
      '/v1/uploads',
      '/v1/uploads/{upload}/complete',
      '/v1/versions',
      '/v1/warnings',
    ]);
    for (const [path, methods] of Object.entries(paths))
      for (const { responses } of Object.values(methods))
        if (!/^\/(?:healthz|readyz)$/.test(path))
          expect(Object.keys(responses)).toEqual(expect.arrayContaining(['429', '4XX', '503', '5XX']));
    const headers = z.object({ headers: z.object({ 'Retry-After': z.object({ schema: z.unknown() }) }) });
    expect(paths['/v1/documents']?.post?.responses['429']).toEqual(expect.schemaMatching(headers));
  });

  it('names the record once, as it is published', () => {
    const { components } = z
      .object({ components: z.object({ schemas: z.record(z.string(), z.unknown()) }) })
      .parse(document);
    expect(Object.keys(components.schemas)).toEqual(expect.arrayContaining(['MinutesRecord', 'Failure', 'Problem']));
    expect(Object.keys(components.schemas).filter((name) => name.endsWith('Input'))).toEqual([]);
    expect(JSON.stringify(document).match(/"MinutesRecord":/g)).toHaveLength(1);
  });
});
