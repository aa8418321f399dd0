// The response of GET /v1/documents/:id/public-view: the public document, for the person who approves it.
import * as z from 'zod';
import { minutesRecord } from './record.ts';

const paragraph = z.object({
  page: z.int().nullable().describe('null if the record is from an older version'),
  text: z.string().nullable().describe('null stands for withheld text'),
  isHeading: z.literal(true).optional(),
  newWords: z
    .array(z.object({ start: z.int(), end: z.int() }))
    .optional()
    .describe('the places in `text` that a lapsed approval does not cover, or that the compared version lacks'),
  removedWords: z
    .array(z.object({ at: z.int(), text: z.string() }))
    .optional()
    .describe('the public words that only the approved or compared version has, and where in `text` they stood'),
});
export type PublicParagraph = z.infer<typeof paragraph>;

export const isChanged = ({ newWords, removedWords }: PublicParagraph): boolean => !!(newWords ?? removedWords);

export interface Piece {
  readonly kind: 'same' | 'added' | 'removed';
  readonly text: string;
}

/** The text with the removed words in their places. */
export function piecesOf({ text, newWords = [], removedWords = [] }: PublicParagraph): Piece[] {
  const edges = [0, ...newWords.flatMap(({ start, end }) => [start, end]), ...removedWords.map(({ at }) => at)];
  return [...new Set(edges)]
    .sort((one, other) => one - other)
    .flatMap((from, index, all): Piece[] => {
      const kind = newWords.some(({ start, end }) => start <= from && from < end) ? 'added' : 'same';
      const spaceAt = (at: number): Piece => ({
        kind: 'same',
        text: kind === 'same' && /[\p{L}\p{N}█]/u.test(text?.[at] ?? '') ? ' ' : '',
      });
      const removed = removedWords.filter(({ at }) => at === from);
      return [
        ...removed.flatMap((words): Piece[] => [
          spaceAt(from - 1),
          { kind: 'removed', text: words.text },
          spaceAt(from),
        ]),
        { kind, text: text?.slice(from, all[index + 1]) ?? '' },
      ];
    })
    .filter((piece) => piece.text !== '');
}

export const previewQuery = z.object({
  against: z.string().optional().describe('the id of a version to compare it with, instead of the approved one'),
});

export const publicPreview = z.object({
  record: minutesRecord.nullable().describe('null if the whole document is withheld'),
  withheld: z.array(
    z.object({
      type: z.string(),
      id: z.string(),
      page: z.int().nullable(),
      reason: z.string(),
      uncheckedPages: z.array(z.int()).readonly().optional(),
      outdated: z.literal(true).optional(),
      damaged: z.literal(true).optional(),
    }),
  ),
  superseded: z
    .literal(true)
    .optional()
    .describe('a later version has replaced it, or that is restricted or withdrawn'),
  digest: z.string().nullable().describe('of the public document'),
  paragraphs: z.array(paragraph).describe('all printed text that the public gets, with the margins last'),
  values: z.array(z.string()).describe('what the public also gets: typed values, links and the name of the file'),
  remark: z.string().optional().describe('words on closed business, for which the text outside the items is withheld'),
});
export type PublicPreview = z.infer<typeof publicPreview>;
