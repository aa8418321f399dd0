// Texts in capitals whose lines have wide gaps.
import { describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { documentOf } from '../typeset.ts';

const blocksOf = (...lines: readonly string[]) => {
  const { text, bodyEnd } = layOut(documentOf(lines));
  return text.slice(0, bodyEnd).split('\n');
};

describe('a motion in capitals', () => {
  it('is one text, however wide the gaps before its seconder and result are', () => {
    expect(
      blocksOf(
        '!MOTION TO APPROVE THE MINUTES OF THE MEETING HELD BY ALL',
        '!MEMBERS IN MAY – C. LUND      SECONDED: A. HOLM    ACCEPTED:',
        '!UNANIMOUS',
        '',
        '!MOTION TO BUY THE PUMP – A. HOLM                   SECONDED:',
        '!B. EK    ACCEPTED: 5 – 1',
        '',
        'The chair thanked all who had come to the hall that evening.',
      ),
    ).toEqual([
      'MOTION TO APPROVE THE MINUTES OF THE MEETING HELD BY ALL MEMBERS IN MAY – C. LUND SECONDED: A. HOLM ACCEPTED: UNANIMOUS',
      'MOTION TO BUY THE PUMP – A. HOLM SECONDED: B. EK ACCEPTED: 5 – 1',
      'The chair thanked all who had come to the hall that evening.',
    ]);
  });

  it('is none where a short title stands above the heads of a table', () => {
    expect(blocksOf('!VOTES', '!NAME          PARTY          VOTE', 'Ek            A              yes')).toEqual([
      'VOTES',
      'NAME\tPARTY\tVOTE',
      'Ek\tA\tyes',
    ]);
  });
});
