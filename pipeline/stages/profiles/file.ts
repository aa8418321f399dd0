import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import * as z from 'zod';
// Through `z.core`, the bundle would include all of zod's locales.
import { toDotPath } from 'zod/v4/core';
import { isNewer } from '#pipeline/store/records/versions.ts';
import { decodeEditedText, type JsonPath, parseEditedJson } from '#pipeline/system/config/edited-json.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import { type Profile, profile, profileVersion } from '#schemas/learning/profile.ts';
import { canonicalProfile } from './offer.ts';

/** Far above a learned profile. Every worker holds all profiles in memory. */
const maxMegabytes = 8;
const maxBytes = maxMegabytes * 1024 * 1024;

/** Schema violations that one error lists. */
const maxIssues = 5;

const createAdvice = '`minutebook learn` creates a profile, and docs/assist.md describes the format.';

/** Throws `bad_args` for an unreadable or invalid file, and `upgrade_required` for a newer format. */
export async function readProfile(file: string): Promise<Profile> {
  const text = decodeEditedText(await readBounded(file));
  if (text.trim() === '') throw new MinutebookError('bad_args', `The profile ${file} is empty. ${createAdvice}`);
  if (text.startsWith('%PDF') || text.includes('\0')) throw notAProfile(file);
  const { value, lineOf } = parseEditedJson(text, file);
  return checkProfile(value, file, lineOf);
}

/** Validates parsed JSON. `name` and `lineOf` locate it in messages. Throws like `readProfile`. */
export function checkProfile(value: unknown, name: string, lineOf?: (path: JsonPath) => number): Profile {
  if (typeof value !== 'object' || value === null || !Object.keys(profile.shape).some((key) => key in value))
    throw notAProfile(name);
  // Editors use `$schema` for completion. It is not part of the profile.
  const { $schema: _, ...content }: Record<string, unknown> = { ...value };
  const version = content.formatVersion;
  if (typeof version === 'string' && isNewer(version, profileVersion))
    throw new MinutebookError(
      'upgrade_required',
      `${name} has profile format ${version.slice(0, 40)}, but this minutebook reads up to ${profileVersion}.`,
    );
  const parsed = profile.safeParse(content, { error: issueMessage });
  if (parsed.success) return canonicalProfile(parsed.data);
  const { issues } = parsed.error;
  const lines = issues.slice(0, maxIssues).map((issue) => {
    const parent = issue.path.filter((part) => typeof part !== 'symbol');
    const path = issue.code === 'unrecognized_keys' ? [...parent, ...issue.keys.slice(0, 1)] : parent;
    return `${lineOf ? `line ${lineOf(path)}, ` : ''}${toDotPath(path).slice(0, 200)}: ${issue.message}`;
  });
  if (issues.length > maxIssues) lines.push(`and ${issues.length - maxIssues} more`);
  throw new MinutebookError(
    'bad_args',
    [`${name} is not a valid profile. Correct these places:`, ...lines].join('\n  '),
  );
}

/** Undefined keeps zod's message. */
function issueMessage(issue: z.core.$ZodRawIssue): string | undefined {
  if (issue.code === 'unrecognized_keys' && issue.inst instanceof z.ZodObject)
    return `Unknown key; use one of ${Object.keys(issue.inst.shape).join(', ')}`;
  if (issue.inst instanceof z.ZodRecord && issue.inst.keyType instanceof z.ZodEnum && issue.code !== 'invalid_type')
    return `Unknown key; use one of ${issue.inst.keyType.options.join(', ')}`;
  if (issue.code === 'invalid_key') return `The key ${issue.issues[0]?.message}`;
  if (issue.code === 'invalid_value' && issue.input === undefined)
    return `Missing; add it with the value ${JSON.stringify(issue.values[0])}`;
  if (issue.code !== 'invalid_type') return undefined;
  if (issue.input === undefined) return `Missing; add this ${issue.expected}`;
  return issue.expected === 'array' ? 'Expected a list in square brackets' : undefined;
}

function notAProfile(name: string): MinutebookError {
  return new MinutebookError('bad_args', `${name} is not a profile. ${createAdvice}`);
}

/** Streams the file, because a pipe has no size. */
async function readBounded(file: string): Promise<Buffer> {
  const bytes = await buffer(createReadStream(file, { end: maxBytes })).catch((error: unknown) => {
    const errno = errnoOf(error);
    if (errno === null) throw error;
    const reason = { ENOENT: 'does not exist', EISDIR: 'is a folder' }[errno] ?? `cannot be read (${errno})`;
    throw new MinutebookError('bad_args', `The profile ${file} ${reason}. Give the path of a JSON file.`);
  });
  if (bytes.length <= maxBytes) return bytes;
  throw new MinutebookError('bad_args', `${file} exceeds the ${maxMegabytes} MB limit for a profile. ${createAdvice}`);
}
