// Shows what the public sees of a document, and what is withheld.

import { readPublicView } from '../../../pipeline/public/view.ts';
import { readCorrections } from '../../../pipeline/review/corrections/state.ts';
import { defineTask } from '../task.ts';
import { byId } from './ids.ts';

export const publicPreview = defineTask({
  input: byId,
  async run({ store, protect }, { id }) {
    const publicStore = await protect(id);
    const { state, document } = await readCorrections(store, id);
    const { record, withheld } = await readPublicView(publicStore, state.record, document.record?.version ?? '', {
      isPreview: true,
    });
    return { record, withheld: [...withheld] };
  },
});
