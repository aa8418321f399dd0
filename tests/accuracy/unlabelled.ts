// An unlabelled document gives a valid record that reports missing text and documents that are not minutes.
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { minutesRecord } from '#schemas/record.ts';
import { misreadings } from '../extractors/rereading.ts';
import { shared, whereShared } from '../shared.ts';
import { useRealMinutes } from './real-minutes.ts';

const corpus = path.join(shared, 'corpus', 'unlabelled');

/** `choose` selects among the files of each folder. */
export function testUnlabelled(choose: (files: string[]) => string[]): void {
  const present = whereShared(corpus);
  describe.skipIf(!present)('the unlabelled documents (skipped without the real minutes)', () => {
    const { minutesOf } = useRealMinutes();

    describe.each(present ? fs.readdirSync(corpus).sort() : ['every folder'])('in %s', (folder) => {
      const files = fs.globSync('*.pdf', { cwd: path.join(corpus, folder) }).sort();

      it('exist', () => expect(files).not.toEqual([]));

      it.each(choose(files))('%s gives a valid record that says what it lacks', async (name) => {
        const { record, text } = await minutesOf(path.join(corpus, folder, name));
        expect(misreadings(record, text)).toEqual([]);
        const codes = minutesRecord.parse(record).issues.map(({ code }) => code);
        if (record.extraction.coverage.characters === 0) expect(codes).toContain('PAGE_WITHOUT_TEXT');
        else if (folder === 'not-minutes') expect(['other', 'agenda']).toContain(record.documentKind);
      });
    });
  });
}
