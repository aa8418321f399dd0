import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { itemText } from '../../../apps/cli/views/item-view.ts';
import type { Code } from '../decided.ts';
import { recordOf } from '../recorded.ts';

describe('the entries of a decision are its parts', () => {
  it.each<[Code, string, string]>([
    [
      'da',
      'Beslutning\n• Broen. Den males.\n• Stien udvides.\nSagen er afsluttet.',
      'Broen. Den males. / Stien udvides.',
    ],
    [
      'en',
      'RESOLVED that:\n(a) the bridge be painted;\n(b) the path be widened.',
      'the bridge be painted; / the path be widened.',
    ],
    [
      'en',
      'RESOLVED that:\n(i) the bridge be painted;\n(ii) the path be widened.',
      'the bridge be painted; / the path be widened.',
    ],
    [
      'de',
      'Beschluss:\n1) Der Steg wird gebaut.\n2) Der Weg wird verbreitert.',
      'Der Steg wird gebaut. / Der Weg wird verbreitert.',
    ],
    ['da', 'Beslutning\n• Broen males.', ''],
  ])('%s: %s', async (code, text, expected) => {
    const { items } = await recordOf(code, 'Anna Holm', text, '');
    const parts = items[1]?.decisions[0]?.parts ?? [];
    expect(parts.map((part) => part.text).join(' / ')).toBe(expected);
    for (const part of parts)
      expect(part.evidence.map(({ start, end }) => end - start).reduce((a, b) => a + b + 1)).toBe(part.text.length);
  });
});

it('shows parts and participants', async () => {
  const record = await recordOf(
    'da',
    'Anna Holm',
    'Eva Falk deltog under punktet.\nBeslutning\nGodkendt:\n• Broen males.\n• Stien udvides.',
  );
  const shown = record.items.map((item) => stripVTControlCharacters(itemText(item, record)));
  expect(
    shown[1]
      ?.split('\n')
      .slice(1)
      .map((line) => line.trim()),
  ).toEqual(['took part Eva Falk', 'decision: adopted Godkendt:', '• Broen males.', '• Stien udvides.']);
});
