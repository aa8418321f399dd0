// Builds the request for one page, and divides the page into images that no provider scales down.

import type { PageView } from '#pipeline/public/pdf-writer/messages.ts';
import type { Box, PageModel } from '#schemas/pages.ts';
import type { RequestSettings } from '../endpoint/settings.ts';
import { minTokensOf } from '../endpoint/truncation.ts';
import {
  bodyOf,
  digest,
  instructionsFor,
  instructionTokens,
  type ModelRequest,
  withDefaultLimit,
} from '../reading/request.ts';
import { pageAnswer, pagePrompt } from './prompt.ts';

/** Pixels. OpenAI scales the short side down to 768, and Anthropic the area to about 1.15 million. */
const maxSide = { short: 768, long: 1_456 } as const;
/** Anthropic's rate, which is above that of OpenAI's large models. */
const pixelsPerToken = 750;
/** A full page of 40 lines. */
const outputTokens = 1_200;
/** Pixels that neighbouring parts share at least, so that each line is whole in one of them. */
const overlap = 96;
/** Parts are sent only if they enlarge the page so much. */
const minEnlargement = 1.25;
/** Bounds the cost of a very long page. */
const maxRows = 5;

const instructions = instructionsFor(pagePrompt, pageAnswer);

/** The whole page, and then strips of it from top to bottom. A wide page has two columns of strips. */
export function viewsOf(
  { width, height, images }: Pick<PageModel, 'width' | 'height' | 'images'>,
  maxViews = Infinity,
): PageView[] {
  const scanned = images.reduce(
    (finest, { box, pixelWidth, pixelHeight }) =>
      Math.max(finest, Math.sqrt((pixelWidth * pixelHeight) / Math.max(1, box[2] * box[3]))),
    0,
  );
  const view = (box: Box, scale: number): PageView => ({
    box,
    width: Math.max(1, Math.round(box[2] * scale)),
    height: Math.max(1, Math.round(box[3] * scale)),
  });
  const fitting = Math.min(maxSide.short / Math.min(width, height), maxSide.long / Math.max(width, height));
  const whole = view([0, 0, width, height], fitting);
  const reach = (count: number, side: number): number => count * (side - overlap) + overlap;
  const columns = width > height && maxViews > 4 ? 2 : 1;
  const rows = Math.min(maxRows, Math.floor((maxViews - 1) / columns));
  const scale = Math.min(scanned, reach(columns, maxSide.long) / width, reach(rows, maxSide.short) / height);
  if (scale < minEnlargement * fitting) return [whole];
  const divided = (points: number, side: number): [start: number, length: number][] => {
    const count = Math.max(1, Math.ceil((Math.round(points * scale) - overlap) / (side - overlap)));
    const step = (points - overlap / scale) / count;
    return Array.from({ length: count }, (_, index) => [index * step, step + overlap / scale]);
  };
  const parts = divided(width, maxSide.long).flatMap(([x, wide]) =>
    divided(height, maxSide.short).map(([y, high]) => view([x, y, wide, high], scale)),
  );
  return [whole, ...parts];
}

/** The hash names the page instead of its pixels, so a stored reply is found without rendering, and on any machine. */
export function pageRequest(
  fileId: string,
  page: PageModel,
  settings: RequestSettings,
  render: (views: readonly PageView[]) => Promise<string[]>,
): ModelRequest {
  const views = viewsOf(page);
  const share = (from: number, length: number, all: number): string =>
    [from, from + length].map((at) => Math.round((1000 * at) / all)).join(' to ');
  const described = (shown: readonly PageView[]): string =>
    shown
      .map(
        ({ box: [x, y, width, height] }, index) =>
          `Image ${index + 1}: x ${share(x, width, page.width)}, y ${share(y, height, page.height)}`,
      )
      .join('\n');
  const text = described(views);
  const body = bodyOf(instructions, text, settings);
  const pixels = views.reduce((sum, { width, height }) => sum + width * height, 0);
  return {
    hash: digest([fileId, page.number, body]),
    defaultHash: digest([fileId, page.number, withDefaultLimit(body)]),
    body,
    text,
    instructions,
    async images(max) {
      const shown = viewsOf(page, max);
      return { jpegs: await render(shown), text: described(shown) };
    },
    estimate: { input: Math.ceil(instructionTokens(instructions) + pixels / pixelsPerToken), output: outputTokens },
    minTokens: minTokensOf(pagePrompt),
  };
}
