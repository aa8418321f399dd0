// Creates, parses and looks up server keys. Only their hashes are stored.
//
//   # one key a line: SHA-256 of the key, its scopes, whose it is
//   9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08 read,write  the scanning office
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import * as z from 'zod';
import { decodeEditedText } from '#pipeline/system/config/edited-json.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';

/** docs/operating.md lists what each allows. `review` includes `read`. */
export const scopes = ['read', 'public', 'write', 'review', 'events', 'metrics', 'admin'] as const;
export type Scope = (typeof scopes)[number];

export interface AccessKey {
  /** The start of the hash; identifies the key in logs. */
  readonly name: string;
  /** The label of the key, under which its corrections are saved. */
  readonly author: string;
  /** SHA-256 of the key; keys have 256 random bits, so a slow hash would add nothing. */
  readonly hash: Buffer;
  readonly scopes: ReadonlySet<Scope>;
}

const keyBytes = 32;
const nameDigits = 8;

/** A line: hash, scopes, and an optional label. */
const keyLine = /^([0-9a-f]{64})\s{1,20}([a-z,]{1,100})(\s.{0,200})?$/;
const scopeList = z.array(z.enum(scopes)).min(1);

/** Makes a key: the secret, shown once, and the line for the key file. */
export function newKey(granted: readonly Scope[], label: string): { readonly key: string; readonly line: string } {
  const key = `mb_${randomBytes(keyBytes).toString('base64url')}`;
  return { key, line: `${hashOf(key).toString('hex')} ${granted.join(',')} ${label}`.trimEnd() };
}

/** A key that exists only in this process. */
export function temporaryKey(granted: readonly Scope[], label: string): { key: string; accessKey: AccessKey } {
  const { key } = newKey(granted, label);
  return { key, accessKey: accessKeyOf(hashOf(key), granted, label) };
}

function accessKeyOf(hash: Buffer, granted: readonly Scope[], label: string): AccessKey {
  const name = hash.toString('hex').slice(0, nameDigits);
  const scopes = new Set<Scope>(granted.includes('review') ? ['read', ...granted] : granted);
  return { name, author: label.trim() || `key ${name}`, hash, scopes };
}

/** Scopes of a list with commas, or null if one is unknown. */
export function scopesFrom(list: string): Scope[] | null {
  return scopeList.safeParse(list.split(',').map((scope) => scope.trim())).data ?? null;
}

/** Keys of a text with one line each. Throws `bad_args` for a line that is none, without repeating it. */
function keysFrom(text: string): AccessKey[] {
  return text.split(/[\n;]/).flatMap((line, index) => {
    const trimmed = line.trim();
    return trimmed === '' || trimmed.startsWith('#') ? [] : [keyFrom(trimmed, index + 1)];
  });
}

function keyFrom(line: string, number: number): AccessKey {
  const [, hash = '', list = '', label = ''] = keyLine.exec(line) ?? [];
  const granted = scopesFrom(list);
  if (hash !== '' && granted !== null) return accessKeyOf(Buffer.from(hash, 'hex'), granted, label);
  throw new MinutebookError(
    'bad_args',
    `Line ${number} of the server keys must be a SHA-256 and scopes (${scopes.join(', ')}); \`minutebook ` +
      'serve --new-key read,write` creates one.',
  );
}

/** Keys of a file and of the environment variable MINUTEBOOK_API_KEYS together; at least one. */
export async function configuredKeys(file: string | undefined, environment = process.env): Promise<AccessKey[]> {
  const text = file === undefined ? '' : await textOf(file);
  const keys = [...keysFrom(text), ...keysFrom(environment.MINUTEBOOK_API_KEYS ?? '')];
  if (keys.length > 0) return keys;
  throw new MinutebookError(
    'bad_args',
    'No server keys are configured. Create one with `minutebook serve --new-key read,write >> keys.txt` ' +
      'and start the server with --keys keys.txt.',
  );
}

async function textOf(file: string): Promise<string> {
  try {
    // Windows PowerShell writes the output of a command as UTF-16.
    return decodeEditedText(await readFile(file));
  } catch (error) {
    const errno = errnoOf(error);
    if (errno === null) throw error;
    throw new MinutebookError('bad_args', `The server key file ${file} cannot be read (${errno}).`, { cause: error });
  }
}

/** The key with this secret, or null. All keys are compared, in constant time. */
export function findKey(keys: readonly AccessKey[], secret: string | null): AccessKey | null {
  if (secret === null) return null;
  const hash = hashOf(secret);
  return keys.filter((key) => timingSafeEqual(key.hash, hash))[0] ?? null;
}

/** Programs send `Bearer <key>`; browsers, for the board, `Basic` with the key as the password. */
export function secretIn(authorization = ''): string | null {
  const [scheme = '', value = ''] = authorization.split(' ', 2);
  if (scheme.toLowerCase() === 'bearer' && value !== '') return value;
  if (scheme.toLowerCase() !== 'basic') return null;
  const pair = Buffer.from(value, 'base64').toString();
  const colon = pair.indexOf(':');
  return colon < 0 ? null : pair.slice(colon + 1);
}

function hashOf(key: string): Buffer {
  return createHash('sha256').update(key).digest();
}
