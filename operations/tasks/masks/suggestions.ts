// Lists the e-mail addresses, telephone numbers and people to protect that the public can read in a document.

import { findMaskSuggestions } from '../../../pipeline/review/corrections/mask-suggestions.ts';
import { byPrefix } from '../documents/ids.ts';
import { defineTask } from '../task.ts';

export const suggestMasks = defineTask({ input: byPrefix, run: ({ store }, { id }) => findMaskSuggestions(store, id) });
