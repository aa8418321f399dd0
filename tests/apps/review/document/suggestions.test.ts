import { describe, expect, it } from 'vitest';
import { factsOf, needsCheck } from '#apps/review/document/facts/facts.ts';
import { withGaps } from '#apps/review/document/facts/gaps.ts';
import { issueAdvice } from '#apps/review/document/messages/issue-advice.ts';
import { indexedText } from '#apps/review/document/pages/selection.ts';
import { countActions } from '#bench/review/reviewer.ts';
import { tasksOf } from '#bench/review/tasks.ts';
import { suggestionsOf } from '#extractors/explain/suggestions.ts';
import type { Candidate } from '#extractors/tagger/decode/candidates.ts';
import { attributes, type Role } from '#extractors/tagger/labels.ts';
import { goldOf } from '#pipeline/jobs/review/corrections/gold.ts';
import { extractPagesWithoutTagger, extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { issueCode } from '#schemas/codes.ts';
import type { CorrectionState } from '#schemas/edits/correction.ts';
import { documentOf } from '#tests/extractors/typeset.ts';

const pages = documentOf(
  [
    'Minutes of the Board',
    'Date: 14 May 2020',
    'Present: Alma Quill, Bruno Marlow',
    '!1. Repair of the jetty',
    'Quill read a letter from Dexter Oakes. Dexter Oakes had seen the planks at 19:30.',
    'Green light for new planks.',
    '!2. Summer regatta',
    'The course is the same.',
  ].flatMap((line) => [line, '']),
);
const rules = await extractRuleFacts(pages);
const { record, text } = await extractPagesWithoutTagger(pages);

function candidate(role: Role, quote: string, probability: number, start = text.indexOf(quote)): Candidate {
  const outcome = attributes.outcome.values.map((value) => Number(value === 'adopted'));
  return {
    role,
    start,
    end: start + quote.length,
    probability,
    network: 0,
    touched: 0,
    agreement: 0,
    values: { outcome },
  };
}

const taken = candidate('decision', 'The course is the same.', 0.9);
const suggestions = suggestionsOf({
  rules,
  tagged: [{ role: 'decision', start: taken.start, end: taken.end, source: 'tagger', confidence: 0.9 }],
  candidates: [
    taken,
    candidate('decision', 'Minutes of the Board', 0.3),
    candidate('decision', 'Green light for new planks.', 0.3),
    candidate('vote', 'Green light', 0.05),
    candidate('attendee', 'Quill', 0.3, text.lastIndexOf('Quill')),
    candidate('attendee', 'Dexter Oakes', 0.25),
    candidate('attendee', 'Dexter Oakes', 0.3, text.lastIndexOf('Dexter')),
    candidate('startTime', '19:30', 0.25),
    candidate('endTime', 'letter', 0.25),
  ],
});
const listed = (state: Partial<CorrectionState> = {}) =>
  withGaps(factsOf(record), { record, status: 'unreviewed', corrections: [], ...state }, suggestions);
const suggested = (state?: Partial<CorrectionState>) =>
  listed(state).flatMap((fact) => (fact.suggestion ? fact.text : []));

describe('suggestions', () => {
  it('are the likely candidates that gave no fact, each once', () => {
    expect(suggestions.map((each) => [each.text, each.probability])).toEqual([
      ['Minutes of the Board', 0.3],
      ['Quill', 0.3],
      ['Dexter Oakes', 0.3],
      ['19:30', 0.25],
      ['Green light for new planks.', 0.3],
    ]);
  });

  it('are listed where they belong, unless the person is known or the decision has no item', () => {
    expect(suggested()).toEqual(['19:30', 'Dexter Oakes', 'Green light for new planks.']);
    const rows = listed().filter(({ group }) => group === 'items');
    expect(rows.map(({ kind }) => kind)).toEqual(['heading', 'decision', 'heading']);
  });

  it('are not made from what OCR reads in handwriting', () => {
    const coverage = { ...record.extraction.coverage, handwrittenPages: [1] };
    expect(suggested({ record: { ...record, extraction: { ...record.extraction, coverage } } })).toEqual([]);
  });

  it('end with a review', () => expect(suggested({ status: 'reviewed' })).toEqual([]));
});

it('flags a missing organisation until it is accepted as missing', () => {
  const isFlagged = (state?: Partial<CorrectionState>) =>
    listed(state).some((fact) => fact.kind === 'organization' && needsCheck(fact));
  const changes = [{ op: 'accept' as const, role: 'organization' as const }];
  const entry = { number: 1, author: 'Edith', time: '', changes };
  expect(isFlagged()).toBe(true);
  expect(isFlagged({ corrections: [{ ...entry, state: 'applied' }] })).toBe(false);
  expect(isFlagged({ corrections: [{ ...entry, state: 'undone' }] })).toBe(true);
});

it('explains every issue in Danish', () => {
  expect(issueCode.options.filter((code) => !issueAdvice[code])).toEqual([]);
});

it('counts the actions of the scripted reviewer', () => {
  const gold = goldOf(record);
  gold.items?.[0]?.decisions?.push({ text: 'Green light for new planks.', outcome: 'adopted' });
  Object.assign(gold.attendance?.[1] ?? {}, { status: 'excused' });
  const tasks = tasksOf(record, listed(), gold, rules);
  const session = {
    text: indexedText({ text, textSha256: '', pages: [] }, 'en'),
    model: { typing: () => 1, pointing: 1 },
  };
  // Click, E, value, Enter; drag, D, E, value, Enter; R and two clicks.
  expect(countActions(tasks, { ...session, rows: factsOf(record), hasOneKeyCommands: false })).toBe(12);
  // Click, 3; click, Y; Shift+R.
  expect(countActions(tasks, { ...session, rows: listed(), hasOneKeyCommands: true })).toBe(5);
});
