// Numbers that belong to the text, and numbers in words that are items.
import { describe, expect, it } from 'vitest';
import { layOut } from '../../../extractors/layout/lay-out.ts';
import { segment } from '../../../extractors/segment/segment.ts';
import { sliceOf } from '../../../extractors/text/span.ts';
import { documentOf } from '../typeset.ts';

const prose = 'The council was told of the work on the harbour and of the costs of it, and that it will be done.';

const itemsOf = (lines: readonly string[]) => {
  const { items, layout } = segment(layOut(documentOf(lines)));
  return items.map((item) => `${item.level} ${item.number ?? '-'} ${sliceOf(layout.text, item.title)}`);
};

describe('numbers below a heading', () => {
  it('before motions, each with its mover, are those of its parts', () => {
    const motions = (n: number) =>
      ['received the report.', 'bought the boat.'].flatMap((what, i) => [
        `${n}.${i + 1} On motion of Mr. Ek, seconded by Ms. Lund, the Board ${what}`,
        '',
      ]);
    const items = itemsOf([
      prose,
      '',
      '!1 Harbour',
      ...motions(1),
      '!2 School',
      ...motions(2),
      '!3 Roads',
      ...motions(3),
    ]);
    expect(items).toHaveLength(9);
    expect(items).toContain('2 2.2 On motion of Mr. Ek, seconded by Ms. Lund, the Board bought the boat.');
  });

  it('before titles that end in a full stop are those of its parts', () => {
    const parts = (n: number) => [
      `${n}-A Discussion on the fees of the harbour.`,
      prose,
      '',
      `${n}-B Report of the master of the harbour.`,
      prose,
      '',
    ];
    const items = itemsOf([prose, '', '!1. REPORTS', ...parts(1), '!2. PLANS', ...parts(2)]);
    expect(items).toHaveLength(6);
    expect(items).toContain('2 1-B Report of the master of the harbour.');
  });

  it('before titles are those of its parts', () => {
    const parts = (n: number) => [`!${n}.1 The mole`, prose, '', `!${n}.2 The lights`, prose, ''];
    expect(itemsOf([prose, '', '!1 Works', ...parts(1), '!2 Plans', ...parts(2)])).toContain('2 2.1 The mole');
  });
});

describe('numbered sentences below the items', () => {
  it('are sub-items where each has its own answer below', () => {
    const requests = [
      '2.1 The club on the harbour has asked for a licence to sell beer.',
      '2.2 The baker in the old town would like to open on Sundays.',
      '2.3 Two neighbours have asked that the lights be put out at night.',
    ];
    const answered = requests.flatMap((request) => [request, '', 'The licence was granted.', '']);
    const lines = [prose, '', '!1 Hearings', prose, '', '!2 Requests', ...answered, '!3 Closing', prose];
    expect(itemsOf(lines).filter((item) => item.startsWith('2'))).toHaveLength(3);
  });
});

describe('a number in words', () => {
  it('before a dash heads an item', () => {
    const spanish = 'El Pleno fue informado de las obras del puerto y de los gastos que se han hecho en este año.';
    expect(
      itemsOf([
        spanish,
        '',
        '!PRIMERO.- LECTURA DEL ACTA',
        spanish,
        '',
        '!SEGUNDO.- OBRAS DEL PUERTO',
        spanish,
        'PRIMERO. Aprobar las obras del puerto.',
        'SEGUNDO. Dar cuenta de este acuerdo.',
        '',
        '!TERCERO.- RUEGOS Y PREGUNTAS',
        spanish,
      ]),
    ).toEqual(['1 PRIMERO LECTURA DEL ACTA', '1 SEGUNDO OBRAS DEL PUERTO', '1 TERCERO RUEGOS Y PREGUNTAS']);
  });
});
