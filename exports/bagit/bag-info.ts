// Parses and writes the fields of `bag-info.txt`.

import { cleanText } from '#pipeline/stages/edits/metadata/values.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import packageFile from '../../package.json' with { type: 'json' };

export type BagField = readonly [label: string, value: string];

/** Parses `Label=value` or `Label: value`. Archivematica needs labels that are XML names. Throws `bad_args`. */
export function parseBagField(text: string): BagField {
  const line = cleanText(text);
  const [start = '', label] = /^([A-Za-z][\w-]{0,99}) ?[=:] ?/.exec(line) ?? [];
  const value = line.slice(start.length);
  if (label === undefined || value === '')
    throw new MinutebookError(
      'bad_args',
      `--bag-info ${JSON.stringify(text)} must be a label without spaces and a value, such as "Source-Organization=City Archive".`,
    );
  if (/^payload-oxum$/i.test(label))
    throw new MinutebookError('bad_args', 'Payload-Oxum is computed from the files. Remove it from --bag-info.');
  if (/^bagging-date$/i.test(label) && !isDay(value))
    throw new MinutebookError('bad_args', 'Bagging-Date must be a date such as 2024-01-31.');
  return [label, value];
}

const isDay = (text: string): boolean => new Date(text).toJSON()?.slice(0, 10) === text;

/** There is no Bagging-Date unless the user gives one, so that the same store gives the same bytes. */
export function bagInfoText(given: readonly BagField[], payload: { bytes: number; files: number }): string {
  const fields = [
    ...given,
    ['Bag-Software-Agent', `minutebook ${packageFile.version}`],
    ['Payload-Oxum', `${payload.bytes}.${payload.files}`],
  ];
  return fields.map(([label, value]) => `${label}: ${value}\n`).join('');
}
