import { expect, it } from 'vitest';
import { revertDocument } from '#assist/reading/assist.ts';
import { recordRows } from '#catalogue/rows/record-rows.ts';
import { withoutGuesses } from '#exports/site/statements.ts';
import { recordFacts } from '#extractors/assemble/record-facts.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { publicView } from '#pipeline/public/view.ts';
import { undecidedDisputes } from '#schemas/dispute.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { type MinutesRecord, minutesRecord } from '#schemas/record.ts';
import { agreeing, disputedMinutes, disputing } from './disputed.ts';
import { archiveOf } from './samples.ts';

async function answered(answer = disputing) {
  const archive = await archiveOf(disputedMinutes);
  const offline = await archive.record();
  expect((await archive.assist(answer)).status).toBe('applied');
  const correct = async (...edits: Edit[]) =>
    (await saveCorrection(archive, archive.id, { author: 'A', edits })).record;
  const { disputes = [] } = await archive.record();
  const decideAll = (reading: 'model' | 'tagger') =>
    correct(...disputes.map(({ id }): Edit => ({ op: 'decide', dispute: id, reading })));
  return { ...archive, offline, correct, decideAll };
}

const open = (record: MinutesRecord) => undecidedDisputes(record).map(({ id }) => id);
const stated = ({ attendance, items }: MinutesRecord) => [
  attendance[2]?.status,
  items[1]?.votes[0]?.counts.yes,
  items[2]?.decisions[0]?.outcome,
];
const onSite = (record: MinutesRecord) => withoutGuesses(minutesRecord.parse(publicView(record).record));

it('keeps both readings, and lowers the confidence and the grade', async () => {
  const [agreed, record] = [await (await answered(agreeing)).record(), await (await answered()).record()];
  expect(agreed.disputes).toBeUndefined();
  expect(record.disputes).toMatchObject([
    { id: 'q1', fact: 'p3', readings: { model: { status: 'absent' }, tagger: { status: 'present' } } },
    { id: 'q2', fact: null, role: 'vote', readings: { model: null, tagger: { yes: 2, no: 1, result: 'pass' } } },
    { id: 'q3', fact: 'i3.d1', readings: { model: { outcome: 'rejected' }, tagger: { outcome: 'postponed' } } },
  ]);
  expect(agreed.items[2]?.decisions[0]?.confidence).toBeGreaterThan(0.85);
  expect(record.items[2]?.decisions[0]?.confidence).toBeLessThan(0.7);
  expect([agreed.extraction.grade, record.extraction.grade]).toEqual(['excellent', 'good']);
  expect(stated(onSite(record))).toEqual(['unknown', undefined, 'unknown']);
  expect(recordRows(record, '', '').disputes[2]).toMatchObject({
    fact: `${record.id}.i3.d1`,
    model: '{"outcome":"rejected"}',
  });
});

it('keeps a disputed count off the site until it is decided', async () => {
  const { record, decideAll } = await answered((text) =>
    JSON.parse(JSON.stringify(agreeing(text)).replace('"no":1,"abstain":null', '"no":2,"abstain":null')),
  );
  expect((await record()).disputes).toMatchObject([{ readings: { model: { no: 2 }, tagger: { no: 1 } } }]);
  expect(onSite(await record()).items[1]?.votes).toMatchObject([{ result: null, counts: { no: null } }]);
  expect(onSite(await decideAll('tagger')).items[1]?.votes).toMatchObject([{ result: 'pass', counts: { no: 1 } }]);
});

it.each([
  ['tagger', ['present', 2, 'postponed']],
  ['model', ['absent', undefined, 'rejected']],
] as const)("keeps the %s's reading once it is picked, whatever is answered later", async (reading, values) => {
  const { decideAll, record, assist, id, store, rebuilder } = await answered();
  const decided = await decideAll(reading);
  expect([stated(onSite(decided)), open(decided), decided.extraction.grade]).toEqual([values, [], 'excellent']);
  await assist(agreeing, { model: 'another' });
  expect(stated(await record())).toEqual(values);
  await revertDocument(id, store, rebuilder);
  expect(stated(await record())).toEqual(values);
});

it('restores an omitted field, person, item and decision', async () => {
  const { offline, record, decideAll } = await answered((text) => {
    const answer = agreeing(text);
    answer.meeting.startTime = null;
    answer.attendance[1]?.names.pop();
    answer.items.pop();
    return answer;
  });
  expect((await record()).disputes?.map(({ role }) => role)).toEqual(['startTime', 'attendee', 'heading', 'decision']);
  const omitted = (each: MinutesRecord) =>
    recordFacts(each).flatMap(({ id, values }) => (/^(startTime|p3|i3)/.test(id) ? values : []));
  expect(open(await decideAll('model'))).toEqual([]);
  expect(omitted(await decideAll('tagger'))).toEqual(omitted(offline));
});

it('is decided by a correction of its field or a review, and returns on undo', async () => {
  const { correct } = await answered();
  expect(open(await correct({ op: 'set', fact: 'p3', values: { role: 'guest' } }))).toEqual(['q1', 'q2', 'q3']);
  expect(open(await correct({ op: 'set', fact: 'i3.d1', values: { outcome: 'noted' } }))).toEqual(['q1', 'q2']);
  expect(open(await correct({ op: 'review' }))).toEqual([]);
  expect(open(await correct({ op: 'undo' }))).toEqual(['q1', 'q2']);
  await expect(correct({ op: 'decide', dispute: 'q9', reading: 'model' })).rejects.toThrow('no dispute "q9"');
});

it('shows the public no reading, and no dispute of a closed item', async () => {
  const { correct } = await answered();
  expect(publicView(await correct({ op: 'close', fact: 'i3' })).record?.disputes).toEqual([
    { id: 'q1', role: 'attendee', fact: 'p3', fields: ['status'], decided: false, evidence: [] },
  ]);
});
