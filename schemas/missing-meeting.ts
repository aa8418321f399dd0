// A meeting whose minutes a later one approves, but which the archive lacks.
import * as z from 'zod';

const missingMeeting = z.object({
  date: z.string(),
  bodyId: z.string(),
  body: z.string(),
  approvedIn: z.string().describe('id of the document that approves its minutes'),
});
export type MissingMeeting = z.infer<typeof missingMeeting>;

export const missingMeetings = z
  .array(missingMeeting)
  .optional()
  .describe('those of the chosen period and bodies that the archive lacks; omitted if none, and in the public view');

const shown = 3;

/** The note beside a count. Empty if none is missing. */
export function missingText(meetings: readonly MissingMeeting[] = [], language: 'en' | 'da' = 'en'): string {
  const { length } = meetings;
  if (length === 0) return '';
  const named = meetings.slice(-shown).map(({ body, date }) => `${body} ${date}`);
  const list = [...(length > shown ? ['…'] : []), ...named].join(', ');
  return language === 'da'
    ? `Arkivet mangler ${length} ${length === 1 ? 'møde' : 'møder'} i denne periode, hvis referat godkendes senere: ${list}. Se tjekket.`
    : `The archive lacks ${length} ${length === 1 ? 'meeting' : 'meetings'} of this period whose minutes were approved later: ${list}. See the check-up.`;
}
