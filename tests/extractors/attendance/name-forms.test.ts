import { describe, expect, it } from 'vitest';
import type { Code } from '../decided.ts';
import { recordOf } from '../recorded.ts';

describe('a name is one person', () => {
  it.each<[Code, string]>([
    ['en', 'Otto Falk, Jr.'],
    ['en', 'Otto Falk, III'],
    ['en', 'Otto Falk Jnr'],
    ['en', "Mary-Jane O'Neil-Smythe"],
    ['en', 'Omar al-Rashid'],
    ['en', 'Mary Anne Louise Carter Brown Whitfield'],
    ['da', 'Anne-Mette Bak Friis Lund Skov Nielsen'],
    ['da', 'Otto Falk jun.'],
    ['no', 'Otto Falk jr.'],
    ['sv', 'Otto Falk d.y.'],
    ['de', 'Otto Falk sen.'],
    ['de', 'Karl-Heinz von der Falkenburg'],
    ['nl', 'Jan Van Den Broek'],
    ['fr', 'Jean-Luc De La Tour'],
    ['es', 'María del Carmen de la Fuente García'],
    ['es', 'Luis Ortiz y Galán'],
    ['pt', 'Rui Pedro dos Santos de Sousa e Melo'],
    ['fi', 'Anna-Liisa Ala-Korpi'],
  ])('%s: %s', async (code, name) => {
    const { attendance } = await recordOf(code, `Anna Holm, ${name}, Ida Berg`, '');
    expect(attendance.map((person) => person.name)).toEqual(['Anna Holm', name, 'Ida Berg']);
  });
});

describe('list markers and unparsed entries lose nobody', () => {
  it.each<[Code, string]>([
    ['en', '\n(a) Anna Holm;\n(b) Peter Lund; and\n(c) Ida Berg.'],
    ['en', '(i) Anna Holm (ii) Peter Lund (iii) Ida Berg'],
    ['en', '\nA. Anna Holm\nB. Peter Lund\nC. Ida Berg'],
    ['da', '\na. Anna Holm\nb. Peter Lund\nc. Ida Berg'],
    ['de', '\na) Anna Holm\nb) Peter Lund\nc) Ida Berg'],
    ['fr', 'a) Anna Holm, b) Peter Lund et c) Ida Berg'],
    ['sv', '(1) Anna Holm, (2) Peter Lund, (3) Ida Berg'],
    ['en', 'Anna Holm, K@rl D#hl, Peter Lund, Ida Berg'],
    ['en', 'Anna Holm, Karl D?hl, Peter Lund, Ida Berg'],
    ['da', 'Anna Holm, ???, Peter Lund og Ida Berg'],
    ['da', '\nAnna Holm\nKarl D?hl\nPeter Lund\nIda Berg'],
  ])('%s: %s', async (code, list) => {
    const { attendance } = await recordOf(code, list, '');
    expect(attendance.map(({ name }) => name)).toEqual(['Anna Holm', 'Peter Lund', 'Ida Berg']);
  });
});

describe('initials after a surname stay with it', () => {
  it.each<[Code, string]>([['en', 'Lund, P., Lund, E., Holm, A.']])('%s: %s', async (code, list) => {
    const { attendance } = await recordOf(code, list, '');
    expect(attendance.map(({ name }) => name)).toEqual(['P. Lund', 'E. Lund', 'A. Holm']);
  });
});

it('reads the cell beside a person as an affiliation', async () => {
  const { attendance } = await recordOf(
    'de',
    '\nHerr Otto Falk        SPD, ab TOP 2\nFrau Ida Berg         Heimatverein\nHerr Karl Dahl        CDU',
    '',
  );
  expect(attendance.map(({ name }) => name)).toEqual(['Otto Falk', 'Ida Berg', 'Karl Dahl']);
});

it('does not mark the holder of a proxy as absent', async () => {
  const { attendance } = await recordOf('fr', 'Anna Holm, Ida Berg\nPouvoirs : Karl Dahl -> Ida Berg', '');
  expect(attendance.map(({ status }) => status)).toEqual(['present', 'present', 'excused']);
});
