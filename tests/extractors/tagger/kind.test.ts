import { expect, it } from 'vitest';
import type { Annotation } from '#extractors/annotations/annotation.ts';
import { withTagged } from '#extractors/annotators/tagger.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '../typeset.ts';

it('takes a vote for a sign of minutes only beside a decision', async () => {
  const rules = await extractRuleFacts(documentOf(['!The pier', '', 'A new pier it is.', '', 'Hands: 61 and 13.']));
  const at = (quote: string) => {
    const start = rules.segmented.layout.text.indexOf(quote);
    return { start, end: start + quote.length, source: 'tagger', confidence: 0.9 } as const;
  };
  const vote: Annotation = { ...at('Hands: 61 and 13.'), role: 'vote', result: 'pass', parts: {} };
  const decision: Annotation = { ...at('A new pier it is.'), role: 'decision', outcome: 'adopted' };
  expect(assemble(withTagged(rules, [vote])).kind).toBe('other');
  expect(assemble(withTagged(rules, [decision, vote])).kind).toBe('minutes');
});

it.each([
  [['Adopt the budget.', 'Accept the resignation.'], 'agenda'],
  [['The budget was adopted.', 'The resignation was accepted.'], 'minutes'],
])('takes an agenda with the decisions %j for %s', async (texts, kind) => {
  const lines = ['!Agenda', 'Harbour Board, 4 March 2031', '!1. Budget', texts[0], '!2. Staff', texts[1]];
  const read = await extractRuleFacts(documentOf(lines.flatMap((line = '') => [line, ''])));
  const rules = { ...read, segmented: { ...read.segmented, kind: 'agenda' as const } };
  const decisions = texts.map((text): Annotation => {
    const start = rules.segmented.layout.text.indexOf(text);
    return { start, end: start + text.length, source: 'tagger', confidence: 0.9, role: 'decision', outcome: 'adopted' };
  });
  expect(assemble(withTagged(rules, decisions)).kind).toBe(kind);
});
