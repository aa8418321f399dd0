// Numbers before titles that do not number items: houses, and the points of what was resolved.
import { describe, expect, it } from 'vitest';
import { sliceOf } from '../../../extractors/text/span.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

const itemsOf = (...lines: readonly string[]) => {
  const { items, layout } = segmentedText(lines);
  return items.map(({ number, title }) => `${number ?? '-'} ${sliceOf(layout.text, title)}`);
};

describe('bare numbers that do not count on', () => {
  const [text = ''] = englishText;

  it('number items where one follows upon another', () => {
    const lines = ['61 HARBOUR DRIVE', '62 MILL TERRACE', '63 PIER LANE'].flatMap((heading) => [
      `!${heading}`,
      '',
      text,
      '',
    ]);
    expect(itemsOf(...englishText, '', ...lines)).toEqual(['61 HARBOUR DRIVE', '62 MILL TERRACE', '63 PIER LANE']);
  });
});

describe('numbers in words below headings numbered otherwise', () => {
  it('are points of what was resolved', () => {
    const spanish = 'El Alcalde explica que la propuesta se ha presentado a todos los vecinos del municipio.';
    const item = (number: string, title: string) => [
      `!${number}.- ${title}`,
      spanish,
      '',
      'PRIMERO. Aprobar la propuesta presentada por el Alcalde.',
      '',
      'SEGUNDO. Notificar el acuerdo a los interesados.',
      '',
    ];
    const lines = [...item('1', 'El puerto nuevo'), ...item('2', 'La plaza'), ...item('3', 'El molino')];
    expect(itemsOf(spanish, '', ...lines)).toEqual(['1 El puerto nuevo', '2 La plaza', '3 El molino']);
  });
});
