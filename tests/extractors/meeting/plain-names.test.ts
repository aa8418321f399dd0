// Names that the head prints in the genitive or cut short → the name as the rest of the paper prints it.
import { describe, expect, it } from 'vitest';
import { meetingOf } from '../../../extractors/sources/rules/meeting/meeting.ts';
import { segmentedText } from '../segmented-text.ts';

const meetingIn = (head: string, text: string) =>
  meetingOf(segmentedText([head, '', '!1. Aaa', text, text, '', '!2. Bbb', text, text])).meeting;

describe('the name of a body', () => {
  const text = 'Der Ortsrat beschließt, dass die Mittel für das Haus bereitgestellt werden und der Plan gilt.';

  it('stands in the nominative where the paper prints it so', () => {
    const { body, evidence } = meetingIn('Niederschrift über die Sitzung des Ortsrates', text);
    expect(body).toBe('Ortsrat');
    expect(evidence.body).toHaveLength(1);
  });

  it('is left as printed where the paper does not', () => {
    expect(meetingIn('Niederschrift über die Sitzung des Ortsrates', text.replace('Ortsrat', 'Rat')).body).toBe(
      'Ortsrates',
    );
  });
});
