import { describe, expect, it } from 'vitest';
import type { Edit, FactValues } from '#schemas/edits/correction.ts';
import { openMeeting } from './meeting.ts';

const set = (values: FactValues, fact = 'i1.d1'): Edit => ({ op: 'set', fact, values });
const details: FactValues = {
  operative: [{ text: 'A letter had come' }],
  amounts: [{ value: 250, currency: 'CAD', kind: 'fee' }],
  dissent: [{ person: 'Cora Tennant', group: null }],
  elected: [{ name: 'Dexter Oakes', office: 'warden' }],
};
const printed = [{ rule: 'correction-decision' }];

describe('the details of a decision', () => {
  it('can be set, get evidence where they are printed, and survive new OCR', async () => {
    const { correct, extract } = await openMeeting();
    const records = [
      await correct(set(details)),
      await extract({ misread: (line) => line.replace('be rep', 'bc rep') }),
    ];
    for (const { items, issues } of records) {
      expect(items[0]?.decisions[0]).toMatchObject({
        operative: [{ text: 'A letter had come', evidence: printed }],
        amounts: [{ value: 250, currency: 'CAD', kind: 'fee', verbatim: '250', evidence: [] }],
        dissent: [{ person: 'Cora Tennant', personId: 'p3', text: 'Cora Tennant', evidence: [] }],
        elected: [{ name: 'Dexter Oakes', office: 'warden', evidence: printed }],
        typed: ['operative', 'amounts', 'dissent', 'elected'],
      });
      expect(issues.map(({ code }) => code)).not.toContain('EVIDENCE_MISMATCH');
    }
  });

  it('keep an earlier correction when another value is set, and can be cleared', async () => {
    const { correct } = await openMeeting();
    await correct(set(details));
    const { items } = await correct(set({ outcome: 'rejected', elected: [] }));
    expect(items[0]?.decisions[0]).toMatchObject({ outcome: 'rejected', amounts: [{ value: 250 }] });
    expect(items[0]?.decisions[0]?.elected).toBeUndefined();
  });

  it('take amounts from a typed operative text', async () => {
    const { items } = await (await openMeeting()).correct(set({ operative: [{ text: 'Pay the joiner £80.' }] }));
    expect(items[0]?.decisions[0]).toMatchObject({ amounts: [{ value: 80, currency: 'GBP' }], typed: ['operative'] });
  });

  it('keep the printed words of an amount whose currency is corrected', async () => {
    const { original, correct } = await openMeeting();
    const { id = '' } = original.items[2]?.decisions.at(-1) ?? {};
    const { items } = await correct(set({ amounts: [{ value: 900, currency: 'EGP', kind: 'expenditure' }] }, id));
    expect(items[2]?.decisions.at(-1)?.amounts).toMatchObject([{ verbatim: '900 pounds', currency: 'EGP' }]);
  });

  it('leave the kind and confidence of an amount as they are read if no kind is given', async () => {
    const { original, correct } = await openMeeting();
    const { id = '', amounts = [] } = original.items[2]?.decisions.at(-1) ?? {};
    const added = { value: 900, currency: 'GBP', kind: 'fee' } as const;
    const { items } = await correct(set({ amounts: [{ value: 900, currency: 'GBP' }, added] }, id));
    expect(items[2]?.decisions.at(-1)?.amounts).toMatchObject([amounts[0], { ...added, confidence: 1 }]);
  });

  it('are confirmed by a review, so that a misread sum stays', async () => {
    const { correct, extract } = await openMeeting();
    const reviewed = await correct({ op: 'review' });
    expect(reviewed.items.flatMap(({ decisions }) => decisions.flatMap(({ typed = [] }) => typed))).toEqual([]);
    const { items } = await extract({ misread: (line) => line.replace('900', '800') });
    expect(items[2]?.decisions.at(-1)?.amounts.map(({ value }) => value)).toEqual([900]);
  });
});
