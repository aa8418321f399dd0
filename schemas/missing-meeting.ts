// A meeting that the archive lacks: a later one approves its minutes, or skips its number.

import * as z from 'zod';
import { bodyText, shownOrganization } from './organization.ts';

const missingMeeting = z.object({
  date: z.string().nullable().describe('null if only its number is known'),
  bodyId: z.string(),
  body: z.string(),
  organization: shownOrganization,
  approvedIn: z.string().nullable().describe('id of the document that approves its minutes'),
  number: z.string().optional(),
  between: z.array(z.string()).optional().describe('with `number`, the dates of the meetings before and after it'),
});
export type MissingMeeting = z.infer<typeof missingMeeting>;

export const missingMeetings = z
  .array(missingMeeting)
  .optional()
  .describe('those of the chosen period and bodies that the archive lacks; omitted if none, and in the public view');

/** Its date, or those of the meetings around it. */
export const datesOf = ({ date, between = [] }: MissingMeeting): readonly string[] => (date ? [date] : between);

const shown = 6;

/** Names the latest ones. */
export function missingList(meetings: readonly MissingMeeting[], language: 'en' | 'da'): string {
  const nameOf = ({ date, number, between = [] }: MissingMeeting): string =>
    date ??
    `${language === 'da' ? 'nr.' : 'no.'} ${number} (${[...new Set(between.map((day) => day.slice(0, 4)))].join('–')})`;
  const bodies = [...new Set(meetings.slice(-shown).map(bodyText))].map((name) => {
    const own = meetings.slice(-shown).filter((meeting) => bodyText(meeting) === name);
    return `${name} ${own.map(nameOf).join(', ')}`;
  });
  return [...(meetings.length > shown ? ['…'] : []), ...bodies].join('; ');
}

/** The note beside a count. Empty if none is missing. */
export function missingText(meetings: readonly MissingMeeting[] = [], language: 'en' | 'da' = 'en'): string {
  const { length } = meetings;
  if (length === 0) return '';
  const list = missingList(meetings, language);
  return language === 'da'
    ? `Arkivet mangler mindst ${length} ${length === 1 ? 'møde' : 'møder'} i denne periode: ${list}. Se tjekket.`
    : `The archive lacks at least ${length} ${length === 1 ? 'meeting' : 'meetings'} of this period: ${list}. See the check-up.`;
}
