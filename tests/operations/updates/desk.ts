// An archive in this process, with a folder for its deliveries.
import { openArchive } from '#operations/archive/archive.ts';
import type { InputOf } from '#operations/tasks/registry.ts';
import { answerHistory } from '#pipeline/store/edits/publication-answers.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { clerkIn } from './clerk.ts';

export async function openDesk() {
  const { at, save, must } = clerkIn();
  const archive = await openArchive({ store: at('store'), create: true, jobs: 1 });
  const defaults = { ocr: 'never', allowPrivateAddresses: true } as const;
  return {
    archive,
    at,
    save,
    must,
    take: (place: string, options: Partial<InputOf<'import'>> = {}, call = {}) =>
      archive.run('import', { ...defaults, ...options, paths: [place] }, call),
    update: (call = {}) => archive.run('update', { allowPrivateAddresses: true }, call),
    sources: async () => (await archive.run('listPlaces', {})).places,
    answersOf: async (id: string) => answerHistory(await openFolderStore(at('store'), { create: false }), id),
    [Symbol.asyncDispose]: () => archive[Symbol.asyncDispose](),
  };
}
