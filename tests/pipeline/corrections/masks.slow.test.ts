import { describe, expect, it } from 'vitest';
import { disclosureOf } from '#assist/reading/disclosure.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { prepareText } from '#extractors/outline/prepared-text.ts';
import { segment } from '#extractors/outline/segment.ts';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { maskSuggestions } from '#pipeline/jobs/review/corrections/mask-suggestions.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { publicView } from '#pipeline/public/view.ts';
import { type Change, correctionVersion, type Edit } from '#schemas/edits/correction.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import { minutesRecord } from '#schemas/record.ts';
import { documentOf } from '#tests/extractors/typeset.ts';

const lines = [
  'Minutes of the Hollowbrook Parish Council',
  'Date: 12 March 2024',
  'Present: Alma Quill (Chair), Bruno Marlow, Cora Tennant',
  '!1. Complaint by Dexter Oakes',
  'Dexter Oakes wrote from oakes@example.org, and Dexter Oakes asked for an answer.',
  'Resolved that a grant of £1,250 be paid for the hedge.',
  'Moved by Bruno Marlow, seconded by Cora Tennant, and carried with 2 votes for and 1 against.',
  'Appendix 1: Letter about the hedge',
  '!2. Village pond',
  'The warden has phone 020 7946 0958. The pond behind the house of DEXTER OAKES is full of weed.',
  'His SSN is 078 05 1120 according to the form.',
  '!3. Salary of the clerk',
  'This item was taken in closed session.',
  'The salary rises to 900 pounds, says pay@example.org.',
];

type Misread = (line: string) => string;

async function openMeeting(name = 'minutes.pdf') {
  const inputs: DocumentInput[] = [];
  const read = async (misread: Misread = (line) => line) => {
    const pages = documentOf(lines.flatMap((line) => [misread(line), '']));
    const original = { name, size: 1, sha256: 'a'.repeat(64) };
    const extracted = await extractPages(pages, original, undefined, undefined, inputs);
    const record = minutesRecord.parse(extracted.record);
    const view = publicView(record, extracted.text);
    const shown = view.record && minutesRecord.parse(view.record);
    return { record, layout: layOut(pages), view, shown, json: JSON.stringify(shown) };
  };
  let current = await read();
  const append = async (changes: Change[]) => {
    const data = { formatVersion: correctionVersion, author: 'Zelda', time: '2024-04-01T10:00:00Z', changes };
    inputs.push({ number: inputs.length + 1, kind: 'correction', at: null, data });
    current = await read();
    return current;
  };
  return {
    before: current,
    read,
    correct: (...edits: Edit[]) => append(anchorEdits(current, edits, null)),
    undo: (number: number) => append([{ op: 'undo', number }]),
  };
}

const once = (quote: string, occurrence = 1): Edit => ({ op: 'mask', selection: { quote, occurrence } });
const everywhere = (quote: string): Edit => ({ op: 'mask', selection: { quote }, everywhere: true });

describe('a mask', () => {
  it('hides one occurrence, and changes nothing in the full record', async () => {
    const { before, correct } = await openMeeting();
    const { record, json } = await correct(once('Dexter Oakes', 3));
    expect(json).toContain('Dexter Oakes wrote from oakes@example.org, and ████████████ asked');
    expect(json).toContain('Complaint by Dexter Oakes');
    expect(json).not.toMatch(/"review"|Zelda/);
    const { review, ...facts } = record;
    expect([facts, review?.status]).toEqual([before.record, 'unreviewed']);
  });

  it('hides every occurrence, also in the file name, typed values and model requests', async () => {
    const { correct, undo } = await openMeeting('DexterOakes_2024.pdf');
    await correct({ op: 'set', fact: 'i2', values: { title: 'Pond at Oakes, Dexter' } });
    const { json, record, layout } = await correct(everywhere('Dexter Oakes'));
    expect(json).not.toMatch(/dexter/i);
    expect(json).toContain('Pond at █████');
    const { text } = disclosureOf(record, segment(prepareText(layout)), { sendConfidential: false });
    expect([/dexter/i.test(text), text.includes('hedge')]).toEqual([false, true]);
    expect((await undo(2)).json).toContain('DEXTER OAKES');
  });

  it('removes what was derived from the masked text', async () => {
    const { before, correct } = await openMeeting('2024-03-12.pdf');
    expect(before.json).toMatch(/"value":1250.*"mover":"Bruno Marlow".*"yes":2/);
    const { shown, json } = await correct(
      once('1,250'),
      once('12 March 2024'),
      once('Marlow', 2),
      once('2 votes'),
      once('Quill'),
    );
    expect(json).not.toMatch(/1,?250|2024-03|Quill|"yes":2/);
    expect(shown?.items[0]?.votes[0]).toMatchObject({ mover: null, seconder: 'Cora Tennant', counts: { no: 1 } });
    expect(shown?.attendance.map(({ name }) => name)).toEqual(['█████', 'Bruno Marlow', 'Cora Tennant']);
  });

  it('hides a typed spelling of the masked name', async () => {
    const { correct } = await openMeeting();
    await correct({ op: 'set', fact: 'p1', values: { name: 'Almira Kwill' } });
    expect((await correct(once('Alma Quill'))).json).not.toMatch(/Alm|will/);
  });

  it('does not uncover an identity number by hiding its label', async () => {
    const { correct } = await openMeeting();
    expect((await correct(once('SSN'))).json).not.toMatch(/SSN|1120/);
  });

  it('outlasts a review, its undoing and new OCR', async () => {
    const { correct, undo, read } = await openMeeting();
    await correct(everywhere('Dexter Oakes'));
    await correct({ op: 'review', clear: true });
    const { record, json } = await correct(once('weed'));
    expect([record.review?.status, isCleared(record), /Dexter|weed/i.test(json)]).toEqual(['reviewed', true, false]);
    await undo(2);
    const again = await read((line) => line.replace('by Dexter', 'by Dcxter').replace('DEXTER OAKES', 'DEXTFR 0AKFS'));
    expect(again.json).toContain('Complaint by █████');
    expect(again.json).not.toMatch(/xter|DEXT|0AK|weed/i);
  });

  it('withholds the document when its text is no longer found', async () => {
    const { correct, read } = await openMeeting();
    await correct(once('hedge'));
    const { record, layout, view } = await read((line) => line.replace('for the hedge.', 'soon.'));
    expect(view).toMatchObject({ record: null, withheld: [{ type: 'document', reason: 'mask-unanchored' }] });
    expect(record.issues.at(-1)?.message).toContain('Mask the text again, then undo correction 1');
    expect(disclosureOf(record, segment(prepareText(layout)), { sendConfidential: false }).text).toBe('');
  });

  it('withholds the document when the stored text is missing', async () => {
    const { correct } = await openMeeting();
    expect(publicView((await correct(once('hedge'))).record).record).toBeNull();
  });

  it('needs a word, and a request without other edits', async () => {
    const { correct } = await openMeeting();
    expect(() => correct(once('@'))).toThrow('at least one word');
    expect(() => correct(once('hedge'), { op: 'delete', fact: 'p1' })).toThrow('request of its own');
  });

  it('is suggested for public contacts until they are masked or dismissed', async () => {
    const { before, correct } = await openMeeting();
    const texts = (source: typeof before) => maskSuggestions(source).map(({ text }) => text);
    expect(texts(before)).toEqual(['oakes@example.org', '020 7946 0958']);
    expect(texts(await correct(everywhere('oakes@example.org')))).toEqual(['020 7946 0958']);
    const dismissed = await correct({ op: 'dismiss-mask', selection: { quote: '020 7946 0958' } });
    expect([texts(dismissed), dismissed.json.includes('7946')]).toEqual([[], true]);
  });
});

describe('a clearance', () => {
  const opened: Misread = (line) => line.replace('closed session', 'the old barn');

  it('changes no fact and no status, and can be undone', async () => {
    const { before, correct, undo } = await openMeeting();
    const { record, json } = await correct({ op: 'clear' });
    const { review, ...facts } = record;
    expect([facts, json, review?.status]).toEqual([before.record, before.json, 'unreviewed']);
    expect([before.record, record, (await undo(1)).record].map(isCleared)).toEqual([false, true, false]);
  });

  it('outlasts new OCR, and what a reviewer corrects or opens', async () => {
    const { correct, read } = await openMeeting();
    await correct({ op: 'clear' });
    expect(isCleared((await read((line) => line.replace('Salary', 'Sa1ary'))).record)).toBe(true);
    await correct({ op: 'set', fact: 'i1', values: { title: 'A hedge' } });
    expect(isCleared((await correct({ op: 'open', fact: 'i3' })).record)).toBe(true);
  });

  it('is not given by a review with `clear: false`, nor taken away by it', async () => {
    const review = { op: 'review', clear: false } as const;
    const { correct, undo } = await openMeeting();
    const { record } = await correct(review);
    expect([record.review?.status, isCleared(record)]).toEqual(['reviewed', false]);
    expect(isCleared((await correct({ op: 'clear' })).record)).toBe(true);
    expect(isCleared((await correct(review)).record)).toBe(true);
    expect(isCleared((await undo(2)).record)).toBe(false);
    await correct({ op: 'review', clear: true });
    expect(isCleared((await correct(review)).record)).toBe(true);
  });

  it.each(['clear', 'review'] as const)('by %s never publishes what was withheld', async (op) => {
    const { before, correct, read } = await openMeeting();
    expect(before.json).not.toContain('900 pounds');
    expect((await read(opened)).json).toContain('900 pounds');
    await correct(op === 'review' ? { op, clear: true } : { op });
    const { record, json } = await read(opened);
    expect(isCleared(record) && json.includes('900 pounds')).toBe(false);
  });

  it('lapses when a closing is undone, until it is given again', async () => {
    const { correct, undo } = await openMeeting();
    await correct({ op: 'close', fact: 'i1.a1' });
    await correct({ op: 'clear' });
    expect((await undo(1)).record.review?.clearance).toBe('lapsed');
    expect((await correct({ op: 'clear' })).record.review?.clearance).toBe('cleared');
  });
});
