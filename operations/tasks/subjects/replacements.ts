// Says what uploaded files have replaced, which corrections did not carry over, and which files are no minutes.

import * as z from 'zod';
import { isHeld } from '../../../catalogue/tables/views.ts';
import { replacementsBy } from '../../runs/successors.ts';
import { defineTask } from '../task.ts';

export const replacementsOfFiles = defineTask({
  input: z.strictObject({ files: z.string().max(6500).describe('the ids of up to 100 files, separated by commas') }),
  async run(context, { files }) {
    // A server's catalogue takes in uploads in the background, and a read does not wait for that.
    await context.catalogue.caughtUp();
    const ids = files.split(',');
    const sql = `SELECT file_id FROM documents d WHERE file_id IN (SELECT value FROM json_each(?))
      GROUP BY file_id HAVING NOT max(${isHeld('d')})`;
    const papers = await context.catalogue.read(false, (db) => db.prepare(sql).all(JSON.stringify(ids)));
    return { replacements: await replacementsBy(context, ids), papers: papers.map(({ file_id }) => String(file_id)) };
  },
});
