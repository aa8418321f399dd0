// Tests a record against the filter of an export.
import { type Filter, hasText, hasWords } from '../../catalogue/filter.ts';
import type { MinutesRecord } from '../../schemas/record.ts';

export type { Filter };

export const everything: Filter = { body: null, from: null, to: null, language: null };

export function matches(filter: Filter, { meeting, language: own }: MinutesRecord): boolean {
  const { body, organization, from, to, language } = filter;
  const { date } = meeting;
  return (
    (body === null || hasText(meeting.body ?? '', body) || hasWords(meeting.body ?? '', body, own)) &&
    (organization === undefined || hasWords(meeting.organization ?? '', organization, 'und')) &&
    (from === null || (date !== null && date >= from)) &&
    (to === null || (date !== null && date <= to)) &&
    (language === null || own === language || own.startsWith(`${language}-`))
  );
}
