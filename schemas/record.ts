// The minutes record: what one meeting becomes. Meaning and origin of every name: docs/record.md.
import * as z from 'zod';
import { closure } from './closure.ts';
import { issue } from './codes.ts';
import { dispute } from './dispute.ts';
import { doubtfulMatch } from './edits/masks.ts';
import { documentKind, supplied } from './edits/supplied.ts';
import { evidenceList } from './evidence.ts';
import { attachment, item } from './item.ts';
import { attendance, attendanceChange, meeting } from './meeting.ts';
import { boxSchema, machineTranscription, pageTranscription, textSource, uncheckedReason } from './pages.ts';

export * from './decision.ts';
export * from './item.ts';
export * from './meeting.ts';

/** Semantic version of the record's shape. */
export const schemaVersion = '1.10.0';

export { documentKind };
export type DocumentKind = z.infer<typeof documentKind>;

export const approvalStatus = z.enum(['draft', 'provisional', 'approved', 'corrected', 'unknown']);
export type ApprovalStatus = z.infer<typeof approvalStatus>;

export const file = z.strictObject({
  name: z.string().describe('file name at import; not an identifier'),
  path: z.string().optional().describe('path within the imported folder or ZIP file; omitted if it is just the name'),
  size: z.int().nonnegative().describe('bytes'),
  sha256: z.string().describe('of the PDF bytes, hex'),
  mediaType: z.literal('application/pdf'),
  pageCount: z.int().nonnegative().describe('pages of the PDF'),
  part: z
    .strictObject({ firstPage: z.int().positive(), lastPage: z.int().positive() })
    .optional()
    .describe('the pages of this meeting, if the PDF was split into several'),
  title: z.string().nullable().describe('from the metadata of the PDF, null if absent'),
  author: z.string().nullable().describe('from the metadata of the PDF'),
  creator: z.string().nullable().describe('program the document was written with, from the metadata of the PDF'),
  producer: z.string().nullable().describe('program that made the PDF, from its metadata'),
  createdAt: z.string().nullable().describe('ISO 8601 as far as the PDF gives it'),
  encrypted: z.boolean().describe('true if the PDF is encrypted but opens without a password'),
  attachmentsEmbedded: z.array(z.string()).describe('names of files embedded in the PDF; they are never opened'),
  revised: z
    .literal(true)
    .optional()
    .describe('of a typeset text: evidence refers to revised pages, with its markings and without hidden words'),
});
export type FileFacts = z.infer<typeof file>;

export const coverage = z.strictObject({
  pages: z.int().nonnegative().describe('all pages of the PDF'),
  textPages: z.int().nonnegative().describe('pages read from their text layer'),
  ocrPages: z.int().nonnegative().describe('pages read by OCR'),
  mixedPages: z.int().nonnegative().describe('pages read from both'),
  blankPages: z.int().nonnegative().describe('blank pages'),
  failedPages: z.array(z.int().positive()).describe('1-based numbers of pages that could not be read'),
  handwrittenPages: z
    .array(z.int().positive())
    .optional()
    .describe('1-based numbers of pages of handwriting without a transcription; omitted if there are none'),
  poorPages: z
    .array(z.int().positive())
    .optional()
    .describe('1-based numbers of scanned pages with many misread words or much unread ink; omitted if there are none'),
  secondEnginePages: z
    .array(z.int().positive())
    .optional()
    .describe('1-based numbers of pages that were read with the OCR models; omitted if there are none'),
  characters: z
    .int()
    .nonnegative()
    .describe('characters of body text in the canonical text, excluding running headers and footers'),
  charactersAssigned: z
    .int()
    .nonnegative()
    .describe('characters that belong to the meeting header, attendance, an item or an attachment'),
});
export type Coverage = z.infer<typeof coverage>;

export const grade = z.enum(['excellent', 'good', 'fair', 'poor']);
export type Grade = z.infer<typeof grade>;

export const appliedProfile = z.strictObject({
  name: z.string(),
  hash: z.string().describe('SHA-256 of the profile as canonical JSON, hex'),
  similarity: z.number().min(0).max(1).nullable().describe("to the profile's template; null if it has none"),
});
export type AppliedProfile = z.infer<typeof appliedProfile>;

export const appliedModel = z.strictObject({
  name: z.string(),
  promptVersion: z.int().positive(),
  requests: z.array(z.string()).describe('hashes of the requests whose answers were used'),
  anchored: z.int().nonnegative().describe('pointers, names and numbers of the answers that were found in the text'),
  dropped: z.int().nonnegative().describe('those that were not'),
  privatePersons: z
    .array(z.strictObject({ start: z.int(), end: z.int() }))
    .optional()
    .describe('the names that it suggests masking'),
});
export type AppliedModel = z.infer<typeof appliedModel>;

export const qualitySignals = z.strictObject({
  unexplainedDecisions: z.int().nonnegative().describe('sentences with deciding words that no fact explains'),
  unexplainedVotes: z.int().nonnegative().describe('sentences with voting words that no fact explains'),
  outlineMargin: z.number().optional().describe('lead of the chosen outline over the second best, 0..1'),
  profileDisagreement: z.number().optional().describe('share of facts on which the profile and the rules disagree'),
  profileScore: z.number().optional().describe('leave-one-out F1 of the profile, 0..1'),
});
export type QualitySignals = z.infer<typeof qualitySignals>;

export const extraction = z.strictObject({
  pipelineVersion: z.string().describe('version of the stages that made the record'),
  configHash: z.string().describe('hash of the settings that can change the record'),
  profile: appliedProfile.optional().describe('omitted if no profile was applied'),
  model: appliedModel.optional().describe('omitted if no answer of a language model was applied'),
  coverage,
  pages: z.array(
    z.strictObject({
      number: z.int().positive(),
      width: z.number(),
      height: z.number(),
      rotation: z.literal([0, 90, 180, 270]),
      textSource,
      textTrust: z.number().min(0).max(1),
      ocrConfidence: z.number().min(0).max(1).nullable(),
      unchecked: uncheckedReason.optional(),
      transcription: pageTranscription.optional().describe('the file that the text of the page comes from'),
      machineTranscription: machineTranscription.optional().describe('omitted unless a language model made that file'),
    }),
  ),
  textSha256: z.string().describe('of the canonical text, hex'),
  signals: qualitySignals.optional().describe('inputs of the quality estimate that are not elsewhere in the record'),
  quality: z.number().min(0).max(1).optional().describe('estimated F1 score of the record, 0..1'),
  grade: grade.describe('derived from quality'),
});
export type Extraction = z.infer<typeof extraction>;

export const reviewStatus = z.enum(['unreviewed', 'corrected', 'reviewed']);
export type ReviewStatus = z.infer<typeof reviewStatus>;

const maskedSpan = z.strictObject({
  start: z.int(),
  end: z.int(),
  correction: z.int().positive().optional().describe('the number of the correction that masks it'),
  underMarker: z
    .literal(true)
    .optional()
    .describe(
      'OCR read it through a marker, so it is hidden until a `mask` or `dismiss-mask` edit of this span decides',
    ),
  evidence: evidenceList.optional(),
});

const maskedArea = z.strictObject({
  page: z.int().positive(),
  first: boxSchema.describe('the first word of the line'),
  last: boxSchema.describe('its last word'),
});
export type MaskedArea = z.infer<typeof maskedArea>;

export const review = z.strictObject({
  status: reviewStatus,
  unanchored: z.array(z.int().positive()).describe('numbers of the corrections whose text is no longer found'),
  openedItems: z.array(z.string()).describe('ids of the items that a correction opened to the public'),
  closedText: z.array(z.strictObject({ start: z.int(), end: z.int() })).describe('spans that stay withheld'),
  closedNames: z.array(z.string()).describe('closed titles and attachment names that a correction replaced or deleted'),
  dismissedSuggestions: z.array(z.strictObject({ role: z.string(), start: z.int(), end: z.int() })).optional(),
  masks: z.array(maskedSpan).optional().describe('every masked occurrence, in printed order; they may overlap'),
  maskedAreas: z
    .array(maskedArea)
    .optional()
    .describe('the masked lines of a scan that is now read differently; the public PDF covers them too'),
  maskedQuotes: z
    .array(z.string())
    .optional()
    .describe('masked wherever they occur, also in values that are not printed'),
  doubtfulMatches: z.array(doubtfulMatch).optional().describe('places that a mask may apply to, in printed order'),
  lostMasks: z
    .array(z.int().positive())
    .optional()
    .describe('numbers of the masks whose text is no longer found; the document is then withheld'),
  clearance: z
    .enum(['cleared', 'lapsed'])
    .optional()
    .describe('for publication; it lapses if text has become public since the document was cleared or reviewed'),
  uncleared: z.literal(true).optional().describe('reviewed without being cleared for publication'),
  newText: evidenceList.optional().describe('the public words that a lapsed clearance does not cover'),
  releasedPages: z.array(z.int().positive()).optional().describe('unchecked pages that a reviewer has released'),
});
export type Review = z.infer<typeof review>;

export const minutesRecord = z.strictObject({
  schemaVersion: z.literal(schemaVersion),
  id: z
    .string()
    .regex(/^[0-9a-f]{64}$/)
    .describe('SHA-256 of the PDF bytes; derived from it for the later meetings of a volume'),
  type: z.literal('minutes'),
  language: z.string().describe('BCP 47; "und" if undetermined'),
  documentKind: documentKind.describe('an agenda gets items but no decisions'),
  approvalStatus: approvalStatus.describe('as stated in the document'),
  file,
  supplied: supplied.optional().describe('metadata from the user, not read from the document'),
  extraction,
  meeting,
  attendance: z.array(attendance),
  attendanceChanges: z.array(attendanceChange).describe('arrivals, departures and recusals'),
  items: z.array(item).describe('flat, in printed order; sub-items point to their parent'),
  attachments: z.array(attachment).describe('those listed for the document as a whole'),
  closures: z.array(closure).optional().describe('business that is closed to the public'),
  disputes: z.array(dispute).optional().describe('between a language model and the tagger; omitted if there are none'),
  review: review.optional().describe('omitted if no correction is in force and no word is under a marker'),
  issues: z.array(issue).describe('findings that need review'),
});
export type MinutesRecord = z.infer<typeof minutesRecord>;
