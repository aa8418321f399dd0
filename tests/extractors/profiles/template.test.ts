import { describe, expect, it } from 'vitest';
import { fingerprintOf, fingerprintSimilarity } from '#extractors/annotators/profile/template/fingerprint.ts';
import { startGrouping } from '#extractors/annotators/profile/template/grouping.ts';
import { worthReviewing } from '#extractors/annotators/profile/template/review.ts';
import { selectProfile } from '#extractors/annotators/profile/template/selection.ts';
import { templateOf, templateSimilarity } from '#extractors/annotators/profile/template/template.ts';
import { template } from '#schemas/learning/template.ts';
import {
  club,
  clubProfile,
  editedProfile,
  general,
  layoutOf,
  trust,
  trustProfile,
} from '#tests/pipeline/profiles/samples.ts';

const of = (text: string) => fingerprintOf({ text });
const word = (number: number) => String(number).replace(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit)));
const words = (from: number, count: number, initial = 'W') =>
  Array.from({ length: count }, (_, at) => initial + word(from + at)).join(' ');
/** Two of these overlap if they start less than 60 apart. */
const from = (start: number) => of(words(start, 60));

describe('a fingerprint', () => {
  it('ignores numbers and diacritics', () => {
    expect(of('Séance du Comité Général, 4 mai 2019')).toEqual(of('Seance du Comite General, 28 mai 2024'));
  });

  it('includes the running header of a long document', () => {
    expect(of(`${words(0, 20_000, 'w')}\n\f\nElm Park`).names).toEqual(of('Elm Park').names);
  });

  it('counts first names in a list, in any order', () => {
    const { names } = of('Present: Ida, Tom (chair), Una.\nThe meeting opened.');
    expect(names).toHaveLength(3);
    expect(of('Til stede: Una; Ida; Tom\n').names).toEqual(names);
  });

  it('separates organisations that share their wording but no names', () => {
    const boilerplate = words(0, 400, 'w');
    expect(fingerprintSimilarity(of(`${words(0, 30)} ${boilerplate}`), of(`${words(100, 30)} ${boilerplate}`))).toBe(0);
  });
});

describe('a template', () => {
  it('keeps the unusual one among many examples, in any order', () => {
    const examples = [...Array.from({ length: 30 }, (_, at) => from(at)), of(words(500, 900))];
    const built = template.parse(templateOf(examples));
    expect(templateOf(examples.toReversed())).toEqual(built);
    expect(templateSimilarity(of(words(500, 900)), built)).toBe(1);
  });
});

describe('selection', () => {
  const later = layoutOf(club(2024, 'trailer'));

  it('ranks a match above a profile without a template, and breaks ties regardless of order', () => {
    const profiles = [general, trustProfile, clubProfile, editedProfile];
    expect(selectProfile(later, profiles)?.profile.name).toBe('club');
    expect(selectProfile(later, profiles.toReversed())).toEqual(selectProfile(later, profiles));
    expect(selectProfile(later, [trustProfile, general])).toEqual({ profile: general, similarity: null });
  });

  it.each([[trust(2024)], [['Any other business']], [[]]])('rejects other documents unless forced (%#)', (lines) => {
    expect(selectProfile(layoutOf(lines), [clubProfile])).toBeNull();
    expect(selectProfile(layoutOf(lines), [clubProfile], { force: true })?.profile).toBe(clubProfile);
  });
});

describe('grouping', () => {
  it('joins the two ends of a drifting template once the middle arrives', () => {
    const grouping = startGrouping();
    const exemplars = [0, 80, 500, 1, 40].map((start) => grouping.add(from(start)));
    expect(exemplars.map(grouping.groupOf)).toEqual([0, 0, 2, 0, 0]);
  });

  it('suggests the worst complete minutes of each common form, and no outlier', () => {
    const candidate = (start: number, change = {}) => ({
      ...{ start, fingerprint: from(start), quality: 0.8, pages: 3, isCompleteMinutes: true, covered: 0 },
      ...change,
    });
    const candidates = [
      candidate(500, { quality: 0.4 }),
      candidate(0, { quality: 0, isCompleteMinutes: false }),
      candidate(1, { quality: 0.6 }),
      candidate(2, { quality: 0.5 }),
      candidate(100, { pages: 200 }),
      candidate(101),
    ];
    expect(worthReviewing(candidates, 2).map(({ start }) => start)).toEqual([2, 101]);
  });
});
