// Remembers the sources of a sheet without importing them: all, or none if a row is wrong.
import * as z from 'zod';
import { idOf } from '#operations/updates/places.ts';
import { answerNamed, readSourceSheet, saysYes } from '#operations/updates/source-sheet.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { defineTask, parseInput } from '../task.ts';
import type { Warning } from '../warning.ts';
import { addSource, newSourceOf } from './add-source.ts';

const [maxRows, maxNamed] = [1_000, 10];

export const addSources = defineTask({
  input: z.strictObject({
    name: z.string(),
    bytes: z.custom<Buffer>(Buffer.isBuffer),
    allowPrivateAddresses: z.boolean().default(false),
  }),
  async run(context, { name, bytes, allowPrivateAddresses }, call) {
    const { rows, ignored } = await readSourceSheet(bytes, name);
    if (rows.length > maxRows) throw new MinutebookError('bad_args', `${name} has more than ${maxRows} sources.`);
    const sources = new Map<string, z.output<typeof addSource.input>>();
    const errors: string[] = [];
    for (const { row, cells } of rows)
      try {
        const { place = '', answer, permission, ...others } = cells;
        const given = { ...others, place, answer: answer && answerNamed(answer), allowPrivateAddresses };
        const source = parseInput(addSource.input, {
          ...given,
          ...(permission && { withPermission: saysYes(permission) }),
        });
        const id = idOf(newSourceOf(context, source));
        if (sources.has(id)) throw new MinutebookError('bad_args', 'An earlier row has the same address.');
        sources.set(id, source);
      } catch (error) {
        if (!(error instanceof MinutebookError && error.code === 'bad_args')) throw error;
        errors.push(`${row}: ${error.message}`);
      }
    const more = errors.length > maxNamed ? [`${errors.length - maxNamed} more rows are wrong.`] : [];
    if (errors.length > 0)
      throw new MinutebookError('bad_args', [...errors.slice(0, maxNamed), ...more].join(' '), {
        advice: 'No source was added. Correct the sheet, and add it again.',
      });
    await context.createStore?.();
    const added = await Array.fromAsync(sources.values(), (source) => addSource.run(context, source, call));
    const message = `These columns are not used: ${ignored.join(', ')}.`;
    const warnings: Warning[] = ignored.length > 0 ? [{ code: 'ignored_columns', message }] : [];
    return { added, warnings };
  },
});
