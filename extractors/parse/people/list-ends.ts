// Finds where a list without a full stop ends, and a sentence about absentees begins.
//
//   Present: Ann Holm, Bo Ek⏎Ida Lund and Dan Friis were absent.      Present: Ann Holm, Bo Ek; Ida Lund was absent.
//                            ^                                                                  ^
import { labelOf, statesPresence } from '#extractors/languages/attendance/labels.ts';
import { listParts, type NameSpan } from '#extractors/languages/names/names.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { SourceText } from '#extractors/outline/model.ts';
import { openingOf } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { neither } from '../empty-fields.ts';
import { absencesIn } from './absences.ts';
import { peopleBeside } from './name-ends.ts';

/** Characters before a name that may hold the label of its list. */
const labelReach = 140;

export interface Sentence extends Span {
  /** A list runs into it. */
  readonly endsList?: true;
}

/** Its sentences, with a list apart from the sentence that it runs into. */
export function attendanceSentences(passage: Span, source: SourceText): Sentence[] {
  return sentencesIn(source.layout.text, passage, source.lexicon).flatMap<Sentence>((sentence) => {
    const start = breaksIn(sentence, source).findLast((at) => endsList(at, sentence, source));
    if (start === undefined) return sentence;
    return [
      { start: sentence.start, end: start - 1 },
      { start, end: sentence.end, endsList: true },
    ];
  });
}

/** The start of a line that no comma leads to, and what follows the only semicolon. */
function breaksIn(sentence: Span, { layout }: SourceText): number[] {
  const [list = '', ...clauses] = sliceOf(layout.text, sentence).split('; ');
  const lines = linesIn(layout, sentence)
    .map(({ words }) => words[0]?.start ?? 0)
    .filter((at) => at > sentence.start + 2 && /^[\p{L}).] \p{Lu}/u.test(layout.text.slice(at - 2, at + 1)));
  return clauses.length === 1 ? [...lines, sentence.start + list.length + 2].sort((a, b) => a - b) : lines;
}

const wordsOf = ({ name }: NameSpan): number => name.match(/\p{Lu}\S{0,40}/gu)?.length ?? 0;

/** A name may wrap too, so the entries on both sides must be as long as another of the list. */
function endsList(start: number, sentence: Span, source: SourceText): boolean {
  const { layout, folded, lexicon } = source;
  const rest = { start, end: sentence.end };
  const absence = absencesIn(rest, source).find(({ bracket, people }) => !bracket && people.length > 0);
  if (!absence && !openingOf(neither(lexicon), sliceOf(folded, rest))) return false;
  const end = start - (layout.text[start - 2] === ';' ? 2 : 1);
  const listed = peopleBeside(layout.text, { start: sentence.start, end }, 'right', lexicon);
  const [first, last] = [listed[0], listed.at(-1)];
  if (!first || !last || last.span.end < end - 1 || opensSentence(first.span.start, source)) return false;
  const shortest = Math.min(...(listed.length > 1 ? listed.slice(0, -1).map(wordsOf) : [2]));
  if (wordsOf(last) < shortest) return false;
  const [next] = absence ? listParts(layout.text, { start, end: absence.cue.start }, lexicon) : [];
  if (next?.kind !== 'person') return true;
  const isNamed = absence && [...absence.people, ...absence.speakers].some(({ span }) => span.start === start);
  const isWhole = end < start - 1 || next.person.titles.length > 0 || wordsOf(next.person) >= Math.min(2, shortest);
  return Boolean(isNamed) && isWhole;
}

/** No label or word of presence leads to the name, in its sentence or as the line above it. */
export function opensSentence(start: number, { layout: { text }, folded, lexicon }: SourceText): boolean {
  const from = Math.max(0, start - labelReach);
  const [above, own] = sentencesIn(text, { start: from, end: start + 1 }, lexicon).slice(-2);
  if (!above || !own) return false;
  const [label, lead] = [sliceOf(folded, above), folded.slice(own.start, start)];
  const isLabel = /[:,;]$/u.test(label) || labelOf(label, lexicon, false) !== null;
  const opensLine = text[own.start - 1] !== '\t' && !isLabel;
  return opensLine && !lead.includes(':') && !statesPresence(lead, lexicon);
}
