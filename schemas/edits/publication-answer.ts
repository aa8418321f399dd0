// The user's answer to "May the public see these files?". See docs/publishing.md.

import * as z from 'zod';
import { minutesRecord } from '../record.ts';

export const publicationAnswer = z.enum(['already-public', 'needs-approval', 'by-wording']);
export type PublicationAnswer = z.infer<typeof publicationAnswer>;

/** `none` takes the answer away, and `undo` restores the one before it. */
export const answerChange = z.enum([...publicationAnswer.options, 'none', 'undo']);
export type AnswerChange = z.infer<typeof answerChange>;

export const documentAnswer = z.strictObject({
  answer: publicationAnswer.nullable().describe('of its file'),
  isTakenDown: z.literal(true).optional().describe('its publisher has taken it down, and nobody has approved it since'),
  withoutWording: minutesRecord
    .optional()
    .describe('if it is already public: its record with only the closures that people have made'),
});
export type DocumentAnswer = z.infer<typeof documentAnswer>;

/** If it selects files in several ways, it means those that each of them selects. */
export const answerRequest = z.strictObject({
  answer: answerChange.optional().describe('without it, nothing is changed'),
  paths: z.array(z.string().min(1)).optional().describe('folders, ZIP files or files, as they were named at import'),
  documents: z.array(z.string()).optional().describe('ids; the answer is for the whole file of each'),
  body: z.string().min(1).optional().describe('its name or id; `needs-approval` also covers its linked papers'),
  answered: z
    .enum([...publicationAnswer.options, 'none'])
    .optional()
    .describe('the files that have been read and have this answer now'),
  all: z.boolean().optional().describe('every file that the store holds now'),
});
export type AnswerRequest = z.infer<typeof answerRequest>;

/** The numbers count files. */
export const answerReport = z.strictObject({
  files: z.int().describe('selected'),
  changed: z.int(),
  noLongerNeedApproval: z.int().describe('those of them that needed approval before'),
  alreadyPublic: z.int(),
  needsApproval: z.int(),
  byWording: z.int(),
  unanswered: z.int(),
  linkedPapers: z.int().optional().describe('selected because they are papers of the meetings of the body'),
  sharedWithOtherBodies: z.array(z.string()).describe('ids of files of the body that were therefore not made public'),
  stillRestricted: z
    .array(z.strictObject({ place: z.string().optional(), files: z.array(z.string()) }))
    .optional()
    .describe('ids of files that keep a narrower restriction: that of the source at `place`, or else their own'),
  sources: z
    .array(z.strictObject({ place: z.string(), answer: z.enum([...publicationAnswer.options, 'none']) }))
    .optional()
    .describe('those of the selected folders or body whose new files are not already public, with what these get'),
  lifted: z
    .array(z.string())
    .optional()
    .describe('restricted subfolders and waiting sources whose new files are no longer held back'),
  papersWithOtherAnswer: z
    .array(z.string())
    .optional()
    .describe('ids of files that are linked to the selected minutes as papers, but did not get the answer'),
});
export type AnswerReport = z.infer<typeof answerReport>;

export const stricterFile = z.strictObject({ id: z.string(), name: z.string() });
/** A file that was delivered as already public, but still needs approval because of an earlier answer. */
export type StricterFile = z.infer<typeof stricterFile>;
