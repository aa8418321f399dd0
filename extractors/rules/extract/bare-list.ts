// Recognises minutes that are only a list of decisions. Without titles, the network finds few items in them.
//
//   Board meeting 1, 24 January 2023
//     o The Board resolved to replace the pipes.      ← an item and its decision
//     o The parking was discussed.                    ← an item
import { hull } from '#extractors/annotations/spans.ts';
import { eraOfText } from '#extractors/assemble/era.ts';
import { kindMatchers } from '#extractors/assemble/kind/matchers.ts';
import { hasDate, isOfMinutes, titleOf, titlesIn, withoutAppendixLabel } from '#extractors/assemble/kind/title.ts';
import { itemsUnder } from '#extractors/outline/items.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { itemSections } from '#extractors/outline/outline/labelled-items.ts';
import { labelKindOf } from '#extractors/outline/sections/attendance-labels.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { columnRoles } from '#extractors/outline/tables/column-roles.ts';
import { hasDecidingWords } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { headDatesIn } from '#extractors/parse/meeting/printed-dates.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import { decisionsOf } from '../decisions/decisions.ts';
import { headerOf } from '../meeting/meeting.ts';

interface Row extends Span {
  /** Its bullet, or the form of its number. Empty if it has neither. */
  readonly mark: string;
  readonly number: Span | null;
  readonly textStart: number;
  readonly left: number;
  readonly isBold: boolean;
  readonly opensParagraph: boolean;
}

/** Lines above the first entry. */
const maxHeadLines = 14;
/** Longer minutes have titles, or else the network has enough text to do without. */
const maxParagraphs = 80;
/** Points by which the marks of one list may be out of line. */
const indentSlack = 4;
/** Words in the first sentence of an entry. Fewer are a title, unless they decide something. */
const minWords = 4;
/** The share of entries that must decide something. Without bullets, they may be any paragraphs. */
const minDeciding = { bulleted: 0.3, other: 0.65 } as const;
/** Before calibration, of the items. */
const confidence = 0.7;

/** Word prints the bullets of its second level as the letter o. */
const listMark = /^(?:([•●○◦▪■□‣➢►·*\uF0B7\uF0A7–—-]|o(?=\s))\s{0,3}|(\d{1,2}|[a-z](?=\)))[.)]\s{1,3})(?=\S)/u;

/** With an item for each entry, if the document is such a list. Otherwise undefined. */
export function asBareList(segmented: Segmented): Segmented | undefined {
  const { layout, furtherHeads } = segmented;
  if (furtherHeads.length > 0 || layout.blocks.length > maxParagraphs) return undefined;
  const rows = rowsOf(segmented);
  const at = rows.slice(0, maxHeadLines + 1).findIndex((row, i) => i > 0 && opensList(row, segmented));
  const [first, above] = [rows[at], rows[at - 1]];
  if (!first || !above || !isListHead(rows.slice(0, at), first, segmented)) return undefined;
  const starts = entryStarts(rows.slice(at), segmented);
  if (!starts || eraOfText(layout.text) === 'old') return undefined;
  const items = itemsAt(starts, segmented);
  const isIntroduced = first.mark !== '' && introduces(above, segmented);
  const head = { start: 0, end: first.start };
  const kind = segmented.kind === 'decision-list' ? segmented.kind : 'minutes';
  const dated = rows.slice(0, at).find((row) => isDated(row, segmented));
  const date = dated && headDatesIn(segmented, dated, false).find(({ iso }) => iso)?.span;
  const list: Segmented = { ...segmented, items, head, kind, announced: [], bareList: { isIntroduced, date } };
  return isIntroduced || decidesEnough(list, first) ? list : undefined;
}

function rowsOf({ layout, tail }: Segmented): Row[] {
  const rows = layout.blocks.flatMap(({ lines }) =>
    lines.map(({ words, box, bold }, i): Row => {
      const { start, end } = hull(words);
      const [mark = '', bullet, number] = listMark.exec(layout.text.slice(start, start + 8)) ?? [];
      return {
        ...{ start, end, textStart: start + mark.length, left: box[0], isBold: bold, opensParagraph: i === 0 },
        mark: bullet ?? (number ? number.replace(/\d{1,2}/u, '1').replace(/[a-z]/u, 'a') : ''),
        number: number ? { start, end: start + number.length } : null,
      };
    }),
  );
  // A mark may be a cell of its own, and a line may open with a date: "4. maj 2023".
  return rows.filter((row, i) => row.end <= tail.start && row.start !== rows[i - 1]?.textStart);
}

const isDated = (row: Span, { folded, lexicon }: Segmented): boolean => hasDate(sliceOf(folded, row), lexicon);

/** "The Board resolved:" or "Decisions:" */
function introduces(row: Row, segmented: Segmented): boolean {
  const words = sliceOf(segmented.folded, row);
  if (labelRole(words.replace(/ ?:$/u, ''), segmented.lexicon) === 'decision') return true;
  return words.endsWith(':') && !isDated(row, segmented) && hasDecidingWords(row, segmented);
}

function opensList(row: Row, segmented: Segmented): boolean {
  if (isDated(row, segmented) && (!row.mark || row.number)) return false;
  return row.mark !== '' || (!row.isBold && !introduces(row, segmented) && hasDecidingWords(row, segmented));
}

/** It names a meeting with its date, and below that nothing that could be the title of an item. */
function isListHead(rows: readonly Row[], first: Row, segmented: Segmented): boolean {
  const { layout, folded, lexicon, isSaidMinutes } = segmented;
  const { meetings, drafts, summons } = kindMatchers(lexicon);
  const dated = rows.findIndex((row) => isDated(row, segmented));
  if (dated < 0) return Boolean(isSaidMinutes) && first.mark !== '';
  const isCase = (row: Row): boolean => {
    const role = labelRole(sliceOf(folded, row).replace(/ ?:$/u, ''), lexicon);
    return role !== null && role !== 'decision' && itemSections.includes(role);
  };
  if (rows.some(isCase)) return false;
  const below = rows.slice(dated + 1);
  const people = below.findIndex((row) => labelKindOf(segmented, row));
  const isField = (row: Row, i: number): boolean => {
    const words = sliceOf(folded, row);
    if (introduces(row, segmented) || titlesIn(words, lexicon).some(isOfMinutes)) return true;
    return /: ?\S|\d[.:]\d\d/u.test(words) || (people >= 0 && i >= people && !row.opensParagraph);
  };
  // Bullets directly below "Present:" list people.
  if (!below.every(isField) || (people >= 0 && first.mark === '')) return false;
  if (isSaidMinutes) return true;
  const head = folded.slice(0, first.start);
  const top = layout.text.slice(0, first.start);
  const { title } = titleOf(withoutAppendixLabel(top, lexicon) ?? top, '', lexicon);
  if (title !== null) return isOfMinutes(title);
  return hasPhrase(meetings, folded.slice(0, first.end)) && !hasPhrase(drafts, head) && !hasPhrase(summons, head);
}

/** Undefined if a heading stands among the entries. */
function entryStarts(rows: readonly Row[], segmented: Segmented): Row[] | undefined {
  const [first] = rows;
  if (!first) return undefined;
  const isInLine = (row: Row): boolean => row.left <= first.left + indentSlack;
  const starts = rows.filter((row, i) => {
    if (row.mark !== first.mark || !isInLine(row)) return false;
    const followsSentence = segmented.layout.text[(rows[i - 1]?.end ?? 0) - 1] === '.';
    return i === 0 || row.mark !== '' || row.opensParagraph || (followsSentence && hasDecidingWords(row, segmented));
  });
  const isHeading = (row: Row): boolean =>
    row.isBold ||
    (row.opensParagraph && isInLine(row) && !starts.includes(row) && row.start < (starts.at(-1)?.start ?? 0)) ||
    (row.mark === '' && row.opensParagraph && isDated(row, segmented) && row.start < (starts.at(-1)?.start ?? 0));
  return rows.some(isHeading) ? undefined : starts;
}

/** Each is titled with its first sentence. */
function itemsAt(starts: readonly Row[], segmented: Segmented): ItemSegment[] {
  const { layout, folded, lexicon, tail } = segmented;
  const headings = starts.map(({ start, textStart, number }, i) => {
    const text = trimmed(layout.text, { start: textStart, end: starts[i + 1]?.start ?? tail.start });
    const [title = text] = sentencesIn(layout.text, text, lexicon);
    const heading = { start: number?.start ?? title.start, end: title.end };
    const numbered = { number: number && sliceOf(layout.text, number), numberSpan: number };
    return { start, textStart, ...numbered, title, heading, level: 1, confidence };
  });
  const columns = columnRoles(layout, folded, lexicon);
  return itemsUnder(headings, tail.start, { layout, folded, lexicon, days: new Map(), columns });
}

/** Where a title stands above each text, it is the later sentences that decide. */
function decidesEnough(list: Segmented, { mark, number }: Row): boolean {
  const context = { personId: () => null, attendanceStatements: [], ...headerOf(list).context };
  const deciding = list.items.filter((item) =>
    decisionsOf(item, { segmented: list, context }).decisions.some(
      ({ start }) => start < item.title.end && isStatement(item.title, list),
    ),
  );
  return deciding.length >= list.items.length * minDeciding[mark && !number ? 'bulleted' : 'other'];
}

/** Unlike the titles "Approval of the agenda" and "Accounts: approved". */
function isStatement(sentence: Span, segmented: Segmented): boolean {
  const isLong = sliceOf(segmented.folded, sentence).split(' ').length >= minWords;
  return (
    isLong && (hasDecidingWords(sentence, segmented) || outcomeIn(segmented, [sentence])?.span.start === sentence.start)
  );
}
