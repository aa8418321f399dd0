import { describe, expect, it } from 'vitest';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { applyRules } from '#extractors/rules/rules.ts';
import { gradeOf } from '#extractors/validation/grade.ts';
import { validate } from '#extractors/validation/validate.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { danishText, englishText, readAgain, segmentedText } from '../segmented-text.ts';
import { documentOf } from '../typeset.ts';

const recordOf = (facts: MinutesFacts) =>
  validate(facts, { sha256: '0'.repeat(64), name: 'a.pdf', size: 1 }, { pipelineVersion: '1', configHash: '1' }).record;
const qualityOf = (facts: MinutesFacts) => recordOf(facts).extraction.quality ?? Number.NaN;
const factsOf = (...pages: string[][]) =>
  assemble(applyRules(segmentedText(...pages.map((lines) => lines.flatMap((line) => [line, ''])))));

const municipalLines = [
  '!Klitby Kommune',
  '!Økonomiudvalget',
  '!Referat',
  'Dato: 12. oktober 2022 kl. 16.00',
  'Sted: Rådhuset',
  'Til stede: Anna Holm (A), Bo Lind (V), Carl Dam (F)',
  ...['Havnen', 'Skolen', 'Vejene'].flatMap((title, i) => [
    `!${i + 1}. ${title}`,
    '!Sagsfremstilling',
    danishText[0] ?? '',
    '!Beslutning',
    'Godkendt.',
  ]),
];
const municipal = factsOf(municipalLines);

describe('quality', () => {
  it.each([
    [0.85, 'excellent'],
    [0.849, 'good'],
    [0.7, 'good'],
    [0.5, 'fair'],
    [0.499, 'poor'],
  ])('%f is %s', (quality, grade) => {
    expect(gradeOf(quality)).toBe(grade);
  });

  it('is excellent for clean municipal minutes', async () => {
    const { record } = await extractPages(documentOf(municipalLines.flatMap((line) => [line, ''])));
    expect(record.extraction).toMatchObject({
      grade: 'excellent',
      signals: { unexplainedDecisions: 0, unexplainedVotes: 0 },
    });
  });

  it('falls when a group of facts is missing', () => {
    expect(qualityOf({ ...municipal, attendance: [] })).toBeLessThan(qualityOf(municipal));
  });

  it('is never excellent with a warning about the extraction', () => {
    expect(recordOf({ ...municipal, dateAmbiguous: true }).extraction.grade).not.toBe('excellent');
  });

  it('records the signals of the outline and the profile', () => {
    const facts = {
      ...municipal,
      segmented: { ...municipal.segmented, outlineMargin: 0.25 },
      profile: { disagreement: 0.5, score: 0.6 },
    };
    expect(recordOf(facts).extraction.signals).toMatchObject({
      outlineMargin: 0.25,
      profileDisagreement: 0.5,
      profileScore: 0.6,
    });
  });
});

describe.each([
  ['DECISION_UNEXPLAINED', 'The board approved the new roof.'],
  ['VOTE_UNEXPLAINED', 'The motion to repair the roof carried unanimously.'],
])('%s', (code, sentence) => {
  const facts = factsOf([
    'Minutes of the board meeting on 12 May 2022',
    '!1. Welcome',
    ...englishText,
    '!2. Roof',
    sentence,
  ]);
  const missed = {
    ...facts,
    items: facts.items.map((item) => (item.order === 2 ? { ...item, decisions: [], votes: [] } : item)),
  };
  const issuesOf = (from: MinutesFacts) =>
    recordOf(from).issues.filter((issue) => issue.code === code && issue.path === '/items/1');

  it('locates wording only if no fact explains it', () => {
    expect(issuesOf(facts)).toEqual([]);
    expect(issuesOf(missed).map(({ evidence }) => readAgain(facts.segmented, evidence))).toEqual([sentence]);
    expect(qualityOf(missed)).toBeLessThan(qualityOf(facts));
  });
});
