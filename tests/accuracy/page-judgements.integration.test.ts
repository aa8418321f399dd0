// Compares the choice of pages for OCR with model-labelled pages of the corpus.
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { agreementOf, halfOf, judgeFolder, readLabelledPages } from '#evaluation/page-judgements.ts';
import { shared, whereShared } from '../shared.ts';
import { useRealMinutes } from './real-minutes.ts';

const corpus = path.join(shared, 'corpus');
/** Minimum precision and recall for pages that need OCR. */
const least = 0.98;
/** Both are labelled readable, but have sentences in a font without a mapping, which only OCR can read. */
const mislabelled = ['a7efb8bf6617 2', 'e86b1b38281e 4'];

describe.skipIf(!whereShared(corpus))('the corpus (skipped without the real minutes)', () => {
  const { pagesOf } = useRealMinutes();

  it(`agrees with the model-labelled pages: precision and recall of ${100 * least} % and more, in both halves`, async () => {
    const [labelled, judged] = await Promise.all([readLabelledPages(), judgeFolder(corpus, pagesOf)]);
    for (const half of ['tuning', 'held out'] as const) {
      const { precision, recall } = agreementOf(
        labelled.filter((page) => halfOf(page) === half && !mislabelled.includes(`${page.document} ${page.page}`)),
        judged,
      );
      expect({ precision: precision >= least, recall: recall >= least }, half).toEqual({
        precision: true,
        recall: true,
      });
    }
  });
});
