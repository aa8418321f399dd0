// The end of a run as parts, each with a brief form, and their fitting onto one screen.
import { stripVTControlCharacters } from 'node:util';
import { notice, print } from '../terminal.ts';

export interface Part {
  /** Empty if there is nothing to say. */
  readonly text: string;
  /** One line that stands for the text, with all its counts. Without it, the text is never shortened. */
  readonly brief?: string;
  /** It goes to standard output, and any other part to standard error. */
  readonly isResult?: boolean;
  /** It is shortened only after all others. */
  readonly isMain?: boolean;
  /** It is shortened before all others. */
  readonly isMinor?: boolean;
}

/** One line less than the 15 that are promised, for the line that names the whole report. */
const maxLines = 14;
const columns = 120;

const heightOf = (text: string): number =>
  stripVTControlCharacters(text)
    .split('\n')
    .reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / columns)), 0);

/** Shortens the longest parts until all fit. */
export function fitted(parts: readonly Part[]): Part[] {
  const shown = parts.map((part) => ({ ...part }));
  const saving = ({ text, brief = text }: Part): number => heightOf(text) - heightOf(brief);
  const rank = ({ isMain, isMinor }: Part): number => Number(isMain ?? 0) - Number(isMinor ?? 0);
  const order = shown.toSorted((a, b) => rank(a) - rank(b) || saving(b) - saving(a));
  for (const part of order) {
    if (heightOf(shown.map(({ text }) => text).join('\n')) <= maxLines) break;
    if (part.brief !== undefined && (saving(part) > 0 || part.text.includes('\n'))) part.text = part.brief;
  }
  return shown;
}

export function showParts(parts: readonly Part[]): void {
  for (const { text, isResult } of parts) (isResult ? print : notice)(text);
}
