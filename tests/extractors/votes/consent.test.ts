import { describe, expect, it } from 'vitest';
import type { Code } from '../decided.ts';
import { recordOf } from '../recorded.ts';

describe('a consent vote covers items 3 and 5, but not 4', () => {
  it.each<[Code, string]>([
    ['en', 'Holm moved to approve items 3-5, excluding item 4. Motion carried.'],
    ['en', 'Holm moved to approve items 3 to 5 except 4. Motion carried.'],
    [
      'en',
      'At the request of Lund, item 4 was pulled. Holm moved to approve the consent agenda, items 3, 4 and 5. Motion carried.',
    ],
    [
      'en',
      'The consent calendar consists of items 3 through 5. Lund pulled item 4. Holm moved to approve the consent calendar. Motion carried.',
    ],
    ['en', 'Items 3 and 5 were approved unanimously en bloc.'],
    ['da', 'Punkt 3-5 blev enstemmigt godkendt under ét, bortset fra punkt 4.'],
    ['no', 'Sakene 3 og 5 ble enstemmig vedtatt under ett.'],
    ['sv', 'Punkterna 3 till 5 utom punkt 4 godkändes enhälligt i klump.'],
    ['de', 'Die Punkte 3 bis 5 mit Ausnahme von TOP 4 werden en bloc einstimmig beschlossen.'],
    ['nl', 'De hamerstukken, agendapunten 3 t/m 5 behalve punt 4, worden unaniem aangenomen.'],
    ['fr', "Les points 3 à 5, sauf le point 4, sont adoptés en bloc à l'unanimité."],
    ['es', 'Se aprueban en bloque por unanimidad los puntos 3 a 5, excepto el punto 4.'],
    ['pt', 'Os pontos 3 e 5 foram aprovados em bloco por unanimidade.'],
    ['fi', 'Kohdat 3 ja 5 hyväksyttiin yksimielisesti yhdellä päätöksellä.'],
  ])('%s: %s', async (code, text) => {
    const { items } = await recordOf(code, 'Anna Holm, Peter Lund', text, '', '', '');
    expect(items[1]?.votes.map(({ appliesTo }) => appliesTo)).toEqual([['i3', 'i5']]);
  });
});
