// Drops repeated headings: those that name the same item again, and lead-ins that recur.
import { textKey } from '#extractors/annotations/quotes.ts';
import { overlapIndex } from '#extractors/annotations/spans.ts';
import { titleOverlap } from '#extractors/outline/document/agenda-entries.ts';
import { headsPeople } from '#extractors/outline/headings/header-labels.ts';
import { segmentThresholds } from '#extractors/outline/thresholds.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { type Heading, type Outline, textBelow } from './outline.ts';

/** Characters of an entry in a table of contents, and the letters by which its title is found there. */
const [entryLength, titleLetters] = [250, 20];

interface Named {
  readonly heading: Heading;
  readonly number: string | null;
  /** Without a closing note such as "(continued)". */
  readonly title: string;
  readonly text: string;
  /** The rules found it in an agenda or a table of contents. */
  readonly isAnnounced: boolean;
}

function named(headings: readonly Heading[], outline: Outline): Named[] {
  const { text } = outline.layout;
  const announcedAt = overlapIndex(outline.announced);
  return headings.map((heading, i) => ({
    heading,
    number: heading.number && sliceOf(text, heading.number),
    title: textKey(sliceOf(text, heading).replace(/\s\([^()]{1,20}\)$|\s[–-]\s\p{Ll}\S{1,12}$/u, '')),
    text: textBelow(headings, i, outline),
    isAnnounced: announcedAt(heading).length > 0,
  }));
}

/** The same number and a similar title. Where one has no number, the same title. */
function isSame(a: Named, b: Named): boolean {
  if (!a.number || !b.number) return a.title === b.title;
  return a.number === b.number && titleOverlap(a.title, b.title) > segmentThresholds.sameTitle;
}

/** "4. Roof (continued)" at the top of the next page, or the same heading again right below the first. */
export function continuationIsNoItem(headings: readonly Heading[], outline: Outline): Heading[] {
  const { layout, entryOf, compare } = outline;
  const pages = Map.groupBy(layout.blocks, ({ lines }) => lines[0]?.page);
  const pageTops = new Set(pages.values().map(([top]) => top?.start));
  const all = named(headings, outline);
  const continues = (own: Named, i: number): boolean => {
    const { heading, number } = own;
    const numeral = entryOf(heading)?.mark.numeral;
    const sibling = all.findLast(
      (other, k) =>
        k < i &&
        (k === i - 1 || entryOf(other.heading)?.mark.numeral === numeral) &&
        compare(other.heading, heading) >= 0,
    );
    if (!sibling || sibling.isAnnounced || (number && !sibling.number)) return false;
    const isNext = sibling === all[i - 1];
    if (isNext && sibling.text === '' && sibling.title === own.title) return true;
    if (pageTops.has(heading.from)) return isSame(sibling, own);
    // Word processors number every paragraph "1." if a list is broken, so a similar title is not enough.
    return isNext && number !== null && isSame(sibling, own) && (number !== '1' || sibling.title === own.title);
  };
  return all.filter((own, i) => !continues(own, i)).map(({ heading }) => heading);
}

/** The entries of an agenda have no text of their own, and come again with it. "Agenda" above them is no item either. */
export function agendaIsNoItem(headings: readonly Heading[], outline: Outline): Heading[] {
  const all = named(headings, outline);
  const isBare = all.map(({ text }) => !/\p{Ll}{2}[.!?](?:\s|$)/u.test(text));
  const recurs = all.map(
    (own, i) => (isBare[i] || isBare[i - 1]) && all.some((other, k) => k > i && isSame(own, other)),
  );
  const firstItem = all.findIndex(({ number }, i) => number && !isBare[i] && !recurs[i]);
  const isEntry = ({ heading, number, title, text, isAnnounced }: Named, i: number): boolean => {
    const next = all[i + 1];
    if (next && !number && headsPeople(title, outline.lexicon) && (recurs[i + 1] || textKey(text).includes(next.title)))
      return true;
    const isInRun = (isBare[i] && recurs[i + 1]) || (isBare[i - 1] && recurs[i - 1]);
    const isInFront = heading.level === 1 || firstItem < 0 || i < firstItem;
    return Boolean(recurs[i] && (isAnnounced || (isInRun && isInFront)));
  };
  // The other lines of a table of contents may not be headings, but they still name the neighbours of its entry.
  const isInContents = (own: Named, i: number): boolean => {
    const k =
      own.number && i < all.findIndex(({ number }) => number === '1')
        ? all.findIndex((other, at) => at > i && other.number && isSame(own, other))
        : -1;
    const above = textKey(outline.layout.text.slice(Math.max(0, own.heading.from - entryLength), own.heading.from));
    const names = (text: string, other: Named | undefined): boolean =>
      other !== undefined && text.includes(other.title.slice(0, titleLetters));
    return k > 0 && (names(above, all[k - 1]) || names(textKey(own.text.slice(0, entryLength)), all[k + 1]));
  };
  return all.filter((own, i) => !isEntry(own, i) && !isInContents(own, i)).map(({ heading }) => heading);
}

/** "END OF CONSENT CALENDAR": two short words and the title of the part above, with no number and no text. */
export function endIsNoItem(headings: readonly Heading[], outline: Outline): Heading[] {
  const all = named(headings, outline);
  const isEnd = ({ number, title, text }: Named, i: number): boolean => {
    const [, link = '', part] = /^\p{L}{3,5} (\p{L}{2,3}) (.{6,80})$/u.exec(title) ?? [];
    const isLinked =
      part !== undefined && outline.lexicon.language.general.functionWords.some((word) => textKey(word) === link);
    return !number && text === '' && isLinked && all.some((other, k) => k < i - 1 && other.title === part);
  };
  return all.filter((own, i) => !isEnd(own, i)).map(({ heading }) => heading);
}
