// Parses invented minutes: plain text with inline labels. The format is described in training/README.md.
import * as z from 'zod';
import type { Role } from '#extractors/tagger/labels.ts';
import type { Span } from '#extractors/text/span.ts';

export interface Tag extends Span {
  readonly role: Role;
  readonly values: readonly string[];
}

export interface SourceLine {
  readonly isLarge: boolean;
  readonly isCentred: boolean;
  readonly indent: number;
  readonly isRow: boolean;
  /** One, unless the line is a table row. */
  readonly cells: readonly Span[];
}

export interface Source {
  /** Without markup. A line break within a paragraph is a carriage return. */
  readonly text: string;
  readonly lines: readonly SourceLine[];
  /** The emphasis of each character, as a sum of `emphasis` flags. */
  readonly emphases: readonly number[];
  readonly tags: readonly Tag[];
}

export const emphasis = { bold: 1, underlined: 2, italic: 4 } as const;

const switches = new Map<string, number>([
  ['**', emphasis.bold],
  ['__', emphasis.underlined],
  ['~~', emphasis.italic],
]);

export const tagRoles: Readonly<Record<string, Role>> = {
  h: 'heading',
  d: 'decision',
  v: 'vote',
  p: 'attendee',
  a: 'attachment',
  org: 'organization',
  body: 'body',
  no: 'number',
  loc: 'location',
  date: 'date',
  start: 'startTime',
  end: 'endTime',
  closed: 'closed',
  mover: 'mover',
  seconder: 'seconder',
  op: 'operative',
  rec: 'recommendation',
  prior: 'earlierDecision',
  m: 'amount',
  el: 'elected',
  of: 'electedOffice',
};

/** Tags as training/labels/archive stores them: `["d", start, end, "adopted"]`. */
export const tagList = z
  .array(z.tuple([z.enum(Object.keys(tagRoles)), z.int(), z.int()], z.string()))
  .transform((tags): Tag[] =>
    tags.flatMap(([name, start, end, ...values]) => {
      const role = tagRoles[name];
      return role ? [{ role, start, end, values }] : [];
    }),
  );

const markup = /<(\/?)([a-z]{1,8})((?: [^<>]{0,60})?)>|\*\*|(?<!_)__(?!_)|~~|(?<!:)\/\/|[\s\S]/gu;

/** Throws if a tag is not opened or not closed. */
export function parseSource(source: string): Source {
  let text = '';
  const [lines, emphases, tags]: [SourceLine[], number[], Tag[]] = [[], [], []];
  const open = new Map<Role, Omit<Tag, 'end'>>();
  for (const line of source.split('\n').filter((each) => each.trim() !== '')) {
    const lead = /^(?:[#^>]{1,4} ?){0,3}/u.exec(line)?.[0] ?? '';
    const isRow = /^(?:<[^<>]{1,70}>){0,3}\|/u.test(line);
    const bars = [text.length];
    let flags = 0;
    const append = (characters: string): void => {
      text += characters;
      while (emphases.length < text.length) emphases.push(flags);
    };
    for (const [piece, closing, name = '', values = ''] of line.slice(lead.length).matchAll(markup)) {
      const role = tagRoles[name];
      if (role && !closing) open.set(role, { role, start: text.length, values: values.split(' ').filter(Boolean) });
      else if (role) {
        const opened = open.get(role);
        if (!opened) throw new Error(`</${name}> closes no tag.`);
        tags.push({ ...opened, end: text.length });
        open.delete(role);
      } else if (switches.has(piece)) flags ^= switches.get(piece) ?? 0;
      else if (piece === '|' && isRow) {
        bars.push(text.length);
        append(' ');
      } else append(piece === '//' ? '\r' : piece);
    }
    const ends = [...bars.slice(1), text.length];
    const cells = bars.map((start, i) => ({ start, end: ends[i] ?? start }));
    const isPadding = ({ start, end }: Span, i: number): boolean =>
      isRow && (i === 0 || i === cells.length - 1) && text.slice(start, end).trim() === '';
    const [isLarge, isCentred, indent] = [lead.includes('#'), lead.includes('^'), lead.split('>').length - 1];
    lines.push({ isLarge, isCentred, indent, isRow, cells: cells.filter((cell, i) => !isPadding(cell, i)) });
    append('\n');
  }
  if (open.size > 0) throw new Error(`A tag is not closed: ${[...open.keys()].join(', ')}.`);
  return { text, lines, emphases, tags: tags.sort((a, b) => a.start - b.start) };
}
