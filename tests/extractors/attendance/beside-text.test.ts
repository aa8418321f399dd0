// Sentences and words near lists of people that tell nothing of those listed.
import { describe, expect, it } from 'vitest';
import { englishItems, peopleIn } from './cases.ts';

describe('people listed right above a sentence', () => {
  it('did not leave with the one it names', () => {
    expect(
      peopleIn(
        'Minutes of the council',
        '',
        'Present: Ida Lund (Chair), Carla Dam',
        'Staff: Anna Holm, engineer of the works of the town; Per Ek, treasurer',
        'Ida Lund left the meeting at 9.15 pm.',
        ...englishItems,
      ),
    ).toEqual([
      'Ida Lund partial chair',
      'Carla Dam present member',
      'Anna Holm present staff',
      'Per Ek present staff',
    ]);
  });

  it('came from the office, not late', () => {
    const text = 'Styret drøftet saken om den nye havnen og kostnadene som er forbundet med den, og det ble vedtatt.';
    const items = ['', '1. Godkjenning av innkalling', text, '', '2. Havnen', text];
    expect(peopleIn('Møteprotokoll', '', 'Møtte fra administrasjonen:', 'Anna Holm, daglig leder', ...items)).toEqual([
      'Anna Holm present staff',
    ]);
  });
});

describe('two nouns with "for" between them', () => {
  it('are nobody and nobody in his place', () => {
    const text = 'Der Vorsitzende berichtete über die neuen Regeln für Abfall und über die Arbeit des Vereins.';
    const items = ['', '1. Mitteilungen', text, '', '2. Verschiedenes', text];
    expect(peopleIn('Niederschrift', '', 'Anwesend: Anna Holm, Per Ek', ...items)).toEqual([
      'Anna Holm present member',
      'Per Ek present member',
    ]);
  });
});
