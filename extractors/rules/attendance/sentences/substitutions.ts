// Extracts the substitute and the absent member from substitution sentences.
//
//   Bo Ek (V) mødte i stedet for Carla Dam (V).      Councillor Holm for Councillor Bay

import { attendanceConfidence, attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { listParts, type NameSpan } from '#extractors/languages/names/names.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Mention, Statements } from '#extractors/parse/people/mentions.ts';
import { personAtEnd } from '#extractors/parse/people/name-ends.ts';
import { fold } from '#extractors/text/folding.ts';
import { Phrase } from '#extractors/text/phrases/phrase.ts';
import { PhraseIndex } from '#extractors/text/phrases/phrase-index.ts';
import { wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';
import type { ZoneBlock } from '../chunks/zone.ts';

/** The words around the two slots of a phrase, in printed order. */
interface Pattern {
  readonly before: Phrase<null> | null;
  readonly between: Phrase<null>;
  readonly after: Phrase<null> | null;
  readonly substituteFirst: boolean;
  /** The word between the names could also be an initial. */
  readonly isAbbreviated?: true;
}

const patternsOf = perLexicon(({ language }) => {
  const abbreviated = language.presence.insteadOf.map(
    (word): Pattern => ({ ...patternOf(`{substitute} ${word} {absent}`), isAbbreviated: true }),
  );
  const patterns = [...language.attendance.substitutions.map(patternOf), ...abbreviated];
  return new PhraseIndex(patterns.map((pattern) => ({ ...pattern, requiredKeys: pattern.between.requiredKeys })));
});

function patternOf(phrase: string): Pattern {
  const substituteFirst = phrase.indexOf('{substitute}') < phrase.indexOf('{absent}');
  const [before = '', between = '', after = ''] = phrase.split(/\{substitute\}|\{absent\}/u);
  const words = (part: string) => (part.trim() === '' ? null : new Phrase(null, part.trim()));
  return { before: words(before), between: new Phrase(null, between.trim()), after: words(after), substituteFirst };
}

/** Given paragraphs, returns substitutes and those they replace, both as mentions. */
export function substitutedPeople(zone: readonly ZoneBlock[], segmented: Segmented, firstList: number): Statements {
  const { layout, lexicon } = segmented;
  const spans: Span[] = [];
  const mentions = zone.flatMap((block) =>
    sentencesIn(layout.text, block, lexicon).flatMap((sentence) => {
      const pairs = pairsIn(sentence, block, segmented);
      if (pairs.length) spans.push(sentence);
      return pairs.flatMap(({ substitute, absent }) => [
        mentionOf(substitute, absent, firstList),
        mentionOf(absent, null, firstList),
      ]);
    }),
  );
  return { mentions, spans };
}

interface Pair {
  readonly substitute: NameSpan;
  readonly absent: NameSpan;
}

function pairsIn(sentence: Span, block: Span, segmented: Segmented): Pair[] {
  const { layout, folded, lexicon } = segmented;
  const keys = wordKeysWithin(folded, sentence.start, sentence.end);
  const found = new Map<number, Pair>();
  for (const pattern of patternsOf(lexicon).candidates(keys)) {
    for (const match of pattern.between.matches(keys.folded, keys)) {
      const start = sentence.start + match.start;
      const at = { start, end: start + match.end - match.start };
      if (/^\p{L}-\s?\p{L}/u.test(folded.slice(start - 1, start + 3))) continue; // a hyphenated name, not a dash
      if ([...found.keys()].some((start) => Math.abs(start - at.start) < 12)) continue;
      const pair = pairAt(pattern, at, { sentence, block }, layout.text, lexicon);
      if (pair) found.set(at.start, pair);
    }
  }
  const pairs = [...found.values()];
  const isWithin = ({ substitute, absent }: Pair) =>
    Math.min(substitute.span.start, absent.span.start) >= sentence.start;
  const stated = new Set(pairs.filter(isWithin).map(({ substitute }) => substitute.span.start));
  return pairs.filter((pair) => isWithin(pair) || !stated.has(pair.substitute.span.start));
}

function pairAt(
  pattern: Pattern,
  at: Span,
  within: { sentence: Span; block: Span },
  text: string,
  lexicon: Lexicon,
): Pair | null {
  const { sentence, block } = within;
  const from = at.start === sentence.start ? block.start : sentence.start;
  const before = trimmed(text, { start: Math.max(from, at.start - t.nameReach), end: at.start });
  const end = before.end - (/\s?[.,;:–-]$/u.exec(text.slice(before.start, before.end))?.[0].length ?? 0);
  const first = personAtEnd(text, { start: before.start, end }, lexicon);
  if (!first) return null;
  const following = listParts(text, { start: at.end, end: Math.min(sentence.end, at.end + t.nameReach) }, lexicon)[0];
  if (following?.kind !== 'person') return null;
  if (pattern.before && !leadsTo(pattern.before, first, from, text)) return null;
  if (pattern.after && !follows(pattern.after, text.slice(following.person.nameSpan.end, sentence.end))) return null;
  const second = following.person;
  const isClear = /^\p{Ll}/u.test(text.charAt(at.start)) && first.titles.length > 0 && second.titles.length > 0;
  if (pattern.isAbbreviated && !isClear) return null;
  if (!isCalled(first) && !isCalled(second)) return null;
  return pattern.substituteFirst ? { substitute: first, absent: second } : { substitute: second, absent: first };
}

/**
 * Requires a full name or title: with single words, "Regeln für Abfall" looks like "Holm für Bay", and "des
 * Ausschusses für Umwelt" names nobody.
 */
function isCalled({ name, titles }: NameSpan): boolean {
  return /^\p{Lu}.{0,60}\s/u.test(name) || titles.length > 0;
}

/** True where the words are directly before the person, or before the person's titles. */
function leadsTo(words: Phrase<null>, { span, nameSpan }: NameSpan, from: number, text: string): boolean {
  return [span.start, nameSpan.start].some((start) => {
    const printed = fold(text.slice(Math.max(from, start - t.nameReach), start)).trimEnd();
    return words.matches(printed).some(({ end }) => end === printed.length);
  });
}

function follows(words: Phrase<null>, rest: string): boolean {
  return (
    words.endAt(
      fold(rest)
        .replace(/^\s{0,2}\([^)]{0,20}\)/u, '')
        .trimStart(),
      0,
    ) > 0
  );
}

/** The mention of a substitute, or of the absent person (`absent` null). */
export function mentionOf(person: NameSpan, absent: NameSpan | null, list: number): Mention {
  return {
    person,
    status: absent ? 'present' : 'substituted',
    listed: absent ? 'present' : 'substituted',
    of: absent ? 'substitutes' : 'members',
    roleInfo: { role: absent ? 'substitute' : 'member', explicit: absent !== null, presiding: false },
    substituteFor: absent,
    remarks: [],
    list: list + person.span.start,
    rule: 'substitution',
    confidence: attendanceConfidence.sentence,
  };
}
