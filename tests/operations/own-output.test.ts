import { expect, it } from 'vitest';
import { ownFoldersIn } from '#pipeline/readers/formats/own-output.ts';

const id = 'a'.repeat(64);

it('skips a zipped export of PDFs, but reads a zipped PAGE export, which may have been corrected', () => {
  expect(ownFoldersIn(['out/export.json', `out/${id}.pdf`])).toEqual(['out/']);
  expect(ownFoldersIn(['out/export.json', `out/${id}/0001.jpg`, `out/${id}/page/0001.xml`])).toEqual([]);
});
