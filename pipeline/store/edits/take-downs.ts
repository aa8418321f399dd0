// Marks the files that their publisher has taken down. Each mark is an empty object, so one listing gives them all.
//
//   take-downs/<id>/<digest of the source's address>.<milliseconds>[.earlier]
import type { Store } from '../objects/store.ts';
import { noteEdit } from './recent.ts';

export interface TakeDown {
  readonly key: string;
  readonly file: string;
  readonly source: string;
  /** ISO 8601. Only a later approval makes the file public again. */
  readonly time: string;
  /** Another version had taken its place by then. */
  readonly wasReplaced: boolean;
}

/** The copy that a sync program has made of a mark counts too. */
export async function readTakeDowns(store: Store): Promise<TakeDown[]> {
  return Array.fromAsync(store.list('take-downs/', { strays: true }), ({ key }) => {
    const [, file = '', name = ''] = key.split('/');
    const [, source = '', milliseconds = 0] = /([0-9a-f]{32})\.(\d{1,14})/.exec(name) ?? [];
    const time = new Date(Number(milliseconds)).toISOString();
    return { key, file, source, time, wasReplaced: name.includes('.earlier') };
  }).then((all) => all.filter(({ source }) => source !== ''));
}

export async function takeDown(store: Store, file: string, source: string, wasReplaced = false): Promise<void> {
  await store.putIfAbsent(
    `take-downs/${file}/${source}.${Date.now()}${wasReplaced ? '.earlier' : ''}`,
    new Uint8Array(),
  );
  await noteEdit(store, file);
}

/** For earlier versions that count again. Updates then report them. */
export async function markAsCounting(store: Store, files: ReadonlySet<string>): Promise<void> {
  for (const { key } of (await readTakeDowns(store)).filter((mark) => files.has(mark.file) && mark.wasReplaced)) {
    await store.putIfAbsent(key.replace('.earlier', ''), new Uint8Array());
    await store.delete(key);
  }
}

export async function endTakeDown(store: Store, { key, file }: TakeDown): Promise<void> {
  await store.delete(key);
  await noteEdit(store, file);
}
