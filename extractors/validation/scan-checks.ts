// Warns about scanned pages whose text is poor, and about ink that OCR did not read.
import type { Issue } from '#schemas/codes.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Box, PageModel } from '#schemas/pages.ts';
import { wordsOnPage } from '../annotations/anchor.ts';
import { issueOf } from '../assemble/issues.ts';
import type { Layout } from '../layout/model.ts';

/** Handwriting has its own issue, and a transcription replaces what OCR read. */
export const isReadByOcr = ({ handwritten, transcription, failed }: PageModel): boolean =>
  !handwritten && !transcription && failed === null;

export const isPoor = (page: PageModel): boolean => page.poorText === true && isReadByOcr(page);

export function poorPageIssue({ number, secondEngine }: PageModel, path: string): Issue {
  const advice = secondEngine
    ? 'The OCR models have read it already. Let a language model read it with --model NAME --transcribe unreadable, or correct its lines.'
    : 'Read it again with the OCR models, in the app or with `minutebook reread`.';
  return issueOf(
    'OCR_LOW_CONFIDENCE',
    'warning',
    path,
    `Page ${number} is poorly read: many words are wrong or missing. ${advice}`,
  );
}

export function fallbackIssue({ number }: PageModel, path: string): Issue {
  const message = `Page ${number} was read with Tesseract, because the OCR models failed on it, or no worker had them. Check them with \`minutebook doctor\`, and read the page again with \`minutebook reread ID --pages ${number}\`.`;
  return issueOf('OCR_LOW_CONFIDENCE', 'warning', `${path}/engine`, message);
}

export function unreadInkIssues(layout: Layout): Issue[] {
  return layout.pdfPages.flatMap((page, i) => {
    const boxes = isReadByOcr(page) ? (page.unreadInk ?? []) : [];
    const evidence = boxes.flatMap((box) => inkEvidence(layout, page.number, box));
    if (evidence.length === 0) return [];
    const lines = evidence.length === 1 ? '1 line' : `${evidence.length} lines`;
    const message = `Page ${page.number} has ${lines} of ink that OCR could not read. Compare the text with the page, and add what is missing to the line beside it.`;
    return issueOf('TEXT_LOST', 'warning', `/extraction/pages/${i}/unreadInk`, message, evidence);
  });
}

/** The ink has no text, so the offsets are those of the nearest word. A page without words has another issue. */
function inkEvidence(layout: Layout, page: number, box: Box): Evidence[] {
  const distance = ([x, y, width, height]: Box): number =>
    Math.hypot(Math.max(0, x - box[0] - box[2], box[0] - x - width), y + height / 2 - box[1] - box[3] / 2);
  const [nearest] = wordsOnPage(layout, page).toSorted((one, other) => distance(one.box) - distance(other.box));
  return nearest ? [{ page, box, start: nearest.start, end: nearest.end, source: 'ocr', rule: 'unread-ink' }] : [];
}
