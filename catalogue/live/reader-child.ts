// A reader process: answers the slow queries of a server, one at a time.
import { serve } from '#pipeline/system/processes/child.ts';
import { type SlowQuery, slowQueries } from './slow-queries.ts';
import { readSnapshot } from './snapshot.ts';

interface Question {
  readonly file: string;
  readonly isPublic: boolean;
  readonly name: SlowQuery;
  readonly input: readonly unknown[];
}

const methods = {
  read: ({ file, isPublic, name, input }: Question) =>
    readSnapshot(file, isPublic, (db): unknown => Reflect.apply(slowQueries[name], undefined, [db, ...input])),
};
export type ReaderMethods = typeof methods;

serve(methods);
