// One table gives every offline outcome, from a plain value.
import { Visitor } from 'oxc-parser';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { LinkedMatter } from '#extractors/annotations/matter.ts';
import { outcomeOf, outcomeRows } from '#extractors/annotations/outcome-table.ts';
import { extractPages, extractPagesWithoutTagger } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { sourceFiles } from '#tests/architecture/source.ts';
import { itemMinutes } from '#tests/facts/item-minutes.ts';

it.each<[LinkedMatter, string, string]>([
  [{ proposed: 'adopted' }, 'adopted', 'reader'],
  [{ proposed: 'adopted', votes: ['fail'] }, 'rejected', 'lostVote'],
  [{ proposed: 'postponed', mainVerb: 'postponed', votes: ['fail'] }, 'rejected', 'lostVote'],
  [{ proposed: 'adopted', votes: ['fail'], result: { fate: 'carried' } }, 'adopted', 'reader'],
  [{ proposed: 'adopted', votes: [null] }, 'adopted', 'reader'],
  [{ proposed: 'elected', result: { fate: 'lost' } }, 'rejected', 'resultWords'],
  [{ proposed: 'adopted', votes: ['fail'], result: { fate: 'withdrawn' } }, 'withdrawn', 'resultWords'],
  [{ proposed: 'adopted', result: { fate: 'not-voted' } }, 'no-decision', 'resultWords'],
  [{ proposed: 'adopted', isOpen: true, votes: ['tied'] }, 'unknown', 'noResult'],
  [{ proposed: 'adopted', isOpen: true, votes: ['pass'] }, 'adopted', 'reader'],
  [{ proposed: 'adopted', amendments: ['lost', 'carried'] }, 'adopted-amended', 'carriedAmendment'],
  [{ proposed: 'adopted', amendments: ['carried'], votes: ['fail'] }, 'rejected', 'lostVote'],
  [{ proposed: 'adopted', mainVerb: 'postponed', votes: ['pass'] }, 'postponed', 'mainVerb'],
  [{ proposed: 'rejected', mainVerb: 'adopted' }, 'adopted', 'mainVerb'],
  [{ proposed: 'elected', mainVerb: 'adopted' }, 'elected', 'reader'],
  [{ proposed: 'unknown', isPlain: true, votes: ['pass'] }, 'adopted', 'wonVote'],
  [{ proposed: 'unknown', votes: ['pass'] }, 'unknown', 'reader'],
  [{ proposed: 'adopted', onList: 'adopted-amended' }, 'adopted', 'consentMotion'],
  [{ proposed: 'noted', onList: 'adopted' }, 'noted', 'consentMotion'],
  [{ proposed: 'adopted', onList: 'elected' }, 'adopted', 'consentMotion'],
  [{ proposed: 'noted', onList: 'rejected' }, 'rejected', 'consentMotion'],
  [{ proposed: 'adopted', onList: 'adopted', effect: 'refusal' }, 'rejected', 'carriedRefusal'],
  [{ proposed: 'adopted', votes: ['pass'], effect: 'advice' }, 'recommended', 'superiorConfirms'],
  [{ proposed: 'postponed', effect: 'adoption' }, 'adopted', 'misleadingWords'],
  [{ proposed: 'withdrawn', effect: 'none' }, 'no-decision', 'passedOver'],
])('%j is %s by %s', (matter, outcome, reason) => {
  expect(outcomeOf(matter)).toEqual({ outcome, reason });
});

describe('the only writer of offline outcomes', () => {
  const minutes = itemMinutes(
    'en',
    [
      'Ek moved to sell the ferry, seconded by Lund. The motion failed 1-3.',
      '!3. Pier',
      'Berg moved to paint the pier. The motion died for lack of a second.',
      '!4. Consent Agenda',
      'A. Approval of the minutes of February 9.',
      'B. Receive and file the report on the harbour.',
      'C. Approval of the bills for February.',
      'Lund moved to approve the consent agenda, seconded by Ek. Motion carried 4-0.',
      '!5. Benches',
      'RESOLVED that the purchase be deferred.',
    ].join('\n'),
  );
  const profile: Profile = { formatVersion: '1.0.0', name: 'harbour', outcomes: { referred: ['deferred'] } };
  const readers = {
    tagger: () => extractPages(minutes),
    rules: () => extractPagesWithoutTagger(minutes),
    profile: () => extractPages(minutes, undefined, undefined, { profiles: [profile], force: true }),
  };

  it.each(Object.entries(readers))('is asked for every decision of the %s', async (_, read) => {
    const rows = outcomeRows as Record<string, () => string>;
    const [[name, first]] = Object.entries(rows) as [[string, () => string]];
    onTestFinished(() => void Object.assign(rows, { [name]: first }));
    rows[name] = () => 'returned';
    const { items } = (await read()).record;
    const outcomes = items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome));
    expect(outcomes.length).toBeGreaterThanOrEqual(4);
    expect(new Set(outcomes)).toEqual(new Set(['returned']));
  });

  it('is the only module that builds an object with an outcome, apart from the meaning of some words', () => {
    const offline = /^extractors\/(?:rules|resolve|annotations|annotators)\/(?!model\/)/u;
    const writers = new Set<string>();
    for (const { path, parsed } of sourceFiles().filter((file) => offline.test(file.path)))
      new Visitor({
        ObjectExpression({ properties }) {
          const keys = properties.map(
            (each) => each.type === 'Property' && each.key.type === 'Identifier' && each.key.name,
          );
          if (keys.includes('outcome') && keys.join() !== 'outcome,span') writers.add(path);
        },
      }).visit(parsed.program);
    expect([...writers].sort()).toEqual(['extractors/annotations/outcome-table.ts']);
  });
});
