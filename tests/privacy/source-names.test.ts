// Which file names and addresses a mask leaves alone.
import { expect, it } from 'vitest';
import { harmlessTest } from '#pipeline/public/source-names.ts';
import { inventedRecord } from '../exports/invented.ts';

const whole = inventedRecord('minutes', { language: 'en', items: [], attendance: [], attachments: [] });
const view = { ...whole, meeting: { ...whole.meeting, date: '2024-03-12' } };
const origin = 'https://example.org';

const isHarmless = (name: string, isDateMasked = false) =>
  harmlessTest(view, {
    masked: ['Alma Thackeray', '12 Birch Row', '2030 4050'],
    text: 'Minutes of the Byråd. Alma Reed spoke at length on the brand of paint, and on the thack.',
    shared: ['uploads', 'wp', 'content', 'athac'],
    origin,
    isDateMasked,
  })(name);

it.each([
  '2024-03-12.pdf',
  'Minutes 12th Mar 2024.docx',
  'byraad_240312.pdf',
  'PaintMinutes (2).PDF',
  `${origin}/wp-content/uploads/Minutes%20Byr%C3%A5d.pdf`,
  `${origin}/uploads/3f2a9c1e-77aa-4b0c-9d21-0c5e8a6b1f34?1=7`,
])('keeps %s', (name) => expect(isHarmless(name)).toBe(true));

it.each([
  'Thackeray.pdf',
  'minutes-AT.pdf',
  'Alma.pdf',
  'thack.pdf',
  'arrears.pdf',
  '20304050.pdf',
  '████.pdf',
  `${origin}/uploads/athac.pdf`,
  `${origin}/uploads/%54hackeray.pdf`,
  `${origin}/uploads/1.pdf?who=thackeray`,
  'https://thackeray.example/1.pdf',
])('hides %s', (name) => expect(isHarmless(name)).toBe(false));

it('hides a date if that of the meeting is masked', () => {
  expect(['2024-03-12.pdf', 'March.pdf', 'Minutes.pdf'].map((name) => isHarmless(name, true))).toEqual([
    false,
    false,
    true,
  ]);
});
