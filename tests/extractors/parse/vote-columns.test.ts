import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { voteBeside, voteColumnsIn } from '#extractors/parse/votes/vote-columns.ts';
import { lexiconOf } from '../lexicons.ts';
import { documentOf } from '../typeset.ts';

const row = (...[number = '', present = '', yes = '', no = '', words = '']: string[]) =>
  `${number.padEnd(10)}${present.padEnd(10)}${yes.padEnd(10)}${no.padEnd(12)}${words}`.trimEnd();

function votesBeside(lines: readonly string[], ...decisions: readonly string[]) {
  const layout = layOut(documentOf(lines));
  const columns = voteColumnsIn(layout, lexiconOf('de'));
  return decisions.map((decision) => {
    const start = layout.text.indexOf(decision);
    const counts = voteBeside(columns, layout, [{ start, end: start + decision.length }])?.counts;
    return counts ? [counts.yes, counts.no] : null;
  });
}

it('numbers below the heads of two sides are the votes on what is decided beside them', () => {
  const lines = [
    row('Nr.', 'anw.', 'für', 'gegen', 'Vortrag und Beschluss'),
    '',
    row('14', '', '', '', 'Neues Dach der Schule'),
    row('', '10', '8', '2', 'Beschluss:'),
    row('', '', '', '', 'Das Dach wird erneuert.'),
    '',
    row('15', '', '', '', 'Zaun am Weiher'),
    row('', '10', '3', '7', 'Beschluss:'),
    row('', '', '', '', 'Der Zaun wird entfernt.'),
    '',
    row('16', '', '', '', 'Verschiedenes'),
    row('', '', '', '', 'Der Bauhof mäht am Montag.'),
  ];
  const decisions = ['Das Dach wird erneuert.', 'Der Zaun wird entfernt.', 'Der Bauhof mäht am Montag.'];
  expect(votesBeside(lines, ...decisions)).toEqual([[8, 2], [3, 7], null]);
});

it('one row of numbers makes no columns', () => {
  const lines = [row('', '', 'für', 'gegen'), row('', '', '8', '2', 'Der Plan wird genehmigt.')];
  expect(votesBeside(lines, 'Der Plan wird genehmigt.')).toEqual([null]);
});
