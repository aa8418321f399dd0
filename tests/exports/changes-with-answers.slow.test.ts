// The change feed of files that are answered as already public, or as in need of approval.
import { expect, it } from 'vitest';
import { openChangeFeed } from '#exports/changes/feed.ts';
import { changeAnswer } from '#pipeline/store/edits/publication-answers.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import { draft, openArchive } from '../operations/archive.ts';

async function following(answer: PublicationAnswer, lines = draft) {
  const archive = await openArchive();
  const id = await archive.add(lines);
  await changeAnswer(archive.store, id, answer, 'Ann');
  const feed = openChangeFeed(archive.store);
  let cursor = await feed.head();
  /** The items of each entry that a reader gets after a public one, such as `push`, has read the feed. */
  const changed = async () => {
    await openChangeFeed(archive.store).head(await archive.protect());
    const page = await feed.since(cursor);
    cursor = page.cursor;
    return page.changes.map((change) => change.changed.map(({ item }) => item));
  };
  return { ...archive, id, changed };
}

it.each(['already-public', 'needs-approval'] as const)(
  'repeats nothing, and names the corrected item: %s',
  async (answer) => {
    const { id, correct, changed } = await following(answer);
    expect(await changed()).toEqual([]);
    await correct(id, { op: 'set', fact: 'i2.d1', values: { outcome: 'rejected' } });
    expect(await changed()).toEqual([['i2']]);
  },
);

it('names every item when a file is approved, or gets another answer', async () => {
  const { id, store, correct, changed } = await following('needs-approval');
  await correct(id, { op: 'clear' });
  expect(await changed()).toEqual([['i1', 'i2', 'i3']]);
  await changeAnswer(store, id, 'already-public', 'Ann');
  expect(await changed()).toEqual([['i1', 'i2', 'i3']]);
});

it('names an item that a person closes, although its wording had closed it in the record', async () => {
  const { id, correct, changed, published } = await following(
    'already-public',
    draft.with(10, '!3. Caretaker (confidential)'),
  );
  expect(await published()).toContain('reprimand');
  await correct(id, { op: 'close', fact: 'i3' });
  expect(await published()).not.toContain('reprimand');
  expect(await changed()).toEqual([['i3']]);
});
