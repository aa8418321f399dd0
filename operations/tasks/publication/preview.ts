// Previews of what the public gets.
import { withheldForRemark } from '#extractors/privacy/publication/closed-remarks.ts';
import { readCorrections, withLayout } from '#pipeline/jobs/review/corrections/state.ts';
import { publicDocumentOf } from '#pipeline/public/document.ts';
import { openPublicPdfs } from '#pipeline/public/pdf/public-pdf.ts';
import { previewOf } from '#pipeline/public/preview.ts';
import { readPublicView } from '#pipeline/public/view.ts';
import type { PublicPreview } from '#schemas/public-preview.ts';
import { byId } from '../documents/stored.ts';
import { defineTask } from '../task.ts';

/** Shows what the public gets of a document, and what is withheld. */
export const publicPreview = defineTask({
  input: byId,
  async run({ store, protect }, { id }): Promise<PublicPreview> {
    const publicStore = await protect(id);
    const { state, document: stored } = await readCorrections(store, id);
    const view = await readPublicView(publicStore, state.record, stored.record?.version ?? '', { isPreview: true });
    const withheld = [...view.withheld];
    const document = publicDocumentOf(state.record, view, view.fullText());
    if (document === null)
      return {
        record: null,
        withheld,
        digest: null,
        paragraphs: [],
        values: [],
        ...(view.isSuperseded && { superseded: true }),
      };
    const { layout = null } = (await withLayout(store, state)) ?? {};
    const isAlreadyPublic = view.withoutWording !== undefined;
    const remark = document.text === null && !isAlreadyPublic && withheldForRemark(state.record, view.fullText() ?? '');
    return {
      record: document.record,
      withheld,
      digest: document.digest,
      ...previewOf(document, layout, (!isAlreadyPublic && state.record.review?.newText) || []),
      ...(remark && { remark }),
    };
  },
});

/** Builds the PDF that the public gets of a document once it is cleared. */
export const publicPdfPreview = defineTask({
  input: byId,
  async run({ store, protect }, { id }, { signal }) {
    signal.throwIfAborted();
    const publicStore = await protect(id);
    const { state, document } = await readCorrections(store, id);
    const pdfs = await openPublicPdfs(publicStore, { signal, isPreview: true });
    return pdfs.build(state.record, document.record?.version ?? '').finally(pdfs.close);
  },
});
