// The result of an item follows from constraints, and the explanation gives the outcomes that the record has.
import { describe, expect, it } from 'vitest';
import { rejectOthers } from '#extractors/annotations/annotation.ts';
import { annotateFound } from '#extractors/annotators/annotators.ts';
import { withSource } from '#extractors/annotators/contribution.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import { explainMeeting } from '#extractors/explain/explain.ts';
import { mainDecisions } from '#extractors/parse/decisions/main-motions.ts';
import { resolveDecisions } from '#extractors/resolve/decisions/decisions.ts';
import { withFinalOutcomes } from '#extractors/resolve/decisions/final.ts';
import { attributes } from '#extractors/tagger/labels.ts';
import { verdictsOf } from '#extractors/tagger/verdicts.ts';
import {
  extractPagesWithoutTagger,
  extractRuleFacts,
  extractWithCandidates,
} from '#pipeline/jobs/workers/extract-pages.ts';
import type { Item } from '#schemas/record.ts';
import { itemMinutes } from './item-minutes.ts';
import { itemResults } from './item-results.ts';

const outcomesOf = ({ items }: { items: readonly Item[] }) =>
  items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome));

const explained = (annotated: Annotated) =>
  Array.from(
    explainMeeting({ candidates: [] }, annotated, 'a.pdf').matchAll(/ stands .*" {2}outcome ([a-z-]+)/gu),
    ([, outcome]) => outcome,
  );

describe.each(itemResults)('where %s', (_, allowed, rows) => {
  it.each(rows.map(([code, text, title]) => [code, text, title] as const))('%s: %s', async (code, text, title) => {
    const { record, found } = await extractWithCandidates(itemMinutes(code, text, { title }));
    const decisions = record.items.slice(1, -1).flatMap((item) => item.decisions);
    expect(allowed).toContain(mainDecisions(decisions, code).at(-1)?.outcome ?? '-');
    if (allowed.includes('no-decision')) expect(record.items.flatMap(({ votes }) => votes)).toEqual([]);
    expect(decisions.some(({ elected }) => elected?.length) && !allowed.includes('elected')).toBe(false);
    expect(record.issues.map((issue) => issue.code)).not.toContain('OUTCOME_CONTRADICTS_VOTE');

    const tagged = annotateFound(found);
    expect(explained(tagged)).toEqual(outcomesOf(record));
    const marked = found.tagged.flatMap(({ role, start, end }) =>
      role === 'decision' ? { role, start, end, source: 'correction' as const, confidence: 1 } : [],
    );
    for (const other of [annotateFound({ ...found, tagged: [] }), withSource(tagged, 'correction', marked)])
      expect(explained(other)).toEqual(outcomesOf(assemble(other)));
  });
});

it.each([
  ['Bo Holm fik ikke stemmer nok til at blive valgt.', 'rejected'],
  ['Udvalget valgte model B.', 'adopted'],
  ['Indstillingen blev godkendt.\nIda Berg foreslog at genoptage sagen. Forslaget faldt.', 'adopted'],
])('checks the rules alone as well: %s', async (text, outcome) => {
  const { record } = await extractPagesWithoutTagger(itemMinutes('da', `!Beslutning\n${text}`));
  expect(outcomesOf(record)).toEqual([outcome]);
});

it.each<[string, Record<string, number>, string]>([
  ['The council decided to scrap the plan.', { rejected: 0.9, adopted: 0.1 }, 'rejected'],
  ['The plan is scrapped.', { rejected: 0.85, adopted: 0.15 }, 'rejected'],
  ['The plan is scrapped.', { rejected: 0.65, adopted: 0.35 }, 'unknown'],
  ['The plan is scrapped.', { adopted: 0.48, rejected: 0.46 }, 'unknown'],
  ['The plan is scrapped.', { adopted: 0.48, noted: 0.46 }, 'unknown'],
  ['The plan was approved.', { rejected: 0.9, adopted: 0.1 }, 'adopted'],
])('weighs the network against the text: %s %j', async (text, shares, expected) => {
  const rules = await extractRuleFacts(itemMinutes('en', `!Decision\n${text}`));
  const start = rules.segmented.layout.text.indexOf(text);
  const verdict = verdictsOf(rules).find(({ role }) => role === 'decision');
  const values = { outcome: attributes.outcome.values.map((value) => shares[value] ?? 0) };
  const scores = { probability: 0.97, network: 0.97, touched: 1, agreement: 1 };
  const candidates = [{ start, end: start + text.length, role: 'decision' as const, verdict, values, ...scores }];
  const { facts } = resolveDecisions({ rules, candidates, headings: [], votes: [] });
  expect(facts.map(({ outcome }) => outcome)).toEqual([expected]);
  expect(facts.map(({ confidence }) => confidence < scores.probability)).toEqual([expected === 'rejected']);
});

it.each([
  [[], 'adopted'],
  [['mainMotionCounts'], 'rejected'],
])('looks past a debate for the main motion, unless a profile waives that: %j', async (waived, outcome) => {
  const amendment = 'An amendment to halve the fee was lost.';
  const text = `${amendment} Members spoke about the timetable. The motion was then carried.`;
  const rules = await extractRuleFacts(itemMinutes('en', text));
  const start = rules.segmented.layout.text.indexOf(amendment);
  const span = { start, end: start + amendment.length };
  const decision = { ...span, role: 'decision', source: 'profile', confidence: 1, outcome: 'rejected' } as const;
  const others = [rejectOthers('decision', 'profile'), rejectOthers('vote', 'profile')];
  const annotations = [...rules.annotations, ...others, decision];
  expect(outcomesOf(assemble(withFinalOutcomes({ ...rules, annotations }, annotations, waived)))).toEqual([outcome]);
});

it('leaves a failed motion to reconsider out of the result of a stored item', () => {
  const main = { text: 'that the ferry be sold.', outcome: 'adopted' };
  const attempt = { text: 'Berg moved to reconsider.', outcome: 'rejected' };
  expect(mainDecisions([main, attempt], 'en')).toEqual([main]);
  expect(mainDecisions([attempt], 'en')).toEqual([attempt]);
});
