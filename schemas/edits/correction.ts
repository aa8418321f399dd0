// Corrections: the edits that a client sends, and the anchored form in which they are stored. See docs/review.md.

import * as z from 'zod';
import { issueCode } from '../codes.ts';
import { evidenceList } from '../evidence.ts';
import { minutesRecord, reviewStatus } from '../record.ts';
import { anchor } from './anchor.ts';
import { cleared } from './clearance.ts';
import { amountValues, role, secondaryRole, text, values } from './fact-values.ts';
import { meetingRange, position } from './input.ts';
import { lineChange } from './line-change.ts';
import { batchMark } from './look-alikes.ts';
import { sumChange } from './sum-change.ts';

export { type FactRole, type FactValues, valuesByRole } from './fact-values.ts';

export const correctionVersion = '1.2.0';
/** Only corrections of lines have it, so that the previous release can read the others. */
export const lineCorrectionVersion = '1.3.0';
/** Likewise, only corrections of secondary facts have it. */
export const secondaryCorrectionVersion = '1.4.0';
/** Likewise, only corrections of text that is not from a transcription, and those of look-alikes, have it. */
export const printedCorrectionVersion = '1.6.0';

/** Likewise, only the readings of the second OCR engine, and the kept positions of masks, have it. */
export const scanCorrectionVersion = '1.7.0';
/** Likewise, only verdicts on sums and the corrections that minutebook adds by itself have it. */
export const sumCorrectionVersion = '1.8.0';
/** Likewise, only corrections of the kind of a decision, and those that hold payees, have it. */
export const kindCorrectionVersion = '1.9.0';
/** Likewise, only corrections of the topic of a decision have it. */
export const latestCorrectionVersion = '1.10.0';

export const factSummary = z.strictObject({ role, values });
export type FactSummary = z.infer<typeof factSummary>;

const selection = z.union([
  z.strictObject({ start: z.int().nonnegative(), end: z.int().positive() }).describe('offsets into the canonical text'),
  z.strictObject({
    quote: text.max(5000),
    page: z.int().positive().optional(),
    occurrence: z.int().positive().optional().describe('from 1; needed if the quote is printed more than once'),
  }),
]);
export type TextSelection = z.infer<typeof selection>;

const fact = z.string().max(100).describe('a JSON Pointer (/items/0/decisions/1, /meeting/date) or an id (i1.d2, p3)');
const onward = z.boolean().optional().describe('also the later items that are withheld for the same reason');
const edge = z.enum(['start', 'end']).describe('the boundary with the previous or the next meeting of the file');

export const edit = z.discriminatedUnion('op', [
  z
    .strictObject({ op: z.literal('add'), role, selection, values: values.optional() })
    .describe('replaces the facts of that role that it overlaps'),
  z.strictObject({ op: z.literal('set'), fact, values: values.extend(amountValues) }),
  z.strictObject({ op: z.literal('accept'), fact }).describe('confirms a fact, or that a meeting field is empty'),
  z.strictObject({ op: z.literal('delete'), fact }),
  z
    .strictObject({
      op: z.enum(['count', 'leave-out']),
      selection: selection.optional(),
      amount: z.string().max(100).optional().describe('instead of a selection, the id of an amount (i1.d2.m1)'),
      value: z.number().gt(-1e15).lt(1e15).optional().describe('counts a misread sum with this value; send it alone'),
    })
    .describe('says whether one sum is spending'),
  z.strictObject({
    op: z.literal('decide'),
    dispute: z.string().max(100).describe('its id (q1)'),
    reading: z.enum(['model', 'tagger']),
  }),
  z.strictObject({ op: z.literal('dismiss'), issue: z.string().max(100).describe('a JSON Pointer (/issues/0)') }),
  z.strictObject({ op: z.literal('dismiss-suggestion'), role, selection }),
  z.strictObject({ op: z.literal('merge'), fact }).describe('joins an item to the one before it'),
  z.strictObject({ op: z.literal('split'), selection }).describe('starts an item with the selection as its heading'),
  z.strictObject({ op: z.literal('close'), fact }).describe('an item or attachment'),
  z.strictObject({ op: z.literal('open'), fact, onward }).describe('an item or attachment'),
  z
    .strictObject({
      op: z.literal('mask'),
      selection,
      everywhere: z.boolean().optional().describe('also wherever else the file has the same words'),
    })
    .describe('hides a passage in all public output'),
  z.strictObject({ op: z.literal('dismiss-mask'), selection }).describe('hides a suggested mask'),
  z.strictObject({ op: z.literal('clear') }).describe('clears the document for publication, without confirming facts'),
  z
    .strictObject({ op: z.literal('release'), page: z.int().positive() })
    .describe('lets the public see a page that was not checked for blacked-out words'),
  z
    .strictObject({ op: z.literal('line'), selection, text: z.string().max(1000).describe('empty to delete the line') })
    .describe('replaces the whole line that holds the selection'),
  z
    .strictObject({ op: z.literal('read-picture'), page: z.int().positive() })
    .describe('replaces the text of a page with what OCR reads in its image'),
  z.strictObject({ op: z.literal('add-boundary'), selection }).describe('starts a meeting at the selected line'),
  z.strictObject({ op: z.literal('remove-boundary'), edge }),
  z.strictObject({ op: z.literal('move-boundary'), edge, selection }).describe('to above the selected line'),
  z.strictObject({ op: z.literal('undo'), number: z.int().positive().optional().describe('default: the latest') }),
  z
    .strictObject({
      op: z.literal('review'),
      clear: z.boolean().optional().describe('also clears the document for publication; default: false'),
    })
    .describe('confirms all facts as they are'),
]);
export type Edit = z.infer<typeof edit>;

const revision = z.string().max(100).describe('opaque; changes with the facts and corrections of this meeting');

export const correctionRequest = z.strictObject({
  revision,
  author: text.max(200).optional(),
  edits: z
    .array(edit)
    .min(1)
    .max(1000)
    .describe(
      'saved and undone together. Send undo, review, clear, line, read-picture and boundary edits alone, masks only with masks, and releases only with releases. A clear may follow a review, and is undone by itself',
    ),
});

const target = z.strictObject({
  role,
  anchors: z.array(anchor).describe('one per passage; none for a meeting field that is not printed'),
  before: values.optional().describe('the values that the author saw'),
  under: anchor.nullable().optional().describe('the heading of its item, if printed elsewhere; null for the document'),
  values: values.optional(),
});
export type Target = z.infer<typeof target>;

const mask = z.strictObject({
  op: z.literal('mask'),
  quote: z.string(),
  lines: z.array(z.strictObject({ at: position, anchor })).describe('the selection; each line must be found again'),
  everywhere: z.array(anchor).optional().describe('the lines of the other occurrences that the author saw masked'),
  archive: z.string().optional().describe('the id of the archive mask that this is a copy of'),
  unplaced: z
    .literal(true)
    .optional()
    .describe('the text to hide was not found or is unknown, so the meeting is withheld until this is undone'),
});
export type Mask = z.infer<typeof mask>;

const change = z.discriminatedUnion('op', [
  sumChange,
  lineChange,
  z
    .strictObject({
      op: z.literal('reread'),
      pages: z.array(z.strictObject({ page: z.int().positive(), content: z.string().regex(/^[0-9a-f]{64}$/) })),
    })
    .describe('replaces the text of scanned pages with stored OCR readings, named by their hashes'),
  mask,
  z
    .strictObject({ op: z.literal('keep-masks'), masks: lineChange.shape.masks })
    .describe('the lines that earlier masks covered before a scan was read differently'),
  z.strictObject({ op: z.literal('dismiss-mask'), anchors: z.array(anchor) }),
  meetingRange.extend({ op: z.literal('clear'), ...cleared }),
  meetingRange.extend({ op: z.literal('release'), page: z.int().positive() }),
  target.extend({ op: z.enum(['add', 'set', 'delete', 'close', 'open']) }),
  target
    .omit({ under: true })
    .extend({ op: z.literal('secondary'), role: secondaryRole })
    .describe('changes a secondary fact, or deletes it if there are no values'),
  z.strictObject({
    op: z.literal('dismiss'),
    code: issueCode.optional().describe('of an issue'),
    role: role.optional().describe('of a suggestion'),
    anchors: z.array(anchor),
    path: z.string().optional().describe('of an issue that has no text'),
  }),
  z.strictObject({ op: z.literal('undo'), number: z.int().positive() }),
  z.strictObject({
    op: z.literal('review'),
    from: position.describe('where the meeting started'),
    to: position.nullable().describe('where it ended; null at the end of the file'),
    facts: z.array(target),
    closed: z.array(target),
    ...cleared,
    clear: z.literal(false).optional().describe('the review is no clearance for publication'),
  }),
]);
export type Change = z.infer<typeof change>;

const signed = z.strictObject({
  formatVersion: z.enum([
    '1.0.0',
    '1.1.0',
    correctionVersion,
    lineCorrectionVersion,
    secondaryCorrectionVersion,
    // An inherited mask or closure.
    '1.5.0',
    printedCorrectionVersion,
    scanCorrectionVersion,
    sumCorrectionVersion,
    kindCorrectionVersion,
    latestCorrectionVersion,
  ]),
  author: z.string(),
  time: z.string().describe('ISO 8601, UTC'),
});

/** The data of an input of kind `correction`. */
export const correction = signed.extend({
  changes: z.array(change),
  automatic: z.literal(true).optional().describe('no person made it: minutebook added it to keep text hidden'),
  batch: batchMark.optional().describe('of a correction that was made from a list of look-alikes'),
  inherited: z
    .strictObject({
      key: z.string().describe('identifies what was inherited, so that it is inherited only once'),
      document: z.string().optional().describe('the other version of the meeting; omitted for a spelling of a name'),
    })
    .optional(),
});
export type Correction = z.infer<typeof correction>;

/** The data of an input of kind `boundary`. */
export const boundaryCorrection = signed.extend({
  add: z.array(position),
  remove: z.array(position),
  undoes: z.int().positive().optional(),
});
export type BoundaryCorrection = z.infer<typeof boundaryCorrection>;

const correctionEntry = z.strictObject({
  number: z.int().positive(),
  author: z.string(),
  time: z.string().describe('ISO 8601'),
  state: z.enum(['applied', 'undone', 'unanchored']),
  inherited: z.literal(true).optional().describe('from another version of the meeting, or another spelling of a name'),
  returned: z.literal(true).optional().describe('it withholds a file that was removed and imported again'),
  closedIn: z.string().optional().describe('it withholds a file that these minutes list as closed business'),
  redactedIn: z.string().optional().describe('it masks words that this copy of the document blacks out'),
  batch: z.string().optional().describe('the id of the batch, if it was made from a list of look-alikes'),
  changes: z.array(
    z.strictObject({
      op: z.enum([
        'add',
        'set',
        'accept',
        'delete',
        'dismiss',
        'close',
        'open',
        'mask',
        'dismiss-mask',
        'clear',
        'add-boundary',
        'remove-boundary',
        'undo',
        'review',
      ]),
      code: issueCode.optional().describe('of a dismissed issue'),
      role: role.optional(),
      secondary: secondaryRole.optional().describe('instead of `role`, for a secondary fact'),
      page: z.int().positive().optional(),
      quote: z.string().optional(),
      sum: z.literal(true).optional().describe('a `set` of the one amount in `values`'),
      line: z.literal(true).optional().describe('a `set` of the text of a line'),
      picture: z.literal(true).optional().describe('a `set` that reads the page from its image'),
      reread: z.array(z.int().positive()).optional().describe('a `set` of these pages, read again by OCR'),
      everywhere: z.boolean().optional().describe('of a mask'),
      archive: z.string().optional().describe('the id of an archive mask'),
      unplaced: z.literal(true).optional().describe('a mask that withholds the meeting until it is undone'),
      values: values.optional(),
      number: z.int().positive().optional().describe('the correction that is undone'),
    }),
  ),
});
export type CorrectionEntry = z.infer<typeof correctionEntry>;

/** The response of GET and POST /v1/documents/:id/corrections. */
export const correctionState = z.strictObject({
  id: z.string().describe('after a boundary edit, the meeting that now holds the text, which may have another id'),
  revision,
  status: reviewStatus,
  undoable: z.int().positive().nullable().describe('the correction that an undo would revert'),
  corrections: z.array(correctionEntry).describe('oldest first'),
  record: minutesRecord.describe('at this revision'),
});
export type CorrectionState = z.infer<typeof correctionState>;

const suggestion = z.strictObject({
  role,
  selection: z.strictObject({ start: z.int(), end: z.int() }),
  values: values.describe('to accept it, send `role`, `selection` and `values` as an `add` edit'),
  text: z.string().describe('as printed'),
  probability: z.number().describe("the tagger's score, before calibration"),
  evidence: evidenceList,
});
export type Suggestion = z.infer<typeof suggestion>;

/** The response of GET /v1/documents/:id/suggestions. */
export const suggestionList = z.strictObject({
  textSha256: z.string().nullable().describe('of the text that the offsets refer to; null for an outdated record'),
  suggestions: z.array(suggestion).describe('in printed order, whether or not they were accepted or dismissed'),
});
export type SuggestionList = z.infer<typeof suggestionList>;
