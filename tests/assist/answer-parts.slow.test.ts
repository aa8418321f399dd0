// What version 2 of the answer added, and that version 1 stays valid.
import { expect, it } from 'vitest';
import { storeReply } from '#assist/reading/repository.ts';
import { requestFor, settingsHash } from '#assist/reading/request.ts';
import { findMaskSuggestions } from '#pipeline/jobs/review/corrections/mask-suggestions.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { AnsweredItem } from '#schemas/assist/model.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { fileOf } from '../pipeline/volumes/samples.ts';
import { answerTo, archiveOf, minutes, pointerTo, settings, textOf } from './samples.ts';

const withItem =
  (index: number, change: (at: (words: string) => string) => Partial<AnsweredItem>) => (text: string) => {
    const answer = answerTo(text);
    Object.assign(
      answer.items[index] ?? {},
      change((words) => pointerTo(text, words) ?? '999'),
    );
    return answer;
  };
const withheld = (record: MinutesRecord) => publicView(record).withheld.map(({ id, reason }) => `${id} ${reason}`);
const unusual = minutes().toSpliced(6, 0, 'Onlookers were shown the door for this one.');
const closing = withItem(1, (at) => ({ closed: at('shown the door') }));

it('takes the operative text and the kinds of amounts, but only from the same item', async () => {
  const offer = 'The mill pays £300 and the stile takes £450.';
  const { assist, record } = await archiveOf(minutes(2031, offer, 'So be it.').toSpliced(6, 0, 'Reeds cost £70.'));
  await assist(
    withItem(2, (at) => ({
      decisions: [
        {
          text: [at('So be it')],
          outcome: 'adopted',
          operative: [at(offer), at('Reeds cost')],
          amounts: [
            { at: at('£300'), kind: 'income' },
            { at: at('£450'), kind: 'expenditure' },
            { at: at('£70'), kind: 'fee' },
          ],
        },
      ],
    })),
  );
  expect((await record()).items[2]?.decisions).toMatchObject([
    {
      operative: [{ text: offer }],
      amounts: [
        { value: 300, kind: 'income' },
        { value: 450, kind: 'expenditure' },
      ],
    },
  ]);
});

it('closes an item, which a later answer cannot open but a reviewer can', async () => {
  const archive = await archiveOf(unusual);
  expect(withheld(await archive.record())).toEqual([]);
  await archive.assist(closing);
  expect(withheld(await archive.record())).toEqual(['i2 closed-item']);
  await archive.assist(answerTo, { model: 'another' });
  expect(archive.sent[1]).not.toContain('pond');
  expect(withheld(await archive.record())).toEqual(['i2 closed-item']);
  const { record } = await saveCorrection(archive, archive.id, { author: 'A', edits: [{ op: 'open', fact: 'i2' }] });
  expect(withheld(record)).toEqual([]);
});

it('keeps an item closed when a boundary gives the answer to the next meeting', async () => {
  const later = [
    'We sat again at Whitsun.',
    ...Array.from({ length: 14 }, (_, i) => `Stile ${i} was looked at and found to be in fair order.`),
  ];
  const archive = await archiveOf([...unusual, ...later]);
  await archive.assist(closing);
  await saveCorrection(archive, archive.id, {
    author: 'A',
    edits: [{ op: 'add-boundary', selection: { quote: 'We sat again' } }],
  });
  const record = await archive.record();
  expect([record.extraction.model, withheld(record)]).toEqual([undefined, ['i2 closed-item']]);
});

it('withholds an item whose closing words are not found', async () => {
  const { assist, record } = await archiveOf(minutes());
  await assist(closing);
  expect(withheld(await record())).toEqual(['i2 possibly-closed']);
});

it('withholds the page of a closed item whose heading is lost', async () => {
  const { assist, store, id } = await archiveOf(unusual);
  await assist(closing);
  const { document } = fileOf('', [unusual.with(5, '!2. Quite another heading')]);
  const { record } = await extractPages(document, undefined, undefined, undefined, await readInputs(store, id));
  expect(JSON.stringify(publicView(record))).not.toContain('railing');
});

it.each(['mask', 'dismiss-mask'] as const)('suggests a boundary, and a private person until %s', async (op) => {
  const archive = await archiveOf(minutes(2031, 'Dexter Oakes wants a gate.', 'We sat again at Whitsun.'));
  await archive.assist((text) => ({
    ...answerTo(text),
    otherMeetings: ['Minutes of the', 'We sat again'].flatMap((words) => pointerTo(text, words) ?? []),
    privatePersons: [pointerTo(text, 'Dexter Oakes') ?? ''],
  }));
  expect((await archive.record()).issues.filter(({ code }) => code === 'SEVERAL_MEETINGS')).toHaveLength(1);
  const suggested = async () => (await findMaskSuggestions(archive.store, archive.id)).privatePersons;
  expect(await suggested()).toMatchObject([{ text: 'Dexter Oakes' }]);
  await saveCorrection(archive, archive.id, { author: 'A', edits: [{ op, selection: { quote: 'Dexter Oakes' } }] });
  expect(await suggested()).toBeUndefined();
});

it('withholds a document without items if a stale answer closed one', async () => {
  const { assist, store, id } = await archiveOf(unusual);
  await assist(closing);
  const { document } = fileOf('', [unusual.slice(0, 3)]);
  const { record } = await extractPages(document, undefined, undefined, undefined, await readInputs(store, id));
  expect([record.items, publicView(record).record]).toEqual([[], null]);
});

it.each(['Footpaths', 'Little Marsh'])('keeps a closure when the chunk with "%s" fails', async (words) => {
  const { assistWith, record } = await archiveOf(unusual);
  for (const failed of [null, { failure: 'refused' } as const])
    await assistWith(
      async (request) => {
        const [text, answer] = [textOf(request), answerTo(textOf(request))];
        if (text.includes(words) && !text.includes('Duck pond')) return failed;
        const closed = pointerTo(text, 'shown the door');
        return {
          answer: { ...answer, items: answer.items.map((item) => (item.number === '2' ? { ...item, closed } : item)) },
        };
      },
      { chunkSize: 250 },
    );
  expect((await record()).issues.map(({ code }) => code)).toContain('MODEL_FAILED');
  expect(withheld(await record())).toEqual(['i2 closed-item']);
});

it('suggests a private person of a rejected answer, wherever the name is now', async () => {
  const { assist, store, id } = await archiveOf(minutes(2031, 'Dexter Oakes wants a gate.'));
  const { status } = await assist(() => ({ ...answerTo(''), privatePersons: ['1|Dexter Oakes'] }));
  expect(status).toBe('rejected');
  expect((await findMaskSuggestions(store, id)).privatePersons).toMatchObject([{ text: 'Dexter Oakes' }]);
});

it('computes the hashes that earlier releases stored', () => {
  const chunk = [{ start: 0, end: 7, page: 1, cell: null, run: 0, content: 'Minutes' }];
  expect(requestFor(chunk, chunk, settings).earlier).toEqual([
    { version: 5, hash: '015e7506f404878f98e1a14c55f297f2' },
    { version: 4, hash: '473d4442e4397080e72607a272057529' },
    { version: 3, hash: '75cc8ad2a10f63abfd4fe26f182a6278' },
    { version: 2, hash: '0346419e9c916f41fec36b16f3e6e8c1' },
    { version: 1, hash: 'df4b596d27ee3fc7c11bb58b99250dd0' },
  ]);
  expect(settingsHash(settings, 1)).toBe('81e300490f479c51cd45a77b1e2d89ae');
});

it.each([1, 2, 3, 4, 5])(
  'does not pay again for an answer to version %i, whether it is new or applied',
  async (version) => {
    const { store, id, assistWith, assist, sent } = await archiveOf(minutes());
    await assistWith(async ({ earlier, text }) => {
      const hash = earlier?.find((each) => each.version === version)?.hash ?? '';
      await storeReply(store, { fileId: id, hash }, { answer: answerTo(text) });
      return null;
    });
    expect((await assist()).status).toBe('applied');
    expect(await readInputs(store, id)).toMatchObject([
      { data: { promptVersion: version, settings: settingsHash(settings, version) } },
    ]);
    expect((await assist()).status).toBe('unchanged');
    expect(sent).toEqual([]);
  },
);
