// The review queue, and the jobs that learn, apply and roll back a profile. See docs/assist.md.
import * as z from 'zod';
import { factSummary } from '../edits/correction.ts';
import { reviewStatus } from '../record.ts';
import { profileGroup } from './profile.ts';

const progress = z.strictObject({ done: z.int(), total: z.int() });
export type Progress = z.infer<typeof progress>;

const document = z.strictObject({ id: z.string(), name: z.string(), date: z.string().nullable() });
const queuedDocument = document.extend({ pages: z.int(), quality: z.number(), status: reviewStatus });
export type QueuedDocument = z.infer<typeof queuedDocument>;

const queuedTemplate = z.strictObject({
  name: z.string(),
  size: z.int().describe('documents'),
  quality: z.number().describe('mean estimated F1 of the unreviewed documents'),
  benefit: z.number().describe('their summed shortfall in quality, divided by one more than the number reviewed'),
  next: z.array(queuedDocument).describe('to review, best first'),
  reviewed: z.int(),
  examples: z.array(queuedDocument).describe('the latest reviewed documents'),
  profile: z.strictObject({ name: z.string(), hash: z.string() }).nullable(),
  weightsIgnored: z.literal(true).optional().describe('set if an earlier version learned the profile; learn it again'),
});
export type QueuedTemplate = z.infer<typeof queuedTemplate>;

export const reviewQueue = z.strictObject({
  templates: z.array(queuedTemplate).describe('highest benefit first'),
  total: z.int().describe('templates in the archive'),
  indexing: progress.nullable().describe('set while the list is out of date; ask again'),
  job: z.string().nullable().describe('id of a job that is changing records'),
});
export type ReviewQueue = z.infer<typeof reviewQueue>;

const previewedDocument = document.extend({ removed: z.array(factSummary), added: z.array(factSummary) });
export type PreviewedDocument = z.infer<typeof previewedDocument>;

const lesson = z.strictObject({
  list: z.enum([
    'labels',
    'outcomes',
    'organizations',
    'bodies',
    'locations',
    'roster',
    'attachmentNames',
    'notHeadings',
  ]),
  meaning: z.string().nullable().describe('the kind of label, or the outcome'),
  phrases: z.array(z.string()),
});
export type Lesson = z.infer<typeof lesson>;

const effect = z.strictObject({ role: factSummary.shape.role, added: z.int(), changed: z.int(), removed: z.int() });
export type Effect = z.infer<typeof effect>;

const preview = z.strictObject({
  name: z.string().describe('of the profile'),
  hash: z.string(),
  replaces: z.string().nullable().describe('hash of the profile that has this name now'),
  examples: z.int(),
  score: z
    .strictObject({ rules: z.number().nullable(), profile: z.number().nullable() })
    .nullable()
    .describe('leave-one-out F1; null with one example'),
  affected: z.int().describe('unreviewed documents that will be extracted again'),
  documents: z.array(previewedDocument).describe('those of a sample of them whose facts change'),
  unchanged: z.int().describe('the other documents of the sample'),
  effects: z.array(effect).describe('facts in the sample, by role'),
  newMembers: z.array(z.string()).optional().describe('people in the sample who become members, and were none before'),
  renamed: z
    .array(z.strictObject({ from: z.string(), to: z.string().nullable() }))
    .optional()
    .describe('organisations and bodies in the sample'),
  lessons: z.array(lesson).describe('names and phrases that the profile did not have before'),
  turnedOff: z.array(profileGroup).describe('groups of facts that learning made worse, and that it leaves alone'),
  learnedFrom: z.array(document),
  leftOut: z.array(document).describe('neither learned from nor read with the profile'),
});
export type Preview = z.infer<typeof preview>;

const failedDocument = z.strictObject({ id: z.string(), message: z.string() });
export type FailedDocument = z.infer<typeof failedDocument>;

export const learningJob = z.strictObject({
  id: z.string(),
  state: z.enum(['learning', 'ready', 'applying', 'applied', 'rolling-back', 'rolled-back', 'failed']),
  progress: progress.nullable(),
  preview: preview.nullable(),
  failures: z.array(failedDocument).describe('documents that keep their earlier record'),
  error: z.string().nullable(),
});
export type LearningJob = z.infer<typeof learningJob>;
