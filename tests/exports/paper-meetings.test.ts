// A paper in a search feed has the date, body and item of its meeting, as far as the audience may see them.
import { afterAll, expect, it } from 'vitest';
import { localBoundary } from '#catalogue/protection/local.ts';
import { openChangeFeed } from '#exports/changes/feed.ts';
import { pushChanges } from '#exports/push/push.ts';
import type { SearchIndex } from '#exports/push/search-index.ts';
import type { FeedDocument } from '#exports/search/feed.ts';
import { attachment, decision, inventedRecord, item, keep, person, section, storeOf } from '../catalogue/invented.ts';
import { exported, newCatalogue, removeFolders } from './exporting.ts';
import { review } from './site/publishing.ts';

afterAll(removeFolders);

const minutes = inventedRecord({
  ...{ name: 'March', language: 'en', organization: 'Wrenfield', body: 'Town Council', date: '2019-03-12' },
  attendance: [person(1, 'Ada Finch'), person(2, 'Boris Plum')],
  items: [
    item(1, 'Bus shelter', {
      decisions: [decision(1, 'Agreed.')],
      attachments: [attachment('i1.a1', 'Survey of the bus shelter')],
    }),
  ],
  more: { documentKind: 'minutes', closures: [] },
});
const survey = inventedRecord({
  ...{ name: 'Survey of the bus shelter', language: 'en', organization: null, body: null, date: null },
  items: [item(1, 'Findings', { sections: [section('The purlins are rotten.')] })],
  more: { documentKind: 'other', closures: [] },
});

it.each([true, false])('is sent again with its meeting when the minutes arrive; public: %s', async (onlyPublic) => {
  const store = await storeOf(survey);
  const sent = new Map<string, FeedDocument>();
  let state = {};
  const index: SearchIndex = {
    name: 'test',
    open: async () => ({ identity: 'one', state }),
    count: async () => sent.size,
    configure: async () => undefined,
    drop: async () => sent.clear(),
    encode: (document) => JSON.stringify(sent.set(document.document, document).size),
    send: async () => async () => [],
    async saveState(saved) {
      state = saved;
    },
  };
  const catalogue = newCatalogue();
  const order = {
    store,
    catalogue,
    protect: localBoundary(store, { catalogue }),
    index,
    feed: openChangeFeed(store),
    onlyPublic,
  };
  await pushChanges(order);
  expect(sent.get(survey.id)).toMatchObject({ date: null, body: null });
  await keep(store, minutes);
  expect(await pushChanges(order)).toMatchObject({ documents: 2, upserted: 2 });
  expect(sent.get(survey.id)).toMatchObject({
    ...{ date: '2019-03-12', year: 2019, body: 'Town Council', organization: 'Wrenfield' },
    ...{ meetings: [minutes.id], meetingItems: [`${minutes.id}_i1`] },
  });
  expect(sent.get(minutes.id)).not.toHaveProperty('meetings');
});

it('names no minutes that the feed leaves out', async () => {
  const store = await storeOf({ ...survey, review: review() }, minutes);
  const surveyIn = async (onlyCleared: boolean) => {
    const catalogue = newCatalogue();
    const { text } = await exported(
      store,
      'meilisearch',
      { onlyPublic: true, onlyCleared },
      catalogue,
      localBoundary(store, { catalogue }),
    );
    const lines = text('documents-00001.ndjson').trim().split('\n');
    return lines.map((line) => JSON.parse(line)).find(({ document }) => document === survey.id);
  };
  expect(await surveyIn(false)).toMatchObject({ date: '2019-03-12', dateNumber: 20190312, bodyName: 'Town Council' });
  const alone = await surveyIn(true);
  expect(alone).toMatchObject({ date: null, dateNumber: null, bodyName: null, organizationName: null });
  expect(alone).not.toHaveProperty('meetings');
});
