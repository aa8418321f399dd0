// Builds the rows of the text that belongs to no item, from the canonical text.
import type { Span } from '#extractors/text/span.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { PassageRow } from '../tables/items.ts';

type Passage = Span & Pick<PassageRow, 'page_start' | 'page_end'>;

/** What follows the body of a transcription is text that someone has written down: notes, register numbers and headers. */
export function marginPassages({ id, file, extraction }: MinutesRecord, text: string, before: number): PassageRow[] {
  const start = text.indexOf('\f\n') + 2;
  if (start < 2 || !extraction.pages.some(({ transcription }) => transcription)) return [];
  const pages = { page_start: file.part?.firstPage ?? 1, page_end: file.part?.lastPage ?? file.pageCount };
  const position = before + 1;
  return [{ id: `${id}.s${position}`, meeting: id, position, text: text.slice(start), ...pages, text_start: start }];
}

/** Joins adjacent lines that lie on the same pages. A table of contents is left out, as it would repeat every title. */
export function passageRows(record: MinutesRecord, text: string, lines: readonly Span[]): PassageRow[] {
  const titles = new Set(record.items.map(({ title }) => lettersOf(title).join(' ')));
  const pagesOf = pageFinder(record, text);
  const passages: Passage[] = [];
  for (const line of lines) {
    const printed = text.slice(line.start, line.end);
    const words = lettersOf(printed);
    // The first word may be "Item".
    const isListed =
      titles.has(words.join(' ')) || (/^\D{1,12}\d/.test(printed) && titles.has(words.slice(1).join(' ')));
    if (words.length > 0 && isListed) continue;
    const [pages, last] = [pagesOf(line), passages.at(-1)];
    const continues =
      last?.end === line.start - 1 && last.page_start === pages.page_start && last.page_end === pages.page_end;
    if (continues) passages.pop();
    passages.push({ start: continues ? last.start : line.start, end: line.end, ...pages });
  }
  return passages.map(({ start, end, ...pages }, index) => ({
    id: `${record.id}.s${index + 1}`,
    meeting: record.id,
    position: index + 1,
    text: text.slice(start, end),
    ...pages,
    text_start: start,
  }));
}

const lettersOf = (text: string): string[] => text.toLowerCase().match(/\p{L}+/gu) ?? [];

/** The canonical text has no page breaks, so a line is placed between the facts before and after it. */
export function pageFinder(
  { file, meeting, attendance, items }: MinutesRecord,
  text: string,
): (line: Span) => Omit<Passage, keyof Span> {
  const bodyEnd = text.indexOf('\f');
  const facts = [...attendance, ...items, ...items.flatMap(({ sections }) => sections.slice(-1))];
  const known: Evidence[] = [...Object.values(meeting.evidence).flat(), ...facts.flatMap(({ evidence }) => evidence)]
    .filter(({ start }) => bodyEnd < 0 || start < bodyEnd)
    .sort((one, other) => one.start - other.start);
  return ({ start, end }) => {
    const first = known.findLast((place) => place.start <= start)?.page ?? file.part?.firstPage ?? 1;
    const last = known.find((place) => place.end >= end)?.page ?? file.part?.lastPage ?? file.pageCount;
    const within = known.filter((place) => place.start >= start && place.end <= end).map(({ page }) => page);
    return { page_start: within[0] ?? first, page_end: within.at(-1) ?? Math.max(first, last) };
  };
}
