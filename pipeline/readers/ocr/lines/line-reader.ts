// Reads one line of ink with an OCR engine.
import type { HocrWord } from '../engine/hocr.ts';
import { type GreyImage, white, withGreys } from '../preprocess/grey-image.ts';
import type { Reading } from '../preprocess/orientation.ts';
import { grown } from '../preprocess/resize.ts';
import { cleanLine } from './clean-line.ts';
import { lineImage } from './line-image.ts';
import type { PageLines } from './page-lines.ts';
import { withLightPunctuation } from './punctuation.ts';
import type { TextLine } from './text-lines.ts';
import { attempts } from './thresholds.ts';

/** The attempts prepare the line differently, so that they misread different letters. */
export type Attempt = keyof typeof attempts;

/** Resolves to words in pixels of the page. */
export type LineReader = (line: TextLine, attempt: Attempt) => Promise<readonly HocrWord[]>;

/** `images` has the page from which the first attempt cuts its line, and that for the others. */
export function lineReader(
  images: Readonly<Record<'first' | 'second', GreyImage>>,
  usual: Pick<PageLines, 'xHeight' | 'aspect'>,
  { engine, resolution, languages }: Reading,
): LineReader {
  return async (line, attempt) => {
    const { aspect, stretch: widest, gamma } = attempts[attempt];
    const stretch = Math.max(1, Math.min(widest, aspect / (usual.aspect || 1)));
    const { image, baseline, onPage } = lineImage(attempt === 'first' ? images.first : images.second, line);
    const xHeight = Math.min(usual.xHeight || line.size, line.size) - 1;
    const clean = withLightPunctuation(cleanLine(image, baseline, xHeight, resolution), { baseline, xHeight });
    const stretched = grown(clean, Math.round(stretch * clean.width), clean.height);
    const wide = withGreys(stretched, (grey) => Math.round(white * (grey / white) ** gamma));
    const lines = await engine.read(wide, resolution, languages, { layout: 'line' });
    return lines
      .flatMap(({ words }) => words)
      .map(({ bounds: [left, top, right, bottom], ...word }) =>
        onPage({ ...word, bounds: [left / stretch, top, right / stretch, bottom] }),
      );
  };
}
