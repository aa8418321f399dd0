// Builds the HTTP server: auth hook, routes, errors, logs and headers.

import { randomUUID } from 'node:crypto';
import multipart from '@fastify/multipart';
import fastify, { type FastifyReply, type FastifyRequest, LogController } from 'fastify';
import { serializerCompiler, validatorCompiler, type ZodTypeProvider } from 'fastify-type-provider-zod';
import { Archive } from '#operations/archive/archive.ts';
import { openServices } from '#operations/services/services.ts';
import type { WatchEvent } from '#pipeline/jobs/queue/watch.ts';
import type { App, ServerContext, ServerResources } from './app.ts';
import { requireLoopbackHost } from './auth/browser.ts';
import { addAuthHook } from './auth/hook.ts';
import { openUploadSlots } from './backpressure.ts';
import { addBullBoard, type BoardAddress } from './bull-board.ts';
import { addArchiveRoutes } from './catalogue/archive-routes.ts';
import { addCheckUpRoutes } from './catalogue/check-up-routes.ts';
import { addDecisionRoutes } from './catalogue/decision-routes.ts';
import { addLinkRoutes } from './catalogue/link-routes.ts';
import { addMatterRoutes } from './catalogue/matter-routes.ts';
import { addNewsRoutes } from './catalogue/news-routes.ts';
import { addPaperRoutes } from './catalogue/paper-routes.ts';
import { addSearchRoutes } from './catalogue/search-routes.ts';
import { addSqlRoutes } from './catalogue/sql-routes.ts';
import { addVersionRoutes } from './catalogue/version-routes.ts';
import { HttpError } from './http-errors.ts';
import { openMetrics } from './metrics.ts';
import { addAssistRoutes } from './model/routes.ts';
import { addOpenApi } from './openapi.ts';
import { sendError } from './problems.ts';
import { addAnswerRoutes } from './publishing/answers.ts';
import { addBuildRoutes } from './publishing/build-routes.ts';
import { addPublicationRoutes } from './publishing/documents.ts';
import { addProtection } from './publishing/protection.ts';
import { addBatches } from './routes/batches.ts';
import { addChangeRoute } from './routes/changes.ts';
import { addCorrections } from './routes/corrections.ts';
import { addDocuments } from './routes/documents.ts';
import { addLookAlikes } from './routes/look-alikes.ts';
import { addMaskRoutes } from './routes/masks.ts';
import { addMetadataRoutes } from './routes/metadata.ts';
import { addOcrModels } from './routes/ocr-models.ts';
import { addHealth, addMetricsRoute } from './routes/operation.ts';
import { addPages } from './routes/pages.ts';
import { addPoorPages } from './routes/poor-pages.ts';
import { addPresigned } from './routes/presigned.ts';
import { addPrompts } from './routes/prompts.ts';
import { addRemoval } from './routes/removal.ts';
import { reviewAppRoutes } from './routes/review-app.ts';
import { addS3Notifications } from './routes/s3-notifications.ts';
import { addSessionRoutes } from './routes/session.ts';
import { addSourceRoutes } from './routes/sources.ts';
import { addUploads } from './routes/uploads.ts';
import { documentPath } from './schemas.ts';
import { addTeaching } from './teaching/routes.ts';

export interface ServerOptions {
  readonly context: ServerResources;
  /** Null where there is no queue to be shown. */
  readonly board: BoardAddress | null;
  readonly logLevel: 'info' | 'warn' | 'silent';
  /** Reject requests whose Host header is not a loopback name. */
  readonly loopbackOnly?: boolean | undefined;
}

/** How often Node looks for requests that take too long, in milliseconds. */
const timeoutCheckInterval = 1_000;

/** API responses may not be executed, framed, sniffed or cached. The review app has its own policy. */
const headers = {
  'x-content-type-options': 'nosniff',
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'; base-uri 'none'; sandbox",
  'referrer-policy': 'no-referrer',
  'cache-control': 'no-store',
};

/** Builds the server; it listens to nothing yet. */
export async function buildServer({ context: resources, board, logLevel, loopbackOnly }: ServerOptions): Promise<App> {
  const { limits } = resources;
  const app: App = fastify({
    // Standard output is reserved for results.
    logger: { level: logLevel, stream: process.stderr, base: null },
    logController: new LogController({ disableRequestLogging: true }),
    genReqId: () => randomUUID(),
    bodyLimit: limits.jsonBytes,
    requestTimeout: limits.requestSeconds * 1000,
    forceCloseConnections: 'idle',
    http: { headersTimeout: limits.headerSeconds * 1000, connectionsCheckingInterval: timeoutCheckInterval },
  }).withTypeProvider<ZodTypeProvider>();
  app.setValidatorCompiler(validatorCompiler);
  app.setSerializerCompiler(serializerCompiler);
  app.addHook('onRequest', async (_request, reply) => void reply.headers(headers));
  if (loopbackOnly) app.addHook('onRequest', requireLoopbackHost);
  const context: ServerContext = {
    ...resources,
    archive: new Archive(resources),
    services: openServices(resources, app.log),
  };
  const metrics = openMetrics(context);
  const slots = openUploadSlots(context.intake, limits);
  app.addHook('onResponse', async (request, reply) => {
    const { url = 'none' } = request.routeOptions;
    metrics.request(url, request.method, reply.statusCode, reply.elapsedTime / 1000);
    request.log.info(requestLogEntry(request, reply), 'request');
  });
  context.intake.subscribe((event) => app.log.info(eventLogEntry(event), 'work'));
  app.setErrorHandler((error, request, reply) => sendError(error, request, reply, limits));
  app.setNotFoundHandler((request, reply) =>
    sendError(new HttpError('not_found', 'There is no such route.'), request, reply, limits),
  );
  await addOpenApi(app);
  addHealth(app, context);
  await app.register(reviewAppRoutes);
  await app.register(async (authenticated) => {
    const inner: App = authenticated.withTypeProvider<ZodTypeProvider>();
    await inner.register(multipart, { throwFileSizeLimit: false });
    const sessions = context.services.openSessions(context.keys);
    await addAuthHook(inner, context.keys, sessions, limits);
    addSessionRoutes(inner, context, sessions);
    addProtection(inner, context);
    addUploads(inner, context, slots);
    addPresigned(inner, context, slots);
    addS3Notifications(inner, context, slots);
    addDocuments(inner, context);
    addMetadataRoutes(inner, context);
    addPages(inner, context);
    addRemoval(inner, context);
    addCorrections(inner, context);
    addMaskRoutes(inner, context);
    addPoorPages(inner, context);
    addArchiveRoutes(inner, context);
    addSearchRoutes(inner, context);
    addDecisionRoutes(inner, context);
    addSqlRoutes(inner, context);
    addLinkRoutes(inner, context);
    addMatterRoutes(inner, context);
    addNewsRoutes(inner, context);
    addVersionRoutes(inner, context);
    addPaperRoutes(inner, context);
    addCheckUpRoutes(inner, context);
    addLookAlikes(inner, context);
    addPrompts(inner, context);
    addAssistRoutes(inner, context);
    addOcrModels(inner, context);
    addTeaching(inner, context);
    addPublicationRoutes(inner, context);
    addAnswerRoutes(inner, context);
    await addBuildRoutes(inner, context);
    addSourceRoutes(inner, context);
    addBatches(inner, context);
    addChangeRoute(inner, context);
    addMetricsRoute(inner.withTypeProvider(), metrics);
    if (board !== null) await addBullBoard(inner, board);
  });
  return app;
}

/** The log entry of a request, without its key or content. */
function requestLogEntry(request: FastifyRequest, reply: FastifyReply) {
  return {
    method: request.method,
    route: request.routeOptions.url ?? null,
    document: documentIn(request),
    status: reply.statusCode,
    milliseconds: Math.round(reply.elapsedTime),
    key: request.accessKey?.name ?? null,
    address: request.ip,
  };
}

/** The log entry of a worker's event, so that one log traces a document. */
function eventLogEntry(event: WatchEvent) {
  if (event.kind === 'failed') return { document: event.id, queue: event.queue, code: event.code };
  const { id, status, pages, passages } = event.result;
  return { document: id, queue: event.queue, status, pages, stages: passages };
}

function documentIn({ params, routeOptions }: FastifyRequest): string | null {
  if (routeOptions.url?.startsWith('/v1/documents/:id') !== true) return null;
  return documentPath.safeParse(params).data?.id ?? null;
}
