import { describe, expect, it, vi } from 'vitest';
import { revertDocument } from '#assist/reading/assist.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import { installedNetwork } from '#pipeline/stages/tagger/network.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { ModelAnswer } from '#schemas/assist/model.ts';
import { club } from '../pipeline/profiles/samples.ts';
import { fileOf, keysIn, meetingsIn } from '../pipeline/volumes/samples.ts';
import { answerTo, archiveOf, decisionsOf, factsOf, minutes, missed, modelIssues, pointerTo } from './samples.ts';

const replacing =
  (from: string | RegExp, to: string) =>
  (text: string): ModelAnswer =>
    JSON.parse(JSON.stringify(answerTo(text)).replaceAll(from, to));

describe('an answer', () => {
  it('becomes facts with evidence that names the model', async () => {
    const archive = await archiveOf(minutes());
    expect(decisionsOf(await archive.record())).not.toContain(missed);
    expect(await archive.assist()).toMatchObject({ status: 'applied', dropped: 0 });
    const { items, attendance, extraction } = await archive.record();
    expect(items[1]).toMatchObject({
      evidence: [{ rule: 'model-heading' }],
      decisions: [
        { text: missed, outcome: 'adopted', votes: ['i2.v1'], evidence: [{ page: 1, rule: 'model-decision' }] },
      ],
      votes: [{ counts: { yes: 2, no: 1 }, result: 'pass', ballots: [{ name: 'Reed', option: 'no', person: 'p3' }] }],
    });
    expect(items[2]?.attachments).toMatchObject([{ name: 'survey map' }]);
    expect(attendance[0]).toMatchObject({ name: 'Ada Finch', evidence: [{ rule: 'model-attendee' }] });
    expect(extraction.model).toMatchObject({ name: 'scripted', requests: [expect.any(String)] });
  });

  it.each([
    ['name', 'Boris Plum', 'Boris Invented', 'Invented'],
    ['voter', '["Reed"]', '["Invented"]', 'Invented'],
    ['count', '"yes":2', '"yes":77', '"yes":77'],
    ['item number', '"number":"3"', '"number":"77"', '"77"'],
    ['decision', missed, 'Invented words that nobody said', 'Invented'],
    ['block', /\d{1,2}\|survey map/g, '999', 'model-attachment'],
  ])('loses the %s that is not on the page', async (_kind, from, to, trace) => {
    const archive = await archiveOf(minutes());
    expect(await archive.assist(replacing(from, to))).toMatchObject({ status: 'applied', dropped: 1 });
    expect(JSON.stringify(await archive.record())).not.toContain(trace);
  });

  it.each([
    ['is empty', () => answerTo('')],
    ['ends after the header', (text: string) => ({ ...answerTo(text), attendance: [], items: [] })],
    ['is mostly invented', replacing(/\|[^"]{1,80}/g, '|nowhere printed')],
    ['points at one block throughout', replacing(/\d{1,2}\|[^"]{1,80}/g, '2')],
    ['contradicts itself', replacing('"yes":2,"no":1', '"yes":1,"no":2')],
  ])('that %s leaves the facts as they were', async (_fault, answer) => {
    const archive = await archiveOf(minutes());
    const before = factsOf(await archive.record());
    expect((await archive.assist(answer)).status).toBe('rejected');
    expect(factsOf(await archive.record())).toEqual(before);
    expect(modelIssues(await archive.record())).toEqual(['MODEL_REJECTED']);
  });

  it('is used with only a header if the meeting was cancelled', async () => {
    const archive = await archiveOf([...minutes().slice(0, 2), 'The meeting was cancelled because of snow.']);
    expect((await archive.assist()).status).toBe('applied');
  });

  it('is used although it leaves out most of what the tagger found, and the rest is disputed', async () => {
    const archive = await archiveOf(minutes());
    const answer = (text: string) => ({ ...answerTo(text), attendance: [], items: answerTo(text).items.slice(1, 2) });
    expect((await archive.assist(answer)).status).toBe('applied');
    const record = await archive.record();
    expect([record.attendance, decisionsOf(record)]).toEqual([[], [missed]]);
    expect(record.disputes?.map(({ readings }) => readings?.text)).toEqual(
      expect.arrayContaining(['Ada Finch', 'Boris Plum', 'Cora Reed', 'Previous minutes', 'Footpaths']),
    );
  });

  it('without a date keeps its other facts, and the record keeps its date', async () => {
    const archive = await archiveOf(minutes());
    await archive.assist((text) => ({ ...answerTo(text), meeting: { ...answerTo(text).meeting, date: null } }));
    const record = await archive.record();
    expect([record.meeting.date, modelIssues(record)]).toEqual(['2031-03-04', []]);
    expect(decisionsOf(record)).toContain(missed);
  });

  it('without items keeps its other facts, and the record keeps its items', async () => {
    const archive = await archiveOf(minutes());
    const before = await archive.record();
    await archive.assist((text) => ({ ...replacing('"member"', '"guest"')(text), items: [] }));
    const after = await archive.record();
    expect(after.attendance.map(({ role }) => role)).toEqual(['chair', 'guest', 'guest']);
    expect(after.items.map(({ title }) => title)).toEqual(['Previous minutes', 'Duck pond', 'Footpaths']);
    expect(decisionsOf(after)).toEqual(decisionsOf(before));
  });

  it('that leaves out a closed item does not open it', async () => {
    const closed = ['!4. Lease (confidential)', 'The public was excluded.', 'RESOLVED that Zebulon be evicted.'];
    const archive = await archiveOf(minutes(2031, ...closed));
    const first = (text: string) => ({ ...answerTo(text), items: answerTo(text).items.slice(0, 1) });
    expect((await archive.assist(first, { sendConfidential: true })).status).toBe('applied');
    expect(JSON.stringify(publicView(await archive.record()))).not.toContain('Zebulon');
  });

  it('titles an item that has only a number with its first sentence', async () => {
    const archive = await archiveOf(minutes(2031, 'Q7:', 'A walker asked for a bench. Nobody knew where.'));
    await archive.assist((text) => {
      const answer = answerTo(text);
      answer.items.push({
        title: pointerTo(text, 'Q7'),
        number: 'Q7',
        level: 2,
        decisions: [],
        votes: [],
        attachments: [],
      });
      return answer;
    });
    expect((await archive.record()).items.at(-1)).toMatchObject({
      number: 'Q7',
      parent: 'i3',
      title: 'A walker asked for a bench.',
    });
  });

  it('may leave out every sub-item', async () => {
    const paths = ['Mill Lane', 'Church Walk', 'Heron Way', 'Long Drove', 'Fen Road'];
    const archive = await archiveOf(
      minutes(2031, ...paths.flatMap((name, i) => [`!3.${i + 1} ${name}`, 'The clerk reported on its state.'])),
    );
    expect((await archive.assist()).status).toBe('applied');
    expect((await archive.record()).disputes?.map(({ readings }) => readings?.text)).toEqual(paths);
  });

  it('without voters gets none from a misread tally', async () => {
    const archive = await archiveOf(minutes().with(7, 'Hands went up. For: 2, Against: Oo, Abstained: 1'));
    await archive.assist(replacing('{"option":"no","names":["Reed"]}', ''));
    expect((await archive.record()).items[1]?.votes).toMatchObject([{ ballots: [] }]);
  });

  it('stays when a later model does worse', async () => {
    const archive = await archiveOf(minutes());
    await archive.assist();
    expect((await archive.assist(() => answerTo(''), { model: 'worse' })).status).toBe('rejected');
    expect(decisionsOf(await archive.record())).toContain(missed);
  });

  it('costs one extraction', async () => {
    const archive = await archiveOf(minutes());
    using run = vi.spyOn(await installedNetwork(), 'run');
    await archive.assist();
    expect(run).toHaveBeenCalledTimes(1);
  });

  it('is paid for once, also after a revert', async () => {
    const { store, id, rebuilder, assist, record, sent } = await archiveOf(minutes());
    const plain = await record();
    await assist();
    const [assisted, keys] = [await record(), await keysIn(store)];
    expect((await assist()).status).toBe('unchanged');
    expect(await keysIn(store)).toEqual(keys);
    await revertDocument(id, store, rebuilder);
    expect(await record()).toEqual(plain);
    await assist();
    expect(await record()).toEqual(assisted);
    expect(sent).toHaveLength(1);
  });

  it('is requested again after a revert if it was stored before truncated prompts were detected', async () => {
    const { store, id, rebuilder, assist, sent } = await archiveOf(minutes());
    await assist();
    for (const key of (await keysIn(store)).filter((each) => each.endsWith('.answer.json'))) {
      await store.delete(key);
      await store.putIfAbsent(key, Buffer.from(JSON.stringify({ formatVersion: 1, answer: answerTo('') })));
    }
    for (const _round of [1, 2]) {
      await revertDocument(id, store, rebuilder);
      expect((await assist()).status).toBe('applied');
    }
    expect(sent).toHaveLength(2);
  });

  it('survives new OCR, and is reported as stale if the text is another', async () => {
    const { store, id, assist } = await archiveOf(minutes());
    await assist();
    const reread = async (lines: string[]) =>
      (await extractPages(fileOf('', [lines]).document, undefined, undefined, undefined, await readInputs(store, id)))
        .record;
    const misread = await reread(
      minutes().map((line) => line.replace('railing', 'raiiing').replace('Little', 'Litle')),
    );
    expect(decisionsOf(misread)).toContain(missed.replace('railing', 'raiiing'));
    expect(modelIssues(await reread(minutes().toReversed()))).toEqual(['MODEL_STALE']);
  });

  it('applies to its own meeting of a volume', async () => {
    const { store, assist, sent } = await archiveOf(club(2031, 'jetty'), minutes(2032), club(2033, 'slipway'));
    await assist(answerTo, {}, (await meetingsIn(store))[1]?.id);
    expect((await meetingsIn(store)).map((record) => decisionsOf(record).includes(missed))).toEqual([
      false,
      true,
      false,
    ]);
    expect(sent.join()).not.toMatch(/2031|2033/);
  });

  it('gives the same facts in chunks, which begin at items', async () => {
    const [whole, chunked] = [await archiveOf(minutes()), await archiveOf(minutes())];
    await whole.assist();
    await chunked.assist(answerTo, { chunkSize: 300 });
    expect(chunked.sent[1]).toContain('#1 {b} 2. Duck pond');
    expect(factsOf(await chunked.record())).toEqual(factsOf(await whole.record()));
  });
});
