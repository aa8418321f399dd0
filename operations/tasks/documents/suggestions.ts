// Lists the facts that the offline reader nearly found in a document.
import { defineTask } from '../task.ts';
import { byId } from './ids.ts';

export const suggestFacts = defineTask({ input: byId, run: ({ rebuilder }, { id }) => rebuilder.suggest(id) });
