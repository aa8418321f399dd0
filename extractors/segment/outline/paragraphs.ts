// Distinguishes numbered paragraphs from sub-items.
//
//   4. MINUTES
//   4.1 Minutes of 15 June                       ← a title among paragraphs, with text of its own
//   4.1.1 The clerk knew of no amendments.       ← paragraphs: most entries of the form are sentences
//   4.1.2 RESOLVED to accept the minutes.
//   5. FINANCE
//   5.1 The treasurer presented the accounts.
import type { Candidate } from '../headings/heading.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import { rowThresholds as rows } from './row-thresholds.ts';

/** Given the headings of items and all numbered candidates, returns those below the headings that are paragraphs. */
export function paragraphsAmong(
  heads: readonly Candidate[],
  numbered: readonly Candidate[],
  motions: ReadonlySet<Candidate>,
): Set<Candidate> {
  const first = heads[0]?.at ?? Infinity;
  const taken = new Set(heads.map(({ at }) => at));
  const entries = numbered.filter((one) => one.at > first && !taken.has(one.at) && isPlain(one));
  const places = new Map(numbered.map((one) => [one.at, one]));
  const titled = titledDepth(numbered.filter((one) => one.at > first && !taken.has(one.at) && !isPlain(one)));
  const paragraphs = new Set(entries.filter(({ mark }) => (mark?.value.length ?? 0) >= titled));
  for (const family of Map.groupBy(entries, formOf).values()) {
    if (!numbersParagraphs(family, places) || putsMotions(family, motions)) continue;
    for (const entry of family) if (isSentence(entry) || !isTitle(entry, places)) paragraphs.add(entry);
  }
  return paragraphs;
}

/**
 * If titles at some depth are styled (**4.1 Minutes**), plain text at that depth or deeper is not a title:
 * `2.1 Mr Ek declared an interest`. Returns the smallest such depth.
 */
function titledDepth(styled: readonly Candidate[]): number {
  const depths = styled.flatMap(({ mark }) =>
    mark?.numeral === 'arabic' && mark.word === '' ? mark.value.length : [],
  );
  const own = [2, 3].find((depth) => depths.filter((one) => one === depth).length >= rows.styledTitles);
  return own ?? Infinity;
}

/** Unstyled and without a keyword. `5-A` and `(22-365)` are agenda and file numbers, not paragraph numbers. */
function isPlain({ style, mark }: Candidate): boolean {
  if (mark?.numeral === 'compound' && mark.close === ')') return false;
  return (
    mark?.word === '' && !/^\d{1,3}[.-]?\p{L}$/u.test(mark.text) && !(style.bold || style.caps || style.underlined)
  );
}

/** Entries of one number format are classified together, across the document. */
function formOf({ mark }: Candidate): string {
  return [mark?.numeral, mark?.close, mark?.value.length].join(' ');
}

/** Most entries are sentences without text below them, unlike questions that each have an answer. */
function numbersParagraphs(family: readonly Candidate[], places: ReadonlyMap<number, Candidate>): boolean {
  const sentences = family.filter(isSentence);
  if (family.length < 2 || sentences.length <= t.paragraphShare * family.length) return false;
  return sentences.filter((entry) => !places.has(entry.at + entry.blocks)).length <= t.answeredShare * sentences.length;
}

/** Most entries put a motion, so each is an item. */
function putsMotions(family: readonly Candidate[], motions: ReadonlySet<Candidate>): boolean {
  return family.filter((entry) => motions.has(entry)).length > t.motionShare * family.length;
}

function isSentence({ stopped, prose }: Candidate): boolean {
  return stopped || prose;
}

/** A title is followed by paragraphs numbered from 1, or by unnumbered text. */
function isTitle(entry: Candidate, places: ReadonlyMap<number, Candidate>): boolean {
  const below = places.get(entry.at + entry.blocks);
  if (!below) return !entry.runIn;
  return below.mark?.value.at(-1) === 1 && formOf(below) !== formOf(entry);
}
