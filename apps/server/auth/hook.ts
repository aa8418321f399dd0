// The auth hook: identifies the key of a request, applies its rate limit and checks its scope.
import cookie from '@fastify/cookie';
import rateLimit from '@fastify/rate-limit';
import type { FastifyContextConfig, FastifyRequest } from 'fastify';
import type { Sessions } from '#operations/services/sessions.ts';
import { type AccessKey, findKey, type Scope, secretIn } from '../access-keys.ts';
import type { App } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import type { ServerLimits } from '../limits.ts';
import { sendError } from '../problems.ts';
import { requireSameOrigin, sessionCookieName } from './browser.ts';

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The scope that the route requires. The default is `admin`. */
    scope?: Scope;
    /** Also admits keys with the scope `public`. The handler must check `isPublicRequest`. */
    hasPublicView?: boolean;
    /** Admits requests without a key. */
    anonymous?: boolean;
  }
  interface FastifyRequest {
    accessKey: AccessKey | null;
    /** True if the key came from the session cookie. */
    hasSession: boolean;
  }
}

/** Protects all routes that are added to `app` afterwards. */
export async function addAuthHook(
  app: App,
  keys: readonly AccessKey[],
  sessions: Sessions<AccessKey>,
  limits: ServerLimits,
): Promise<void> {
  app.decorateRequest('accessKey', null);
  app.decorateRequest('hasSession', false);
  await app.register(cookie);
  await app.register(rateLimit, { global: false });
  const checkRate = app.createRateLimit({
    max: (request) => quotaOf(request, limits).max,
    keyGenerator: (request) => quotaOf(request, limits).counter,
    timeWindow: 60_000,
  });
  const authorise = async (request: FastifyRequest): Promise<void> => {
    const fromHeader = findKey(keys, secretIn(request.headers.authorization));
    request.accessKey = fromHeader ?? (await sessions.keyOf(request.cookies[sessionCookieName(request)]));
    request.hasSession = request.accessKey !== fromHeader;
    const rate = await checkRate(request);
    // `isAllowed` refers to an allow list, and there is none.
    if (!rate.isAllowed && rate.isExceeded)
      throw new HttpError('too_often', 'Too many requests in the last minute.', rate.ttlInSeconds);
    if (request.routeOptions.config.anonymous) return;
    requireScope(request.accessKey, request.routeOptions.config);
    requireSameOrigin(request, request.hasSession);
  };
  // Errors are sent here, because plugins may have their own error handlers.
  app.addHook('onRequest', async (request, reply) => {
    try {
      await authorise(request);
    } catch (error) {
      return sendError(error, request, reply, limits);
    }
  });
}

/** Invalid keys count against their address. Sessions count separately, so that a script cannot lock a person out. */
function quotaOf(
  { accessKey, hasSession, ip }: FastifyRequest,
  limits: ServerLimits,
): { counter: string; max: number } {
  if (accessKey === null) return { counter: `address ${ip}`, max: limits.strangerRequestsPerMinute };
  if (hasSession) return { counter: `session ${accessKey.name}`, max: limits.sessionRequestsPerMinute };
  return { counter: `key ${accessKey.name}`, max: limits.requestsPerMinute };
}

/** True if the response must be limited to the public view. */
export function isPublicRequest({ accessKey }: FastifyRequest): boolean {
  return !accessKey?.scopes.has('read');
}

/** The name to record for a change that this request makes. */
export function authorOf({ accessKey, routeOptions }: FastifyRequest): string {
  return requireScope(accessKey, routeOptions.config).author;
}

export function requireScope(
  key: AccessKey | null,
  { scope = 'admin', hasPublicView }: FastifyContextConfig,
): AccessKey {
  if (key === null) throw new HttpError('no_key', 'The server key is missing or unknown.');
  if (key.scopes.has(scope) || (hasPublicView && key.scopes.has('public'))) return key;
  throw new HttpError('no_scope', `This route needs a key with the scope “${scope}”.`);
}
