// Parses remarks after a name: excused, online, arrived at 6:17, alternate for someone.

import { officesIn } from '#extractors/languages/attendance/roles.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { nameWordsOf } from '#extractors/languages/names/name-words.ts';
import { type NameSpan, namesIn, surnameFirst } from '#extractors/languages/names/names.ts';
import type { RemarkMeaning } from '#extractors/languages/word-lists/attendance-words.ts';
import { fold } from '#extractors/text/folding.ts';
import { candidatePhrases, findPhrases, hasPhrase, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { findTimes } from '#extractors/text/times.ts';
import type { AttendanceStatus } from '#schemas/record.ts';

export interface Remark {
  readonly meaning: RemarkMeaning;
  readonly span: Span;
  /** The person named after "alternate for". */
  readonly named: NameSpan | null;
}

const matcherOf = perLexicon(({ language }) => phraseMatcher(language.attendance.remarks));

/** Returns every meaning found in the text after a name. */
export function remarksIn(text: string, span: Span, lexicon: Lexicon): Remark[] {
  const folded = `${fold(text.slice(span.start, span.end))} `;
  const byMeaning = new Map<RemarkMeaning, Remark>();
  const found = candidatePhrases(matcherOf(lexicon), folded).flatMap((phrase) =>
    phrase
      .matches(folded)
      .slice(0, 1)
      .map((match) => ({ meaning: phrase.meaning, match })),
  );
  for (const { meaning, match } of found) {
    if (byMeaning.has(meaning) || found.some((other) => other.meaning !== meaning && isWithin(match, other.match)))
      continue;
    if (meaning === 'substitute' && completesPost(folded, match, lexicon)) continue;
    const after = { start: Math.min(span.end, span.start + match.end), end: span.end };
    const named = meaning === 'substitute' ? personIn(text, after, lexicon) : null;
    byMeaning.set(meaning, { meaning, span, named });
  }
  return [...byMeaning.values()];
}

/** "head ~for~ Parks and Roads": the bare word says what a post is for, unless the post is a substitute's. */
function completesPost(folded: string, match: Span, lexicon: Lexicon): boolean {
  if (!lexicon.language.general.functionWords.includes(sliceOf(folded, match).trim())) return false;
  const [post = ''] = /\p{L}{3,40}(?= $)/u.exec(folded.slice(0, match.start)) ?? [];
  return hasPhrase(nameWordsOf(lexicon).titles, post) && !officesIn(post, lexicon).includes('substitute');
}

/** "Treasurer (until 8 pm)": the words before a time of day, or before a remark on presence that opens a clause or has a number. */
export function beforeRemark(printed: string, lexicon: Lexicon): string {
  const folded = `${fold(printed)} `;
  const clauseOf = (at: number): number =>
    Math.max(...[',', ';', '('].map((mark) => folded.slice(0, at).lastIndexOf(mark))) + 1;
  const remarks = findPhrases(matcherOf(lexicon), folded).filter(
    ({ meaning, start, end }) =>
      meaning !== 'substitute' &&
      (/\d/u.test(folded.slice(start, end)) ||
        (folded.slice(clauseOf(start), start).trim() === '' && !/^ \p{Lu}/u.test(printed.slice(end)))),
  );
  const times = findTimes(folded).filter((time) => !remarks.some((remark) => overlaps(remark, time)));
  const starts = [...remarks.map(({ start }) => start), ...times.map(({ start }) => clauseOf(start))];
  return starts.length > 0 ? printed.slice(0, Math.min(...starts)).replace(/[\s,;(–-]{1,6}$/u, '') : printed;
}

/** One person, who may be printed surname first: "for Ek, Bo". */
function personIn(text: string, span: Span, lexicon: Lexicon): NameSpan | null {
  const [first = null, second] = namesIn(text, span, lexicon);
  return (first && second && !first.name.includes(' ') && surnameFirst(text, first, second)) || first;
}

/** "afbud" in "uden afbud": the longer phrase wins. */
function isWithin(inner: Span, outer: Span): boolean {
  return outer.start <= inner.start && inner.end <= outer.end && outer.end - outer.start > inner.end - inner.start;
}

/** The status a list gives, corrected by the remarks after the name. */
export function statusWith(status: AttendanceStatus, remarks: readonly Remark[]): AttendanceStatus {
  const says = (meaning: RemarkMeaning) => remarks.some((remark) => remark.meaning === meaning);
  const moved = says('arrival') || says('departure') || says('partial');
  if (says('excused') && status !== 'excused') return moved ? 'partial' : 'excused';
  if (says('absent') && status !== 'excused') return moved ? 'partial' : 'absent';
  if (moved) return 'partial';
  if (says('remote') && status === 'present') return 'remote';
  return status;
}
