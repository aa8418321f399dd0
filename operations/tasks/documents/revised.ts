// Gives the PDF that the evidence refers to, where that is not the original. Otherwise null.

import { revisedPdf } from '../../../pipeline/formats/revised-pdf.ts';
import { documentState } from '../../../pipeline/store/records/repository.ts';
import { defineTask } from '../task.ts';
import { byId } from './ids.ts';

export const revisedPages = defineTask({
  input: byId,
  async run({ store }, { id }) {
    const { fileId, originalSize } = await documentState(store, id);
    const pdf = originalSize === null ? null : await revisedPdf(store, fileId);
    return pdf && { name: `${fileId}.pdf`, pdf };
  },
});
