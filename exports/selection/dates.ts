// Gives a record the date that the catalogue of its audience has settled.
import type { MinutesRecord } from '#schemas/record.ts';

export const withDate = (record: MinutesRecord, date: string | undefined): MinutesRecord =>
  date === undefined ? record : { ...record, meeting: { ...record.meeting, date } };
