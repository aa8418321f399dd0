import { stripVTControlCharacters } from 'node:util';
import { expect, it } from 'vitest';
import { itemText } from '#apps/cli/views/item-view.ts';
import { recordOf } from '../extractors/recorded.ts';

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
