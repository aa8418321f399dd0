// Signs a browser in and out.
import * as z from 'zod';
import type { Sessions } from '#operations/services/sessions.ts';
import { type AccessKey, findKey, secretIn } from '../access-keys.ts';
import type { App, ServerContext } from '../app.ts';
import { requireSameOrigin, sessionCookieName } from '../auth/browser.ts';
import { requireScope } from '../auth/hook.ts';
import { type Session, session } from '../auth/session-schema.ts';
import { errorResponses } from '../responses.ts';

const cookie = { path: '/v1', httpOnly: true, sameSite: 'strict' } as const;
const reader = { scope: 'read', hasPublicView: true } as const;

export function addSessionRoutes(app: App, { keys, isLocal }: ServerContext, sessions: Sessions<AccessKey>): void {
  const response = { 200: session, ...errorResponses };
  const config = { anonymous: true };
  app.get(
    '/v1/session',
    { config, schema: { summary: 'The name and scopes of the key in use', response } },
    async ({ accessKey }, reply) => reply.code(200).send(sessionOf(accessKey, isLocal)),
  );
  app.post(
    '/v1/session',
    { config, schema: { summary: 'Exchange the server key for a session cookie', response } },
    async (request, reply) => {
      requireSameOrigin(request, false);
      const key = requireScope(findKey(keys, secretIn(request.headers.authorization)), reader);
      // Behind a TLS proxy, only the browser knows the scheme.
      const secure = request.headers.origin?.startsWith('https:') ?? false;
      reply.setCookie(sessionCookieName(request), await sessions.start(key), { ...cookie, secure });
      return reply.code(200).send(sessionOf(key, isLocal));
    },
  );
  app.delete(
    '/v1/session',
    { config, schema: { summary: 'Sign out', security: [], response: { 204: z.undefined(), ...errorResponses } } },
    async (request, reply) => {
      requireSameOrigin(request, true);
      await sessions.end(request.cookies[sessionCookieName(request)]);
      reply.clearCookie(sessionCookieName(request), cookie);
      return reply.code(204).send();
    },
  );
}

function sessionOf(key: AccessKey | null, isLocal = false): Session {
  const { author, scopes } = requireScope(key, reader);
  return { author, scopes: [...scopes], ...(isLocal && { isLocal }) };
}
