// A line at a page's edge → the key under which it is the same line on every page, and how near two such lines are.
import { LevenshteinDistance } from 'natural/lib/natural/distance/index.js';
import { skeletonOf, withDigits } from '#extractors/text/look-alikes.ts';
import type { Line } from '../model.ts';
import { scanHeaderThresholds } from '../scans/thresholds.ts';
import { layoutThresholds as t } from '../thresholds.ts';

const { logo } = scanHeaderThresholds;

type Reading = Pick<Line, 'text' | 'source'> & Partial<Pick<Line, 'scanned'>>;

/** Read by our OCR, or by the one that made a scan's text layer. */
export function isRecognised({ source, scanned }: Reading): boolean {
  return source === 'ocr' || scanned === true;
}

/** Digits vary from page to page, letters do not; letters that a recogniser takes for one another count as the same, a dash that it may pass over for nothing. */
export function runningKey(line: Reading): string {
  const folded = line.text.toLowerCase();
  if (!isRecognised(line)) return withoutNumbers(folded, /\d+/gu);
  const plain = folded.replace(/\s[–—-](?=\s)/gu, '');
  return skeletonOf(withoutNumbers(withDigits(plain), /(?<!\p{L})\d+(?!\p{L})/gu));
}

/** The text of a line without the short, unsure words at its ends. OCR reads a logo differently on each page. */
export function withoutLogo({ text, words }: Line): string {
  const isText = ({ word }: Line['words'][number]): boolean =>
    (word.confidence ?? 1) >= logo.confidence || word.text.length > logo.length;
  const own = words.slice(words.findIndex(isText), words.findLastIndex(isText) + 1);
  return own.length < 2 || own.length === words.length ? text : own.map(({ word }) => word.text).join(' ');
}

function withoutNumbers(text: string, number: RegExp): string {
  return text.replace(number, '#').replace(/\s+/gu, ' ');
}

/** True where so few letters of a recognised line differ that it is the other one, misread. */
export function isMisread(key: string, other: string, share: number = t.misreadShare): boolean {
  const longer = Math.max(key.length, other.length);
  const most = Math.floor(longer * share);
  if (most === 0 || longer > t.misreadReach || Math.abs(key.length - other.length) > most) return false;
  return LevenshteinDistance(key, other) <= most;
}
