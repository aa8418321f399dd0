// Only the record repository may locate or parse stored records and failures.
import { describe, expect, it } from 'vitest';
import { sourceFiles } from './source.ts';

const product = sourceFiles().filter(
  ({ path }) => !/^(tests|bench|fixtures|pipeline\/store\/(?:records|earlier))\//.test(path),
);

const buildsKey = /\bkeys\.(?:record|failure|text|history)\b|['`](?:records|failures|history)\/(?:['`]|\$\{)/;
const parsesResult =
  /\b(?:minutesRecord|failure)\.(?:parse|safeParse)\b|\bparseStored\(\s{0,20}(?:minutesRecord|failure)\b/;
const readsStore = /\bstore\.(?:get|open)\(/;

const matching = (...patterns: RegExp[]) =>
  product.filter(({ text }) => patterns.every((pattern) => pattern.test(text))).map(({ path }) => path);

describe('outside pipeline/store/records', () => {
  it('nothing builds the key of a result', () => {
    expect(matching(buildsKey)).toEqual(['pipeline/store/objects/keys.ts']);
  });

  it('nothing that has a store parses a record or a failure', () => {
    expect(matching(parsesResult, /\bStore\b|\bopenStore\b|\bstore\./)).toEqual([]);
  });

  it('only the known readers of originals, caches, logs, inputs, profiles and the journal read objects', () => {
    expect(matching(readsStore)).toEqual([
      'assist/reading/repository.ts',
      'assist/runs/jobs.ts',
      'assist/runs/temporary-store.ts',
      'catalogue/links/edits/repository.ts',
      'catalogue/news/followed.ts',
      'catalogue/versions/removed.ts',
      'exports/bagit/payload.ts',
      'exports/changes/journal.ts',
      'exports/entries/digests.ts',
      'exports/output/store-id.ts',
      'exports/site/addresses/history.ts',
      'learning/store/trials.ts',
      'operations/remove/plan.ts',
      'operations/services/builds/settings.ts',
      'operations/services/model/remembered.ts',
      'operations/services/pending-notifications.ts',
      'operations/tasks/documents/stored.ts',
      'operations/tasks/masks/inherit.ts',
      'operations/tasks/store/status.ts',
      'operations/upgrade/due.ts',
      'operations/upgrade/survey.ts',
      'pipeline/jobs/intake/files/part-index.ts',
      'pipeline/jobs/review/repair-history.ts',
      'pipeline/public/pdf-writer/writer.ts',
      'pipeline/readers/formats/office/conversion.ts',
      'pipeline/readers/formats/revised-pdf.ts',
      'pipeline/readers/formats/transcriptions/missed-redactions.ts',
      'pipeline/readers/formats/transcriptions/repository.ts',
      'pipeline/readers/ocr/rereadings.ts',
      'pipeline/stages/edits/stored-options.ts',
      'pipeline/stages/fetched-original.ts',
      'pipeline/stages/profiles/repository.ts',
      'pipeline/store/edits/archive-masks.ts',
      'pipeline/store/edits/publication-answers.ts',
      'pipeline/store/edits/recent.ts',
      'pipeline/store/edits/repository.ts',
      'pipeline/store/objects/cache.ts',
      'pipeline/store/objects/probe.ts',
      'pipeline/store/objects/revisions.ts',
      'pipeline/store/originals/original.ts',
      'pipeline/store/originals/other-names.ts',
      'pipeline/store/originals/stored-path.ts',
    ]);
  });

  it.each(['minutesRecord.parse(json)', 'parseStored(failure, bytes)'])('%s would be detected', (code) => {
    expect(code).toMatch(parsesResult);
  });
});
