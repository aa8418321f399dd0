// Lists the words that OCR read through a marker in one document, or in all.

import { markedPlaces } from '../../../pipeline/public/markers.ts';
import { defineTask } from '../task.ts';
import { oneOrAll, placesInContext } from './context.ts';

export const markedWords = defineTask({
  input: oneOrAll,
  run: ({ store }, { id }) => placesInContext(store, id, markedPlaces),
});
