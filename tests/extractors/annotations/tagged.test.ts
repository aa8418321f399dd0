// A fact has the same details whichever source finds it, and follows the outline of the highest source.
import { describe, expect, it } from 'vitest';
import { type Annotation, rejectOthers } from '#extractors/annotations/annotation.ts';
import { annotateFound, annotateInputs } from '#extractors/annotators/annotators.ts';
import { draftRecord } from '#extractors/annotators/model/acceptance.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Span } from '#extractors/text/span.ts';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { goldOf } from '#pipeline/jobs/review/corrections/gold.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { documentOf } from '../typeset.ts';
import { bareAnnotations, rejectAll } from './bare-annotations.ts';

async function meetingOf(lines: string[]) {
  const rules = assemble(await extractRuleFacts(documentOf(lines.flatMap((line) => [line, '']))));
  const { layout } = rules.segmented;
  const at = (quote: string, from = 0) => {
    const start = layout.text.indexOf(quote, from);
    return { start, end: start + quote.length, source: 'tagger', confidence: 0.9 } as const;
  };
  const heading = (title: string, number?: string, level = 1): Annotation => {
    const span = at(title);
    const digits = number ? at(number, span.start - number.length - 2) : null;
    return { ...span, role: 'heading', from: (digits ?? span).start, number: digits, level };
  };
  /** The edits are made on the record of the rules alone. */
  const recordWith = (tagged: Annotation[], edits: Edit[] = [], profile?: Profile) => {
    const changes = anchorEdits({ record: draftRecord(rules), layout }, edits, null);
    const data = { formatVersion: '1.0.0', author: 'Zelda', time: '2024-04-01T10:00:00Z', changes };
    const inputs = [{ number: 1, kind: 'correction', at: null, data } as const];
    return draftRecord(
      assemble(annotateInputs(annotateFound({ rules: rules.input, candidates: [], tagged }, profile), inputs, null)),
    );
  };
  return { rules, at, heading, recordWith };
}

const { rules, at, heading, recordWith } = await meetingOf([
  '!Minutes of the Harbour Board',
  'Date: 4 May 2021',
  'The meeting was called to order at 7:30 p.m.',
  'Present: Councillor Alma Quill, Bruno Marlow (S), Cora Tennant (substitute for Edith Pryor)',
  'Absent: Edith Pryor',
  '!1. Budget',
  'Bruno Marlow moved to approve the budget. Cora Tennant seconded. Motion carried 3-0.',
  'Appendix 1: Estimate from the joiner',
  '!2. Roof',
  'The roof leaks. Also in the hall sat Dexter Oakes (V), Engineer.',
  'then came the garden',
  'Cora Tennant left the meeting.',
  'Alma Quill moved to plant a hedge. Bruno Marlow seconded. The hands went up, all of them.',
  '!3. Staff (closed session)',
  'Resolved that the salary be raised to 900 pounds.',
  'Last of all',
  'The warden is unwell. We went home at 9:15.',
]);
const bare = bareAnnotations(rules);
const garden = heading('then came the garden');
const present = { role: 'attendee', status: 'present', office: 'member' } as const;

describe('details', () => {
  it('are those of the rules if the spans are bare', () => {
    const details = (value: unknown) =>
      JSON.stringify(value, (key, each) => (key === 'evidence' || key === 'confidence' ? undefined : each));
    const [before, after] = [recordWith([]), recordWith(bare)];
    expect(after.attendance).toMatchObject([{ title: 'Councillor' }, { party: 'S' }, { substituteFor: 'p4' }, {}]);
    expect(after.items[0]?.votes).toMatchObject([{ mover: 'Bruno Marlow', motion: expect.stringContaining('budget') }]);
    for (const pick of ['attendance', 'meeting', 'attendanceChanges'] as const)
      expect(details(after[pick])).toBe(details(before[pick]));
    for (const pick of ['votes', 'attachments'] as const)
      expect(details(after.items.map((item) => item[pick]))).toBe(details(before.items.map((item) => item[pick])));
  });

  it('are read around a person, vote and time that the rules miss', () => {
    const { attendance, items, meeting } = recordWith([
      { ...at('Dexter Oakes'), ...present },
      { ...at('The hands went up, all of them.'), role: 'vote', result: 'pass' },
      { ...at('9:15'), role: 'endTime' },
    ]);
    expect(attendance.at(-1)).toMatchObject({ name: 'Dexter Oakes', title: 'Engineer', party: 'V' });
    expect(items[1]?.votes).toMatchObject([
      { mover: 'Alma Quill', seconder: 'Bruno Marlow', motion: expect.stringContaining('hedge'), result: 'pass' },
    ]);
    expect(meeting.endTime).toBe('21:15');
  });

  it('include a time without a separator', async () => {
    const club = await meetingOf(['!Minutes of the Radio Club', 'We sat down at 1905 and went through the logs.']);
    expect(club.recordWith([{ ...club.at('1905'), role: 'startTime' }]).meeting.startTime).toBe('19:05');
  });

  it('belong to one person, whichever mention is annotated', () => {
    const mentions = [at('Bruno Marlow', at('1. Budget').start), at('Bruno Marlow', garden.start)];
    const tagged = [rejectOthers('attendee', 'tagger'), ...mentions.map((span) => ({ ...span, ...present }))];
    expect(recordWith(tagged).attendance).toMatchObject([{ name: 'Bruno Marlow', party: 'S' }]);
  });

  it('give way to what is annotated', () => {
    const vote: Annotation = {
      ...at('Motion carried'),
      role: 'vote',
      result: 'fail',
      parts: { mover: at('Alma Quill') },
    };
    expect(recordWith([vote]).items[0]?.votes).toMatchObject([
      { result: 'fail', mover: 'Alma Quill', counts: { yes: 3 } },
    ]);
  });
});

describe('operative text that a source marks', () => {
  const decision = { ...at('The hands went up, all of them.'), role: 'decision', outcome: 'adopted' } as const;
  const roofWith = (operative: Span[]) => recordWith([rejectOthers('decision', 'tagger'), { ...decision, operative }]);
  const textsOf = ({ items }: MinutesRecord) => items[1]?.decisions[0]?.operative?.map(({ text }) => text);

  it('is cited as printed', () => {
    expect(textsOf(roofWith([at('plant a hedge')]))).toEqual(['plant a hedge']);
  });

  it('replaces the search, also if there is none', () => {
    const carried = { ...at('Motion carried 3-0.'), role: 'decision', outcome: 'adopted' } as const;
    const operativeOf = (marked: Annotation) =>
      recordWith([rejectOthers('decision', 'tagger'), marked]).items[0]?.decisions[0]?.operative;
    expect(operativeOf(carried)).toMatchObject([{ text: 'Bruno Marlow moved to approve the budget.' }]);
    expect(operativeOf({ ...carried, operative: [] })).toBeUndefined();
  });

  it.each([
    ['in', at('the salary be raised')],
    ['reaching into', { start: at('plant a hedge').start, end: at('the salary be raised').end }],
  ])('is ignored %s a closed item', (_, span) => {
    const record = roofWith([span]);
    expect(JSON.stringify(record.items[1])).not.toContain('salary');
    expect(JSON.stringify(publicView(record))).not.toContain('salary');
  });
});

describe('a new outline', () => {
  it('takes the facts and attendance changes of the rules with it', () => {
    const { items, attendanceChanges } = recordWith([garden]);
    expect(items.slice(1, 3).map(({ decisions }) => decisions.length)).toEqual([0, 1]);
    expect(attendanceChanges).toMatchObject([{ person: 'p3', item: 'i3' }]);
    expect(items[3]?.presentIds).toEqual(['p1', 'p2']);
  });

  it.each([
    ['without items', rejectAll],
    ['that splits the closed item', [heading('Last of all')]],
    ['that leaves it in the header', [rejectOthers('heading', 'tagger'), heading('Last of all')]],
    ['that joins it to an open one', [rejectOthers('heading', 'tagger'), heading('Roof', '2')]],
  ])('%s publishes no closed text', (_, tagged) => {
    const decision: Annotation = { ...at('the salary be raised'), role: 'decision' };
    expect(JSON.stringify(publicView(recordWith([...tagged, decision])))).not.toMatch(/salary|warden/);
  });

  it('gives a vote on a consent calendar to the parent item', async () => {
    const consent = await meetingOf([
      '!Minutes of the Board',
      'consent calendar',
      'the bills',
      'the rents',
      'Bruno Marlow moved to approve the consent calendar. Motion carried 3-0.',
    ]);
    const [parent] = consent.recordWith([
      ...rejectAll,
      ...['consent calendar', 'the bills', 'the rents'].map((title, i) => consent.heading(title, undefined, i ? 2 : 1)),
      { ...consent.at('Bruno Marlow moved to approve the consent calendar.'), role: 'decision', outcome: 'adopted' },
      { ...consent.at('Motion carried 3-0.'), role: 'vote' },
    ]).items;
    expect(parent?.decisions).toMatchObject([{ votes: ['i1.v1'] }]);
    expect(parent?.votes).toMatchObject([{ mover: 'Bruno Marlow', appliesTo: ['i2', 'i3'] }]);
  });

  it.each([
    ['Notes', ['paint the shed', 'buy a ladder'], 'minutes', 2],
    ['Agenda', ['paint the shed', 'buy a ladder'], 'minutes', 2],
    ['Agenda', ['paint the shed'], 'agenda', 0],
  ])('makes "%s" with the decisions %j %s', async (title, quotes, kind, count) => {
    const notes = await meetingOf([`!${title}`, 'We shall paint the shed.', 'And we shall buy a ladder for the hall.']);
    const decisions = quotes.map((quote): Annotation => ({ ...notes.at(quote), role: 'decision' }));
    const { documentKind, items } = notes.recordWith([...rejectAll, ...decisions]);
    expect([documentKind, items.flatMap((item) => item.decisions).length]).toEqual([kind, count]);
  });

  it.each([
    ['Notes', 'minutes', 1],
    ['Agenda', 'agenda', 0],
  ])('makes "%s" with a name and one decision %s', async (title, kind, count) => {
    const notes = await meetingOf([
      `!${title}`,
      'Bruno Marlow',
      'We shall paint the shed and buy a ladder for the hall.',
    ]);
    const { documentKind, items } = notes.recordWith([
      ...rejectAll,
      { ...notes.at('Bruno Marlow'), role: 'attendee', status: 'present', office: 'member' },
      { ...notes.at('paint the shed'), role: 'decision' },
    ]);
    expect([documentKind, items.flatMap((item) => item.decisions).length]).toEqual([kind, count]);
  });
});

describe.each([
  ['other spans', [...bare, garden]],
  ['missing facts', [...rejectAll, heading('Budget', '1'), heading('Staff', '3')]],
])('with %s', (_, tagged) => {
  it('a review holds', () => {
    const review: Edit[] = [{ op: 'review' }];
    expect(goldOf(recordWith(tagged, review))).toEqual(goldOf(recordWith([], review)));
  });

  it('corrections hold', () => {
    const { items, attendance } = recordWith(tagged, [
      { op: 'set', fact: 'i1.v1', values: { no: 1 } },
      { op: 'set', fact: 'p2', values: { status: 'excused' } },
      { op: 'delete', fact: 'i1.d1' },
    ]);
    expect(items[0]).toMatchObject({ decisions: [], votes: [{ counts: { yes: 3, no: 1 }, typed: ['no'] }] });
    expect(attendance.filter(({ party }) => party === 'S')).toMatchObject([{ status: 'excused' }]);
  });

  it("a profile builds on the tagger's facts", () => {
    const profile: Profile = { formatVersion: '1.0.0', name: 'a', labels: { decision: ['Upshot'] } };
    expect(goldOf(recordWith(tagged, [], profile))).toEqual(goldOf(recordWith(tagged)));
  });
});
