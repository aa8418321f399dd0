// Finds the names of withheld items and attachments where other text repeats them.

import { signalOf } from '#extractors/languages/closures/signals.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';

/** Shorter names are ordinary words that other sentences need. */
const minNameLength = 8;
/** Keeps the pattern of a runaway title small. */
const maxNameLength = 300;

/** An open item may repeat a closed title, for example when it approves the agenda. */
export function namePatterns(
  { items, attachments, language, meeting, review }: MinutesRecord,
  withheld: readonly Item[],
): RegExp[] {
  const replaced = review?.closedNames ?? [];
  const openNames = [
    meeting.title,
    meeting.body,
    meeting.organization,
    ...items.filter((item) => !withheld.includes(item)).map(({ title }) => title),
  ];
  const titles = [...withheld.map(({ title }) => title), ...replaced]
    .flatMap((title) => [title, ...title.split(/[:()]| [-–] /u).map((part) => part.trim())])
    .filter((title) => title.includes(' ') && !signalOf(title, language, 'title')?.bare)
    .filter((title) => !openNames.some((name) => name?.toLowerCase().includes(title.toLowerCase())));
  const files = [...attachments, ...items.flatMap((item) => item.attachments)]
    .filter((attachment) => attachment.public === false)
    .flatMap(({ name, fileName, reference }) => [name, fileName ?? '', reference ?? '']);
  return [...new Set([...titles, ...files, ...replaced])]
    .filter((name) => name.length >= minNameLength)
    .map(
      (name) => new RegExp(name.slice(0, maxNameLength).split(/\s+/u).map(RegExp.escape).join(String.raw`\s+`), 'giu'),
    );
}
