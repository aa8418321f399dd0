// Reads edits from command-line arguments or a JSON file.
import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import * as z from 'zod';
import { decodeEditedText, parseEditedJson } from '#pipeline/system/config/edited-json.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { correctionRequest } from '#schemas/edits/correction.ts';

const request = correctionRequest.partial({ revision: true });
type Request = z.infer<typeof request>;

const numericFields = new Set(['level', 'yes', 'no', 'abstain', 'absent']);
const listFields = new Set(['ballots', 'operative', 'amounts', 'dissent', 'elected']);

/** `outcome=rejected`, or `mover=` for none; a list is JSON. A word without a name is the value of a meeting field. */
export function parseValues(pairs: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(
    pairs.map((pair) => {
      const [prefix = '', key = 'value'] = /^(\w{1,20})=/u.exec(pair) ?? [];
      if (prefix === '' && pairs.length > 1)
        throw new MinutebookError(
          'bad_args',
          `Write "${pair}" as FIELD=VALUE, and put quotes around text with spaces.`,
        );
      const text = pair.slice(prefix.length).trim();
      if (listFields.has(key)) return [key, parseEditedJson(text || '[]', `The value of ${key}`).value];
      if (text === '') return [key, null];
      return [key, numericFields.has(key) ? Number(text) : text];
    }),
  );
}

/** Takes a request as for the HTTP API, a list of edits or one edit. Throws `bad_args`. */
export function parseRequest(value: unknown): Request {
  const parsed = request.safeParse(
    typeof value === 'object' && value !== null && 'edits' in value ? value : { edits: [value].flat() },
  );
  if (parsed.success) return parsed.data;
  throw new MinutebookError('bad_args', `The edit is not valid; see docs/review.md.\n${z.prettifyError(parsed.error)}`);
}

/** `-` is standard input. */
export async function readEdits(file: string): Promise<unknown> {
  const bytes = await buffer(file === '-' ? process.stdin : createReadStream(file)).catch((cause: unknown) => {
    throw new MinutebookError('bad_args', `${file} cannot be read. Give the path of a JSON file with edits.`, {
      cause,
    });
  });
  return parseEditedJson(decodeEditedText(bytes), file).value;
}
