// Lists the words that a clearance covers, and finds those that have become public or are gone since.

import { hull, indexAfter, overlapIndex } from '#extractors/annotations/spans.ts';
import { signalOf } from '#extractors/languages/closures/signals.ts';
import { watermarkStatus } from '#extractors/languages/watermark-status.ts';
import { pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import type { Layout, Line } from '#extractors/layout/model.ts';
import type { Span } from '#extractors/text/span.ts';
import { addedWords, followInOrder, type TextWord, wordsIn } from '#extractors/text/word-changes.ts';
import { type Confirmable, type Confirmer, confirmerOf, mainFields } from '#schemas/confirmation.ts';
import type { SeenPage } from '#schemas/edits/clearance.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { isClosedDocument } from '../closures/closed-text.ts';
import { isUncheckedDocument, uncheckedPages } from '../closures/unchecked.ts';
import { labelledNumbersIn } from '../personal-numbers/labelled-numbers.ts';
import { personalNumbersIn } from '../personal-numbers/personal-number-forms.ts';
import { dividedLike, printedPieces } from './broken-words.ts';
import { closedPartsOf } from './closed-parts.ts';
import { closedRemarks } from './closed-remarks.ts';
import { openLinesOf } from './open-lines.ts';

/**
 * `outside`: shown, but in no item or fact of a document that withholds something. Earlier releases stored all such
 * words with their own prefix, whether shown or not, so that prefix covers no word of an item.
 */
const exposure = { public: 0, outside: 1, closed: 2 } as const;
/** The prefix of a stored word, by its exposure. */
const prefixes = ['', '~', '-'];

interface ExposedWord extends TextWord {
  readonly page: number;
  readonly exposure: number;
}

type SeenWord = Omit<ExposedWord, keyof Span>;

export function seenPages(record: MinutesRecord, layout: Layout): SeenPage[] {
  const header = headerFacts(record).map(({ evidence }) => evidence);
  const byPage = Map.groupBy(exposedWords(record, layout, header), ({ page }) => page);
  return Array.from(byPage, ([page, words]) => ({
    page,
    words: words
      .map(({ key, exposure: level }) => (level === exposure.closed ? `${prefixes[level]}${key}` : key))
      .join(' '),
  }));
}

/** The words of a clearance for another file of the same meeting, whose pages may break elsewhere. */
export const seenInOtherFile = (seen: readonly SeenPage[]): SeenPage[] =>
  seen.map(({ words }) => ({ page: null, words }));

/**
 * The runs of words that are more public than when they were `seen`, or were not there. What a reviewer has `opened` or
 * corrected needs no second look, as long as it has the same words.
 */
export function newlyPublic(
  seen: readonly SeenPage[],
  record: MinutesRecord,
  layout: Layout,
  opened: readonly Span[],
): Span[] {
  const openedAt = overlapIndex(opened);
  const facts = headerFacts(record);
  const header = facts.flatMap(({ evidence, confirmer }) => (confirmer === 'correction' ? [] : [evidence]));
  const correctedAt = overlapIndex(
    facts.flatMap(({ evidence, confirmer }) => (confirmer === 'correction' ? evidence : [])),
  );
  const isChosen = (word: ExposedWord): boolean =>
    openedAt(word).length > 0 || (word.exposure === exposure.outside && correctedAt(word).length > 0);
  const all = exposedWords(record, layout, header, opened.length > 0);
  const repeated = new Set(layout.info.typeset?.repeatedWords);
  const isRunningOnClosedPage = runningOnClosedPages(all, layout);
  const isPaged = layout.info.typeset?.revised !== 'reflowed' && seen.every(({ page }) => page !== null);
  const isOnEveryPage = isPaged ? () => false : repeatedOnPages(seen, layout);
  const shown = all
    .filter((word) => word.exposure < exposure.closed && !repeated.has(word.key) && !isOnEveryPage(word))
    .map((word) => (isChosen(word) || isRunningOnClosedPage(word) ? { ...word, exposure: exposure.closed } : word));
  const onPages = <Word extends ExposedWord>(words: readonly Word[]): Word[] =>
    words.map((word) => (isPaged ? word : { ...word, page: 0 }));
  const before = seen.flatMap(({ page, words }) =>
    words.split(' ').map((word) => storedWord(word, (isPaged && page) || 0)),
  );
  const added = new Set<number>();
  for (const max of Object.values(exposure)) {
    const [earlier, now] = [
      before.filter((word) => word.exposure <= max),
      shown.filter((word) => word.exposure <= max),
    ];
    const changedPages = new Set(addedOnPages(earlier, onPages(now)).map(({ page }) => page));
    if (changedPages.size === 0) continue;
    const pieces = onPages(printedPieces(now, layout));
    // The second half of a word may be on the next page.
    for (const { page, wordStart } of addedOnPages(dividedLike(pieces, earlier), pieces))
      if (changedPages.has(page) || changedPages.has(page - 1)) added.add(wordStart);
  }
  const runs: Span[][] = [[]];
  for (const word of all)
    if (added.has(word.start)) runs.at(-1)?.push(word);
    else if (runs.at(-1)?.length) runs.push([]);
  return runs.filter((run) => run.length > 0).map(hull);
}

/**
 * Whether another version has the public words that were `seen`, in their order, whether or not it hides them. A lost or
 * moved "not" changes a text as much as a new word does.
 */
export function hasAllWords(seen: readonly SeenPage[], layout: Layout): boolean {
  const running = new Set(runningLines(layout).flatMap(({ text }) => wordsIn(text).map(({ key }) => key)));
  const pageCount = Math.max(seen.length, layout.pages.length);
  const approved = seen.flatMap(({ words }) => {
    const own = words.split(' ').map((word) => storedWord(word, 0));
    // The pages may break elsewhere, and each is stored with its running lines last.
    const end = own.findLastIndex(({ key }) => !running.has(key) && !(Number(key) <= pageCount)) + 1;
    return own.slice(0, end).flatMap((word) => (word.exposure === exposure.public ? word.key : []));
  });
  const printed = pagedWords(layout).sort((one, other) => one.page - other.page);
  const runningAt = overlapIndex(runningLines(layout).map(({ words }) => hull(words)));
  const keysOf = (words: readonly TextWord[]): string[] => words.map(({ key }) => key);
  // Without the running lines, the halves of a word at the end of a page are neighbours.
  return [printed, printed.filter((word) => runningAt(word).length === 0)].some((words) =>
    followInOrder(approved, keysOf(words)),
  );
}

const runningLines = ({ furniture }: Layout): Line[] =>
  furniture.flatMap(({ kind, line }) => (kind === 'running-line' || kind === 'page-number' ? line : []));

function pagedWords(layout: Layout): Omit<ExposedWord, 'exposure'>[] {
  const lines = layout.lines.map(({ words }) => hull(words));
  const pageAt = (offset: number): number => pdfPageOf(layout, layout.lines[indexAfter(lines, offset)]?.page ?? 1);
  return wordsIn(layout.text).map((word) => ({ ...word, page: pageAt(word.start) }));
}

function addedOnPages<Word extends ExposedWord>(earlier: readonly SeenWord[], now: readonly Word[]): Word[] {
  const seenOn = Map.groupBy(earlier, ({ page }) => page);
  return [...Map.groupBy(now, ({ page }) => page)].flatMap(([page, words]) =>
    addedWords(seenOn.get(page)?.map(({ key }) => key) ?? [], words),
  );
}

function storedWord(word: string, page: number): SeenWord {
  const level = Math.max(0, prefixes.indexOf(word.charAt(0)));
  return { key: word.slice(Math.sign(level)), page, exposure: level };
}

/**
 * An earlier layout may have left a page's header, footer or number inside a closed item. The public PDF shows such a
 * line only if it is also on an open page, so here it is enough that its words were on the page.
 */
function runningOnClosedPages(words: readonly ExposedWord[], layout: Layout): (word: ExposedWord) => boolean {
  const closedPages = new Set(words.flatMap((word) => (word.exposure === exposure.closed ? word.page : [])));
  const runningAt = overlapIndex(runningLines(layout).map(({ words }) => hull(words)));
  return (word) => word.exposure === exposure.outside && closedPages.has(word.page) && runningAt(word).length > 0;
}

/** One more page has one more number, and repeats the running header. */
function repeatedOnPages(seen: readonly SeenPage[], layout: Layout): (word: ExposedWord) => boolean {
  const known = new Set(seen.flatMap(({ words }) => words.split(' ')));
  const runningAt = overlapIndex(runningLines(layout).map(({ words }) => hull(words)));
  return (word) => runningAt(word).length > 0 && (known.has(word.key) || Number(word.key) <= layout.pages.length);
}

interface HeaderFact {
  readonly evidence: Evidence[];
  readonly confirmer: Confirmer | null;
}

function headerFacts({ meeting, attendance, attendanceChanges, attachments }: MinutesRecord): HeaderFact[] {
  const listed = (
    facts: readonly (Confirmable & { evidence: Evidence[] })[],
    fields?: readonly string[],
  ): HeaderFact[] => facts.map((fact) => ({ evidence: fact.evidence, confirmer: confirmerOf(fact, fields) }));
  return [
    ...Object.entries(meeting.evidence).flatMap(([field, evidence]) => listed([{ ...meeting, evidence }], [field])),
    ...listed(attendance, mainFields.attendee),
    ...listed(attendanceChanges),
    ...listed(attachments, mainFields.attachment),
  ];
}

/** Without masked words and those of unchecked pages, which no later `open` may publish unseen. */
function exposedWords(record: MinutesRecord, layout: Layout, header: Evidence[][], wasClosed = false): ExposedWord[] {
  const { closures = [], items, review } = record;
  const parts = closedPartsOf(record, closures);
  const { itemReasons: withheld, isClosed } = parts;
  const unchecked = uncheckedPages(record);
  const files = [record, ...items].flatMap(({ attachments }) => attachments.filter((file) => file.public === false));
  const closedFilesAt = overlapIndex(files.flatMap(({ evidence }) => evidence.slice(0, 1)));
  const isAllClosed = isClosedDocument(record, closures) || isUncheckedDocument(record);
  const hasClosed = wasClosed || closures.length + withheld.size + unchecked.length + files.length > 0;
  const body = items.flatMap((item) => [item, ...item.sections].flatMap(({ evidence }) => evidence));
  const factsAt = overlapIndex([hull(body.filter(({ end }) => end <= layout.bodyEnd)), ...header.flat()]);
  const numbers = [...personalNumbersIn(layout.text, record.language), ...labelledNumbersIn(layout.text)];
  // "DRAFT" and "CONFIDENTIAL" disclose nothing, and a text may have been cleared before its markings were drawn.
  const stamps = layout.furniture.filter(
    ({ line: { text } }) =>
      layout.info.typeset?.revised &&
      (watermarkStatus(text, 'whole') || signalOf(text, record.language, 'title')?.bare),
  );
  const masksAt = overlapIndex([...(review?.masks ?? []), ...numbers, ...stamps.map(({ line }) => hull(line.words))]);
  const open = { ...record, items: items.filter(({ id }) => !withheld.has(id)) };
  const shown = openLinesOf(record, open, parts, closedRemarks(record, layout.text), layout).lines;
  const shownAt = overlapIndex(Array.from(shown, ({ words }) => hull(words)));
  return pagedWords(layout).flatMap((word) => {
    if (masksAt(word).length > 0 || unchecked.includes(word.page)) return [];
    // Running headers follow the last item in the text, but are shown on open pages whether or not that is closed.
    const isInClosed = word.start < layout.bodyEnd && isClosed(word);
    const isInFact = factsAt(word).length > 0;
    if (isAllClosed || isInClosed || closedFilesAt(word).length > 0 || !(isInFact || shownAt(word).length > 0))
      return { ...word, exposure: exposure.closed };
    return { ...word, exposure: hasClosed && !isInFact ? exposure.outside : exposure.public };
  });
}
