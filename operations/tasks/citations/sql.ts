// Runs an assistant's SQL statement, unless the store is empty.
import { sql } from '../search/sql.ts';
import { defineTask } from '../task.ts';
import { readDocuments } from './reading.ts';

export const citeSql = defineTask({
  input: sql.input,
  async run(context, input, call) {
    await readDocuments(context, input.public, () => undefined);
    return sql.run(context, input, call);
  },
});
