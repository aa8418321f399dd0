import { describe, expect, it } from 'vitest';
import { noMetadata } from '#extractors/annotators/metadata/state.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { publicView } from '#pipeline/public/view.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { answerTo, archiveOf, decisionsOf, minutes, missed, pointerTo } from './samples.ts';

const secret = 'RESOLVED that the gardener be dismissed.';
const withClosed = minutes(
  2031,
  'The owner, SSN 219-09-9999, was told.',
  '!4. Staff matter (confidential)',
  secret,
  '!5. Bus shelter',
  'The roof leaks.',
);

describe('a request', () => {
  it('has no closed item or identity number, and the closed facts stay', async () => {
    const { assist, sent, record } = await archiveOf(withClosed);
    expect((await assist()).status).toBe('applied');
    expect(sent[0]).not.toMatch(/gardener|Staff matter|9999/);
    expect(sent[0]).toMatch(/█ ?, was told.\n<withheld>\n.{1,20}Bus shelter/);
    expect((await record()).items[3]).toMatchObject({ public: false, decisions: [{ text: secret }] });
  });

  it('has no item that a reviewer closed, even before the record is rebuilt', async () => {
    const { store, id, assist, sent } = await archiveOf(minutes());
    await saveCorrection({ store, rebuilder: { rebuild: async () => undefined } }, id, {
      author: 'A',
      edits: [{ op: 'close', fact: 'i2' }],
    });
    await assist();
    expect(sent[0]).not.toMatch(/pond|Hands/);
  });

  it('is not made for a document with a supplied restriction', async () => {
    const { store, id, assist, sent } = await archiveOf(minutes());
    const data = { ...noMetadata, values: { access: '75 years', restricted: true } };
    await appendInput(store, id, () => ({ kind: 'metadata', at: null, data }));
    expect((await assist()).status).toBe('withheld');
    expect(sent).toEqual([]);
  });

  it.each([true, false])('is made for each meeting of a volume with a mask (everywhere: %s)', async (everywhere) => {
    const archive = await archiveOf(minutes(2031, 'Dexter Oakes broke it.'), minutes(2032), minutes(2033));
    const edits = [{ op: 'mask', selection: { quote: 'Dexter Oakes' }, everywhere }] as const;
    await saveCorrection(archive, archive.id, { author: 'A', edits });
    for (const { id } of await meetingsIn(archive.store)) await archive.assist(answerTo, {}, id);
    expect(archive.sent).toHaveLength(3);
    expect(archive.sent.join()).not.toContain('Oakes');
  });

  it('is not made for a closed document', async () => {
    const { assist, sent } = await archiveOf(['!Confidential minutes', ...minutes()]);
    expect((await assist()).status).toBe('withheld');
    expect(sent).toEqual([]);
  });
});

describe('the model cannot', () => {
  it('open a closed item by leaving out its heading', async () => {
    const { assist, sent, record } = await archiveOf(withClosed);
    expect((await assist(answerTo, { sendConfidential: true })).status).toBe('applied');
    expect(sent[0]).toContain(secret);
    expect(JSON.stringify(publicView(await record()))).not.toContain('gardener');
  });

  it('move closed text into an open item, by a new heading or a long pointer', async () => {
    const archive = await archiveOf(minutes());
    await saveCorrection(archive, archive.id, { author: 'A', edits: [{ op: 'close', fact: 'i2' }] });
    const moving = (text: string) => {
      const answer = answerTo(text);
      const long = ['RESOLVED', missed].map((words) => pointerTo(text, words)?.split('|')[0]).join('-');
      answer.items[0]?.decisions.push({ text: [long], outcome: 'adopted' });
      answer.items[0]?.attachments.push(long);
      answer.items.splice(2, 0, {
        title: pointerTo(text, 'Hands went up'),
        number: null,
        level: 1,
        decisions: [],
        votes: [],
        attachments: [],
      });
      return answer;
    };
    expect((await archive.assist(moving, { sendConfidential: true })).status).toBe('applied');
    expect(JSON.stringify(publicView(await archive.record()))).not.toMatch(/railing|Hands|keen/);
  });

  it('point across withheld text', async () => {
    const { assist, record } = await archiveOf(withClosed);
    const across = (text: string) =>
      ['The owner', 'The roof'].map((words) => pointerTo(text, words)?.split('|')[0]).join('-');
    expect(await assist((text) => ({ ...answerTo(text), attachments: [across(text)] }))).toMatchObject({ dropped: 1 });
    expect((await record()).attachments).toEqual([]);
  });

  it('see or drop a closed attachment', async () => {
    const { assist, sent, record } = await archiveOf(
      minutes(2031, '!Attachments', 'Appendix 1: Medical report (confidential)'),
    );
    expect((await assist()).status).toBe('applied');
    expect(sent[0]).not.toContain('Medical');
    expect(JSON.stringify(publicView(await record()))).not.toContain('Medical');
  });

  it('override a correction', async () => {
    const archive = await archiveOf(minutes());
    await saveCorrection(archive, archive.id, {
      author: 'A',
      edits: [
        { op: 'set', fact: 'i1.d1', values: { outcome: 'postponed' } },
        { op: 'delete', fact: 'p2' },
      ],
    });
    await archive.assist();
    const record = await archive.record();
    expect(decisionsOf(record)).toContain(missed);
    expect(record.items[0]?.decisions).toMatchObject([{ outcome: 'postponed' }]);
    expect(record.attendance.map(({ name }) => name)).toEqual(['Ada Finch', 'Cora Reed']);
  });
});
