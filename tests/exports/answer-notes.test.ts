import { expect, it } from 'vitest';
import { answerNotes } from '#exports/answer-notes.ts';
import type { CitedAnswer } from '#schemas/assist/answer.ts';

const citing = (tool: string) =>
  ({
    statements: [{ text: 'The board spent £900.', citations: [{ type: 'query', tool, input: {} }] }],
    leftOut: 0,
    complete: true,
    coverage: { bodies: [], missingMeetings: 0, withheldMeetings: 0, withheldItems: 0, unreadDocuments: 0 },
  }) as unknown as CitedAnswer;

it('warns of unchecked sums when an answer cites a total of spending, whatever the model says', () => {
  expect(answerNotes(citing('spending'), 'en').join()).toContain('unchecked sums');
  expect(answerNotes(citing('decisions'), 'en').join()).not.toContain('unchecked');
});

it('never says that no meeting is missing, and names those that are known', () => {
  const answer = citing('decisions');
  expect(answerNotes(answer, 'en').join()).not.toContain('missing');
  const knownMissing = [{ date: '2024-02-13', bodyId: 'elm/board', body: 'Board', approvedIn: 'a' }];
  const coverage = { ...answer.coverage, missingMeetings: 1, knownMissing };
  expect(answerNotes({ ...answer, coverage }, 'en').join()).toContain('missing: 1 (Board 2024-02-13).');
});
