import { describe, expect, it } from 'vitest';
import { layOut } from '../../../extractors/layout/lay-out.ts';
import { segment } from '../../../extractors/segment/segment.ts';
import { extractFacts } from '../../../extractors/sources/rules/rules.ts';
import { documentOf } from '../typeset.ts';

/** A case of a Norwegian committee with one line below the label of the vote. */
const votesOn = (line: string) => {
  const lines = [
    '!Holmby kommune',
    '!Møteprotokoll',
    'Utvalg: Formannskapet',
    'Dato: 12.03.2018',
    ...['', '!PS 12/18 Kjøp av tomt', '!Rådmannens innstilling', 'Formannskapet godkjenner kjøpet.'],
    ...['', '!Votering', line, '', '!Vedtak', 'Formannskapet godkjenner kjøpet.'],
    ...['', '!PS 13/18 Eventuelt', 'Det var ingen saker til eventuelt.'],
  ];
  const { items } = extractFacts(segment(layOut(documentOf(lines))));
  return items[0]?.votes.map(({ result, counts }) => [result, counts.no]);
};

describe('a line that begins as the label of a proposal and tells what became of it', () => {
  it.each([
    ['Rådmannens innstilling ble enstemmig vedtatt', null],
    ['Rådmannens innstilling enstemmig vedtatt', null],
    ['Rådmannens innstilling ble vedtatt mot 1 stemme (V).', 1],
  ] as const)('is text: %s', (line, no) => expect(votesOn(line)).toEqual([['pass', no]]));
});
