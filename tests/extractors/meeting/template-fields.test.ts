import { describe, expect, it } from 'vitest';
import { danish, english, factsOf, german, page } from '../segment/structure-cases.ts';

const da = [
  '!1. Molen',
  'Planen fra Nordlys blev godkendt af alle, og der var ikke mere til sagen på mødet.',
  '!2. Skolen',
  'Det er ikke noget, som vi har hørt om.',
];
const de = ['!1. Wege', 'Es gab keine Fragen zu dem Plan.', '!2. Licht', 'Es gab keine Fragen.'];
const en = ['!1. Roads', 'The plan was approved.', '!2. Adjournment'];

describe('header fields', () => {
  it.each([
    [['!Sejlforening Klitby Strand', ...danish, ...da], { organization: 'Sejlforening Klitby Strand' }],

    [['Nordlys Holm', ...danish, ...da], { organization: null }],
    [['!eSport e.V.', ...german, ...de], { organization: 'eSport e.V.' }],

    [[...german, 'Beginn / Ende: 18:00 Uhr / 20:10 Uhr', ...de], { startTime: '18:00', endTime: '20:10' }],
    [[...danish, 'Mødet startede kl. 16.00 og sluttede kl. 18.05.', ...da], { startTime: '16:00', endTime: '18:05' }],
    [
      [
        ...english,
        ...en,
        'Ek moved, seconded by Holm, to adjourn for the night. The motion carried by voice vote at 8:15 PM.',
      ],
      { endTime: '20:15' },
    ],
  ])('are read (%#)', (lines, meeting) => {
    expect(factsOf(page(...lines)).meeting).toMatchObject(meeting);
  });
});
