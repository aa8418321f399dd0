// Finds the closures that begin or end in one item.
//
//   2. Playground
//   It was resolved that the swings be repaired.
//   PART II - EXEMPT ITEMS         ← closes the following items. Item 2 stays open, unless more text follows here.

import { accessPhrases, lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { isOpening, type Signal } from '#extractors/languages/closures/signals.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { statementsIn } from '#extractors/parse/closures/statements.ts';
import { tableValuesIn } from '#extractors/parse/closures/table-values.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase, listMatcher, phraseMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { type Announcement, announcementIn } from './announcements.ts';
import type { Findings } from './findings.ts';
import { referencedItems } from './item-references.ts';
import { isInClosedList, itemSignal, withoutReopening } from './item-signals.ts';
import { hasNumberedRows } from './listed-rows.ts';
import { marginNotesIn } from './margin-notes.ts';
import { mayNameTextAbove } from './private-minutes.ts';
import {
  approvesClosedMinutes,
  isAttendanceRemark,
  isDenial,
  isEndInDoubt,
  isTimedEnd,
  resumptionIn,
} from './session-end.ts';
import type { ItemText, Source } from './source.ts';
import { taggedSignal } from './tagged-signals.ts';

/** Maximum characters of a sentence that only reports a result: "Motion carried unanimously." */
const resultLength = 32;
/** Sentences after a motion in which its result is looked for. */
const resultSentences = 12;

const phrases = perLexicon(({ language }) => ({
  none: listMatcher(language.general.none),
  results: phraseMatcher([...language.votes.verdicts, ...language.votes.beside]),
}));

interface Sentence {
  readonly span: Span;
  readonly text: string;
  readonly signal: Signal | null;
  readonly announcement?: Announcement | null;
}

interface Scan {
  readonly source: Source;
  readonly entry: ItemText;
  readonly findings: Findings;
  /** The item is the motion to exclude the public, which is itself public business. */
  readonly isMotion: boolean;
  /** Its sentences, except those that only open or close something. */
  readonly content: readonly Sentence[];
  readonly isInMargin: (sentence: Sentence) => boolean;
}

export function scanItem(source: Source, entry: ItemText, findings: Findings): void {
  const { language } = source.record;
  const lexicon = lexiconFor(language);
  const values = source.layout ? tableValuesIn(source.layout, entry.body, language) : [];
  const isValue = (span: Span): boolean => values.some((value) => overlaps(value, span));
  const spans = statementsIn(source.text, entry.body, lexicon);
  const body = spans.map((span) => sliceOf(source.text, span));
  const listed = spans.map((span, index) => {
    const text = body[index] ?? '';
    const signal = itemSignal(text, entry, body, index, language);
    if (signal && markerKinds.includes(signal.kind) && isInClosedList(source, entry, span))
      return { span, text, signal: null };
    if (signal?.kind !== 'marker' || !isValue(span)) return { span, text, signal };
    if (values.some((value) => !value.isCertain && overlaps(value, span)))
      findings.add('item', span, [], [entry.item.id]);
    return { span, text, signal: null };
  });
  const listedTitle =
    itemSignal(sliceOf(source.text, entry.heading), entry, body, -1, language) ??
    itemSignal(entry.item.title, entry, body, -1, language);
  const isUnderstood = [listedTitle, ...listed.map(({ signal }) => signal)].some(
    (signal) => signal && !isOpening(signal),
  );
  const isOneWord = (span: Span): boolean => !sliceOf(source.text, span).includes(' ');
  const tagged = (span: Span): Signal | null => {
    const signal = isUnderstood ? null : taggedSignal(source, span);
    if (!signal || (isValue(span) && isOneWord(span))) return null;
    return approvesClosedMinutes(sliceOf(source.text, span)) ? null : signal;
  };
  const texts = [entry.item.title, ...body];
  let mayBeClosed = findings.active !== null;
  const closesHere = !mayBeClosed && listed.some(({ signal }) => signal?.kind === 'closing');
  /** Settles whether the title (0) or a sentence (from 1) ends a closed session. Call it in that order. */
  const withSessionEnd = (signal: Signal | null, index: number): Signal | null => {
    const text = texts[index] ?? '';
    const closes = signal !== null && !isOpening(signal);
    mayBeClosed ||= closes;
    const isDocument = findings.active?.scope === 'document' || signal?.kind === 'whole-document';
    // Times end a session only as the last words of the item that closes it. Below a bare heading, its items may follow.
    const isTimed = closesHere && index === body.length && isTimedEnd(text, texts[index - 1] ?? '');
    const at = mayBeClosed && !isDocument ? (resumptionIn(text) ?? (isTimed ? 0 : null)) : null;
    if (at === null && signal?.kind !== 'reopening') return signal;
    const following = texts.slice(index + 1, index + 1 + resultSentences);
    if (isEndInDoubt(text, at ?? signal?.at ?? 0, following, language)) return withoutReopening(signal, mayBeClosed);
    return at === null || signal?.kind === 'reopening' ? signal : { kind: 'reopening', bare: !closes, at };
  };
  const title = withSessionEnd(listedTitle ?? tagged(entry.heading), 0);
  const isMotion = title?.kind === 'closing';
  const withAnnouncement = ({ span, text, signal }: Sentence): Sentence => {
    const mayAnnounce = signal && findings.active === null && (isMotion || signal.kind === 'closing');
    return {
      span,
      text,
      signal,
      announcement: mayAnnounce ? announcementIn(text, signal, entry.item, source.record) : null,
    };
  };
  const sentences = listed.map((one, i) =>
    withAnnouncement({ ...one, signal: withSessionEnd(one.signal ?? tagged(one.span), i + 1) }),
  );
  const heading = withAnnouncement({ span: entry.heading, text: entry.item.title, signal: title });
  const isProcedure = ({ text, signal, announcement }: Sentence): boolean =>
    Boolean(announcement) ||
    signal?.kind === 'closing' ||
    entry.item.sections.some(({ heading }) => heading === text.replace(/:$/u, '')) ||
    (text.length <= resultLength && hasPhrase(phrases(lexicon).results, fold(text)));
  const content = sentences.filter(
    (sentence) =>
      sentence.span.start < entry.contentEnd && !sentence.signal?.bare && !(isMotion && isProcedure(sentence)),
  );
  const notes = marginNotesIn(source, entry.body);
  const isInMargin = ({ span }: Sentence): boolean =>
    notes.some(({ start, end }) => start <= span.start && span.end <= end);
  const scan = { source, entry, findings, isMotion, content, isInMargin };
  const isUnused =
    content.length === 1 && wholeIn(phrases(lexicon).none, fold(content[0]?.text ?? '').replace(/\.$/u, '')) !== null;
  // A motion to reopen that has no title of its own is the first business of the open meeting.
  const [first] = sentences;
  const reopens = first?.signal?.kind === 'reopening' && first.signal.bare && findings.active && hasNoSubject(scan);
  if (title?.kind === 'reopening' || (title?.kind === 'open-part' && findings.active) || reopens) findings.reopen();
  findings.enter(entry.item.id);
  if (isMotion && [heading, ...sentences].some(({ announcement }) => announcement)) {
    if (heading.announcement) applyAnnouncement(scan, heading.span, heading.announcement);
    if (content.length > 0) findings.add('item', heading.span, [], [entry.item.id]);
  }
  // "Executive session: None."
  else if (title && !isOpening(title) && !(isUnused && (title.bare || isMotion))) applyTitle(scan, title);
  let previous = title;
  for (const sentence of sentences) {
    const { signal, text } = sentence;
    const isAfterSession = previous?.kind === 'reopening' && signal?.kind === 'mention' && !signal.withdraws;
    if (!signal || (isAfterSession && isAttendanceRemark(text, signal.at, language))) continue;
    // "No action taken in closed session" looks like the heading of a part, but begins none.
    const isRemark = isAfterSession && isDenial(text, signal.at, language);
    if (isRemark) findings.add('item', sentence.span, [], [entry.item.id]);
    else if (!reopens || sentence !== first) applySentence(scan, sentence, signal);
    if (signal.kind === 'reopening' || isRemark) findings.sessionEnds.set(entry.item.id, sentence.span.end);
    else findings.sessionEnds.delete(entry.item.id);
    previous = signal;
  }
}

const markerKinds: readonly Signal['kind'][] = ['marker', 'mention'];

/** The title is only a number, or the names of the attendees who move the motion. */
function hasNoSubject({ source, entry }: Scan): boolean {
  const wordsOf = (text: string): string[] => fold(text).match(/\p{L}{2,}/gu) ?? [];
  const names = new Set(source.record.attendance.flatMap(({ name }) => wordsOf(name)));
  return wordsOf(entry.item.title).every((word) => names.has(word));
}

function applyTitle({ source, entry: { item, heading }, findings, content, isMotion }: Scan, title: Signal): void {
  const hasSubItems = source.record.items.some(({ parent }) => parent === item.id);
  const isNumbered = /\d/u.test(item.number ?? '');
  const isEntry = isNumbered || (source.listed?.has(item.id) && !hasNumberedRows(source, item.id));
  // The outline may have taken the heading of a part for an item.
  const isPartHeading =
    title.kind === 'closed-part'
      ? !isEntry || (!hasSubItems && (title.bare || title.at === 0))
      : !isEntry && content.length === 0 && title.kind !== 'item-marker';
  if (isMotion || (isPartHeading && title.kind === 'closed-part')) findings.beginAnnounced();
  if (isMotion) {
    const session = findings.close('session', heading);
    if (content.length > 0 || !title.bare) session.suspectedItems.push(item.id);
  } else if (isPartHeading) findings.close('part', heading).items.push(item.id);
  else if (title.kind === 'mention') findings.add('item', heading, [], [item.id]);
  else findings.add('item', heading, [item.id]);
}

function applySentence(scan: Scan, sentence: Sentence, signal: Signal): void {
  const { source, findings } = scan;
  if (isOpening(signal)) {
    applyOpening(scan, sentence, signal);
    return;
  }
  if (!sentence.announcement) findings.add('item', sentence.span, referencedItems(sentence.text, source.record));
  if (scan.isInMargin(sentence) && isBetweenItems(scan, sentence) && !scan.isMotion)
    findings.add('item', sentence.span, [], [scan.entry.item.id]);
  if (sentence.announcement) applyAnnouncement(scan, sentence.span, sentence.announcement);
  else if (signal.kind === 'whole-document') findings.add('document', sentence.span);
  else if (signal.kind === 'closing' || signal.kind === 'closed-part') applyClosing(scan, sentence, signal);
  else if (!isAboutSomethingElse(scan, sentence, signal)) applyMarker(scan, sentence, signal);
}

function applyAnnouncement(scan: Scan, span: Span, { items, isOpenEnded }: Announcement): void {
  const { source, entry, findings } = scan;
  const [first] = items;
  // If the next item is named, the public leaves now, and may not have come back.
  const isNext = first === source.items[source.items.indexOf(entry) + 1]?.item.id;
  const hasText = scan.content.some((sentence) => sentence.span.start > span.start);
  const finding = findings.add('session', span, [...items], !first || hasText ? [entry.item.id] : []);
  findings.announce(finding, first, !first || isNext || isOpenEnded);
}

function isLast({ content }: Scan, { span }: Sentence): boolean {
  return (content.at(-1)?.span.start ?? -1) < span.start;
}

/** True if the sentence follows all the content of an item that has some, and so introduces what comes next. */
function isBetweenItems(scan: Scan, sentence: Sentence): boolean {
  const isLabelValue = scan.entry.item.sections.some(
    ({ heading, text }) => heading !== null && text.trim() === sentence.text,
  );
  return scan.content.length > 0 && isLast(scan, sentence) && !isLabelValue;
}

function applyOpening(scan: Scan, sentence: Sentence, { kind }: Signal): void {
  const { findings, entry, source } = scan;
  if (kind === 'reopening') {
    // The meeting was closed in words that were not understood.
    if (findings.active === null) findings.add('session', sentence.span, [], findings.sinceLastHint());
    findings.reopen();
    return;
  }
  const isOwnLine = source.text[sentence.span.start - 1] === '\n';
  // A lone "Public" after a list of attachments describes the last attachment.
  const isHeading =
    kind === 'open-part'
      ? isLast(scan, sentence)
      : isOwnLine && isBetweenItems(scan, sentence) && entry.item.attachments.length === 0;
  if (
    isHeading &&
    !scan.isInMargin(sentence) &&
    (kind === 'open-part' || (findings.active?.scope ?? 'part') === 'part')
  )
    findings.reopen();
}

function applyClosing(scan: Scan, sentence: Sentence, { kind, at }: Signal): void {
  const { items, record } = scan.source;
  scan.findings.beginAnnounced();
  const closure = scan.findings.close(kind === 'closing' ? 'session' : 'part', sentence.span);
  const staysOpen = scan.isMotion ? isLast(scan, sentence) : isBetweenItems(scan, sentence);
  const isCaption =
    kind === 'closed-part' &&
    mayNameTextAbove(sentence.text.trim().slice(at), items.at(-1) === scan.entry, record.language);
  if (!staysOpen || isCaption) closure.suspectedItems.push(scan.entry.item.id);
}

/** "Bilag 2: Købsaftale (lukket)", or "Item 7 will be taken in private" under the approval of the agenda. */
function isAboutSomethingElse({ source, entry }: Scan, { text, span }: Sentence, { at, bare }: Signal): boolean {
  const row = source.text.slice(source.text.lastIndexOf('\n', span.start) + 1, entry.body.end).split('\n', 1)[0] ?? '';
  // "Confidential Legal Opinion" is a title. "Confidential Business" below a list may head the next items.
  const names = entry.item.attachments.flatMap((each) => (each.public === false ? each.name : []));
  const isTitle = !bare && wordCount(text) > 2;
  const isAttachment = names.some((name) => (name !== text || isTitle) && (bare ? row : text).includes(name));
  const named = referencedItems(text.slice(0, at), source.record);
  const isLater = source.record.items.some(({ id, order }) => named.includes(id) && order > entry.item.order);
  return isAttachment || isLater;
}

function applyMarker(scan: Scan, sentence: Sentence, { kind, withdraws }: Signal): void {
  const { source, entry, findings } = scan;
  const { span, text } = sentence;
  const next = source.items[source.items.indexOf(entry) + 1]?.item.id;
  const isSentence = /[.)]$/u.test(text);
  const isFinal = scan.content.findLast((each) => each === sentence || !scan.isInMargin(each)) === sentence;
  const endsItem = scan.content.length > 1 && isFinal;
  if (withdraws && isFinal && !isStatedOfItem(text)) findings.close('session', span).suspectedItems.push(entry.item.id);
  else if (isBetweenItems(scan, sentence) && !isSentence) {
    // A marker between two items may belong to either. After the last item it may be the footer of the page.
    if (kind === 'item-marker') findings.add('item', span, [], next ? [entry.item.id, next] : [entry.item.id]);
    else if (next) findings.close('part', span);
    else findings.add('part', span, [], itemsOnPage(source, entry.item.pageEnd));
  } else if (endsItem && !isSentence && source.text[span.start - 1] === '\n' && !/^[\p{P}\p{S}]/u.test(text))
    // Probably a part heading in unknown words: "Sager til behandling for lukkede døre".
    findings.close('part', span).suspectedItems.push(entry.item.id);
  else if (kind === 'mention' && !isStatedOfItem(text)) findings.add('item', span, [], [entry.item.id]);
  else findings.add('item', span, [entry.item.id]);
}

function isStatedOfItem(text: string): boolean {
  return hasPhrase(accessPhrases('thisItem'), fold(text));
}

function itemsOnPage({ record }: Source, page: number): string[] {
  return record.items.filter(({ pageEnd }) => pageEnd >= page).map(({ id }) => id);
}
