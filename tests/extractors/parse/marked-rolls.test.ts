import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { markedRollsIn } from '#extractors/parse/votes/marked-rolls.ts';
import { fold } from '#extractors/text/folding.ts';
import { lexiconOf } from '../lexicons.ts';
import { documentOf } from '../typeset.ts';

const row = (...[name = '', party = '', yes = '', no = '', abstained = '']: string[]) =>
  `${name.padEnd(20)}${party.padEnd(12)}${yes.padEnd(12)}${no.padEnd(12)}${abstained}`.trimEnd();

it('a mark in the column of a side is the vote of the member named in its row', () => {
  const lines = [
    row('Ledamot', 'Parti', 'Ja', 'Nej', 'Avstår'),
    row('Anna Ek', 'S', 'X'),
    row('Bo Holm', 'M', '', 'X'),
    row('Ida Lund', 'C', '', '', 'X'),
    row('Per Dahl', 'S', 'X'),
    row('Summa', '', '2', '1', '1'),
  ];
  const layout = layOut(documentOf(lines));
  const span = { start: 0, end: layout.bodyEnd };
  const [roll] = markedRollsIn(layout, fold(layout.text), span, lexiconOf('sv'));
  expect(roll?.counts).toMatchObject({ yes: 2, no: 1, abstain: 1 });
  expect(roll?.ballots.map(({ name, option }) => `${layout.text.slice(name.start, name.end)} ${option}`)).toEqual([
    'Anna Ek yes',
    'Bo Holm no',
    'Ida Lund abstain',
    'Per Dahl yes',
  ]);
});
