// Converts painted words to the words and styles of a page model.
import type { SuspectGlyph, TextStyle, Word } from '#schemas/pages.ts';
import { redactedText } from '#schemas/redacted-text.ts';
import { black } from '../graphics/colour.ts';
import { boxOf, rounded, roundedTo } from '../matrix.ts';
import type { Run } from '../text/glyphs.ts';
import { mergeOverprints } from '../text/overprint.ts';
import type { PrintedWord } from '../text/printed-text.ts';
import { angles, sight } from '../thresholds.ts';
import { type Backdrop, hiddenReason } from './visibility.ts';

export interface PageWords {
  readonly styles: TextStyle[];
  readonly words: Word[];
  readonly suspectGlyphs: SuspectGlyph[];
  /** The visible words of `printed`. */
  readonly shown: readonly PrintedWord[];
}

export function pageWords(printed: readonly PrintedWord[], backdrop: Backdrop): PageWords {
  const table = openStyles();
  const words: Word[] = [];
  const suspectGlyphs: SuspectGlyph[] = [];
  const shown: PrintedWord[] = [];
  for (const each of mergeOverprints(printed)) {
    const hidden = hiddenReason(each, backdrop);
    const turned = rotationOf(each.run);
    const { paragraph } = each.run;
    if (hidden === null) shown.push(each);
    if (each.suspects && hidden !== 'redacted')
      suspectGlyphs.push(...each.suspects.map((suspect) => ({ ...suspect, word: words.length })));
    words.push({
      text: hidden === 'redacted' ? redactedText : each.text,
      box: boxOf(each.bounds),
      baseline: rounded(baselineOf(each)),
      style: styleOf(each, table),
      ...(turned === null ? {} : { turned }),
      ...(hidden === null ? {} : { hidden }),
      ...(hidden === null && each.garbled ? { garbled: true } : {}),
      // The tags of a scan's hidden text are the guesses of an OCR program.
      ...(hidden === null && paragraph ? { paragraph } : {}),
    });
  }
  return { styles: table.styles, words, suspectGlyphs, shown };
}

/** y where the word starts on its baseline. */
function baselineOf({ run: { along, across }, start }: PrintedWord): number {
  return start * along[1] + across * along[0];
}

interface StyleTable {
  readonly styles: TextStyle[];
  /** Indices into `styles`, by style key and cached by run. */
  readonly byKey: Map<string, number>;
  readonly byRun: Map<Run, number>;
}

function openStyles(): StyleTable {
  return { styles: [], byKey: new Map(), byRun: new Map() };
}

/** Words of one run share a style, unless overprinting made one bold or it has a role. */
function styleOf({ run, bold, role }: PrintedWord, table: StyleTable): number {
  if (role) return styleIndex({ ...styleLike(run, bold), [role]: true }, table);
  if (bold !== run.bold) return styleIndex(styleLike(run, bold), table);
  const known = table.byRun.get(run);
  if (known !== undefined) return known;
  const index = styleIndex(styleLike(run, bold), table);
  table.byRun.set(run, index);
  return index;
}

function styleLike(run: Run, bold: boolean): TextStyle {
  const { font, em, italic, colour, opacity, along } = run;
  const style: TextStyle = { font, size: roundedTo(em, 10), bold, italic, colour: colour ?? black };
  if (opacity < sight.opaque && !run.invisible) style.opacity = rounded(opacity);
  if (rotationOf(run) === null) return style;
  const isDiagonal = Math.min(Math.abs(along[0]), Math.abs(along[1])) > Math.sin((angles.upright * Math.PI) / 180);
  return isDiagonal ? { ...style, diagonal: true } : { ...style, descent: rounded(run.descent) };
}

function styleIndex(style: TextStyle, { styles, byKey }: StyleTable): number {
  const key = JSON.stringify(style);
  const known = byKey.get(key);
  if (known !== undefined) return known;
  byKey.set(key, styles.length);
  return styles.push(style) - 1;
}

/** Clockwise degrees; null for upright. Slanted text counts as the nearest quarter turn that is not upright. */
function rotationOf({ along: [dx, dy] }: Run): 90 | 180 | 270 | null {
  if (dy === 0 && dx > 0) return null;
  const degrees = (Math.atan2(dy, dx) * 180) / Math.PI;
  if (Math.abs(degrees) <= angles.upright) return null;
  if (Math.abs(degrees) >= 135) return 180;
  return degrees > 0 ? 90 : 270;
}
