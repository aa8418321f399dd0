// The margin of a transcribed page → the headings of items, and notes that are no part of the text.
//
//   Roof      │ The barn lets in the rain.     ← a heading stands where a paragraph begins
//   nr. 329.  │ § 2.                           ← a register's number is a note, an item's number stays in the text
//   Done      │ It is to be repaired.

import { lexicons } from '#extractors/languages/languages.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { runsOf } from '#extractors/text/runs.ts';
import type { PageModel, Word } from '#schemas/pages.ts';
import { lowMedian } from '../line-measures.ts';
import { enclosing, type Line, right } from '../model.ts';
import { rowsOf } from '../rows.ts';
import { transcriptionThresholds as t } from './transcription-thresholds.ts';
import { endsOpen, endsSentence, isBareNumber, isWrap, opensNumbered } from './transcriptions.ts';

/** Words that are read in their own parts, before the text from the baseline `top` on. */
export interface Inset {
  readonly top: number;
  readonly parts: readonly (readonly Word[])[];
  readonly heading?: true;
}

export interface Margin {
  readonly insets: Inset[];
  readonly notes: Line[];
}

interface Note {
  readonly lines: readonly Line[];
  readonly text: string;
  /** Only its place shows that it is in the margin. */
  readonly isGuess: boolean;
  /** The line of the text that is level with it, and the one before that. */
  readonly beside: Line | undefined;
  readonly above: Line | undefined;
}

const wordsOf = (lines: readonly Line[]): Word[] => lines.flatMap(({ words }) => words.map(({ word }) => word));
const numberOf = ({ text }: Note): number | undefined => {
  const digits = /^(?:\p{L}{1,4}\.? ?){0,2}§? ?(\d{1,5}) ?[a-z]?[.)]{0,2}$/u.exec(text)?.[1];
  return digits === undefined ? undefined : Number(digits);
};
const resultsOf = perLexicon(({ language }) => listMatcher(language.decisions.bare));

export function marginsOf(pages: readonly PageModel[], wordsOn: (page: PageModel) => readonly Word[]): Margin[] {
  const found = pages.map((page) => (page.transcription ? notesOn(page, wordsOn(page)) : { notes: [], body: [] }));
  const numbered = found.flatMap(({ notes }) => notes).filter((note) => numberOf(note) !== undefined);
  const register = new Set(isRegister(numbered) ? numbered : []);
  return found.map(({ notes, body }) => {
    const hasNumbers = body.some(({ text }) => opensNumbered(text));
    const wraps = body.filter((line, i) => i > 0 && isWrap(body[i - 1] ?? line, line));
    const isProse = wraps.length > t.proseShare * body.length;
    const read = notes.map((note) => ({ note, heading: register.has(note) ? undefined : headingOf(note, hasNumbers) }));
    const isColumn = read.some(({ note, heading }) => note.isGuess && !heading && numberOf(note) === undefined);
    const margin: Margin = { insets: [], notes: [] };
    for (const { note, heading } of read) {
      const { lines, isGuess } = note;
      if (register.has(note) && !(isGuess && isColumn)) margin.notes.push(...lines);
      else if (heading && !(isGuess && isColumn)) margin.insets.push(heading);
      else if (isGuess) margin.insets.push(...(isProse ? [beforeParagraph(note, body)] : []));
      else {
        const own = isBareNumber(note.text) ? lines : lines.slice(0, Number(isBareNumber(lines[0]?.text ?? '')));
        if (own.length > 0) margin.insets.push(beforeParagraph({ ...note, lines: own }, body));
        margin.notes.push(...lines.slice(own.length));
      }
    }
    return margin;
  });
}

/** What may be text stays in the body, but cuts no sentence. */
function beforeParagraph({ lines, beside }: Note, body: readonly Line[]): Inset {
  const at = beside ? body.indexOf(beside) : -1;
  const first = body.findLast((line, i) => i <= at && !(i > 0 && isWrap(body[i - 1] ?? line, line, 1))) ?? lines[0];
  return { top: (first?.baseline ?? 0) - (first?.size ?? 0) / 4, parts: [wordsOf(lines)] };
}

/** Most of the numbers stand beside the text's own, or do not count up. */
function isRegister(notes: readonly Note[]): boolean {
  const odd = notes.filter((note, i) => {
    const [number = 0, before] = [numberOf(note), notes[i - 1] && numberOf(notes[i - 1] ?? note)];
    const jumps = before !== undefined && number > 1 && Math.abs(number - before) > t.numberStep;
    return jumps || opensNumbered(note.beside?.text ?? '') || isBareNumber(note.above?.text ?? '');
  });
  return 2 * odd.length > notes.length;
}

function notesOn(page: PageModel, words: readonly Word[]): { notes: Note[]; body: Line[] } {
  const upright = words.filter(({ turned, region }) => !turned && region !== undefined);
  const regions = Array.from(Map.groupBy(upright, ({ region }) => region).values(), (own) => {
    const lines = rowsOf(page, own).flatMap((row) => row.lines);
    const stated = own[0]?.row === undefined ? page.styles[own[0]?.style ?? -1]?.furniture : 'cell';
    // Single lines of handwriting reach into the margin, or out of it.
    const [from = 0, to = 0] = [lines.map(({ box }) => box[0]), lines.map(({ box }) => right(box))].map(lowMedian);
    return { lines, stated, from, to, box: enclosing(own.map(({ box }) => box)) };
  });
  const text = regions.filter(({ stated, lines }) => !stated && lines.length > 1);
  const isLeftOfText = ({ box: [, top, , height], from, to }: (typeof regions)[number]): boolean =>
    text.some(
      ({ box, from: edge }) =>
        to < edge + t.overlapShare * (to - from) &&
        to - from < t.marginShare * box[2] &&
        top < box[1] + box[3] &&
        box[1] < top + height,
    );
  const margin = regions.filter((one) => one.stated === 'margin' || (!one.stated && isLeftOfText(one)));
  const body = regions.flatMap((one) => (margin.includes(one) || (one.stated ?? 'cell') !== 'cell' ? [] : one.lines));
  const notes = margin.flatMap(({ lines, stated }) =>
    groupsOf(lines).map((own): Note => {
      const [first] = own;
      const distance = ({ baseline }: Line): number => Math.abs(baseline - (first?.baseline ?? 0));
      const [beside] = body
        .filter((line) => distance(line) < t.besideEm * line.size)
        .sort((a, b) => distance(a) - distance(b));
      const above = beside && body[body.indexOf(beside) - 1];
      return { lines: own, text: own.map((line) => line.text).join(' '), isGuess: !stated, beside, above };
    }),
  );
  return { notes, body };
}

/** One region may hold all the notes of a page. */
function groupsOf(lines: readonly Line[]): Line[][] {
  return runsOf(lines, (above, line, [first]) => {
    const isNear = line.baseline - above.baseline < t.pitchEm * line.size;
    return isNear && !(opensNumbered(line.text) && opensNumbered(first.text));
  });
}

/** Where the text numbers its items, only a note beside a number is a heading, and follows that number. */
function headingOf({ lines, text, beside, above }: Note, hasNumbers: boolean): Inset | undefined {
  const words = wordsOf(lines);
  const isTitle = /^(?:[^\p{Ll}\d]{0,4}\d{1,3}[.)]{0,2} )?["„“«]?\p{Lu}[^:]{2,200}$/u.test(text);
  if (!beside || !isTitle || words.length > t.headingWords) return undefined;
  const bare = fold(text).replace(/[.!]$/u, '');
  if (lexicons.some((lexicon) => wholeIn(resultsOf(lexicon), bare))) return undefined;
  const top = beside.baseline - beside.size / 4;
  const numberLine = [beside, above].find((line) => line && isBareNumber(line.text));
  if (numberLine)
    return { top: Math.min(top, numberLine.baseline), parts: [wordsOf([numberLine]), words], heading: true };
  if (opensNumbered(text)) return { top, parts: [words], heading: true };
  const number = /^(?:\S{1,3} )?\S{0,2}\d\S{0,4}(?= )/u.exec(opensNumbered(beside.text) ? beside.text : '')?.[0];
  if (number) return { top, parts: [wordsOf([beside]).slice(0, number.split(' ').length), words], heading: true };
  const isApart = !above || endsSentence(above.text) || beside.baseline - above.baseline > t.pitchEm * beside.size;
  const opens = isApart && /^["„“«]?\p{Lu}/u.test(beside.text) && !endsOpen(above?.text ?? '');
  return opens && !hasNumbers ? { top, parts: [words], heading: true } : undefined;
}
