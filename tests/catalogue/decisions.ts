// Two invented councils whose decisions are drawn from a seed, with every kind of vote, sum and absence.
import * as fc from 'fast-check';
import type { Ballot, Decision, Item, MinutesRecord, Vote } from '#schemas/record.ts';
import { attachment, ballot, decision, inventedRecord, item, on, person, vote } from './invented.ts';

export const councils = {
  'Town Council': ['Ada Finch', 'Boris Plum', 'Cora Reed', 'Dan Quill', 'Eve Marsh'],
  'Harbour Board': ['Greta Holm', 'Ivan Sorrel', 'Jill Tennant', 'Kofi Amadi', 'Lena Whitlow'],
};
export const subjects = ['footbridge', 'playground', 'library', 'cemetery'];
export const outcomes = ['adopted', 'rejected', 'postponed', 'unknown'] as const;

const drawnDecision = fc.record({
  subject: fc.constantFrom(...subjects),
  outcome: fc.constantFrom(...outcomes),
  confidence: fc.constantFrom(0.3, 0.5, 0.9, 1),
  sums: fc.array(fc.constantFrom(50, 1200, 100_000, 250_000.5), { maxLength: 2 }),
  mover: fc.nat(4),
  options: fc.option(
    fc.array(fc.constantFrom<Ballot['option']>('yes', 'yes', 'yes', 'no', 'abstain', 'absent'), {
      minLength: 5,
      maxLength: 5,
    }),
  ),
});
const drawnItem = fc.record({
  subject: fc.constantFrom(...subjects),
  isClosed: fc.boolean(),
  hasAttachment: fc.boolean(),
  decisions: fc.array(drawnDecision, { maxLength: 3 }),
});
const drawnMeeting = fc.record({ absent: fc.nat(7), items: fc.array(drawnItem, { minLength: 2, maxLength: 4 }) });

type Drawn<Arbitrary> = Arbitrary extends fc.Arbitrary<infer Value> ? Value : never;

function itemOf(
  drawn: Drawn<typeof drawnItem>,
  number: number,
  names: string[],
  absent: number,
  currency: string,
): Item {
  const votes: Vote[] = [];
  const decisions = drawn.decisions.map(({ subject, outcome, confidence, sums, mover, options }, index): Decision => {
    const id = `i${number}.v${votes.length + 1}`;
    const ballots = options?.flatMap((option, at) =>
      at === absent ? [] : ballot(names[at] ?? '', `p${at + 1}`, option),
    );
    const count = (wanted: string) => ballots?.filter(({ option }) => option === wanted).length ?? null;
    const counts = { yes: count('yes'), no: count('no'), abstain: count('abstain'), absent: null };
    if (ballots)
      votes.push(
        vote(number, ballots, {
          id,
          counts,
          mover: names[mover] ?? null,
          result: outcome === 'rejected' ? 'fail' : 'pass',
        }),
      );
    return decision(number, `Resolved to repair the ${subject}.`, {
      id: `i${number}.d${index + 1}`,
      outcome,
      confidence,
      votes: ballots ? [id] : [],
      amounts: sums.map((value) => ({ value, currency, verbatim: String(value), evidence: on(3) })),
      ...(confidence === 1 && { confirmed: { outcome: 'correction' } }),
    });
  });
  return item(number, `Report on the ${drawn.subject}`, {
    decisions,
    votes,
    public: drawn.isClosed ? false : null,
    attachments: drawn.hasAttachment ? [attachment(`i${number}.a1`, 'Survey')] : [],
  });
}

/** They meet by turns, on the 10th of each month from January 2022. The last meeting has no date. */
export async function drawnMeetings(seed: number, count: number): Promise<MinutesRecord[]> {
  return (await fc.sample(drawnMeeting, { seed, numRuns: count })).map(({ absent, items }, index) => {
    const body = index % 2 ? 'Harbour Board' : 'Town Council';
    const names = councils[body];
    return inventedRecord({
      name: `meeting ${index}`,
      language: 'en',
      organization: 'Wrenfield',
      body,
      date: index === count - 1 ? null : new Date(Date.UTC(2022, index, 10)).toISOString().slice(0, 10),
      attendance: names.map((name, at) =>
        person(at + 1, name, { role: 'member', status: at === absent ? 'excused' : 'present' }),
      ),
      items: items.map((drawn, at) => itemOf(drawn, at + 1, names, absent, index % 3 ? 'GBP' : 'EUR')),
    });
  });
}
