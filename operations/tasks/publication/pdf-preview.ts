// Builds the PDF that the public gets of a document once it is cleared.

import { openPublicPdfs } from '../../../pipeline/public/pdf/public-pdf.ts';
import { readCorrections } from '../../../pipeline/review/corrections/state.ts';
import { byId } from '../documents/ids.ts';
import { defineTask } from '../task.ts';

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
