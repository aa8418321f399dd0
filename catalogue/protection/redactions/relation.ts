// Decides how much it means that a PDF lacks some words of a document that may be its original.

import { isNamedDraft, readName } from '#catalogue/links/papers/names.ts';
import { hasExtension, importedExtension } from '#pipeline/readers/formats/file-kind.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { Meeting } from '../meeting.ts';

/** The share of a copy's distinct words that its Word file has. The rest are labels such as "Redacted", and edits. */
const minOwnWords = 0.8;
/** A copy with another name and a smaller share of the original's words is an extract. */
const minLength = 0.5;

/**
 * - `print`: the PDF of a Word file. Whatever it lacks was taken out, with or without a trace.
 * - `earlier-print`: that of an earlier version of a Word file. Most of what it lacks was written later.
 * - `draft`: a draft or agenda of another kind of file, or one with a final PDF. Capitals such as "TBC" stand for what was not yet known.
 */
export type Relation = 'print' | 'earlier-print' | 'draft' | 'other';

/** `copies` are all that the original may have. */
export function relationOf(copy: Meeting, original: Meeting, copies: readonly Meeting[]): Relation {
  if (!isPrintOf(copy, original)) return isEarlier(copy.record, original.record) ? 'draft' : 'other';
  const keys = vocabularyOf(original);
  const lacking = (each: Meeting): number => keys.difference(vocabularyOf(each)).size;
  const isFuller = (other: Meeting): boolean =>
    other !== copy && lacking(other) < lacking(copy) && isPrintOf(other, original) && isOpen(other.record);
  const hasFuller = copies.some(isFuller);
  // The masks of the Word file would reach its final PDF, and hide there each name that was corrected.
  if (isEarlier(copy.record, original.record)) return hasFuller ? 'draft' : 'earlier-print';
  return hasFuller ? 'earlier-print' : 'print';
}

const isOpen = ({ closures = [], supplied }: MinutesRecord): boolean => closures.length === 0 && !supplied?.restricted;

const isDraft = ({ file, approvalStatus }: MinutesRecord): boolean =>
  approvalStatus === 'draft' || isNamedDraft(file.name);

const isEarlier = (copy: MinutesRecord, original: MinutesRecord): boolean =>
  (isDraft(copy) && !isDraft(original)) || (copy.documentKind === 'agenda' && original.documentKind !== 'agenda');

/** A web page is published itself, and has words of its site. A Word file may have any ending. */
const isWordFile = ({ file }: MinutesRecord): boolean =>
  hasExtension(file.name, 'docx', 'word') || (!importedExtension.test(file.name) && file.producer === null);

function isPrintOf(copy: Meeting, original: Meeting): boolean {
  const [own, other] = [copy.record, original.record];
  if (!isWordFile(other) || (own.documentKind === 'agenda') !== (other.documentKind === 'agenda')) return false;
  if (own.meeting.date && other.meeting.date && own.meeting.date !== other.meeting.date) return false;
  const isExcerpt = own.documentKind !== other.documentKind || copy.words.length < minLength * original.words.length;
  if (isExcerpt && readName(own.file.name).whole !== readName(other.file.name).whole) return false;
  const keys = vocabularyOf(copy);
  return keys.intersection(vocabularyOf(original)).size >= minOwnWords * keys.size;
}

const vocabularyOf = ({ words }: Meeting): Set<string> => new Set(words.map(({ key }) => key));
