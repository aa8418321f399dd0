// Lists the files that the last updates have missed at their sources.
import type { Store } from '#pipeline/store/objects/store.ts';
import { readPlaces } from './places.ts';

export interface VanishedFile {
  readonly id: string;
  readonly path: string;
  /** When an update first missed it. */
  readonly since: string;
  /** Its publisher has taken it down, so it is no longer public. */
  readonly isWithdrawn: boolean;
}

const codes = ['gone', 'missing', 'taken_down'];

export async function vanishedFiles(store: Store): Promise<VanishedFile[]> {
  const problems = (await readPlaces(store)).places.flatMap(({ last }) => last?.problems ?? []);
  return problems.flatMap(({ code, document: id, path, since }) =>
    id && path && codes.includes(code) ? { id, path, since, isWithdrawn: code === 'taken_down' } : [],
  );
}
