// Finds the title of a paper in its public view: its own heading, or else its file name.
import { fold } from '#extractors/text/folding.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { shortTitle } from '../statements.ts';

type PublicText = { readonly record: MinutesRecord } & Readonly<
  Record<'text' | 'header' | 'appendices', readonly string[]>
>;

const wordsOf = (text: string): string[] => text.normalize('NFC').match(/[\p{L}\p{M}]+|\d+/gu) ?? [];
const keysOf = (text: string): string[] => wordsOf(fold(text));

/** Characters. A longer line is a paragraph. */
const longestHeading = 120;
const headLines = 20;
/** Letters of a word that says more than "The" or "Ltd". */
const shortestWord = 4;

/** `organization` is the name that the catalogue has for it, which may be fuller than the record's. */
export function headingOf(content: PublicText, organization: string | null): string | null {
  const { record, text, header } = content;
  const { title, body, organization: printed } = record.meeting;
  if (record.documentKind === 'agenda' && title) return shortTitle(title);
  const lines = [...text, ...header]
    .flatMap((passage) => passage.split('\n'))
    .filter((line) => line.trim() !== '')
    .slice(0, headLines);
  const owners = new Set(keysOf(`${printed ?? ''} ${organization ?? ''}`));
  const isOwner = (line: string): boolean =>
    `${keysOf(body ?? '').join(' ')} `.startsWith(`${keysOf(line).join(' ')} `) ||
    keysOf(line).every((word) => owners.has(word) || word.length < shortestWord || /\d/u.test(word));
  // "To: The members", "March 11, 2021", and the lines of a signature stamp.
  const isField = (line: string): boolean =>
    /^\p{L}{1,5}:|:$|\t/u.test(line) ||
    lines.some(
      (other, at) =>
        other !== line &&
        (other.endsWith(`\t${line}`) || other.endsWith(`: ${line}`) || (other.endsWith(':') && lines[at + 1] === line)),
    ) ||
    (keysOf(line).length === 3 && /\b\d\d?\b/u.test(line) && /\b\d{4}\b/u.test(line)) ||
    lines.filter((other) => other === line).length > 2;
  const [first, second] = lines;
  const [item] = record.items;
  // An address may follow a letterhead.
  const belowLetterhead = first && isOwner(first) && !/\b\d{1,3}(?!\d)/u.test(second ?? '') ? second : null;
  // The heading of a short paper may have been read as its first item.
  const candidates = [
    first,
    title,
    belowLetterhead,
    item?.number === null && !item.title.includes(':') ? item.title : null,
  ];
  const heading = candidates.find(
    (line) => line && line.length <= longestHeading && !line.endsWith('.') && !isOwner(line) && !isField(line),
  );
  return heading ? shortTitle(heading) : null;
}

/**
 * A file name is not on the page, where a reviewer could mask it. So only those of its words are kept that the public
 * text has too, and years.
 */
export function publicNameOf(fileName: string, { record, text, header, appendices }: PublicText): string | null {
  const items = record.items.flatMap(({ title, sections }) => [title, ...sections.map((section) => section.text)]);
  const shown = new Set(keysOf([...text, ...header, ...appendices, ...items].join('\n')));
  const words = wordsOf(fileName.replace(/\.\w{2,5}$/u, ''));
  const name = words.filter((word) => shown.has(fold(word)) || /^(?:19|20)\d\d$/u.test(word)).join(' ');
  return /\p{L}{3}/u.test(name) ? name.charAt(0).toUpperCase() + name.slice(1) : null;
}
