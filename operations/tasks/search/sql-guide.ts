// What somebody who writes SQL needs: the tables with their descriptions, and the ready questions of the manual.
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import * as z from 'zod';
import { describeTables, readyQuestions, type SqlGuide } from '../../../catalogue/query/guide.ts';
import { packageRoot } from '../../../pipeline/config/installation.ts';
import { defineTask } from '../task.ts';

export const sqlGuide = defineTask({
  input: z.strictObject({}),
  async run({ catalogue }): Promise<SqlGuide> {
    const manual = await readFile(path.join(packageRoot, 'docs', 'questions.md'), 'utf8');
    return catalogue.read(false, (db) => ({ tables: describeTables(db), questions: readyQuestions(db, manual) }));
  },
});
