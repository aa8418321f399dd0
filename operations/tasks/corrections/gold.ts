// Gives a reviewed document as a gold record.

import { MinutebookError } from '../../../pipeline/errors.ts';
import { goldOf } from '../../../pipeline/review/corrections/gold.ts';
import { findMeeting } from '../../../pipeline/review/corrections/state.ts';
import { byPrefix } from '../documents/ids.ts';
import { defineTask } from '../task.ts';

export const goldOfDocument = defineTask({
  input: byPrefix,
  async run({ store }, { id }) {
    const { state, range } = await findMeeting(store, id);
    if (state.status !== 'reviewed') throw new MinutebookError('conflict', 'Mark the document as reviewed first.');
    return goldOf(state.record, range);
  },
});
