import { expect, it } from 'vitest';
import { meetingOf } from '../../../extractors/sources/rules/meeting/meeting.ts';
import { segmentedText } from '../segmented-text.ts';

const prose = 'Le maire présente aux membres du conseil les travaux du port et les coûts de ces travaux.';

it('the number that the law prescribes is no place: "réuni au nombre prescrit par la loi, dans la salle …"', () => {
  const opening = [
    "L'an deux mille vingt-deux le vingt-cinq mars à dix-huit heures trente, le Conseil",
    "Municipal de la commune s'est réuni au nombre prescrit par la loi, dans la salle de",
    'réunion de la mairie, sous la présidence de Madame Anne EK - Maire',
  ];
  const items = ['', '!1. Travaux', prose, '', '!2. Questions diverses', prose];
  expect(meetingOf(segmentedText([...opening, ...items])).meeting.location).toBe('salle de réunion de la mairie');
});
