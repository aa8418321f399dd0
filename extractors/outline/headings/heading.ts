// Defines heading candidates: number marker, title, font style and score.
import type { Line } from '#extractors/layout/model.ts';
import type { NumberMark } from '#extractors/layout/number-marks.ts';
import { letterCount, nonSpaceCount } from '#extractors/text/characters.ts';
import type { Span } from '#extractors/text/span.ts';
import type { SourceText } from '../model.ts';

/** The font style of a heading, shared by headings of one level. */
export interface HeadingStyle {
  readonly bold: boolean;
  readonly caps: boolean;
  readonly underlined: boolean;
  /** Estimated from an image, so weight and size are unreliable. */
  readonly measured: boolean;
  /** Points, rounded to half a point. */
  readonly size: number;
  /** Left edge in points. */
  readonly indent: number;
  readonly centred: boolean;
}

/** The font style of the body text. */
export interface BodyStyle {
  readonly size: number;
  /** Letters of at least this size (points) stand out: most of the text is set smaller. */
  readonly large: number;
  readonly bold: boolean;
  readonly left: number;
  readonly width: number;
}

export interface UnscoredHeading {
  /** Index of its first block. */
  readonly at: number;
  /** Blocks it takes up (a number on its own and the title after it: 2). */
  readonly blocks: number;
  readonly mark: NumberMark | null;
  readonly number: Span | null;
  readonly title: Span;
  readonly heading: Span;
  /** The first line of the title. */
  readonly line: Line;
  readonly style: HeadingStyle;
  /** The title ends inside the block: text follows on the same line. */
  readonly runIn: boolean;
  /** The title is a standard agenda title. */
  readonly standardTitle: boolean;
}

export interface Candidate extends UnscoredHeading {
  readonly score: number;
  /** A numbered sentence without style: a paragraph with a number rather than a heading. */
  readonly prose: boolean;
  /** The title's length and full stop suggest a sentence. */
  readonly stopped: boolean;
}

/** A candidate that was chosen, and its level. */
export interface Heading {
  readonly candidate: Candidate;
  readonly level: number;
  /** Uncalibrated, 0..1: the margin over the best outline without it. */
  readonly confidence: number;
}

export interface OutlineInput {
  readonly source: SourceText;
  /** In reading order, section labels and title lines left out. */
  readonly candidates: readonly Candidate[];
  /** Number of body blocks, to weigh how much of the document a chain spans. */
  readonly blockCount: number;
  /** Plain headings at the very top: title lines, of which the last may head the first items. */
  readonly titles: readonly Candidate[];
}

/** "Fees 2022" has six letters in ten characters, a case number hardly any. */
const letterShare = 0.45;

/** A title has a word and more letters than digits: "EMN-2023-009832" is a case number; one in brackets is not weighed. */
export function isWorded(title: string): boolean {
  const words = title.replace(/\s\([\p{L}\d/._ -]{0,12}\d[\p{L}\d/._ -]{0,20}\)$/u, '');
  return /(?<![\p{N}-])\p{L}{3}/u.test(words) && letterCount(words) > letterShare * nonSpaceCount(words);
}
