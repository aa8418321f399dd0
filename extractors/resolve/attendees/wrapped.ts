// Mends the entries that the end of a short line has cut.
//
//   Ann Holm and ~Bo⏎Ek~ were absent.        Ann Holm and ~Bo Ek~⏎(in the Chair); Ida Lund
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { statesPresence } from '#extractors/languages/attendance/labels.ts';
import { officeOf } from '#extractors/languages/attendance/roles.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { type Block, sameRow } from '#extractors/layout/model.ts';
import { entryOf } from '#extractors/parse/people/entries.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { nameParticles } from '#extractors/text/international.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { isProse, rejoined } from './coordinations.ts';
import { nameLength, nameSpanOf } from './names.ts';
import { openingIn } from './opening.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Characters of a bracket that holds an office. */
const bracketLength = 50;

/** In a sentence of full names, one word and the name across a line break are one person. */
export function wrappedNameIsOne(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { segmented } = tagging.rules;
  const { text } = segmented.layout;
  const lengthOf = (each: Attendee): number => nameLength(sliceOf(text, nameSpanOf(each)));
  const joined = new Map<Attendee, Attendee[]>();
  for (const sentence of rejoined(openingIn(tagging).sentences, segmented)) {
    const names = isProse(sentence, segmented) ? spansIn(readings, sentence) : [];
    for (const [at, first] of names.entries()) {
      const [before, last] = [names[at - 1], names[at + 1]];
      if (!before || !last || lengthOf(before) < 2 || Math.min(lengthOf(first), lengthOf(last)) > 1) continue;
      const [{ start, end: cut }, { start: next, end }] = [nameSpanOf(first), nameSpanOf(last)];
      if (text.slice(cut, next) !== '\n' || text.slice(before.end, first.start).includes('\n')) continue;
      // A list of those present may end there, with a first name.
      const lead = segmented.folded.slice(sentence.start, start);
      if (lengthOf(first) + lengthOf(last) > 2 && (lead.includes(':') || statesPresence(lead, segmented.lexicon)))
        continue;
      joined.set(first, []).set(last, [{ ...last, start, end, entry: undefined }]);
    }
  }
  return readings.flatMap((each) => joined.get(each) ?? each);
}

/**
 * A name goes on in the next line after a hyphen or a particle. Among full names, a lone word does so too, in the same
 * cell of a ruled row or in a list with commas.
 */
export function wrappedEntryIsOne(readings: readonly Attendee[], { rules, isAdapted }: Tagging): readonly Attendee[] {
  const { segmented } = rules;
  const { layout } = segmented;
  const lengthOf = (each: Attendee): number => nameLength(sliceOf(layout.text, nameSpanOf(each)));
  const joined = new Map<Attendee, Attendee[]>();
  for (const [at, last] of (isAdapted ? [] : readings).entries()) {
    const first = readings[at - 1];
    if (!first || joined.has(first) || lengthOf(last) > 1 || last.start < nameSpanOf(last).start) continue;
    const [{ start, end: cut }, { start: next, end }] = [nameSpanOf(first), nameSpanOf(last)];
    const gap = layout.text.slice(cut, next);
    if (!/^-?(?: \p{Ll}{2,3}){0,2}[ \n]$/u.test(gap) || linesIn(layout, { start, end }).length !== 2) continue;
    const printed = sliceOf(layout.text, { start, end });
    const links = gap.match(/\p{Ll}{2,3}/gu) ?? [];
    const isCut = layout.text[next - 2] === '-' || (links.length > 0 && links.every((word) => nameParticles.has(word)));
    const isAmongFull =
      links.length === 0 &&
      readings.slice(Math.max(0, at - 3), at + 3).filter((each) => each !== first && lengthOf(each) > 1).length > 1;
    const isInCell =
      /^[\t\n]\t$/u.test(`${layout.text[start - 1]}${layout.text[end]}`) &&
      sameCell(spansIn(layout.blocks, { start, end }));
    const isInList = lengthOf(first) === 1 && layout.text.endsWith(', ', start) && gap === '\n';
    if (!isCut && !(isAmongFull && (isInCell || isInList))) continue;
    const span = hull([first, last]);
    const entry = {
      ...entryOf(first, [last], segmented),
      name: printed.replace('- ', '-'),
      nameSpan: { start, end },
      span,
    };
    joined.set(first, [{ ...first, ...span, entry }]).set(last, []);
  }
  return readings.flatMap((each) => joined.get(each) ?? each);
}

const sameCell = ([one, other = one]: readonly Block[]): boolean =>
  one !== undefined && other !== undefined && sameRow(one, other) && one.cell?.column === other.cell?.column;

/** A bracket that opens a line belongs to the name that ends the line above, unless another follows it. */
export function wrappedBracketNamesChair(
  readings: readonly Attendee[],
  { rules, isAdapted }: Tagging,
): readonly Attendee[] {
  const { layout, folded, lexicon } = rules.segmented;
  if (isAdapted) return readings;
  return readings.map((each) => {
    const [, words] =
      /^\n\(([^()\n]{3,45})\)(?! \p{Lu})/u.exec(layout.text.slice(each.end, each.end + bracketLength)) ?? [];
    const office = words && officeOf(folded.slice(each.end + 2, each.end + 2 + words.length), lexicon);
    return office === 'chair' && each.office === 'member' ? { ...each, office } : each;
  });
}
