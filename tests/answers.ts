// Gives a publication answer to files that a test has put into a store without importing them.
import fs from 'node:fs';
import path from 'node:path';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';

const keyOf = (fileId: string) => `${keys.publicationAnswers(fileId)}000001.by-wording`;
const signature = '{"formatVersion":1,"author":null,"time":"2024-01-01T00:00:00.000Z"}\n';

export const answerByWording = (store: Store, fileId: string) =>
  store.putIfAbsent(keyOf(fileId), Buffer.from(signature));

/** For the files of a folder store that have never had an answer. Returns the folder. */
export function withAnswers(folder: string, fileIds = originalsIn(folder)): string {
  for (const file of fileIds.map((id) => path.join(folder, keyOf(id))))
    if (fs.mkdirSync(path.dirname(file), { recursive: true })) fs.writeFileSync(file, signature);
  return folder;
}

const originalsIn = (cwd: string) => fs.globSync('originals/*.pdf', { cwd }).map((file) => path.basename(file, '.pdf'));
