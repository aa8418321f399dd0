// Divides the sentences about attendance into lists of names, each with the words of its own clause.
//
//   Present were ~Ann Holm and Bo Ek~, while ~Ida Lund, the treasurer, and⏎Dan Friis~ were abroad.
//   lead                               lead                                           predicate
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { spansIn } from '#extractors/annotations/spans.ts';
import { isFormOfAddress, officesIn } from '#extractors/languages/attendance/roles.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { SourceText } from '#extractors/outline/model.ts';
import { opensSentence, type Sentence } from '#extractors/parse/people/list-ends.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { nameSpanOf } from './names.ts';

type Attendee = Reading<AttendeeAnnotation>;

export interface Coordination extends Span {
  readonly people: readonly Attendee[];
  /** The words of its clause before and after the names. */
  readonly lead: Span;
  readonly predicate: Span;
}

/** Characters between two names of a list, with room for an office and a title. */
const maxGap = 70;

/** Characters before a name that are about it, where no clause begins: "represented by Mrs ". */
const maxLooseLead = 24;

/** Letters of "the", "his" or "hans". */
const maxDeterminer = 4;

const conjunctions = perLexicon(({ language }) =>
  listMatcher([...language.general.and, ...language.presence.alongWith]),
);

/** What follows these is not said of the names before them. */
const turns = perLexicon(({ language: { presence } }) =>
  listMatcher([...presence.absentee, ...presence.displaced, ...presence.without]),
);

const clauseOpeners = perLexicon(({ language: { general, presence } }) =>
  listMatcher([...general.and, ...general.that, ...presence.but]),
);

const sentenceOpeners = perLexicon(({ language: { general, presence } }) =>
  listMatcher([
    ...general.functionWords,
    ...presence.attending,
    ...presence.away,
    ...presence.absences.flatMap(([, phrases]) => phrases),
  ]),
);

/** Joins the sentences that the end of a line or page has cut after a comma or "and", or before a lowercase word. */
export function rejoined(sentences: readonly Sentence[], source: SourceText): Sentence[] {
  const { text } = source.layout;
  const whole: Sentence[] = [];
  for (const last of sentences.toReversed()) {
    const next = whole.at(-1);
    const seam = next?.start === last.end + 1 ? text.slice(Math.max(0, last.end - 8), next.start + 1) : '';
    const isCut = /(?:,| \p{Ll}{1,6})\n.$|[\p{L})]\n\p{Ll}$/u.test(seam);
    // The line may also end within a name, in a list that no label opens.
    const runsOn =
      seam !== '' &&
      next &&
      /^[^:]{1,300}\.$/u.test(sliceOf(text, next)) &&
      endsWithinName(sliceOf(text, last), sliceOf(text, next), source) &&
      opensSentence(last.start, source);
    if (next && (isCut || runsOn) && !next.endsList) whole.splice(-1, 1, { ...last, end: next.end });
    else whole.push(last);
  }
  return whole.reverse();
}

/**
 * "Ann Holm and ~Mr.~⏎Bo Ek", "Ann Holm and ~Bo~⏎Ek", "Ann Holm, Bo Lind⏎~Ek~ and …". Any other line may be a row of a
 * list, as "Ann Holm, Vice Chair" is.
 */
function endsWithinName(line: string, next: string, { lexicon }: SourceText): boolean {
  const and = ` ${lexicon.language.general.and[0]} `;
  const [own = '', rest = ''] = [line, next].map((each) =>
    each.replaceAll(/ \([^()]{0,60}\)/gu, '').replaceAll('\n', ' '),
  );
  const isClosed = own.includes(and);
  const goesOn = /^(?:\p{Lu}\S{0,30} ){1,12}\p{Ll}{1,3} /u.exec(rest)?.[0].endsWith(and);
  if (!/^[^:]{1,240}\p{L}$/u.test(line) || !(isClosed || goesOn)) return false;
  const isTitle = (word: string): boolean =>
    isFormOfAddress(fold(word), lexicon) || officesIn(fold(word), lexicon).length > 0;
  const entries = own
    .replace(and, ', ')
    .split(', ')
    .map((entry) => entry.split(' '));
  const lengths = entries.map((words) => words.filter((word) => /^\p{Lu}/u.test(word) && !isTitle(word)).length);
  const [title = '', more] = entries.at(-1) ?? [];
  // An office that leads no other name may be that of the last person: "Ann Holm, Clerk and Treasurer".
  if (lengths.at(-1) === 0)
    return (
      isClosed &&
      !more &&
      (isFormOfAddress(fold(title), lexicon) || entries.some(([first, name]) => first === title && name))
    );
  const [, surname] = /^(\p{Lu}\S{1,30}?)(?:,| \p{Ll})/u.exec(rest) ?? [];
  if (!surname || isTitle(surname) || wholeIn(sentenceOpeners(lexicon), fold(surname))) return false;
  return entries.length > 1 && Math.max(...lengths) > 1 && (lengths.at(-1) === 1 || !isClosed);
}

/** Unlike the rows of a list. */
export const isProse = ({ end }: Span, { layout }: SourceText): boolean => layout.text[end - 1] === '.';

export function coordinationsIn(sentence: Span, readings: readonly Attendee[], source: SourceText): Coordination[] {
  const { text } = source.layout;
  const names = spansIn(readings, sentence);
  const lists: Attendee[][] = [];
  let isOpen = false;
  for (const [at, each] of names.entries()) {
    const previous = names[at - 1];
    const link = previous && linkIn({ start: nameSpanOf(previous).end, end: nameSpanOf(each).start }, source);
    const gap = text.slice(previous && nameSpanOf(previous).end, nameSpanOf(each).start);
    // "In the absence of Ann Holm, ~Bo Ek~ presided."
    const isSubject =
      at === 1 &&
      /^,? \p{Ll}/u.test(text.slice(nameSpanOf(each).end, nameSpanOf(each).end + 3)) &&
      (text[nameSpanOf(each).end] !== ',' || gap.split(',').length > 2) &&
      !linkIn({ start: nameSpanOf(each).end, end: names[2]?.start ?? sentence.end }, source) &&
      /^[^:]{0,200} \p{Ll}{2,20} [^:]{0,40}$/u.test(text.slice(sentence.start, previous?.start));
    // The name after "and" is the last, unless another "and" follows it.
    const [, opening = ''] = /^, (\p{Ll}{2,7}) /u.exec(gap) ?? [];
    const isApart = isSubject && (link !== 'and' || source.lexicon.language.attendance.relatives.includes(opening));
    if (link && (link === 'and' || isOpen) && !isApart) lists.at(-1)?.push(each);
    else lists.push([each]);
    isOpen = link !== 'and';
  }
  const extents = lists.map((people) => ({
    people,
    start: Math.min(...people.map((each) => nameSpanOf(each).start)),
    end: Math.max(...people.map((each) => nameSpanOf(each).end)),
  }));
  const cuts = extents.map(({ end }, at) => clauseEnd({ start: end, end: extents[at + 1]?.start ?? end }, source));
  return extents.map((each, at) => ({
    ...each,
    lead: {
      start:
        at === 0 ? sentence.start : (cuts[at - 1] ?? Math.max(extents[at - 1]?.end ?? 0, each.start - maxLooseLead)),
      end: each.start,
    },
    predicate: {
      start: each.end,
      end:
        at + 1 < extents.length
          ? (cuts[at] ?? (isProse(sentence, source) ? extents[at + 1]?.start : undefined) ?? each.end)
          : sentence.end,
    },
  }));
}

/** What joins two names, if nothing but brackets, titles, offices and an aside before "and" stands between them. */
function linkIn(gap: Span, { layout, lexicon }: SourceText): 'and' | 'comma' | undefined {
  const printed = layout.text
    .slice(gap.start, gap.end)
    .replaceAll(/\([^()]{0,60}\)/gu, '')
    .replaceAll('\n', ' ');
  if (printed.length > maxGap || /[:\t]/u.test(printed)) return undefined;
  const words = fold(printed);
  if (hasPhrase(turns(lexicon), words.replace(/^, [^,;]{1,60},/u, ''))) return undefined;
  const [and] = findPhrases(conjunctions(lexicon), words).toSorted((a, b) => b.end - b.start - (a.end - a.start));
  const before = printed.slice(0, and?.start).replace(/^, [^,;]{1,60}, $/u, '');
  const rest = and ? `${before},${printed.slice(and.end).replace(/^ \p{Ll}{2,30}, $/u, '')}` : printed;
  const isTitle = (part: string, at: number): boolean => {
    const lowercase = part.match(/(?<![\p{L}'’-])\p{Ll}{2,30}/gu) ?? [];
    const others = lowercase.filter((word) => !lexicon.language.details.prepositions.includes(word));
    const [first = '', last = first, more] = others;
    const { functionWords } = lexicon.language.general;
    // "the treasurer", "his deputy", "mevrouw"
    const isNoun = at > 0 && first !== last && first.length <= maxDeterminer && !functionWords.includes(last);
    // "treasurer", "the Treasurer"
    const office = first === last && /\p{Lu}/u.test(part) ? part.trim().split(' ').at(-1) : last;
    const isOffice = at > 0 && [last, office ?? ''].some((word) => officesIn(fold(word), lexicon).length > 0);
    return !more && (last === '' || isNoun || isOffice || isFormOfAddress(last, lexicon));
  };
  if (!rest.split(/[,;]/u).every(isTitle)) return undefined;
  return and ? 'and' : /[,;]/u.test(printed) ? 'comma' : undefined;
}

/** The words between two lists belong to the first one up to their last comma or conjunction, if there is one. */
function clauseEnd(gap: Span, { folded, lexicon }: SourceText): number | undefined {
  const words = folded
    .slice(gap.start, gap.end)
    .replaceAll(/\([^()]{0,60}\)/gu, (bracket) => ' '.repeat(bracket.length));
  const mark = Math.max(words.lastIndexOf(';'), words.lastIndexOf(','));
  const and = findPhrases(clauseOpeners(lexicon), words).map(({ start }) => start);
  return mark >= 0 || and.length > 0 ? gap.start + (mark >= 0 ? mark : Math.max(...and)) : undefined;
}
