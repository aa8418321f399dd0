import { describe, expect, it } from 'vitest';
import type { Code } from '../decided.ts';
import { recordOf } from '../recorded.ts';

describe('a participant is linked to the item', () => {
  it.each<[Code, string]>([
    ['en', 'Eva-Maria Falk attended for this item.'],
    ['da', 'Konstitueret skolechef Eva-Maria Falk deltog under behandlingen af sagen.'],
    ['da', 'Under punktet deltog Eva-Maria Falk.'],
    [
      'da',
      'Sagsfremstilling\nKarl Dahl deltager under punktet.\nBeslutning\nGodkendt. Eva-Maria Falk deltog under emnet.',
    ],
    ['no', 'Eva-Maria Falk deltok under behandlingen av saken.'],
    ['sv', 'Eva-Maria Falk deltog under denna punkt.'],
    ['de', 'Zu diesem Tagesordnungspunkt war Frau Eva-Maria Falk anwesend.'],
    ['nl', 'Eva-Maria Falk is aanwezig bij dit agendapunt.'],
    ['fr', 'Mme Eva-Maria Falk a participé à ce point.'],
    ['es', 'Eva-Maria Falk asistió a este punto.'],
    ['pt', 'Eva-Maria Falk participou neste ponto.'],
    ['fi', 'Eva-Maria Falk oli läsnä tämän asian käsittelyn ajan.'],
  ])('%s: %s', async (code, text) => {
    const { attendance, items } = await recordOf(code, 'Anna Holm, Peter Lund', '', '', text);
    expect(attendance.slice(2)).toMatchObject([{ name: 'Eva-Maria Falk', status: 'partial' }]);
    expect(items.map(({ participantIds }) => participantIds)).toEqual([undefined, undefined, undefined, ['p3']]);
  });
});

describe('the attendance list may name the items', () => {
  it.each<[Code, string]>([
    ['en', 'Anna Holm, Eva Falk (items 2 and 3)'],
    ['da', 'Anna Holm\nEva Falk deltog under punkt 2-3.'],
  ])('%s: %s', async (code, list) => {
    const { items } = await recordOf(code, list, '', '', '');
    expect(items.map(({ participantIds }) => participantIds)).toEqual([undefined, ['p2'], ['p2'], undefined]);
  });
});
