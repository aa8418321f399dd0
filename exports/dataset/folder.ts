// A local folder as the destination of a dataset. It keeps its notes itself, so a read-only store can write one.
import fs from 'node:fs';
import path from 'node:path';
import { parseStored } from '#pipeline/store/objects/json.ts';
import { statUnlinked } from '#pipeline/store/objects/links.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { ensureFolder, isInside, isSystemFile } from '#pipeline/system/local-paths.ts';
import { type Destination, outputNotes } from '../output/destination.ts';
import { checkAudience, datasetNotes, filesBelow } from '../output/earlier-export.ts';
import { isWrittenBy, ofAnotherStore, storeIdOf } from '../output/store-id.ts';

const stateFolder = path.posix.dirname(datasetNotes);

/** Throws `bad_args` if the folder holds something else, or overlaps the store. */
export function openDatasetFolder(store: Store, out: string): Destination {
  const root = path.resolve(out);
  const [notes, parts] = [path.join(root, datasetNotes), path.join(root, stateFolder, 'parts')];
  const refusal = (reason: string): Error =>
    new MinutebookError('bad_args', `${root} ${reason}. Choose another --out.`);
  if (fs.existsSync(store.place) && (isInside(root, store.place) || isInside(store.place, root)))
    throw refusal('and the store must not contain each other');
  const status = fs.statSync(root, { throwIfNoEntry: false });
  if (status?.isDirectory() === false) throw refusal('is not a folder');
  const isOther = (name: string): boolean => name !== stateFolder && !isSystemFile(name);
  if (status && !fs.existsSync(notes) && fs.readdirSync(root).some(isOther))
    throw refusal('contains files that are not a dataset');
  /** No link may lead a write or a deletion out of the folder. */
  const pathOf = async (name: string): Promise<string> => {
    if (name.includes('/')) await statUnlinked(path.join(root, path.posix.dirname(name)));
    return path.join(root, name);
  };
  let count = 0;
  const put: Destination['put'] = async (name, content) => {
    const [file, part] = [await pathOf(name), path.join(parts, `${process.pid}-${count++}`)];
    for (const each of [file, part]) ensureFolder(path.dirname(each));
    await (typeof content === 'string'
      ? fs.promises.copyFile(content, part)
      : fs.promises.writeFile(part, content, { flush: name === datasetNotes }));
    await fs.promises.rename(part, file);
  };
  return {
    address: root,
    async list(start = '') {
      const folder = start.slice(0, start.lastIndexOf('/') + 1);
      const all = fs.existsSync(path.join(root, folder)) ? filesBelow(path.join(root, folder)) : [];
      const names = all.map((name) => folder + name).filter((name) => name.startsWith(start) && !name.startsWith('.'));
      return new Map(names.map((name) => [name, fs.statSync(path.join(root, name)).size]));
    },
    put,
    remove: async (name) => fs.promises.rm(await pathOf(name), { force: true }),
    async readNotes() {
      if (!fs.existsSync(notes)) return undefined;
      const found = parseStored(outputNotes, fs.readFileSync(notes), notes);
      const ids = Object.values(found.files).flatMap(({ documents = [] }) => documents);
      if (!(await isWrittenBy(store, found.store, ids))) throw ofAnotherStore(root, 'dataset');
      return found;
    },
    async saveNotes(value) {
      await put(datasetNotes, Buffer.from(JSON.stringify({ ...value, store: await storeIdOf(store) })));
      // A killed run may have left a part with words that have been masked since.
      fs.rmSync(parts, { recursive: true, force: true });
    },
    requireAudience: async (audience) => checkAudience(root, audience),
  };
}
