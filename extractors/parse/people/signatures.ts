// Reads the signatures below the minutes. An office belongs to the name in its own block.
//
//   Bo Ek          Secretary    Chair          The Mayor, Ann Holm
//   Chair          Ida Lund     Bo Ek
//
//   Ida Lund
//   Secretary
import { hull, withinLine } from '#extractors/annotations/spans.ts';
import { officeOf } from '#extractors/languages/attendance/roles.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { listParts } from '#extractors/languages/names/names.ts';
import type { Office } from '#extractors/languages/word-lists/attendance-words.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { type Line, right } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { runsOf } from '#extractors/text/runs.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { isElection } from '../items/elections.ts';

export interface Signature extends Span {
  readonly name: string;
  readonly nameSpan: Span;
  readonly office: Office;
}

/** Characters at the end of the minutes that may hold the signatures. */
const signatureLength = 300;
/** More names with an office are a roster, or a sheet that has a line for every member. */
const maxSigners = 4;
const signing: readonly (Office | null)[] = ['chair', 'presiding', 'vice-chair', 'secretary', 'keeper-of-minutes'];

const electing = perLexicon(({ language }) => listMatcher(language.details.electing));

interface Part extends Span {
  readonly line: Line;
  readonly office: Office | null;
  readonly name: string | null;
}

function partAt(span: Span, line: Line, { layout, folded, lexicon }: Segmented): Part {
  const words = sliceOf(folded, span).split(' ');
  const office = officeOf(words.filter((word) => !lexicon.language.meeting.articles.includes(word)).join(' '), lexicon);
  const [first, more] = office ? [] : listParts(layout.text, span, lexicon);
  return { ...span, line, office, name: first?.kind === 'person' && !more ? first.person.name : null };
}

const signatureOf = (name: Part | undefined, title: Part | undefined): Signature[] =>
  name?.name && title?.office
    ? [{ ...hull([name, title]), name: name.name, nameSpan: name, office: title.office }]
    : [];

/** Names and offices take turns. With one left over, only the gaps between the lines show the blocks. */
function stacked(run: readonly Part[]): Signature[] {
  const gap = (at: number): number => (run[at + 1]?.line.baseline ?? Infinity) - (run[at]?.line.baseline ?? -Infinity);
  return run.flatMap((part, at) => {
    const opens = run.length % 2 === 0 ? at % 2 === 0 : gap(at) + 1 < Math.min(gap(at - 1), gap(at + 1));
    return opens ? [...signatureOf(part, run[at + 1]), ...signatureOf(run[at + 1], part)] : [];
  });
}

/** Below the heading of an election, a colon or words that appoint, such lines are the result. */
export const signaturesIn: (segmented: Segmented) => readonly Signature[] = memoised((segmented: Segmented) => {
  const { layout, folded, lexicon, items, appendedFrom: end = layout.bodyEnd } = segmented;
  const last = items.at(-1);
  if (!last) return [];
  const start = Math.max(end - signatureLength, isElection(last, segmented) ? last.body.end : last.heading.end + 1);
  const lines = linesIn(layout, { start, end }).filter(({ text }) => /\p{L}/u.test(text));
  const inline: Signature[] = [];
  const columns: Part[][] = [];
  for (const line of lines.toSorted((a, b) => a.page - b.page || a.baseline - b.baseline)) {
    const span = hull(line.words);
    const comma = span.start + layout.text.slice(span.start, span.end).indexOf(', ');
    if (comma > span.start) {
      const one = partAt({ ...span, end: comma }, line, segmented);
      const other = partAt({ ...span, start: comma + 2 }, line, segmented);
      inline.push(...signatureOf(one, other), ...signatureOf(other, one));
    }
    const isAbove = ({ line: { box } }: Part): boolean => box[0] < right(line.box) && line.box[0] < right(box);
    const column = columns.find((parts) => parts.slice(-1).some(isAbove));
    const part = partAt(span, line, segmented);
    if (column) column.push(part);
    else columns.push([part]);
  }
  const takesTurn = (a: Part, b: Part): boolean => Boolean((a.name && b.office) || (a.office && b.name));
  const all = [...inline, ...columns.flatMap((parts) => runsOf(parts, takesTurn)).flatMap(stacked)];
  const first = hull(all).start;
  const lead = folded.slice(
    withinLine(layout.text, { start: first - 2, end: first - 2 }, signatureLength).start,
    first,
  );
  const isListed = all.length > 0 && (/:\s$/u.test(lead) || hasPhrase(electing(lexicon), lead));
  return all.length > maxSigners || isListed ? [] : all.filter(({ office }) => signing.includes(office));
});
