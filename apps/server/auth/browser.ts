// Protects browser sessions from cross-site request forgery and DNS rebinding.
import type { FastifyRequest } from 'fastify';
import { HttpError } from '../http-errors.ts';
import { appHeader } from './app-header.ts';

const loopbackHost = /^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d{1,5})?$/i;

/** Browsers share cookies between ports, so each port needs its own name. */
export function sessionCookieName({ port }: FastifyRequest): string {
  return port ? `minutebook-${port}` : 'minutebook';
}

/** Any port is allowed, so that SSH port forwarding works. */
export async function requireLoopbackHost({ host }: FastifyRequest): Promise<void> {
  if (!loopbackHost.test(host)) throw new HttpError('bad_origin', 'This server accepts only localhost and 127.0.0.1.');
}

/** Browsers attach cookies and Basic credentials by themselves, so a change made with them must come from this origin. */
export function requireSameOrigin({ method, headers, host }: FastifyRequest, usesCookie: boolean): void {
  if (method === 'GET' || method === 'HEAD') return;
  if (!usesCookie && /^bearer /i.test(headers.authorization ?? '')) return;
  const { origin, 'sec-fetch-site': site } = headers;
  // Sec-Fetch-Site survives a proxy that rewrites Host, but is sent only over HTTPS and to loopback.
  const isSameOrigin = site ? site === 'same-origin' : origin === undefined || URL.parse(origin)?.host === host;
  if (!isSameOrigin || (usesCookie && headers[appHeader] === undefined))
    throw new HttpError('bad_origin', 'The request did not come from the review app on this server.');
}
