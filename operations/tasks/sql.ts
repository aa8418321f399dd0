// SQL queries on the catalogue.

import { readFile } from 'node:fs/promises';
import path from 'node:path';
import * as z from 'zod';
import { limits } from '#catalogue/limits.ts';
import type { Answer } from '#catalogue/query/child.ts';
import { describeTables, readyQuestions, type SqlGuide } from '#catalogue/query/guide.ts';
import { ask, hasSecondStatement } from '#catalogue/query/query.ts';
import { catalogueVersion } from '#catalogue/version.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { defineTask, publicFlag } from './task.ts';

/** Runs one read-only SQL statement on the catalogue, in a process of its own. */
export const sql = defineTask({
  input: z.strictObject({
    sql: z.string(),
    parameters: z.array(z.union([z.string(), z.number(), z.null()])).default([]),
    timeoutSeconds: z.number().positive().max(86_400).default(limits.querySeconds),
    public: publicFlag,
    /** Runs the first of several statements, instead of refusing them. */
    onlyFirst: z.boolean().default(false),
  }),
  /** The columns come first, and then the rows in batches. The process ends when the caller stops reading. */
  async run({ catalogue }, input, { signal }): Promise<AsyncIterable<Answer>> {
    const { sql, parameters, timeoutSeconds: seconds, public: isPublic } = input;
    if (!input.onlyFirst && hasSecondStatement(sql))
      throw new MinutebookError('bad_args', 'Only one SQL statement can be run at a time. Run each by itself.');
    const file = await catalogue.currentFile(isPublic);
    signal.throwIfAborted();
    return ask({
      file,
      sql,
      parameters,
      seconds,
      signal,
      publicVersion: isPublic ? catalogueVersion(true) : undefined,
    });
  },
});

/** What somebody who writes SQL needs: the tables with their descriptions, and the ready questions of the manual. */
export const sqlGuide = defineTask({
  input: z.strictObject({}),
  async run({ catalogue }): Promise<SqlGuide> {
    const manual = await readFile(path.join(packageRoot, 'docs', 'questions.md'), 'utf8');
    return catalogue.read(false, (db) => ({ tables: describeTables(db), questions: readyQuestions(db, manual) }));
  },
});
