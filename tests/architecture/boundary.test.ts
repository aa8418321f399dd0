// No text reaches the public or a model except through catalogue/protection/boundary.ts.
import { expect, it } from 'vitest';
import { waysOut } from '../privacy/ways-out.ts';
import { importsOf, type SourceFile, sourceFiles } from './source.ts';

const boundary = 'catalogue/protection/boundary.ts';
const product = sourceFiles().filter(({ path }) => !/^(?:tests|bench|fixtures|training|apps\/review)\//.test(path));
const where = (test: (file: SourceFile) => boolean): string[] => product.filter(test).map(({ path }) => path);

const importers = (name: string): string[] =>
  where(
    ({ parsed, text }) =>
      parsed.module.staticImports.some(({ entries }) => entries.some(({ importName }) => importName.name === name)) ||
      new RegExp(`\\b${name}\\b.* = await import`).test(text),
  );

it('lets only the boundary make its result', () => {
  expect(where(({ text }) => /\bas (?:Checked|ProtectedStore|Protect)\b/.test(text))).toEqual([boundary]);
});

it.each([
  ['inheritProtection', [boundary]],
  ['requireAppliedMasks', [boundary]],
  ['openBoundary', ['catalogue/protection/local.ts', 'operations/archive/live-catalogue.ts']],
  // These two take any record. The feed only hashes the view, and look-alikes are shown to the archivist.
  ['publicView', ['exports/changes/content-hash.ts']],
  [
    'restrictionsOf',
    [
      'assist/reading/disclosure.ts',
      'assist/transcription/selection.ts',
      'operations/tasks/look-alikes/batches.ts',
      'pipeline/public/document.ts',
      'pipeline/public/view.ts',
    ],
  ],
  // Public output takes link edits from `readPublicEdits`. The first file means the edits of a record, and a bag is never public.
  [
    'readEdits',
    [
      'apps/cli/corrections/command.ts',
      'catalogue/changes.ts',
      'catalogue/links/edits/undo.ts',
      'catalogue/protection/typed-text.ts',
      'exports/bagit/bagit.ts',
      // It only writes an edit.
      'operations/defaults.ts',
      // Neither has a public view.
      'operations/tasks/links.ts',
      // Only for the digest of an internal output's inputs.
      'operations/updates/inputs.ts',
    ],
  ],
  ['disclosureOf', ['assist/reading/consultation.ts']],
  // Each of them hands the client or the file to the sender, which asks the boundary before every request.
  [
    'openClient',
    [
      'apps/cli/assist/worker.ts',
      // These two mean the client of the library's own host process.
      'apps/library/archive.ts',
      'apps/library/extract.ts',
      'assist/runs/local.ts',
      'operations/services/model/connection.ts',
      'operations/services/model/service.ts',
      'operations/tasks/citations/ask.ts',
    ],
  ],
  ['openRequestFile', ['assist/runs/local.ts']],
])('has no new user of %s', (name, allowed) => {
  expect(importers(name)).toEqual(allowed);
});

it('has every user of the boundary in the list of ways out', () => {
  const uses = (file: SourceFile): boolean =>
    /^(?:apps|assist|exports|operations|learning|evaluation)$/.test(file.room) &&
    (importsOf(file).some(({ target }) => /protection\/(?:boundary|local)|protected-store|public-pdf/.test(target)) ||
      /\b(?:protectAll|read(?:Public|Current)View|readPublicEntry|hasPublicView: true)\b|\.protect\b|\{ store, protect \}|, protect(?:,| \} =| \}:)/.test(
        file.text,
      ));
  const showNoText = [
    'apps/server/routes/session.ts',
    // They only keep ids and times.
    'exports/dataset/lasting-ids.ts',
    'exports/site/addresses/feed-history.ts',
    // They only tell whose a document is.
    'exports/selection/filter.ts',
    'exports/site/documents/organizations.ts',
    'operations/archive/context.ts',
    'operations/archive/live.ts',
    'operations/archive/local.ts',
    'operations/remove/hand-over.ts',
    'operations/remove/remove.ts',
    'operations/remove/returned.ts',
    'operations/runs/successors.ts',
    'operations/tasks/check-up/answers.ts',
    'operations/tasks/links.ts',
    'operations/tasks/masks/inherit.ts',
    // It only says whether a mask keeps a followed search off the website.
    'operations/tasks/news.ts',
    'operations/tasks/publication/standings.ts',
    'operations/tasks/publication/unpublished.ts',
    'operations/tasks/store/remove.ts',
    'operations/tasks/upgrade.ts',
    'operations/tasks/versions.ts',
    'operations/updates/held-meetings.ts',
    'operations/updates/inputs.ts',
    'operations/updates/outputs.ts',
    'operations/updates/take-downs.ts',
  ];
  expect(where(uses)).toEqual([...showNoText, ...waysOut.flatMap(({ files }) => files)].sort());
});
