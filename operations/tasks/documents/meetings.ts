// Lists all meetings in the same file as a document.

import { documentState, listedMeetings } from '../../../pipeline/store/records/repository.ts';
import { defineTask } from '../task.ts';
import { byId } from './ids.ts';

export const meetingsOfFile = defineTask({
  input: byId,
  async run({ store }, { id }) {
    const listed = await listedMeetings(store, await documentState(store, id));
    return { meetings: listed.map(({ id, range }) => ({ id, firstPage: range?.from.page ?? 1 })) };
  },
});
