import { expect, it } from 'vitest';
import { issueOf } from '#extractors/assemble/issues.ts';
import { publicView } from '#pipeline/public/view.ts';
import { inventedRecord, item } from './invented.ts';

it('keeps the name of an ignored transcription from the public', () => {
  const message = 'The transcription complaint-holm.xml does not fit page 1 and was ignored.';
  const issues = [issueOf('TEXT_LAYER_SUSPECT', 'warning', '/extraction/pages/0/transcription', message)];
  const { record } = publicView(inventedRecord('a', { items: [item('i1', 'Roads', { public: true })], issues }));
  expect(record?.items).toHaveLength(1);
  expect(record?.issues).toMatchObject([{ code: 'TEXT_LAYER_SUSPECT', message: 'Details are withheld.' }]);
});
