// Draws a page style at random, and restyles or degrades the text of invented minutes to match.
import type { Span } from '#extractors/text/span.ts';
import type { Chance } from '#fixtures/chance.ts';
import { emphasis, type Source } from './markup.ts';

/** Lengths are in points. */
export interface PageStyle {
  readonly family: 'Helvetica' | 'Times' | 'Courier';
  readonly size: number;
  readonly leading: number;
  readonly margin: number;
  readonly indent: number;
  readonly paragraphGap: number;
  /** Added above a heading. */
  readonly headingGap: number;
  readonly headingScale: number;
  readonly headingColour: string;
  /** The text after a number or bullet starts at a tab stop. */
  readonly hangs: boolean;
  readonly hasBorders: boolean;
  readonly hasPageNumbers: boolean;
  readonly hasRunningHeader: boolean;
  readonly isScan: boolean;
  /** For a transcription: the share of the text width that its lines fill at most. They end unevenly, and break words. */
  readonly ragged?: number;
}

export function randomStyle(random: Chance, isScan: boolean): PageStyle {
  const size = random.pick([9, 10, 10.5, 11, 11, 12, 12]);
  return {
    family: random.pick(['Helvetica', 'Helvetica', 'Times', 'Times', isScan ? 'Courier' : 'Helvetica']),
    size,
    leading: size * random.pick([1.15, 1.2, 1.25, 1.4]),
    margin: random.pick([48, 57, 72, 72, 85, 100]),
    indent: random.pick([18, 28, 36, 64]),
    paragraphGap: random.pick([0, 0, 4, 6, 8, 10, size * 1.2]),
    headingGap: random.pick([0, 4, 8, 14]),
    headingScale: random.pick([1, 1, 1, 1.1, 1.3]),
    headingColour: !isScan && random.maybe(0.15) ? '#2f5496' : '#000000',
    hangs: random.maybe(0.5),
    hasBorders: random.maybe(0.5),
    hasPageNumbers: random.maybe(0.6),
    hasRunningHeader: random.maybe(0.2),
    isScan,
  };
}

/** As a minute book is transcribed: one font, no tab stops, and line by line. */
export function transcribed(style: PageStyle, random: Chance): PageStyle {
  return {
    ...style,
    paragraphGap: random.pick([0, 0.6, 0.85, 0.85, 1]) * style.leading,
    headingGap: 0,
    headingScale: 1,
    headingColour: '#000000',
    hangs: false,
    hasBorders: false,
    hasRunningHeader: false,
    ...(random.maybe(0.7) && { ragged: random.pick([0.4, 0.5, 0.6, 0.7, 0.85]) }),
  };
}

/** Gives the headings another emphasis. Offsets stay as they are. */
export function restyled(source: Source, random: Chance): Source {
  const change = random.pick(['none', 'none', 'none', 'plain', 'underlined', 'capitals']);
  const headings = source.tags.filter(({ role }) => role === 'heading');
  const [characters, emphases] = [source.text.split(''), [...source.emphases]];
  for (const heading of headings) {
    const start = source.text.lastIndexOf('\n', heading.start) + 1;
    const isOwnLine =
      heading.start - start < 12 && /^[\s.:]{0,3}\n/u.test(source.text.slice(heading.end, heading.end + 4));
    for (let i = start; i < heading.end + 1 && isOwnLine; i++) {
      if (change === 'plain' || change === 'underlined') emphases[i] = change === 'plain' ? 0 : emphasis.underlined;
      if (change === 'capitals' && characters[i] !== 'ß') characters[i] = characters[i]?.toUpperCase().charAt(0) ?? '';
    }
  }
  return { ...source, text: characters.join(''), emphases };
}

/** Pairs of a character and what OCR reads instead. */
const confusions = new Map(
  'ec ce il li 1l nu un rt tf ao oa hb æe øo åa äa öo üu ée èe çc ., ,. :; 0O O0 5S S5 Il §$ B8'
    .split(' ')
    .map(([from = '', to = '']) => [from, to]),
);

/** Adds OCR errors, and drops the emphasis that OCR does not see. Offsets stay as they are. */
export function degraded(source: Source, random: Chance): Source {
  const rate = random.pick([0.005, 0.01, 0.02, 0.04]);
  const kept = random.maybe(0.5) ? emphasis.bold : 0;
  const misread = (character: string): string => (random.maybe(rate) && confusions.get(character)) || character;
  return {
    ...source,
    text: source.text.split('').map(misread).join(''),
    emphases: source.emphases.map((each) => each & kept),
  };
}

export function contains(outer: Span, offset: number): boolean {
  return outer.start <= offset && offset < outer.end;
}
