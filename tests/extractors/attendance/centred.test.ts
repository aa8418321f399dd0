// People in columns below a centred label, places behind names, and lines that go on with the person above.
import { describe, expect, it } from 'vitest';
import { factsOf } from './cases.ts';

const german = 'Die Verwaltung hat über die Arbeiten am Hafen und die Kosten berichtet, die damit verbunden sind.';
const germanItems = ['', 'Punkt 1: Genehmigung des Protokolls', german, '', 'Punkt 2: Hafen', german];

describe('names with the place they come from, in two columns', () => {
  const facts = factsOf([
    'Protokoll über die Sitzung des Kreistages',
    '',
    'Anwesend sind die Abgeordneten:',
    '',
    'Jan Ott, Altdorf                    Ida Roth, Bad Neuhof',
    'Eva Kern, Bad Neuhof                  (ab Punkt 2)',
    '  - Vorsitzende -                   Max Lang, Altdorf',
    'Udo Senn, Altdorf                   Rosa Thal, Bad Neuhof',
    '',
    'Es fehlen entschuldigt die Abgeordneten',
    '',
    'Karl Wied, Altdorf',
    ...germanItems,
  ]);

  it('names no place as a person, and gives a line below a name to that person', () => {
    expect(facts.attendance.map(({ name, status, role }) => `${name} ${status} ${role}`)).toEqual([
      'Jan Ott present member',
      'Ida Roth partial member',
      'Eva Kern present chair',
      'Max Lang present member',
      'Udo Senn present member',
      'Rosa Thal present member',
      'Karl Wied excused member',
    ]);
  });

  it('keeps the place', () => {
    expect(facts.attendance[1]?.organization).toBe('Bad Neuhof');
  });
});
