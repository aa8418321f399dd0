// Doubtful matches of masks, sensitive subjects, and the masks that apply to a whole archive. See docs/publishing.md#masks.
import * as z from 'zod';
import { evidenceList } from '../evidence.ts';

export const doubtfulMatch = z.strictObject({
  start: z.int(),
  end: z.int(),
  text: z.string().describe('as printed'),
  quote: z.string().describe('of the mask'),
  reason: z.enum(['similar-spelling', 'other-form', 'partial-name', 'email']),
  hidden: z.boolean().describe('from the public, until a `mask` or `dismiss-mask` edit of this span decides'),
  evidence: evidenceList,
});
export type DoubtfulMatch = z.infer<typeof doubtfulMatch>;

export const sensitiveSubject = z.enum(['arrears', 'health', 'relief', 'children', 'discipline', 'employment']);

/** A private person who is named with a sensitive subject. */
export const sensitiveName = z.strictObject({
  subject: sensitiveSubject,
  cue: z.string().describe('the words that show the subject'),
  item: z.string().nullable().describe('the id of its item'),
  selection: z.strictObject({ start: z.int(), end: z.int() }).describe('send this in a `mask` or `dismiss-mask` edit'),
  text: z.string().describe('the name, as printed'),
  evidence: evidenceList,
});
export type SensitiveName = z.infer<typeof sensitiveName>;

export const privatePerson = sensitiveName.pick({ selection: true, text: true, evidence: true });
export type PrivatePerson = z.infer<typeof privatePerson>;

/** The subjects of `sensitiveName` are released, so further ones are added here. */
export const personalSubject = z.enum([...sensitiveSubject.options, 'belief', 'private-life']);
export type PersonalSubject = z.infer<typeof personalSubject>;

/** A private person in a sensitive matter, with all that must be masked to protect them. */
export const personToProtect = z.strictObject({
  text: z.string().describe('the name as printed, or the address of someone who is not named'),
  subject: personalSubject.nullable().describe('null if only a language model pointed the person out'),
  cue: z.string().nullable().describe('the words that show the subject'),
  selection: sensitiveName.shape.selection.describe('to leave the person public, send this in a `dismiss-mask` edit'),
  evidence: evidenceList,
  parts: z
    .array(
      z.strictObject({
        kind: z.enum(['name', 'address', 'sentence']),
        text: z.string().describe('as printed'),
        selection: sensitiveName.shape.selection,
        everywhere: z.boolean(),
      }),
    )
    .describe('what is still public. Send one `mask` edit for each, with its `selection` and `everywhere`'),
});
export type PersonToProtect = z.infer<typeof personToProtect>;

export const archiveMask = z.strictObject({
  id: z.string().regex(/^[0-9a-f]{12}$/),
  quote: z.string(),
  author: z.string(),
  time: z.string().describe('ISO 8601, UTC'),
  applied: z.boolean().describe('false until it has reached every stored document; add it again to finish'),
});
export type ArchiveMask = z.infer<typeof archiveMask>;

/** The result of adding or removing an archive mask. */
export const archiveMaskUpdate = z.strictObject({
  mask: archiveMask,
  documents: z
    .array(
      z.strictObject({
        id: z.string(),
        name: z.string(),
        date: z.string().nullable(),
        places: z.int(),
        doubts: z.int(),
      }),
    )
    .describe('the meetings in which it hides text or has doubtful matches'),
  failed: z.array(z.strictObject({ id: z.string(), message: z.string() })).describe('files that keep their old record'),
  lostApprovals: z
    .array(z.strictObject({ id: z.string(), name: z.string(), pages: z.array(z.int()) }))
    .optional()
    .describe('after a removal: the meetings that must be approved again'),
});
export type ArchiveMaskUpdate = z.infer<typeof archiveMaskUpdate>;

/** What removing an archive mask would show. */
export const maskRemoval = z.strictObject({
  mask: archiveMask,
  meetings: z.array(
    z.strictObject({
      id: z.string(),
      fileId: z.string(),
      name: z.string(),
      date: z.string().nullable(),
      losesApproval: z.boolean().describe('it was approved with the name hidden'),
    }),
  ),
});
export type MaskRemoval = z.infer<typeof maskRemoval>;

const maskSuggestion = z.strictObject({
  kind: z.enum(['email', 'phone', 'address']),
  selection: sensitiveName.shape.selection.describe('to accept it, send this in a `mask` edit'),
  text: z.string().describe('as printed'),
  evidence: evidenceList,
});
export type MaskSuggestion = z.infer<typeof maskSuggestion>;

/** The response of GET /v1/documents/:id/mask-suggestions. */
export const maskSuggestionList = z.strictObject({
  textSha256: z.string().nullable().describe('of the text that the offsets refer to; null for an outdated record'),
  suggestions: z.array(maskSuggestion).describe('in printed order, without those that are masked or dismissed'),
  sensitiveNames: z.array(sensitiveName).describe('private people named with a sensitive subject, likewise'),
  privatePersons: z
    .array(privatePerson)
    .optional()
    .describe('further names that a language model pointed out, likewise'),
  people: z.array(personToProtect).describe('everyone to protect, named or not, with their addresses and sentences'),
});
export type MaskSuggestionList = z.infer<typeof maskSuggestionList>;
