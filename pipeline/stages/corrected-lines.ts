// Applies a reviewer's corrections of the text to the pages. See docs/review.md#correcting-the-text.

import { keepsPlace } from '#extractors/annotations/scan-places.ts';
import { lineCorrections } from '#extractors/annotators/corrections/log.ts';
import type { JudgedDocument } from '#extractors/judgement/judgement.ts';
import { enclosing } from '#extractors/layout/model.ts';
import { transcribedWords, withLineText, writtenWords } from '#pipeline/readers/formats/transcriptions/line-words.ts';
import { overlaps } from '#pipeline/readers/formats/transcriptions/regions.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { LineChange } from '#schemas/edits/line-change.ts';
import type { PageModel, ReadDocument, Word } from '#schemas/pages.ts';
import { withLineInPlace } from './edits/line-in-place.ts';
import { keepingHidden, withLineNumbers, withPictureText } from './edits/printed-lines.ts';
import { forcedPage } from './ocr.ts';
import type { Carried, Stage } from './stage.ts';

/** Follows the OCR stage, so that no page is inspected again and no blacked-out word comes back. */
export function withCorrectedLines(stage: Stage<Carried<JudgedDocument>, Carried<ReadDocument>>): typeof stage {
  return {
    ...stage,
    async run(input, context) {
      // Read once, because the OCR stage applies the rereadings among them.
      const inputs =
        context.inputs ?? (context.isFirstReading ? [] : await readInputs(context.store, input.original.sha256));
      const { original, content } = await stage.run(input, { ...context, inputs });
      if (content.info.lineInput) return { original, content };
      const { inForce, numbers } = lineCorrections(inputs);
      if (numbers.length === 0) return { original, content };
      let lost: typeof inForce = [];
      const pages = new Map(content.pages.map((page) => [page.number, page]));
      for (const [at, change] of inForce.entries()) {
        const read = pages.get(change.page);
        if (!read) continue;
        const page = withLineNumbers(read);
        if (change.picture) {
          const picture = await forcedPage(input, change.page, context);
          const kept = inForce
            .slice(0, at)
            .filter((one) => one.page === change.page && !one.picture && !lost.includes(one));
          const boxes = kept.map(({ box }) => box);
          if (picture && !page.transcription)
            pages.set(change.page, keepingHidden(page, withPictureText(page, picture, boxes, change.number)));
          continue;
        }
        const line = findLine(page, change);
        // A newer transcription or reading may have this correction already, and so the earlier ones of its line.
        const isDone = !line && findLine(page, { ...change, before: change.text });
        const byPlace =
          !line && !isDone && keepsPlace(page, change.box) && withLineInPlace(page, change, change.number);
        const corrected = line ? withLineText(page, line, change.text, change.number) : byPlace;
        const isFound = corrected || isDone;
        lost = isFound
          ? lost.filter((one) => one.page !== change.page || !overlaps(one.box, change.box))
          : [...lost, change];
        if (corrected) pages.set(change.page, keepingHidden(page, corrected));
      }
      const info = { ...content.info, lineInput: numbers.at(-1), lostLines: lost.map(({ number }) => number) };
      return { original, content: { ...content, info, pages: [...pages.values()] } };
    },
  };
}

/** The nearest line in that place that reads `before`. */
export function findLine(page: PageModel, { box, before }: Pick<LineChange, 'box' | 'before'>): Word[] | undefined {
  return Array.from(transcribedWords(page).values(), (words) => ({
    words,
    own: enclosing(words.map((word) => word.box)),
  }))
    .filter(({ words, own }) => overlaps(own, box) && writtenWords(page, words).join(' ') === before)
    .sort((one, other) => Math.abs(one.own[1] - box[1]) - Math.abs(other.own[1] - box[1]))[0]?.words;
}
