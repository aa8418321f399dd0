// The routes of the server into its OpenAPI 3.1 document.
import swagger, { type SwaggerTransformObject } from '@fastify/swagger';
import { createJsonSchemaTransform, createJsonSchemaTransformObject } from 'fastify-type-provider-zod';
import * as z from 'zod';
import { failure } from '#schemas/failure.ts';
import { minutesRecord } from '#schemas/record.ts';
import packageFile from '../../package.json' with { type: 'json' };
import type { App } from './app.ts';
import { problem } from './problems.ts';
import { batchEvent, batchStatus, changePage, documentStatus, receipt, uploadResponse } from './schemas.ts';

type OpenApi = ReturnType<SwaggerTransformObject>;

/** Schemas that stand in the document once, under these names. */
const named = {
  MinutesRecord: minutesRecord,
  Failure: failure,
  Problem: problem,
  DocumentStatus: documentStatus,
  BatchStatus: batchStatus,
  BatchEvent: batchEvent,
  ChangePage: changePage,
  Receipt: receipt,
  UploadAnswer: uploadResponse,
};

/** To be called before the routes are added; `/openapi.json` is for everybody. */
export async function addOpenApi(app: App): Promise<void> {
  const schemaRegistry = z.registry<{ id: string }>();
  for (const [id, schema] of Object.entries(named)) schemaRegistry.add(schema, { id });
  const whole = createJsonSchemaTransformObject({ schemaRegistry });
  await app.register(swagger, {
    openapi: {
      openapi: '3.1.1',
      info: {
        title: 'minutebook',
        version: packageFile.version,
        description: 'Converts minutes PDFs to structured records, with the page location of every fact.',
      },
      components: { securitySchemes: { key: { type: 'http', scheme: 'bearer' } } },
      security: [{ key: [] }],
    },
    transform: createJsonSchemaTransform({ schemaRegistry, skipList: ['/openapi.json'] }),
    transformObject: (document) => withNames(withWaits(withoutInputs(whole(document)))),
  });
  app.get('/openapi.json', { schema: { hide: true } }, async (_request, reply) =>
    reply.type('application/json').send(app.swagger()),
  );
}

/** The first part of a path, by its tag. Any other is a tag of its own. */
const tagged: Readonly<Record<string, string>> = {
  documents: 'uploads batches events changes failures metadata replacements',
  sources: 'source-previews updates',
  search: 'query ask compare',
  catalogue: 'overview meeting case cases open-questions papers series',
  decisions: 'spending',
  people: 'person roster',
  corrections:
    'check-up disputes links look-alikes meeting-dates meeting-organization organizations other-versions paper-choices poor-pages repairs review-queue sorting warnings',
  publication: 'publication-answers masks privacy-prompts builds site-settings',
  model: 'learning profiles ocr-models',
  server: 'healthz readyz metrics session',
};

/** `GET /v1/documents/{id}/record` gets the id `getDocumentsByIdRecord` and the tag `documents`. */
function withNames(document: OpenApi): OpenApi {
  const tags = new Set<string>();
  for (const [url, operations] of Object.entries(document.paths ?? {})) {
    const path = url.replace(/^\/(?:v1\/)?/, '');
    const [first = ''] = path.split(/[/.]/);
    const tag = Object.keys(tagged).find((each) => tagged[each]?.split(' ').includes(first)) ?? first;
    const words = path.replaceAll('{', 'by-').match(/[a-z0-9]{1,40}/gi) ?? [];
    const name = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('');
    for (const [method, operation] of Object.entries<object>({ ...operations }))
      Object.assign(operation, { operationId: method + name, tags: [tag] });
    tags.add(tag);
  }
  return { ...document, tags: [...tags].sort().map((name) => ({ name })) };
}

/** Problems that waiting cures. */
const putOff = new Set(['429', '503']);

/** How long to wait stands in a header, of which the schemas of the routes cannot speak. */
function withWaits(document: OpenApi): OpenApi {
  const seconds = { description: 'seconds to wait before retrying', schema: { type: 'integer' } };
  for (const path of Object.values(document.paths ?? {}))
    for (const operation of Object.values<unknown>(path ?? {}))
      for (const [status, answer] of Object.entries<object>({ ...responsesOf(operation) }))
        if (putOff.has(status)) Object.assign(answer, { headers: { 'Retry-After': seconds } });
  return document;
}

function responsesOf(operation: unknown): object {
  if (typeof operation !== 'object' || operation === null || !('responses' in operation)) return {};
  return typeof operation.responses === 'object' ? (operation.responses ?? {}) : {};
}

/** What is named is only ever given, so the forms that it would have as an input go. */
function withoutInputs(document: OpenApi): OpenApi {
  const schemas = 'components' in document ? (document.components?.schemas ?? {}) : {};
  for (const name of Object.keys(schemas)) if (name.endsWith('Input')) delete schemas[name];
  return document;
}
