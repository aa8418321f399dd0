// Corrects where titles begin and end.

import { hull, indexAfter } from '#extractors/annotations/spans.ts';
import { type Block, firstLine, type Line, lastLine, type PlacedWord } from '#extractors/layout/model.ts';
import { filedAs } from '#extractors/layout/number-marks.ts';
import { isWorded } from '#extractors/outline/headings/heading.ts';
import { isItemLabel } from '#extractors/outline/outline/labelled-items.ts';
import { isFileNumber } from '#extractors/outline/titles/title-block.ts';
import { resultFieldIn } from '#extractors/parse/decisions/result-lines.ts';
import { wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { titleLabels } from '../regions/forms.ts';
import { type Heading, type Outline, textBelow, withoutColon } from './outline.ts';

/**
 * A bold title ends where the text's font begins, and not before.
 *
 *   **Roof** The council agreed to …        **Plan for the harbour and ⏎ the old town**
 */
export function titleKeepsItsFont(headings: readonly Heading[], outline: Outline): Heading[] {
  let reached = 0;
  return headings.flatMap((heading, i) => {
    if (heading.start < reached) return [];
    const limit = headings.find(({ number }, k) => k > i && number)?.from ?? Infinity;
    const end = Math.min(fontEnd(heading, outline) ?? heading.end, Math.max(limit, heading.end));
    const title = withoutColon({ start: heading.start, end }, outline.layout.text);
    reached = title.end;
    const changed = outline.layout.text.slice(Math.min(title.end, heading.end), Math.max(title.end, heading.end));
    return /\p{L}{2}/u.test(changed) ? { ...heading, end: title.end } : heading;
  });
}

/** Undefined if the title is not bold, or its font tells no other end. OCR does not see bold reliably. */
function fontEnd(title: Span, outline: Outline): number | undefined {
  const { blocks, pages, text } = outline.layout;
  const isBold = ({ word }: PlacedWord, { page }: Line): boolean => pages[page - 1]?.styles[word.style]?.bold === true;
  const plainFrom = (lines: readonly Line[]): number | undefined =>
    lines.flatMap((line) =>
      line.words.filter((each) => each.end > title.start && /\p{L}/u.test(each.word.text) && !isBold(each, line)),
    )[0]?.start;
  let at = indexAfter(blocks, title.end - 1);
  const own = blocks.slice(indexAfter(blocks, title.start), at + 1).flatMap(({ lines }) => lines);
  const plain = plainFrom(own);
  if (own[0]?.source === 'ocr' || !/\p{L}{2}/u.test(text.slice(title.start, plain ?? title.end))) return undefined;
  const rest = text.slice(plain, blocks[at]?.end);
  if (plain !== undefined) return plain < title.end && /^\p{Lu}/u.test(rest) && /[.:]$/u.test(rest) ? plain : undefined;
  const wraps = (above: Block | undefined, below: Block | undefined): boolean => {
    if (!above || !below || plainFrom(below.lines) !== undefined || outline.compare(above, below) !== 0) return false;
    if (isItemLabel(outline, below) && /^\p{Lu}.{0,100}:$/u.test(sliceOf(text, below))) return false;
    const lastWord = lastLine(above).words.at(-1)?.word.text ?? '';
    return (
      /^\p{Ll}{2}/u.test(firstLine(below).text) || outline.lexicon.language.general.functionWords.includes(lastWord)
    );
  };
  const first = at;
  while (wraps(blocks[at], blocks[at + 1])) at++;
  const end = blocks[at]?.end;
  return at > first || /^[\s,]{1,2}\p{Ll}/u.test(text.slice(title.end, end)) ? end : undefined;
}

/** "§ 46 Dnr 2031-118" above "A new pier" is one heading with that title. "91/2031" beside a title is none. */
export function referenceIsNoTitle(headings: readonly Heading[], outline: Outline): Heading[] {
  const { layout, folded, lexicon } = outline;
  const isReference = (heading: Heading | undefined): boolean =>
    heading !== undefined &&
    (isFileNumber(layout, folded, lexicon, heading) ||
      (/\d{2}/u.test(sliceOf(folded, heading)) && !isWorded(sliceOf(folded, heading))));
  // "File No." may have its number on the next line.
  const isLabelled = (i: number): boolean =>
    /^[\d./-]{4,16}$/u.test(textBelow(headings, i, outline)) &&
    lexicon.language.items.caseLabels.includes(sliceOf(folded, headings[i] ?? hull([])));
  const leads = (i: number): boolean =>
    headings[i + 1]?.number === null &&
    (isReference(headings[i]) ? textBelow(headings, i, outline) === '' : isLabelled(i));
  return headings.flatMap((heading, i) => {
    const above = headings[i - 1];
    if (above && leads(i - 1)) return { ...heading, from: above.from, number: above.number, level: above.level };
    const filed = heading.number && filedAs.exec(` ${sliceOf(layout.text, heading)}`)?.[0].trimStart();
    if (filed) return { ...heading, start: heading.start + filed.length };
    return leads(i) || (isReference(heading) && !heading.number && above?.number) ? [] : heading;
  });
}

/** "SALE OF THE OLD SCHOOL The mayor explains …": where titles are in capitals, one ends where the prose begins. */
export function titleKeepsItsCapitals(headings: readonly Heading[], { layout }: Outline): Heading[] {
  const isUsual =
    2 * headings.filter((each) => /^\P{Ll}{12}|^\P{Ll}{1,12}$/u.test(sliceOf(layout.text, each))).length >
    headings.length;
  return headings.map((heading) => {
    const title =
      isUsual &&
      /^\P{Ll}{12,300}(?= \p{Lu}\p{Ll}\S{0,20}(?: \S{1,20})? \p{Ll}.{20})/u.exec(sliceOf(layout.text, heading))?.[0];
    return title && /\p{Lu}{3} \p{Lu}{2}/u.test(title)
      ? { ...heading, ...withoutColon({ ...heading, end: heading.start + title.length }, layout.text) }
      : heading;
  });
}

/** "Subject: Pool hours", "Punkt 2 der Tagesordnung: Jagdpacht", "File 412/2031. Lease", where half the titles have that label. */
export function titleFollowsLabel(headings: readonly Heading[], { layout, folded, lexicon }: Outline): Heading[] {
  const leads = headings.map((each) =>
    /^(?:\p{L}{2,3} )?(\p{L}[\p{L} ]{2,20}?)(?::| \d{1,6}\/\d{2,6}[.:]) (?=\p{L})/u.exec(sliceOf(folded, each)),
  );
  const byLabel = Map.groupBy(leads, (lead) => lead?.[1]);
  return headings.map((heading, i) => {
    const [lead = '', label = ''] = leads[i] ?? [];
    const isUsual = 2 * (byLabel.get(label)?.length ?? 0) >= headings.length;
    return isUsual && wholeIn(titleLabels(lexicon), label)
      ? { ...heading, ...withoutColon({ ...heading, start: heading.start + lead.length }, layout.text) }
      : heading;
  });
}

/** "FINANCE - Budget for 2031": a department in capitals is not the whole title if its paragraph goes on in the same font. */
export function departmentIsNoTitle(headings: readonly Heading[], { layout }: Outline): Heading[] {
  return headings.map((heading, i) => {
    const block = layout.blocks[indexAfter(layout.blocks, heading.end - 1)];
    if (!block || !heading.number || block.end > (headings[i + 1]?.from ?? Infinity)) return heading;
    const isLead =
      /^\P{Ll}{4,60}$/u.test(sliceOf(layout.text, heading)) &&
      /^ [-–] \p{Lu}/u.test(layout.text.slice(heading.end, block.end));
    return isLead && block.lines.every(({ bold, underlined }) => bold || underlined)
      ? { ...heading, end: block.end }
      : heading;
  });
}

/** "Lease of the shed RESULT: ADOPTED [UNANIMOUS]": the line of the result has run into a title that fills its own. */
export function titleEndsBeforeResult(headings: readonly Heading[], { layout, rules }: Outline): Heading[] {
  return headings.map((heading) => {
    const end = resultFieldIn(heading, rules.segmented);
    const title = layout.text.slice(heading.start, end).replace(/[\s–-]{1,4}$/u, '');
    return end !== undefined && /\p{L}/u.test(title) ? { ...heading, end: heading.start + title.length } : heading;
  });
}
