// Says what uploaded files have replaced, once they are read, and which corrections did not carry over.

import * as z from 'zod';
import { replacementsBy } from '../../runs/successors.ts';
import { defineTask } from '../task.ts';

export const replacementsOfFiles = defineTask({
  input: z.strictObject({ files: z.string().max(6500).describe('the ids of up to 100 files, separated by commas') }),
  async run(context, { files }) {
    // A server's catalogue takes in uploads in the background, and a read does not wait for that.
    await context.catalogue.caughtUp();
    return { replacements: await replacementsBy(context, files.split(',')) };
  },
});
