import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { itemText } from '#apps/cli/views/item-view.ts';
import { akomaNtosoDocument } from '#exports/akoma-ntoso/minutes.ts';
import { oparlDocument } from '#exports/oparl/document.ts';
import { popoloDocument } from '#exports/popolo/document.ts';
import { searchDocument } from '#exports/search/item-document.ts';
import { differencesBetween } from '#pipeline/jobs/reextract/differences.ts';
import { publicView } from '#pipeline/public/view.ts';
import { type Decision, type MinutesRecord, minutesRecord } from '#schemas/record.ts';
import { emptyItem, emptyPerson } from '../empty-record.ts';
import { decision, evidence, inventedRecord } from './invented.ts';

const at = (start: number) => [{ ...evidence, start, end: start + 5 }];
const [open, closed] = [at(20), at(520)];

function details(place: typeof open, name: string, personId: string) {
  return {
    operative: [{ text: `Pay ${name} for the hall.`, evidence: place }],
    amounts: [{ value: 1200, currency: 'CAD', verbatim: '$1,200', kind: 'expenditure' as const, evidence: place }],
    dissent: [{ person: name, group: null, text: `${name} dissented.`, personId, evidence: place }],
    elected: [{ name, personId, office: 'warden', evidence: place }],
  };
}

/** The second item is closed, and the second attendee is named only there. */
function recordWith(more: Partial<Decision>): MinutesRecord {
  const decisions = [decision('i1.d1', 'Approved.', { evidence: at(10), ...more })];
  return inventedRecord('details', {
    attendance: [
      { ...emptyPerson('p1', 'Ann Ek'), evidence: at(0) },
      { ...emptyPerson('p2', 'Bo Holm'), evidence: closed },
    ],
    attendanceChanges: [],
    closures: [],
    issues: [],
    items: [
      { ...emptyItem(1), title: 'Hall', evidence: at(5), decisions },
      { ...emptyItem(2), title: 'Dismissal of the caretaker', public: false, evidence: at(500) },
    ],
  });
}

const publicDecision = (more: Partial<Decision>) =>
  minutesRecord.parse(publicView(recordWith(more)).record).items[0]?.decisions[0];

describe('the public view of the details of a decision', () => {
  it('keeps open ones', () => {
    expect(publicDecision(details(open, 'Ann Ek', 'p1'))).toMatchObject(details(open, 'Ann Ek', 'p1'));
  });

  it('withholds those that were read from closed text', () => {
    expect(publicDecision(details(closed, 'Ann Ek', 'p1'))).toMatchObject({
      operative: [],
      amounts: [],
      dissent: [],
      elected: [],
    });
  });

  it.each(['Dismissal of the caretaker', 'SSN 078-05-1120'])('masks "%s"', (secret) => {
    const shown = publicDecision(details(open, secret, 'p1'));
    expect(shown?.operative?.[0]?.text).toContain('█');
    expect(JSON.stringify(shown)).not.toContain(secret.slice(4));
  });

  it('does not refer to a withheld person', () => {
    expect(JSON.stringify(publicDecision(details(open, 'Holm', 'p2')))).not.toContain('p2');
  });
});

describe('the details of a decision', () => {
  const record = recordWith(details(open, 'Ann Ek', 'p1'));
  const [item = emptyItem(1)] = record.items;

  it('are shown', () => {
    expect(
      stripVTControlCharacters(itemText(item, record))
        .split('\n')
        .slice(2)
        .map((line) => line.trim()),
    ).toEqual([
      'operative Pay Ann Ek for the hall.',
      'amounts 1,200 CAD (expenditure)',
      'dissent Ann Ek',
      'elected Ann Ek (warden)',
    ]);
  });

  it('reach search engines in a field that older indexes have', () => {
    expect(searchDocument(record, item).decisions).toEqual(['Approved.\nPay Ann Ek for the hall.']);
  });

  it('are compared on re-extraction, without their places and ids', () => {
    const fields = (more: Partial<Decision>) => differencesBetween(record, recordWith(more)).map(({ field }) => field);
    expect(fields(details(at(30), 'Ann Ek', 'p7'))).toEqual([]);
    expect(fields(details(open, 'Bo Holm', 'p2')).sort()).toEqual(['dissent', 'elected', 'operative']);
  });
});

describe('the operative text', () => {
  const record = recordWith(details(open, 'Ann Ek', 'p1'));

  it('follows the decision in OParl and Popolo', () => {
    const text = JSON.stringify('Approved.\nPay Ann Ek for the hall.');
    expect(JSON.stringify(oparlDocument(record, { baseUrl: 'https://example.org/' }))).toContain(
      `"resolutionText":${text}`,
    );
    expect(JSON.stringify(popoloDocument(record))).toContain(`"text":${text}`);
  });

  it('has paragraphs of its own in Akoma Ntoso', () => {
    expect(akomaNtosoDocument(record)).toContain('<p class="operative">Pay Ann Ek for the hall.</p>');
  });
});
