// Runs one tool for an outside assistant, and gives its reply as JSON.
import * as z from 'zod';
import { limits } from '../../../catalogue/limits.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { defineTask, publicFlag } from '../task.ts';
import { toolName, tools } from './tools.ts';

export const wrongFolderAdvice =
  'An assistant starts minutebook in a folder of its own, so give --store the absolute path of the store.';

const maxBytes = 24_000;

export const tool = defineTask({
  input: z.strictObject({
    name: toolName,
    input: z.unknown(),
    public: publicFlag,
    timeoutSeconds: z.number().positive().default(limits.querySeconds),
  }),
  async run(context, { name, input, public: isPublic, timeoutSeconds: timeout }, { signal }): Promise<string> {
    // An assistant would conclude that nothing was ever decided.
    if (!(await context.catalogue.read(isPublic, (db) => db.prepare('SELECT 1 FROM documents LIMIT 1').get())))
      throw new MinutebookError('bad_args', `The store ${context.store.place} has no documents. ${wrongFolderAdvice}`);
    return tools[name].run(input, { context, isPublic, timeout, paging: { maxBytes }, signal });
  },
});
