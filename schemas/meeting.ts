// The meeting and its people: the head and the attendance part of a minutes record.

import * as z from 'zod';
import { confirmed } from './confirmation.ts';
import { confidence, evidenceList, typed } from './evidence.ts';
import { clockTime, isoDate, text } from './printed.ts';

export const classification = z.enum(['ordinary', 'extraordinary', 'constitutive', 'joint', 'other']);

export const quorum = z.strictObject({
  required: z.int().nullable().describe('members needed, as printed'),
  present: z.int().nullable().describe('members present, as printed'),
  met: z.boolean().nullable().describe('whether the document states that the quorum was met'),
});

export const meeting = z.strictObject({
  organization: text.nullable().describe('municipality, company or association, as printed'),
  body: text.nullable().describe('council, committee or general meeting, as printed'),
  classification: classification.nullable().describe('kind of meeting, null if not stated'),
  number: text.nullable().describe("the meeting's or protocol's own number, as printed"),
  date: isoDate.nullable().describe('the day the meeting began, ISO 8601'),
  yearInferred: z
    .literal(true)
    .optional()
    .describe('the year is not printed with the date, and comes from other text or the neighbouring meetings'),
  startTime: clockTime.nullable().describe('24 h HH:MM'),
  endTime: clockTime.nullable().describe('24 h HH:MM, when the meeting was closed'),
  location: text.nullable().describe('as printed'),
  title: text.nullable().describe('heading of the document, as printed'),
  chair: z.string().nullable().describe('id of the attendance entry'),
  secretary: z.string().nullable().describe('id of the attendance entry'),
  quorum: quorum.nullable().describe('null if not mentioned'),
  previousMeeting: isoDate.nullable().describe('ISO 8601'),
  nextMeeting: isoDate.nullable().describe('ISO 8601'),
  typed,
  confirmed,
  confidence: z.record(z.string(), confidence).describe('by field: date, body, …'),
  evidence: z.record(z.string(), evidenceList).describe('by field: date, body, …'),
});
export type Meeting = z.infer<typeof meeting>;

export const attendanceRole = z.enum([
  'chair',
  'vice-chair',
  'secretary',
  'keeper-of-minutes',
  'teller',
  'member',
  'substitute',
  'staff',
  'guest',
  'unknown',
]);
export type AttendanceRole = z.infer<typeof attendanceRole>;

export const attendanceStatus = z.enum(['present', 'absent', 'excused', 'substituted', 'partial', 'remote', 'unknown']);
export type AttendanceStatus = z.infer<typeof attendanceStatus>;

export const attendance = z.strictObject({
  id: z
    .string()
    .regex(/^p\d+$/)
    .describe('p1, p2, … in printed order'),
  name: text.describe('without titles, party letters, roles and contact data'),
  verbatim: text.describe('the entry as printed'),
  party: text.nullable().describe('as printed'),
  organization: text.nullable().describe('whom the person represents'),
  role: attendanceRole,
  title: text.nullable().describe('post or profession, as printed'),
  status: attendanceStatus.describe(
    'partial: came late, left early or missed items; substituted: a named substitute sat instead; remote: attended online',
  ),
  substituteFor: z.string().nullable().describe('id of the attendance entry'),
  proxyHolder: z
    .string()
    .optional()
    .describe(
      "id of the attendance entry that holds this person's proxy; only from a language model. Omitted before schema 1.10.0",
    ),
  typed,
  confirmed,
  confidence,
  evidence: evidenceList,
});
export type Attendance = z.infer<typeof attendance>;

export const attendanceChange = z.strictObject({
  person: z.string().nullable().describe('id of the attendance entry, null if the name could not be matched'),
  verbatim: text.describe('the sentence as printed'),
  change: z.enum(['arrival', 'departure', 'recusal']),
  item: z.string().nullable().describe('id of the item at which it happened'),
  timing: z.enum(['before', 'during', 'after']).nullable().describe('before, during or after that item'),
  time: clockTime.nullable().describe('24 h HH:MM'),
  confirmed,
  evidence: evidenceList,
});
export type AttendanceChange = z.infer<typeof attendanceChange>;
