// Follows tables of events through motions/, without the tagger or any reader.
import { describe, expect, it } from 'vitest';
import type { VoteAnnotation } from '#extractors/annotations/annotation.ts';
import type { Fate } from '#extractors/annotations/proposal.ts';
import type { Rank } from '#extractors/parse/decisions/main-motions.ts';
import type { Event } from '#extractors/resolve/decisions/motions/events.ts';
import { followMotions } from '#extractors/resolve/decisions/motions/follow.ts';
import { fateOf, type Motion } from '#extractors/resolve/decisions/motions/motion.ts';
import type { Span } from '#extractors/text/span.ts';
import { englishText, segmentedText } from './segmented-text.ts';

/** A sentence, and the event that it is once its place is known. */
type Step = readonly [text: string, event: (span: Span) => Event];

const motion = (text: string, rank: Rank, isFormal: boolean): Step => [
  text,
  (span) => ({
    ...span,
    type: 'motion',
    rank,
    isFormal,
    movers: isFormal ? { mover: span } : undefined,
    isSeconded: isFormal,
    isNamedInResult: false,
    ownWords: 3,
  }),
];
const moved = (words: string, rank: Rank = 'main') => motion(`Ek moved ${words}.`, rank, true);
const suggested = (words: string, rank: Rank = 'main') => motion(`Holm suggested ${words}.`, rank, false);

const result = (fate: Fate, namedRank?: Rank, isAbandoned = false): Step => [
  `It was ${fate}.`,
  (span) => ({ ...span, type: 'settlement', result: { fate, words: span }, namedRank, isAbandoned }),
];
const vote = (outcome: 'pass' | 'fail'): Step => [
  outcome === 'pass' ? 'Ayes 3, nays 1.' : 'Ayes 1, nays 3.',
  (span) => {
    const annotation: VoteAnnotation = { ...span, role: 'vote', source: 'rules', confidence: 1, result: outcome };
    return { ...span, type: 'settlement', vote: annotation };
  },
];

/** Each motion as its rank, the number of the one that it is aimed at, its fate, and the events that settled it. */
function followed(steps: readonly Step[]): string[] {
  const segmented = segmentedText([...englishText, '', ...steps.map(([text]) => text)]);
  let end = 0;
  const events = steps.map(([text, event]) => {
    const start = segmented.layout.text.indexOf(text, end);
    if (start < 0) throw new Error(`"${text}" was not laid out.`);
    end = start + text.length;
    return event({ start, end });
  });
  const motions = followMotions(events, segmented);
  const described = (each: Motion) => [
    each.rank,
    each.parent && `on ${motions.indexOf(each.parent) + 1}`,
    each.isReplaced ? 'replaced' : (fateOf(each) ?? 'open'),
    each.settlements.length > 0 && `by ${each.settlements.map((event) => events.indexOf(event) + 1).join('+')}`,
  ];
  return motions.map((each) => described(each).filter(Boolean).join(' '));
}

const truck = moved('to buy a truck');
const plough = moved('to add a plough', 'amendment');
const van = moved('a substitute motion to buy a van', 'amendment');

const table: readonly (readonly [name: string, steps: Step[], motions: string[]])[] = [
  ['a motion without a result stays open', [truck], ['main open']],
  ['a vote settles the open motion', [truck, vote('fail')], ['main lost by 2']],
  ['a vote and its result settle one motion', [truck, vote('pass'), result('carried')], ['main carried by 2+3']],
  [
    'an amendment takes the first result',
    [truck, plough, vote('fail'), vote('pass')],
    ['main carried by 4', 'amendment on 1 lost by 3'],
  ],
  [
    'a result that names the main motion passes over an amendment',
    [truck, plough, result('carried', 'main')],
    ['main carried by 3', 'amendment on 1 open'],
  ],
  [
    'a lost postponement leaves the main motion open',
    [truck, moved('to table it', 'postponement'), result('lost'), result('carried')],
    ['main carried by 4', 'postponement on 1 lost by 3'],
  ],
  [
    'a carried referral leaves it without a result',
    [truck, moved('to refer it', 'referral'), vote('pass')],
    ['main open', 'referral on 1 carried by 3'],
  ],
  ['a carried substitute is the main motion', [truck, van, vote('pass')], ['main replaced', 'main carried by 3']],
  [
    'a vote on the motion as substituted decides',
    [truck, van, vote('pass'), vote('fail')],
    ['main replaced', 'main lost by 4'],
  ],
  [
    'a lost substitute replaces nothing',
    [truck, van, vote('fail'), vote('pass')],
    ['main carried by 4', 'amendment on 1 lost by 3'],
  ],
  [
    'an interrupted motion is open again when the other is withdrawn',
    [truck, moved('to lease a van'), result('withdrawn'), vote('pass')],
    ['main carried by 4', 'main withdrawn by 3'],
  ],
  [
    'a reconsideration replaces the earlier result',
    [truck, vote('pass'), moved('to reconsider', 'undoing'), vote('pass'), vote('fail')],
    ['main lost by 5', 'undoing on 1 carried by 4'],
  ],
  ['a suggestion in the debate opens no motion', [truck, suggested('a van'), vote('pass')], ['main carried by 3']],
  [
    'a suggested amendment does not keep the only result',
    [truck, suggested('a plough', 'amendment'), result('carried')],
    ['main carried by 3', 'amendment on 1 open'],
  ],
  [
    'a suggestion that finds no seconder was a motion',
    [suggested('a van'), result('lost', undefined, true)],
    ['main lost by 2'],
  ],
  [
    'a result may be all that is printed of a motion',
    [result('lost', 'amendment'), result('carried', 'main')],
    ['amendment on 2 lost by 1', 'main carried by 2'],
  ],
];

describe('the motions of an item', () => {
  for (const [name, steps, motions] of table) it(name, () => expect(followed(steps)).toEqual(motions));
});
