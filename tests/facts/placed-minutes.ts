// Sets minutes at exact positions in proportional type, for cases that depend on the gaps between cells.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Rule } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { emptyInfo } from '../empty-record.ts';
import { type Placed, pageOf } from '../extractors/layout/placed.ts';

const heads = {
  en: '#ELMFORD TOWN COUNCIL\nMinutes of the meeting held on 3 May 2021 in the Town Hall\n\nPresent: {names}\n\n#1. Minutes\nThe minutes of the last meeting were read, and there was a discussion of the costs.',
  da: '#Elmelund Kommune\nReferat af møde i Teknisk Udvalg den 3. maj 2021\n\nTil stede: {names}\n\n#1. Meddelelser\nFormanden fortalte om arbejdet i årets løb og om de planer, der er for det næste.',
  de: '#Gemeinde Ulmenau\nNiederschrift über die Sitzung des Gemeinderates am 3. Mai 2021\n\nAnwesend: {names}\n\n#1. Mitteilungen\nDer Vorsitzende berichtet über die Arbeit des Jahres und die Pläne für das nächste.',
  fr: '#Commune des Ormes\nProcès-verbal du conseil municipal du 3 mai 2021\n\nPrésents : {names}\n\n#1. Informations\nLe maire présente les travaux qui sont en cours et les projets pour cette année.',
};
export type Language = keyof typeof heads;

/**
 * A letter is 5 points wide, and a space 2.5. `|` starts a cell, `@N` sets its left edge and `#` makes it bold.
 * A line is 13 points below the last, or N after `+N`. `---` draws a rule. The items follow an item 1.
 */
export async function readPlaced(language: Language, items: string): Promise<{ record: MinutesRecord; text: string }> {
  const head = heads[language].replace('{names}', 'Karen Skov, Peter Winter, Maria Brandt, Oskar Lind, Ida Holm');
  const [words, rules]: [Placed[], Rule[]] = [[], []];
  let y = 150;
  for (const line of `${head}\n\n${items}`.split('\n')) {
    const [, step = '13', cells = ''] = /^(?:\+([\d.]+) )?(.*)$/u.exec(line) ?? [];
    if (cells === '---') rules.push({ x1: 55, x2: 540, y1: y + 3.5, y2: y + 3.5, width: 0.5 });
    else y += Number(step);
    for (const cell of cells === '---' ? [] : cells.split('|')) {
      const [, left = '60', bold, printed = ''] = /^(?:@(\d+) )?(#)?(.*)$/u.exec(cell) ?? [];
      let x = Number(left);
      for (const text of printed.split(' ')) {
        if (text) words.push({ text, x, y, bold: bold !== undefined });
        x += 5 * text.length + 2.5;
      }
    }
  }
  return extractPages({ info: emptyInfo(1), pages: [{ ...pageOf(words), rules }] });
}
