// Masks doubtful matches and words under a marker, or leaves them public.

import * as z from 'zod';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { markedPlaces } from '../../../pipeline/public/markers.ts';
import { findCorrections } from '../../../pipeline/review/corrections/state.ts';
import type { Edit } from '../../../schemas/edits/correction.ts';
import { correct } from '../corrections/correct.ts';
import { byPrefix } from '../documents/ids.ts';
import { defineTask } from '../task.ts';

export const decideMaskDoubts = defineTask({
  input: byPrefix.extend({
    decision: z.enum(['accept', 'reject']),
    places: z
      .array(z.union([z.string(), z.int()]))
      .min(1)
      .describe('the `start` of each, which stays the same while others are decided'),
    author: z.string().optional(),
  }),
  async run(context, { id, decision, places, author }, call) {
    const op = decision === 'accept' ? 'mask' : 'dismiss-mask';
    const { record, revision } = await findCorrections(context.store, id);
    const waiting = [...markedPlaces(record), ...(record.review?.doubtfulMatches ?? [])];
    const edits = places.map((place): Edit => {
      const match = waiting.find(({ start }) => `${start}` === `${place}`);
      if (match) return { op, selection: { start: match.start, end: match.end } };
      throw new MinutebookError(
        'bad_args',
        `No doubtful match is at ${place}. \`minutebook masks doubts\` lists them, and \`minutebook masks markers\` the words under a marker.`,
      );
    });
    return correct.run(context, { id, edits, revision, author }, call);
  },
});
