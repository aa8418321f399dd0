// Classifies what one sentence or heading says about public access.
//
//   Sagsnr.: 22/1234 Lukket                        marker
//   Punktet blev behandlet for lukkede døre.       mention
//   PART II - EXEMPT ITEMS                         closed-part
//   The press and public were excluded.            closing
//   The board returned to open session.            reopening
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, type PhraseMatch } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { isInCapitalisedText } from './capitals.ts';
import { blanked, harmlessIn } from './harmless.ts';
import { omissionNoteIn } from './omission-notes.ts';
import { accessPhrases, closedLabels, type PhraseKind, triggerPhrases } from './phrases.ts';
import { namesTime } from './times.ts';

export interface Signal {
  readonly kind:
    | 'whole-document'
    | 'closed-part'
    | 'closing'
    | 'item-marker'
    | 'marker'
    | 'mention'
    | 'reopening'
    | 'open-part'
    | 'open-marker';
  /** The sentence has no other content, so it can be published. */
  readonly bare: boolean;
  /** Offset of the phrase in the sentence. */
  readonly at: number;
  /** For a mention: the body withdraws, and the sentence does not say that it came back. */
  readonly withdraws?: boolean;
}

/** `meta`: the short lines below a heading, where templates print case numbers and markers. */
export type Position = 'title' | 'meta' | 'text';

type Match = PhraseMatch<PhraseKind>;

interface Sentence {
  readonly printed: string;
  readonly folded: string;
  readonly language: string;
  readonly matches: readonly Match[];
}

/** Characters after a closing phrase that leave room for a time, but not for the business itself. */
const closingRemainder = 16;
/** Maximum characters of a part heading. */
const headingLength = 120;
/** Lowercase words before a marker that make it part of a sentence. */
const proseWords = 2;

/** Null if the sentence says nothing about access. */
export function signalOf(text: string, language: string, position: Position): Signal | null {
  const signal = apparentSignal(withoutLetterSpacing(text.trim()), language, position);
  const harmless = signal && !isOpening(signal) ? harmlessIn(text, language) : [];
  return harmless.length > 0 ? apparentSignal(blanked(text, harmless).trim(), language, position) : signal;
}

function apparentSignal(printed: string, language: string, position: Position): Signal | null {
  const folded = fold(printed);
  const found = findPhrases(triggerPhrases(language), folded);
  const listed = found.length > 0 ? listedSignal({ printed, folded, language, matches: found }, position) : null;
  const at = listed ? null : omissionNoteIn(folded, position === 'title');
  return at === null ? listed : { kind: 'mention', bare: false, at };
}

function listedSignal(apparent: Sentence, position: Position): Signal | null {
  const { folded, matches: found } = apparent;
  const exceptions = (['exceptions', 'denials'] as const).flatMap((kind) => findPhrases(accessPhrases(kind), folded));
  const matches = found.filter((match) => !exceptions.some((exception) => containsEnd(exception, match)));
  const sentence = { ...apparent, matches };
  if (isAnsweredOpen(sentence)) return null;
  return statementIn(sentence) ?? markerIn(sentence, position) ?? openHeadingIn(sentence);
}

/** "Åbent/lukket: Åbent": a form field whose label names both options. */
function isAnsweredOpen(sentence: Sentence): boolean {
  const label = /^[\p{L} ]{3,20}\/[\p{L} -]{3,25}:\s/u.exec(sentence.folded)?.[0].length;
  if (label === undefined) return false;
  const values = sentence.matches.filter(({ start }) => start >= label);
  return values.length > 0 && values.every(({ meaning, start }) => meaning === 'openMarkers' && start === label);
}

/** "L U K K E T" */
function withoutLetterSpacing(text: string): string {
  return /^(?:\p{L} ){4,40}\p{L}$/u.test(text) ? text.replaceAll(' ', '') : text;
}

const containsEnd = (outer: Span, inner: Span): boolean => outer.start < inner.end && inner.end <= outer.end;

function matchesOf({ matches }: Sentence, ...kinds: PhraseKind[]): Match[] {
  return matches.filter(({ meaning }) => kinds.includes(meaning));
}

function statementIn(sentence: Sentence): Signal | null {
  const { folded } = sentence;
  if (matchesOf(sentence, 'wholeDocument').length > 0) return { kind: 'whole-document', bare: false, at: 0 };
  const mentions = matchesOf(sentence, 'mentions');
  // "unter Ausschluss der Öffentlichkeit" describes an item, although it contains a closing phrase.
  const closings = matchesOf(sentence, 'closing').filter(
    (match) => !mentions.some((mention) => mention.start < match.start && containsEnd(mention, match)),
  );
  const reopening = matchesOf(sentence, 'reopening').find((match) => closings.every(({ end }) => end <= match.end));
  if (reopening && !hasPhrase(accessPhrases('hypothetical'), folded))
    return { kind: 'reopening', bare: closings.length === 0, at: reopening.start };
  const match = closings[0] ?? mentions[0];
  if (!match) return null;
  const isLimited = hasPhrase(accessPhrases('thisItem'), folded);
  const isExtended = hasPhrase(accessPhrases('following'), folded);
  if (!isExtended && closings.length === 0) return null;
  if (!isExtended && isLimited) return { kind: 'mention', bare: false, at: match.start };
  const announces = isExtended && !folded.slice(match.end, -1).includes(':');
  const bare = !isLimited && (announces || folded.length - match.end <= closingRemainder);
  return { kind: 'closing', bare, at: match.start };
}

function markerIn(sentence: Sentence, position: Position): Signal | null {
  const signal = (kind: Signal['kind'], { start }: Span): Signal => ({ kind, bare: isBare(sentence), at: start });
  const setOff = (kind: PhraseKind): Match | undefined =>
    matchesOf(sentence, kind).find((match) => isSetOff(sentence, match));
  const unlessSpoken = (kind: Signal['kind'], match: Span): Signal =>
    signal(position !== 'title' && isInProse(sentence, match) ? 'mention' : kind, match);
  const part = partHeadingIn(sentence);
  if (part) return isTimetable(sentence, part) ? unlessSpoken('closed-part', part) : signal('closed-part', part);
  const item = setOff('itemMarkers');
  if (item) return unlessSpoken('item-marker', item);
  const marker =
    setOff('markers') ?? matchesOf(sentence, 'ambiguous').find((match) => isUsedAsMarker(sentence, match, position));
  if (marker) return unlessSpoken('marker', marker);
  const [recess] = matchesOf(sentence, 'recesses');
  if (recess)
    return {
      ...signal('mention', recess),
      bare: false,
      withdraws: !hasPhrase(accessPhrases('returns'), sentence.folded),
    };
  const [mention] = matchesOf(sentence, 'mentions', 'markers', 'itemMarkers', 'closedParts');
  return mention ? signal('mention', mention) : null;
}

/** The closed part is one of two: "The board meets at 4.30 (closed session) and at 5.30." */
function isTimetable(sentence: Sentence, { start, end }: Span): boolean {
  const { folded, language } = sentence;
  if (folded[end] !== ')') return false;
  return (
    matchesOf(sentence, 'openParts', 'openMarkers').some((open) => folded[open.start - 1] === '(') ||
    (namesTime(folded.slice(0, start), language) && namesTime(folded.slice(end), language))
  );
}

/** The sentence runs on at both sides of the phrase. */
function isInProse({ printed }: Sentence, { start, end }: Span): boolean {
  const wordsBefore = printed.slice(0, start).match(/ \p{Ll}{2}/gu)?.length ?? 0;
  return wordsBefore >= proseWords && /^[^\p{L}\d\t:]{1,3}\p{Ll}{2,30} \S/u.test(printed.slice(end));
}

function partHeadingIn(sentence: Sentence): Match | undefined {
  const isShort = sentence.folded.length <= headingLength;
  const named = matchesOf(sentence, 'closedParts').find(
    (match) => isPlainHeading(sentence, match) || ((isShort || match.start === 0) && isSetOff(sentence, match)),
  );
  if (named || !isBare(sentence) || matchesOf(sentence, 'openMarkers', 'openParts').length > 0) return named;
  return matchesOf(sentence, 'numberedParts')[0];
}

/** The phrase and at most three more words, without punctuation: "Nichtöffentlicher Teil der Ratssitzung". */
function isPlainHeading({ folded }: Sentence, { start, end }: Span): boolean {
  return start === 0 && /^(?: \p{L}{1,30}){1,3}$/u.test(folded.slice(end));
}

function openHeadingIn(sentence: Sentence): Signal | null {
  if (!isBare(sentence)) return null;
  const match = matchesOf(sentence, 'openParts', 'openMarkers').find((found) => isSetOff(sentence, found));
  if (!match) return null;
  return { kind: match.meaning === 'openParts' ? 'open-part' : 'open-marker', bare: true, at: match.start };
}

/** True if only numbering and punctuation remain without the phrases: "Teil B: Nichtöffentliche Sitzung". */
function isBare({ folded, matches }: Sentence): boolean {
  const rest = matches.reduce(
    (text, { start, end }) => text.slice(0, start) + ' '.repeat(end - start) + text.slice(end),
    folded,
  );
  return !/\p{L}{2}/u.test(rest.replace(/^(?:\p{L}{3,9} )?(?:[ivx]{1,4}|[a-d]|\d{1,3})(?![\p{L}\d])/u, ''));
}

/** True if punctuation, a number or capitals separate the phrase from the words on both sides. */
function isSetOff({ printed, folded }: Sentence, { start, end }: Span, capitalsCount = true): boolean {
  const phrase = printed.slice(start, end);
  if (capitalsCount && phrase === phrase.toUpperCase() && /\p{Ll}/u.test(printed)) return true;
  const isJoinedBefore = /\p{L}[ -]?$/u.test(folded.slice(Math.max(0, start - 2), start));
  const isJoinedAfter = /^[ -]?\p{L}/u.test(folded.slice(end, end + 2));
  // Layout may join a marker's line to the paragraph below it: "22/1234 Lukket Sagen handler om …".
  const endsLine = /^\p{Lu}/u.test(phrase) && /^ \p{Lu}\p{Ll}{1,30} \p{Ll}/u.test(printed.slice(end));
  return !isJoinedBefore && (!isJoinedAfter || endsLine);
}

/** Rules out "Closed 9.15 pm", "the LANE CLOSED BY order 12", and the Dutch decision label "Besloten:". */
function isUsedAsMarker(sentence: Sentence, match: Span, position: Position): boolean {
  if (!isSetOff(sentence, match, !isInCapitalisedText(sentence.printed, match))) return false;
  if (position === 'title') return true;
  // A lowercase word at the start of a line continues a sentence.
  if (match.start === 0 && /^\p{Ll}/u.test(sentence.printed)) return false;
  const after = sentence.folded.slice(match.end);
  if (/^[ :-]{1,3}(?:\p{L}{2}\.? )?\d{1,2}[.:]\d\d/u.test(after)) return false;
  if (after.startsWith(':')) return closedLabels.has(`${sentence.folded.slice(match.start, match.end)}:`);
  return position === 'meta' || /^[)\]]/u.test(after) || isBare(sentence);
}

export function isOpening({ kind }: Pick<Signal, 'kind'>): boolean {
  return kind === 'reopening' || kind === 'open-part' || kind === 'open-marker';
}
