// Reads the addresses and credentials of S3 and Redis from the environment and the configuration file.
import { readFile } from 'node:fs/promises';
import * as z from 'zod';
import { MinutebookError } from '../errors.ts';
import { errnoOf } from '../system-errors.ts';

const s3Role = z.enum(['instance', 'container', 'web-identity']);
/** The source of an AWS role's credentials. */
export type S3Role = z.infer<typeof s3Role>;

type S3Credentials =
  | { readonly accessKey: string; readonly secretKey: string; readonly sessionToken?: string }
  | { readonly role: S3Role };

/** Credentials never appear in options, logs or messages. */
export type S3Service = { readonly endpoint: URL; readonly region: string } & S3Credentials;

export interface Services {
  readonly s3: S3Service | null;
  /** Address of Redis or Valkey with its password, such as `redis://:secret@host:6379/0`. */
  readonly redis: URL | null;
}

/** Looked for in the working folder unless MINUTEBOOK_CONFIG names another file. */
const defaultFile = 'minutebook.config.json';

const file = z.strictObject({
  s3: z
    .strictObject({
      endpoint: z.string(),
      accessKey: z.string(),
      secretKey: z.string(),
      sessionToken: z.string(),
      role: z.string(),
      region: z.string(),
    })
    .partial()
    .default({}),
  redis: z.strictObject({ url: z.string() }).partial().default({}),
});
type ServicesFile = z.infer<typeof file>;

/** The region that servers outside of AWS take for their own. */
const usualRegion = 'us-east-1';

/** The environment overrides the file. A service that is not configured is null. Throws `bad_args` for invalid values. */
export async function configuredServices(environment: NodeJS.ProcessEnv = process.env): Promise<Services> {
  const written = await fileAt(environment.MINUTEBOOK_CONFIG);
  const redis = environment.MINUTEBOOK_REDIS_URL ?? written.redis.url;
  return {
    s3: s3From({
      endpoint: environment.MINUTEBOOK_S3_ENDPOINT ?? written.s3.endpoint,
      accessKey: environment.MINUTEBOOK_S3_ACCESS_KEY ?? written.s3.accessKey,
      secretKey: environment.MINUTEBOOK_S3_SECRET_KEY ?? written.s3.secretKey,
      sessionToken: environment.MINUTEBOOK_S3_SESSION_TOKEN ?? written.s3.sessionToken,
      role: environment.MINUTEBOOK_S3_ROLE ?? written.s3.role,
      region: environment.MINUTEBOOK_S3_REGION ?? written.s3.region,
    }),
    redis:
      redis === undefined
        ? null
        : urlFrom(withEncodedPassword(redis.trim()), ['redis:', 'rediss:'], 'MINUTEBOOK_REDIS_URL'),
  };
}

/** The S3 server, or `bad_args` that says what to set. */
export async function demandS3(): Promise<S3Service> {
  const { s3 } = await configuredServices();
  if (s3 !== null) return s3;
  throw new MinutebookError(
    'bad_args',
    `A store at s3://… needs a server: set MINUTEBOOK_S3_ENDPOINT, MINUTEBOOK_S3_ACCESS_KEY and MINUTEBOOK_S3_SECRET_KEY, or write them into ${defaultFile}.`,
  );
}

/** The queue server, or `bad_args` that says what to set. */
export async function demandRedis(): Promise<URL> {
  const { redis } = await configuredServices();
  if (redis !== null) return redis;
  throw new MinutebookError(
    'bad_args',
    `The queue needs a Redis or Valkey server: set MINUTEBOOK_REDIS_URL (redis://host:6379), or write it into ${defaultFile}.`,
  );
}

function s3From(given: ServicesFile['s3']): S3Service | null {
  if (given.endpoint === undefined) return null;
  const endpoint = urlFrom(given.endpoint, ['http:', 'https:'], 'MINUTEBOOK_S3_ENDPOINT');
  return { endpoint, region: given.region ?? usualRegion, ...credentialsFrom(given) };
}

function credentialsFrom({ accessKey, secretKey, sessionToken, role }: ServicesFile['s3']): S3Credentials {
  if (role) {
    const { data } = s3Role.safeParse(role);
    if (data === undefined)
      throw new MinutebookError('bad_args', `MINUTEBOOK_S3_ROLE must be one of ${s3Role.options.join(', ')}.`);
    if (accessKey) throw new MinutebookError('bad_args', 'Set either an S3 role or an access key, not both.');
    return { role: data };
  }
  if (accessKey === undefined || secretKey === undefined)
    throw new MinutebookError(
      'bad_args',
      'The S3 endpoint has no credentials: set MINUTEBOOK_S3_ACCESS_KEY and MINUTEBOOK_S3_SECRET_KEY, or MINUTEBOOK_S3_ROLE.',
    );
  return { accessKey, secretKey, ...(sessionToken && { sessionToken }) };
}

/** Encodes a user and password that were pasted into the address as they are. Valid encodings stay unchanged. */
function withEncodedPassword(address: string): string {
  const [start, end] = [address.indexOf('://') + 3, address.lastIndexOf('@')];
  // The last @ may instead be in an option, as in `redis://host?password=a@b`.
  const options = URL.parse(address)?.searchParams;
  if (end < start || ['username', 'password', 'connectionName'].some((name) => options?.has(name))) return address;
  const [user = '', ...password] = address.slice(start, end).split(':');
  const encoded = [user, password.join(':')].map((part) => (isEncoded(part) ? part : encodeURIComponent(part)));
  return address.slice(0, start) + encoded.join(':') + address.slice(end);
}

function isEncoded(text: string): boolean {
  try {
    decodeURIComponent(text);
    return !/[/?#]/.test(text);
  } catch {
    return false;
  }
}

/** The text itself may hold a password, so a message never repeats it. */
function urlFrom(text: string, protocols: readonly string[], name: string): URL {
  const url = URL.parse(text);
  if (url !== null && protocols.includes(url.protocol) && url.hostname !== '') return url;
  throw new MinutebookError('bad_args', `${name} must be an address that begins with ${protocols.join('// or ')}//.`);
}

async function fileAt(named: string | undefined): Promise<ServicesFile> {
  const path = named ?? defaultFile;
  const bytes = await contentOf(path, named !== undefined);
  if (bytes === null) return file.parse({});
  const checked = file.safeParse(await parsedJson(bytes, path));
  if (checked.success) return checked.data;
  const issues = checked.error.issues.map((issue) => `${issue.path.join('.') || 'top level'}: ${issue.message}`);
  throw new MinutebookError('bad_args', `${path} is not a valid configuration. ${issues.join('; ')}.`);
}

async function contentOf(path: string, mustExist: boolean): Promise<Buffer | null> {
  try {
    return await readFile(path);
  } catch (error) {
    const errno = errnoOf(error);
    if (errno === null) throw error;
    if (errno === 'ENOENT' && !mustExist) return null;
    throw new MinutebookError('bad_args', `The configuration ${path} cannot be read (${errno}).`, { cause: error });
  }
}

/** Accepts comments and the encodings of Windows editors. Syntax errors give a position and quote no value. */
async function parsedJson(bytes: Buffer, path: string): Promise<unknown> {
  const { decodeEditedText, parseEditedJson } = await import('./edited-json.ts');
  return parseEditedJson(decodeEditedText(bytes), path).value;
}
