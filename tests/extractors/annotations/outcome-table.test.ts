// One table gives every offline outcome, from a plain value.
import { Visitor } from 'oxc-parser';
import { describe, expect, it, onTestFinished } from 'vitest';
import { askRows, outcomeOf } from '#extractors/annotations/outcome-table.ts';
import type { Proposal } from '#extractors/annotations/proposal.ts';
import { extractPages, extractPagesWithoutTagger } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { sourceFiles } from '#tests/architecture/source.ts';
import { itemMinutes } from '#tests/facts/item-minutes.ts';

it.each<[Proposal, string, string]>([
  [{ reading: 'adopted' }, 'adopted', 'reader'],
  [{ reading: 'adopted', votes: ['fail'] }, 'rejected', 'lostVote'],
  [{ reading: 'postponed', mainVerb: 'postponed', votes: ['fail'] }, 'rejected', 'lostVote'],
  [{ reading: 'adopted', votes: ['fail'], result: { fate: 'carried' } }, 'adopted', 'reader'],
  [{ reading: 'adopted', votes: [null] }, 'adopted', 'reader'],
  [{ reading: 'elected', result: { fate: 'lost' } }, 'rejected', 'resultWords'],
  [{ reading: 'adopted', votes: ['fail'], result: { fate: 'withdrawn' } }, 'withdrawn', 'resultWords'],
  [{ reading: 'adopted', result: { fate: 'not-voted' } }, 'no-decision', 'resultWords'],
  [{ reading: 'adopted', isOpen: true, votes: ['tied'] }, 'unknown', 'noResult'],
  [{ reading: 'adopted', isOpen: true, votes: ['pass'] }, 'adopted', 'reader'],
  [{ reading: 'adopted', amendments: ['lost', 'carried'] }, 'adopted-amended', 'carriedAmendment'],
  [{ reading: 'adopted', amendments: ['carried'], votes: ['fail'] }, 'rejected', 'lostVote'],
  [{ reading: 'adopted', mainVerb: 'postponed', votes: ['pass'] }, 'postponed', 'mainVerb'],
  [{ reading: 'rejected', mainVerb: 'adopted' }, 'adopted', 'mainVerb'],
  [{ reading: 'elected', mainVerb: 'adopted' }, 'elected', 'reader'],
  [{ reading: 'unknown', isPlain: true, votes: ['pass'] }, 'adopted', 'wonVote'],
  [{ reading: 'unknown', votes: ['pass'] }, 'unknown', 'reader'],
  [{ reading: 'adopted', onList: 'adopted-amended' }, 'adopted', 'consentMotion'],
  [{ reading: 'noted', onList: 'adopted' }, 'noted', 'consentMotion'],
  [{ reading: 'adopted', onList: 'elected' }, 'adopted', 'consentMotion'],
  [{ reading: 'noted', onList: 'rejected' }, 'rejected', 'consentMotion'],
  [{ reading: 'adopted', onList: 'adopted', asks: 'refuse' }, 'rejected', 'carriedRefusal'],
  [{ reading: 'adopted', votes: ['pass'], isFinal: false }, 'recommended', 'superiorConfirms'],
  [{ reading: 'adopted', isFinal: true }, 'adopted', 'reader'],
  [{ reading: 'adopted', votes: ['fail'], isFinal: false }, 'rejected', 'lostVote'],
  [{ reading: 'recommended', asks: 'refuse' }, 'rejected', 'carriedRefusal'],
  [{ reading: 'rejected', asks: 'refuse' }, 'unknown', 'lostRefusal'],
  [{ reading: 'postponed', asks: 'refuse' }, 'postponed', 'reader'],
  [{ reading: 'adopted', asks: 'note' }, 'noted', 'notedAsAsked'],
  [{ reading: 'adopted', asks: 'put-off' }, 'postponed', 'putOffAsAsked'],
  [{ reading: 'adopted', asks: 'refer' }, 'referred', 'referredAsAsked'],
  [{ reading: 'postponed', wording: 'agrees' }, 'adopted', 'misleadingWords'],
  [{ reading: 'withdrawn', wording: 'lapses' }, 'no-decision', 'passedOver'],
])('%j is %s by %s', (proposal, outcome, reason) => {
  expect(outcomeOf(proposal)).toEqual({ outcome, reason });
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
    const rows = askRows as Record<string, () => string>;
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
