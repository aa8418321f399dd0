// Removes a mask of the whole archive, by its name or id, and says beforehand what that will show.

import { maskedMeetings, removeArchiveMask } from '../../../pipeline/review/archive-masks.ts';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import { watchApprovals } from '../../runs/approvals.ts';
import type { Call } from '../task.ts';
import { defineTask } from '../task.ts';
import type { MaskHooks } from './add.ts';
import { addMask } from './add.ts';

export const maskRemoval = defineTask({
  input: addMask.input.pick({ name: true }),
  run: ({ store }, { name }) => maskedMeetings(store, name),
});

export const removeMask = defineTask({
  input: addMask.input,
  async run(context, { name, author }, { onStart }: Call<MaskHooks>) {
    const { meetings } = await maskedMeetings(context.store, name);
    const files = [...new Set(meetings.map(({ fileId }) => fileId))].map((id) => ({ id }));
    const listLostApprovals = await watchApprovals(context.store, files);
    const update = await removeArchiveMask(context, name, localAuthor(author), onStart);
    const lostApprovals = (await listLostApprovals(false)).map((lost) => ({ ...lost, pages: [...lost.pages] }));
    return { ...update, ...(lostApprovals.length > 0 && { lostApprovals }) };
  },
});
