// The issue codes a record may carry: what a person should look at.
import * as z from 'zod';
import { evidenceList } from './evidence.ts';

export const issueCode = z.enum([
  'PAGE_FAILED',
  'PAGE_WITHOUT_TEXT',
  'TEXT_LAYER_SUSPECT',
  'OCR_LOW_CONFIDENCE',
  'NOT_MINUTES',
  'NO_ITEMS',
  'NO_ATTENDANCE',
  'NO_DATE',
  'DATE_AMBIGUOUS',
  'METADATA_MISMATCH',
  'SEVERAL_MEETINGS',
  'LANGUAGE_UNSUPPORTED',
  'ITEM_NUMBER_GAP',
  'ITEM_NUMBER_REPEATED',
  'CONTENTS_MISMATCH',
  'DECISION_MISSING',
  'DECISION_UNEXPLAINED',
  'VOTE_UNEXPLAINED',
  'OUTCOME_UNKNOWN',
  'OUTCOME_CONTRADICTS_VOTE',
  'VOTE_TALLY_MISMATCH',
  'VOTER_NOT_PRESENT',
  'VOTER_TWICE',
  'ATTENDANCE_CONTRADICTION',
  'NAME_UNRESOLVED',
  'ATTACHMENT_MISSING',
  'ATTACHMENTS_EMBEDDED',
  'ACTIVE_CONTENT',
  'PERSONAL_NUMBER',
  'HIDDEN_TEXT',
  'TEXT_STRUCK',
  'TEXT_LOST',
  'TEXT_EXCLUDED',
  'CORRECTION_UNANCHORED',
  'REVIEW_OUTDATED',
  'MODEL_FAILED',
  'MODEL_REJECTED',
  'MODEL_STALE',
  'EVIDENCE_MISMATCH',
  'TEXT_UNASSIGNED',
]);
export type IssueCode = z.infer<typeof issueCode>;

/** Warnings that text may be lost, or that private text may get out. To check always lists them. */
export const lossAndPrivacyCodes: readonly IssueCode[] = [
  'PERSONAL_NUMBER',
  'HIDDEN_TEXT',
  'CORRECTION_UNANCHORED',
  'REVIEW_OUTDATED',
  'LANGUAGE_UNSUPPORTED',
  'PAGE_FAILED',
  'PAGE_WITHOUT_TEXT',
  'TEXT_LAYER_SUSPECT',
  'OCR_LOW_CONFIDENCE',
  'TEXT_LOST',
  'TEXT_STRUCK',
  'TEXT_EXCLUDED',
  'TEXT_UNASSIGNED',
];

export const severity = z.enum(['info', 'warning', 'error']);

export const issue = z.strictObject({
  code: issueCode,
  severity,
  path: z.string().describe('JSON Pointer into the record'),
  message: z.string().describe('plain English'),
  evidence: evidenceList,
  dismissed: z.literal(true).optional().describe('by a reviewer; the severity is then info'),
});
export type Issue = z.infer<typeof issue>;
