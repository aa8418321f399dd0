// Finds private people who are named together with a sensitive subject.
//
//   Karen Holm er tre måneder i restance med huslejen.
//   ^ no attendee               ^ arrears
import type { SensitiveSubject } from '../../schemas/masks.ts';
import type { MinutesRecord } from '../../schemas/record.ts';
import { lexiconFor } from '../access/phrases.ts';
import { sourceOf } from '../access/source.ts';
import { overlap } from '../annotations/spans.ts';
import { nameParticles } from '../languages/international.ts';
import { type Lexicon, perLexicon } from '../languages/lexicon.ts';
import { fold } from '../text/folding.ts';
import { nameWordsOf } from '../text/names/name-words.ts';
import { findPhrases, listMatcher, phraseMatcher, wholeIn } from '../text/phrases/matcher.ts';
import { sentencesIn } from '../text/sentences.ts';
import { type Span, sliceOf } from '../text/span.ts';

/** The span is the name. */
export interface SubjectMention extends Span {
  readonly subject: SensitiveSubject;
  /** The words that show the subject. */
  readonly cue: Span;
  /** Null outside the items. */
  readonly item: string | null;
}

/** Characters between a name and its subject: the same sentence or the next. */
const maxDistance = 160;
/** Characters of an item about one case, all of which its title describes. */
const maxCaseLength = 1_200;
/** More capitalised words in a row are a heading or an institution. */
const maxNameWords = 4;

const capitalised = String.raw`\p{Lu}(?:\.|[\p{L}\p{M}'’-]{0,40})`;
const particle = [...nameParticles]
  .filter(({ length }) => length > 1)
  .map(RegExp.escape)
  .join('|');
const capitalisedRun = new RegExp(
  String.raw`(?<![\p{L}\p{M}\d'’-])${capitalised}(?: (?:(?:${particle}) ){0,2}${capitalised}){0,12}`,
  'gu',
);

const matchers = perLexicon(({ language }) => ({
  subjects: phraseMatcher(language.privacy.subjects),
  honorifics: listMatcher(language.attendance.honorifics),
  beforeThings: listMatcher(language.privacy.beforeThings),
  commonWords: listMatcher([...language.privacy.beforeThings, ...language.privacy.commonWords]),
}));

/** In printed order. `text` is the record's canonical text. */
export function subjectMentions(record: MinutesRecord, text: string): SubjectMention[] {
  const lexicon = lexiconFor(record.language);
  const cues = findPhrases(matchers(lexicon).subjects, fold(text));
  if (cues.length === 0) return [];
  const { header, items } = sourceOf(record, text);
  const parts = [
    { id: null, heading: { start: 0, end: 0 }, body: header },
    ...items.map(({ item, heading, body }) => ({ id: item.id, heading, body })),
  ];
  const lowercase = new Set(text.match(/(?<![\p{L}@./-])\p{Ll}{2,40}(?![\p{L}@]|\.\p{L})/gu));
  const { organization, body: council, location } = record.meeting;
  const known = [organization, council, location, ...record.attendance.map(({ name }) => name)].map(wordsOf);
  const isPrivate = (name: Span): boolean => {
    const words = wordsOf(sliceOf(text, name));
    const isKnown = known.some((own) => words.every((word) => own.includes(word) || own.includes(word.slice(0, -1))));
    return !isKnown && !words.every((word) => lowercase.has(word));
  };
  return parts.flatMap(({ id, heading, body }) => {
    const own = cues.filter((cue) => overlap(cue, heading) + overlap(cue, body) > 0);
    const isOneCase = body.end - body.start <= maxCaseLength;
    const distance = (cue: Span, name: Span): number => Math.max(cue.start - name.end, name.start - cue.end);
    const sentences = own.length > 0 ? [heading, body].flatMap((span) => sentencesIn(text, span, lexicon)) : [];
    const names = sentences.flatMap((sentence) => namesIn(text, sentence, lexicon)).filter(isPrivate);
    return names.flatMap((name) => {
      const [cue] = own
        .filter(
          (each) =>
            distance(each, name) <= maxDistance || (isOneCase && Math.min(each.start, name.start) < heading.end),
        )
        .sort((a, b) => distance(a, name) - distance(b, name));
      return cue ? { ...name, subject: cue.meaning, cue: { start: cue.start, end: cue.end }, item: id } : [];
    });
  });
}

const wordsOf = (name: string | null): string[] => name?.toLowerCase().match(/\p{L}{2,60}/gu) ?? [];

/** Two capitalised words or more, or one after a form of address. Titles and the words of institutions are no part of a name. */
function namesIn(text: string, sentence: Span, lexicon: Lexicon): Span[] {
  const { subjects, honorifics } = matchers(lexicon);
  const { prefixes, stops, functionWords } = nameWordsOf(lexicon);
  const printed = sliceOf(text, sentence);
  const folded = fold(printed);
  const titles = [...findPhrases(prefixes, folded), ...findPhrases(subjects, folded)];
  const addressed = findPhrases(honorifics, folded);
  const blanked = printed.replaceAll(/[\p{L}\p{M}'’-]{1,60}/gu, (word, start: number) => {
    const isTitle = titles.some((title) => overlap(title, { start, end: start + word.length }) > 0);
    const isCommon = /^\p{Lu}./u.test(word) && functionWords.has(word.toLowerCase());
    return isTitle || isCommon ? '|'.repeat(word.length) : word;
  });
  return Array.from(blanked.matchAll(capitalisedRun)).flatMap(({ 0: run, index }) => {
    const whole = run.replace(/['’]s?$/u, '');
    // What follows a title is a name, and what an institution's word ends is none.
    const titleEnd = Math.max(-1, ...findPhrases(stops, fold(whole)).map(({ end }) => end)) + 1;
    const name = index + titleEnd === 0 ? withoutOpening(whole, text) : whole.slice(titleEnd);
    const words = name.split(' ').filter((word) => /^\p{Lu}/u.test(word));
    const isAddressed = addressed.some(({ end }) => /^\.? $/u.test(printed.slice(end, index)));
    const isName =
      words.length >= (isAddressed ? 1 : 2) && words.length <= maxNameWords && /^\p{Lu}.{0,20}\p{L}{2}/u.test(name);
    const end = sentence.start + index + whole.length;
    return isName && (isAddressed || !isNounPhrase(words, lexicon)) ? { start: end - name.length, end } : [];
  });
}

/** "Denne Overenskomst", "Jedes Grundstück". An unknown word may be a name, as in "Denne Quist". */
function isNounPhrase(words: readonly string[], lexicon: Lexicon): boolean {
  const { beforeThings, commonWords } = matchers(lexicon);
  if (words.length === 2 && wholeIn(beforeThings, fold(words[0] ?? ''))) return true;
  return [words, [words.join(' ')]].some((parts) => parts.every((part) => wholeIn(commonWords, fold(part))));
}

/** "Yesterday Karen Holm …": the first word of a sentence is no part of a name that is printed elsewhere without it. */
function withoutOpening(run: string, text: string): string {
  const rest = run.slice(run.indexOf(' ') + 1);
  return /^\p{Lu}\S{0,40} /u.test(rest) && text.replaceAll(run, '').includes(rest) ? rest : run;
}
