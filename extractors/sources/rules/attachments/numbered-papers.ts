// A list at the end of the minutes → its papers under the items whose text names them by their number.
//
//   6 Accounts      … presented the accounts, appendix 2.
//   APPENDICES
//   2  Accounts and report for 2016                        ← belongs to item 6
import type { Attachment } from '../../../../schemas/record.ts';
import { attachmentMatchers } from '../../../parse/attachments/matchers.ts';
import type { ItemSegment, Segmented } from '../../../segment/model.ts';
import { findPhrases } from '../../../text/phrases/matcher.ts';

export interface GivenAttachments {
  readonly items: ReadonlyMap<string, Attachment[]>;
  readonly document: Attachment[];
}

/** Given the attachments of items and of the document, returns them with numbered ones where the text names the number. */
export function givenToItems(
  segmented: Segmented,
  items: ReadonlyMap<string, Attachment[]>,
  document: readonly Attachment[],
): GivenAttachments {
  const owners = document.map(({ number }) => ownerOf(segmented, number));
  if (owners.every((owner) => owner === undefined)) return { items, document: [...document] };
  const given = new Map(items);
  for (const item of segmented.items) {
    const own = document.filter((_, i) => owners[i] === item);
    if (own.length > 0) given.set(item.id, numbered([...listedIn(items, item), ...own], `${item.id}.a`));
  }
  return {
    items: given,
    document: numbered(
      document.filter((_, i) => owners[i] === undefined),
      'a',
    ),
  };
}

/**
 * Given the attachments of items and an overview above the items, returns them with those of the overview whose number
 * begins with that of an item which lists none itself.
 *
 *   Appendix 4.1  Accounts of the first quarter        ← belongs to item 4
 */
export function givenByNumber(
  segmented: Segmented,
  items: ReadonlyMap<string, Attachment[]>,
  overview: readonly Attachment[],
): ReadonlyMap<string, Attachment[]> {
  const given = new Map(items);
  const seen = new Set<string>();
  for (const { id, number } of overview.length > 0 ? segmented.items : []) {
    if (number === null || seen.has(number)) continue;
    seen.add(number);
    const own = overview.filter((attachment) => attachment.number?.startsWith(`${number}.`));
    if (own.length > 0 && !items.has(id)) given.set(id, numbered(own, `${id}.a`));
  }
  return given;
}

/** The first item whose text names an attachment by this number. */
export function ownerOf(segmented: Segmented, number: string | null): ItemSegment | undefined {
  return number === null ? undefined : segmented.items.find((item) => names(segmented, item, number));
}

/** What the text only points at by number is told by the list. */
function listedIn(items: ReadonlyMap<string, Attachment[]>, { id }: ItemSegment): Attachment[] {
  return (items.get(id) ?? []).filter(({ evidence }) => evidence[0]?.rule === 'attachment-list');
}

function numbered(attachments: readonly Attachment[], prefix: string): Attachment[] {
  return attachments.map((attachment, i) => ({ ...attachment, id: `${prefix}${i + 1}` }));
}

/** The item's text holds the word for an attachment with this number behind it. */
function names({ folded, lexicon }: Segmented, { body }: ItemSegment, number: string): boolean {
  const text = folded.slice(body.start, body.end);
  return findPhrases(attachmentMatchers(lexicon).nouns, text).some((noun) => {
    const behind = /^\s?([\p{L}\d.]{1,6})/u.exec(text.slice(noun.end, noun.end + 8));
    const isNumber = behind?.[1]?.replace(/\.$/u, '') === number.toLowerCase();
    return isNumber && !isOfOtherPaper(text, noun.end + (behind?.[0].length ?? 0));
  });
}

/** `Annex II of COM/12`, `Anlage 1 zur Vorlage 58/2021`: behind the number stands the paper that it belongs to. */
export function isOfOtherPaper(text: string, end: number): boolean {
  return /^\s\p{L}{1,4}\s(?:\p{L}{3,20}\s)?[\p{L}\d]{1,12}\/[\p{L}\d]/u.test(text.slice(end, end + 48));
}
