// The candidates are written out here, so that nothing depends on the weights.
import { describe, expect, it } from 'vitest';
import { type Annotation, rejectOthers } from '#extractors/annotations/annotation.ts';
import { decided } from '#extractors/annotations/outcome-table.ts';
import { explainMeeting } from '#extractors/explain/explain.ts';
import { quote } from '#extractors/explain/quote.ts';
import type { Candidate } from '#extractors/tagger/decode/candidates.ts';
import { attributes } from '#extractors/tagger/labels.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from './typeset.ts';

const rules = await extractRuleFacts(
  documentOf(
    ['Minutes of the Board', 'Date: 14 May 2020', '', '*1. Roof', '', 'RESOLVED: that the roof be repaired.'],
    ['*2. Fence', '', 'The fence can wait.', '', 'A member asked about paint.'],
  ),
);

function at(text: string) {
  const start = rules.segmented.layout.text.indexOf(text);
  return { start, end: start + text.length };
}

function candidate(text: string, probability: number): Candidate {
  const shares: Record<string, number> = { postponed: 0.7, rejected: 0.3 };
  const outcome = attributes.outcome.values.map((value) => shares[value] ?? 0);
  return { ...at(text), role: 'decision', probability, values: { outcome }, network: 0, touched: 0, agreement: 0 };
}

function decision(text: string, source: Annotation['source']): Annotation {
  return { ...at(text), role: 'decision', source, confidence: 0.99, outcome: 'postponed' };
}

function explained(added: Annotation[], candidates: Candidate[] = []): string {
  const annotated = { ...rules, annotations: [...rules.annotations, ...added] };
  return explainMeeting({ candidates }, annotated, 'board.pdf');
}

const decisionLines = (text: string) =>
  (text.split('\ndecision\n')[1]?.split('\n\n')[0] ?? '').trim().replaceAll(/ +/g, ' ').split('\n ');

describe('an explanation', () => {
  const [fence, paint] = ['The fence can wait.', 'A member asked about paint.'];
  const tagged = [rejectOthers('decision', 'tagger'), decision(fence, 'tagger')];

  it('shows the chain from each proposal to its outcome', () => {
    const point = { words: [at(paint)], number: 2, asks: 'refuse', reading: 'adopted', votes: ['pass'] } as const;
    const row = decided({ ...at(fence), role: 'decision', source: 'tagger', confidence: 1 }, point);
    expect(explained([rejectOthers('decision', 'tagger'), row])).toContain(
      `outcomes\n  i2.d1  "${fence}"\n    2. "${paint}" asks to refuse; read as adopted, vote pass; so rejected by carriedRefusal\n`,
    );
  });

  it('names the file and lists the facts of the rules by role', () => {
    const text = explained([]);
    expect(text).toMatch(/^"board\.pdf", pages 1-2\n\n/);
    expect(text).toMatch(/^heading\n +p\. 1 +rules .*stands +"Roof".*\n +p\. 2 +rules .*stands +"Fence"/m);
  });

  it('shows overruled, standing and rejected candidates in page order, with the runner-up', () => {
    expect(decisionLines(explained(tagged, [candidate(fence, 0.99), candidate(paint, 0.04)]))).toEqual([
      expect.stringMatching(/^p\. 1 rules \S+ overruled by tagger ".*roof be repaired\." outcome adopted$/),
      `p. 2 tagger 0.99 stands "${fence}" outcome postponed (0.70, then rejected 0.30); network 0.00`,
      `p. 2 tagger 0.04 rejected "${paint}" outcome postponed (0.70, then rejected 0.30); network 0.00`,
    ]);
  });

  it('names the first source that overruled each annotation', () => {
    expect(decisionLines(explained([...tagged, decision(fence, 'profile'), decision(fence, 'model')]))).toEqual(
      [
        'overruled by tagger',
        'model 0.99 stands',
        'profile 0.99 overruled by model',
        'tagger 0.99 overruled by profile',
      ].map((part) => expect.stringContaining(part)),
    );
  });

  it('marks a likely candidate that gave no fact as unused', () => {
    expect(decisionLines(explained(tagged, [candidate(paint, 0.99)])).at(-1)).toContain('tagger 0.99 unused');
  });

  it('shows a supplied value that is not printed', () => {
    const values = { value: 'Town hall' };
    const supplied: Annotation = { start: 0, end: 0, role: 'location', source: 'metadata', confidence: 1, values };
    expect(explained([supplied])).toMatch(/- +metadata +1\.00 +stands +\(not printed\) +value "Town hall"/);
  });
});

describe('a quote', () => {
  it('makes control and bidirectional characters printable', () => {
    expect(quote('a\u001b[2J\u202eb\r\nc')).toBe('"a\\u{1b}[2J\\u{202e}b\\u{d} c"');
  });

  it('keeps both ends of a long text', () => {
    expect(quote(`Start ${'word '.repeat(100)}end`)).toMatch(/^"Start .{54}….{22}end"$/);
  });
});

it("lists an item's motions in order, with what settled each", async () => {
  const minutes = documentOf([
    ...['Minutes of the Board', 'Date: 14 May 2020', '', '!1. Welcome', '', 'The chair opened the meeting.', ''],
    ...['!2. Truck', '', 'Ek moved to buy a truck. Holm moved to table it.', 'The motion failed 2-5.', ''],
    'The main motion carried 5-2.',
  ]);
  const text = explainMeeting({ candidates: [] }, await extractRuleFacts(minutes), 'board.pdf');
  expect(text.split('\nmotions\n')[1]?.split('\n\n')[0]?.trimEnd().split('\n')).toEqual([
    '  "2. Truck"',
    '    1. main, moved  "Ek moved to buy a truck."  carried by "The main motion carried 5-2."',
    '    2. postponement on 1, moved  "Holm moved to table it."  lost by "The motion failed 2-5."',
  ]);
});
