// Sends S3 requests with a timeout and retries, and maps their errors to minutebook's codes.
import http from 'node:http';
import https from 'node:https';
import { Client, S3Error } from 'minio';
import pRetry, { type Options as RetryOptions } from 'p-retry';
import type { S3Service } from '#pipeline/system/config/services.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { describeNetworkError } from '#pipeline/system/network-errors.ts';
import { storeFault } from '#pipeline/system/system-errors.ts';
import { s3Limits } from './limits.ts';
import { RoleCredentials } from './role.ts';
import { openTransport, ServerBusy } from './transport.ts';

export interface S3Requests {
  readonly client: Client;
  /** Runs a request with retries. Rejects with a MinutebookError; `what` begins its message. */
  attempt<Result>(what: string, request: () => Promise<Result>): Promise<Result>;
}

/** Permanent S3 errors, with their explanations. */
const advice: Readonly<Record<string, string>> = {
  NoSuchBucket: 'there is no such bucket',
  AccessDenied: 'the server does not allow it with this key',
  InvalidAccessKeyId: 'the server does not know this access key',
  ExpiredToken: 'the session token has expired',
  InvalidToken: 'the session token is invalid',
  InvalidTokenId: 'the session token is missing or invalid',
  RequestTimeTooSkewed: 'the clocks of this machine and the server differ too much',
  SignatureDoesNotMatch: 'the secret key is wrong',
  AuthorizationHeaderMalformed: 'the region is wrong',
  InvalidBucketName: 'the bucket name is invalid',
  BucketAlreadyOwnedByYou: 'it already exists',
  BucketAlreadyExists: 'it already exists',
  NotImplemented: 'the server does not support this request',
};

/** Error codes for a full server. */
const full = new Set(['XMinioStorageFull', 'InsufficientStorage', 'QuotaExceeded', 'XMinioAdminBucketQuotaExceeded']);

/** The defaults are in `s3Limits`. */
export interface RequestPolicy {
  readonly idleTimeout: number;
  readonly retry: RetryOptions;
}

/** Opens a client; no request is sent yet. */
export function openRequests(service: S3Service, policy: RequestPolicy = s3Limits): S3Requests {
  const { endpoint, region, ...credentials } = service;
  const secure = endpoint.protocol === 'https:';
  const client = new PrefixedClient({
    endPoint: endpoint.hostname.replace(/^\[(.{2,45})\]$/, '$1'),
    ...(endpoint.port === '' ? {} : { port: Number(endpoint.port) }),
    useSSL: secure,
    ...('role' in credentials ? { credentialsProvider: new RoleCredentials(credentials.role, region) } : credentials),
    region,
    transport: openTransport(secure ? https : http, policy.idleTimeout),
    transportAgent: new (secure ? https : http).Agent({ keepAlive: true, maxSockets: s3Limits.connections }),
    // The client's own retries would send a stream a second time that is read to its end, and write to the console.
    retryOptions: { disableRetry: true },
  });
  client.basePath = endpoint.pathname.replace(/\/$/, '');
  const attempt: S3Requests['attempt'] = (what, request) =>
    pRetry(() => request(), { ...policy.retry, shouldRetry: ({ error }) => !isFinal(error) }).catch(
      (error: unknown) => {
        throw faultOf(error, what + pathNote(service));
      },
    );
  return { client, attempt };
}

/** minio has no option for an endpoint with a path. It signs requests and URLs after this method. */
class PrefixedClient extends Client {
  basePath = '';

  protected override getRequestOptions(
    request: Parameters<Client['getRequestOptions']>[0],
  ): ReturnType<Client['getRequestOptions']> {
    const options = super.getRequestOptions(request);
    return { ...options, path: this.basePath + options.path };
  }
}

/** For messages, because a wrong path looks like a missing bucket or a wrong secret. */
export function pathNote({ endpoint: { pathname } }: S3Service): string {
  return pathname === '/' ? '' : ` under the S3 endpoint's path ${pathname}`;
}

/** Errors that another try would meet again. All else is the network or a server in trouble. */
function isFinal(error: unknown): boolean {
  if (error instanceof MinutebookError || error instanceof TypeError) return true;
  return error instanceof S3Error && ((error.code ?? '') in advice || full.has(error.code ?? ''));
}

function faultOf(error: unknown, what: string): MinutebookError {
  if (error instanceof MinutebookError) return error;
  // The client wraps errors of the credential provider.
  if (error instanceof Error && error.cause instanceof MinutebookError) return error.cause;
  if (error instanceof TypeError) return storeFault(error, what);
  if (error instanceof ServerBusy)
    return new MinutebookError('store_unavailable', `${what} failed: ${error.message}.`, { cause: error });
  const code = error instanceof S3Error ? (error.code ?? '') : '';
  if (full.has(code)) return new MinutebookError('disk_full', `${what} failed: the server is full.`, { cause: error });
  const fallback =
    error instanceof S3Error ? 'no valid response from the server' : `the server ${describeNetworkError(error)}`;
  const reason = advice[code] ?? (code || fallback);
  return new MinutebookError('store_unavailable', `${what} failed: ${reason}.`, { cause: error });
}
