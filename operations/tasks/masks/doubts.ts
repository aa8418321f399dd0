// Lists the doubtful matches of masks in one document, or in all.
import { defineTask } from '../task.ts';
import { oneOrAll, placesInContext } from './context.ts';

export const maskDoubts = defineTask({
  input: oneOrAll,
  run: ({ store }, { id }) => placesInContext(store, id, ({ review }) => review?.doubtfulMatches ?? []),
});
