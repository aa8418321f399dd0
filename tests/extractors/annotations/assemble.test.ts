// The assembler: annotations overrule the rules in order of precedence, and all text comes from the page.
import { expect, it } from 'vitest';
import { type Annotation, rejectOthers } from '#extractors/annotations/annotation.ts';
import { findQuote, tokenize } from '#extractors/annotations/quotes.ts';
import { withSource } from '#extractors/annotators/contribution.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '../typeset.ts';

const lines = [
  '!Minutes of the Board',
  'Date: 4 May 2021',
  'Present: Alma Quill, Bruno Marlow (chair), Cora Tennant',
  '!1. Budget',
  'Decision: The budget of the club is approved.',
  'Ayes: Bruno Marlow, Cora Tennant',
  '!2. Roof',
  'The roof has been leaking since 9 April 2021. Slates for £400.',
  'The garden is next.',
  'Decision: The plan for the garden is postponed.',
];
const rules = await extractRuleFacts(documentOf(lines.flatMap((line) => [line, ''])));
const assembled = (...annotations: Annotation[]) => assemble(withSource(rules, 'profile', annotations));

function at(quote: string, source: Annotation['source'] = 'profile') {
  const start = rules.segmented.layout.text.indexOf(quote);
  return { start, end: start + quote.length, source, confidence: 1 };
}

it('changes nothing without annotations', () => {
  const { meeting, attendance, items, attachments } = assemble(rules);
  expect(assembled()).toMatchObject({ meeting, attendance, items, attachments });
});

it('moves the facts under a new heading', () => {
  const title = at('The garden is next.');
  const { items } = assembled({ ...title, role: 'heading', from: title.start, number: null, level: 2 });
  expect(items.slice(1)).toMatchObject([
    { title: 'Roof', decisions: [] },
    { title: 'The garden is next.', parent: 'i2', decisions: [{ id: 'i3.d1', outcome: 'postponed' }] },
  ]);
});

it('parses a span, names its source and does not guess its outcome', () => {
  expect(assembled({ ...at('Slates for £400.'), role: 'decision' }).items[1]?.decisions).toMatchObject([
    { id: 'i2.d1', outcome: 'unknown', amounts: [{ value: 400 }], evidence: [{ page: 1, rule: 'profile-decision' }] },
    { id: 'i2.d2', outcome: 'postponed' },
  ]);
});

it('lets the highest-ranking source win, in any order', () => {
  const claims: Annotation[] = [
    { ...at('The budget', 'profile'), role: 'decision' },
    { ...at('budget of the club', 'correction'), role: 'decision' },
    { ...at('the club is', 'model'), role: 'decision' },
  ];
  for (const order of [claims, claims.toReversed()])
    expect(assembled(...order).items[0]?.decisions.map(({ text }) => text)).toEqual(['budget of the club']);
});

it('does not let a profile reject a correction', () => {
  const { meeting } = assembled(rejectOthers('date', 'profile'), { ...at('9 April 2021', 'correction'), role: 'date' });
  expect(meeting.date).toBe('2021-04-09');
});

it('ignores a date annotation on text that is no date', () => {
  expect(assembled({ ...at('The garden'), role: 'date' }).meeting.date).toBe('2021-05-04');
});

it('updates references when a person is removed', () => {
  const { attendance, meeting, items } = assembled({ ...at('Alma Quill'), role: 'not-fact', rejects: 'attendee' });
  expect(attendance.map(({ id, name }) => `${id} ${name}`)).toEqual(['p1 Bruno Marlow', 'p2 Cora Tennant']);
  expect(meeting.chair).toBe('p1');
  expect(items[0]?.votes[0]?.ballots.map(({ person }) => person)).toEqual(['p1', 'p2']);
});

it('finds a quote despite case, accents and OCR errors', () => {
  const text = 'Noted. The CAFE lease was appr0ved by the Commlttee today.';
  const [match] = findQuote(tokenize(text), 'the café lease was approved by the committee', 0.6);
  expect(text.slice(match?.start, match?.end)).toBe('The CAFE lease was appr0ved by the Commlttee');
});
