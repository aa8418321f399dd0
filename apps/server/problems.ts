// Converts errors to RFC 9457 responses (application/problem+json).

import type { FastifyReply, FastifyRequest } from 'fastify';
import { hasZodFastifySchemaValidationErrors } from 'fastify-type-provider-zod';
import * as z from 'zod';
import { CatalogueNotReady } from '#operations/archive/catalogue-status.ts';
import { NotFound } from '#operations/tasks/not-found.ts';
import { FailedAfterSaving } from '#pipeline/store/edits/after-saving.ts';
import { errorTable, MinutebookError } from '#pipeline/system/errors.ts';
import { faultOf, isTransient } from '#pipeline/system/faults.ts';
import { type ErrorCode, errorCode } from '#schemas/failure.ts';
import { rejectionReason } from '#schemas/rejection.ts';
import { appHeader } from './auth/app-header.ts';
import { HttpError, type HttpErrorCode, httpErrorTable } from './http-errors.ts';
import type { ServerLimits } from './limits.ts';

const httpErrorCodes = [
  'no_key',
  'no_scope',
  'bad_origin',
  'not_found',
  'not_ready',
  'too_slow',
  'bad_range',
  'too_often',
  'indexing',
  'full',
] as const;

export const problemCode = z.enum([...errorCode.options, ...(httpErrorCodes satisfies readonly HttpErrorCode[])]);
export type ProblemCode = z.infer<typeof problemCode>;

/** Why something was not done, and what to do about it. */
export const problem = z.strictObject({
  type: z.string().describe('urn:minutebook:problem:<code>'),
  title: z.string(),
  status: z.int(),
  detail: z.string().describe('what went wrong, in plain words'),
  code: problemCode,
  advice: z.string().describe('what to do about it'),
  cause: z
    .string()
    .optional()
    .describe('only when connecting a language model: `key`, `quota`, `unreachable` and others'),
  reason: rejectionReason.optional().describe('of a rejected file; more exact than `code`'),
  diagnosis: z.string().optional().describe('more exact than `cause`: `firewall`, `certificate` and others'),
  saved: z.literal(true).optional().describe('the edit is stored, so do not send it again'),
});
export type Problem = z.infer<typeof problem>;

export const problemType = 'application/problem+json';

/** Replaces advice that is written for the command line. */
const advice: Partial<Record<ErrorCode, string>> = {
  bad_args: 'See /openapi.json for the request format.',
  limit: 'Send less at a time, or ask the operator to raise the limit.',
  internal: 'This is a bug in minutebook. Please report it with the time and the request.',
};

/** Looks a code up in both error tables. */
function rowOf(code: ProblemCode): { readonly httpStatus: number; readonly advice: string } {
  const known = errorCode.safeParse(code);
  if (known.success) {
    const row = errorTable[known.data];
    return { httpStatus: row.httpStatus, advice: advice[known.data] ?? row.advice };
  }
  const own = httpErrorCodes.find((candidate) => candidate === code) ?? 'not_found';
  return httpErrorTable[own];
}

/** The problem of a code. */
export function problemFor(code: ProblemCode, detail: string, ownAdvice?: string): Problem {
  const { httpStatus: status, advice } = rowOf(code);
  const title = code.replaceAll('_', ' ');
  return { type: `urn:minutebook:problem:${code}`, title, status, detail, code, advice: ownAdvice ?? advice };
}

/** The message of an internal error is withheld, because it may contain anything. */
export function problemOf(error: unknown): Problem {
  if (error instanceof HttpError) return problemFor(error.code, error.message);
  if (error instanceof NotFound) return problemFor('not_found', error.message);
  if (error instanceof FailedAfterSaving)
    return { ...problemFor(error.code, error.message), advice: error.advice, saved: true };
  const { code, message } = fromFastify(error) ?? faultOf(error, 'request');
  if (error instanceof MinutebookError)
    return { ...problemFor(code, message, error.ownAdvice), ...(error.rejection && { reason: error.rejection }) };
  return problemFor(code, code === 'internal' ? 'Unexpected error.' : message);
}

function retryAfter(error: unknown, limits: ServerLimits): number | null {
  if (error instanceof HttpError) return error.retryAfterSeconds;
  if (error instanceof FailedAfterSaving) return null;
  return error instanceof MinutebookError && isTransient(error.code) ? limits.retryAfterSeconds : null;
}

/** Faults that Fastify and its parsers find in a request, by their status: 413 is a limit, other 4xx the request itself. */
function fromFastify(error: unknown): { code: ErrorCode; message: string } | null {
  if (hasZodFastifySchemaValidationErrors(error)) {
    const [first] = error.validation;
    const place = `${error.validationContext ?? 'request'}${first?.instancePath ?? ''}`;
    return { code: 'bad_args', message: `${place}: ${first?.message ?? 'invalid value'}` };
  }
  const status = z.object({ statusCode: z.int().min(400).max(499), message: z.string() }).safeParse(error);
  if (!status.success) return null;
  const { statusCode, message } = status.data;
  return { code: statusCode === 413 ? 'limit' : 'bad_args', message };
}

const notReady = ({ reason, message }: CatalogueNotReady): HttpError =>
  reason === 'building' ? new HttpError('indexing', message, 5) : new HttpError('full', message, 1);

/** Sends the error response, and logs internal errors. */
export function sendError(
  thrown: unknown,
  request: FastifyRequest,
  reply: FastifyReply,
  limits: ServerLimits,
): FastifyReply {
  const error = thrown instanceof CatalogueNotReady ? notReady(thrown) : thrown;
  const problem = problemOf(error);
  if (problem.status === 500) request.log.error({ err: error, code: problem.code }, 'failed');
  const seconds = retryAfter(error, limits);
  if (seconds !== null) reply.header('retry-after', seconds);
  if (request.raw.complete === false) reply.raw.once('finish', () => discardBody(request.raw));
  return sendProblem(reply, problem);
}

/** How long the rest of a refused body may take. */
const lingerMilliseconds = 2_000;

/** Closing at once would reset the connection, and a client that is still sending would lose the response (RFC 9112, 9.6). */
function discardBody(request: FastifyRequest['raw']): void {
  request.unpipe().resume();
  setTimeout(() => request.complete || request.socket.destroy(), lingerMilliseconds).unref();
}

export function sendProblem(reply: FastifyReply, problem: Problem): FastifyReply {
  // A Basic challenge would open the browser's password dialog over the app's sign-in form.
  const challenge = appHeader in reply.request.headers ? 'Bearer' : 'Bearer, Basic realm="minutebook", charset="UTF-8"';
  if (problem.code === 'no_key') reply.header('www-authenticate', challenge);
  return reply.code(problem.status).type(problemType).send(JSON.stringify(problem));
}
