// Synthetic minutes of two organisations, and profiles for them.

import { fingerprintOf } from '#extractors/annotators/profile/template/fingerprint.ts';
import { templateOf } from '#extractors/annotators/profile/template/template.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import { documentOf } from '#tests/extractors/typeset.ts';

/** Its decision has a label that the rules do not know. */
export const club = (year: number, topic = 'jetty') => [
  'Saltmere Rowing Club',
  `Minutes of the Boathouse Committee meeting held on 4 May ${year}`,
  'Present: Ida Quillfeather, Tom Larkspur, Una Brackwater',
  '1. Welcome',
  'The captain welcomed the members to the meeting.',
  `2. The ${topic}`,
  `The ${topic} is in a poor state after the winter.`,
  `Upshot: A new ${topic} before the regatta.`,
  '3. Any other business',
  'There was none.',
];

export const trust = (year: number) => [
  'FERNWICK HOUSING TRUST',
  `Board minutes, September 9, ${year}`,
  'Attendees: Omar Thistledown; Pia Wrenfield; Lev Ashgrove',
  'A) Rents',
  'Motion to keep all rents as they are. Motion carried.',
  'B) Adjournment',
  'With nothing further before it, the board adjourned at 8:15.',
];

export const pagesOf = (lines: readonly string[]) => documentOf(lines.flatMap((line) => [line, '']));
export const layoutOf = (lines: readonly string[]) => layOut(pagesOf(lines));

export const general: Profile = { formatVersion: '1.0.0', name: 'general', labels: { decision: ['Upshot'] } };

const profileFor = (name: string, lines: readonly string[]): Profile => ({
  ...general,
  name,
  template: templateOf([fingerprintOf(layoutOf(lines))]),
});

export const clubProfile = profileFor('club', club(2010, 'slipway'));
export const editedProfile: Profile = { ...clubProfile, labels: { background: ['Upshot'] } };
export const trustProfile = profileFor('trust', trust(2010));
