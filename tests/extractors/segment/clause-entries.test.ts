// Entries of a list that goes on with a sentence are no items, however they are numbered.
import { describe, expect, it } from 'vitest';
import { layOut } from '../../../extractors/layout/lay-out.ts';
import { segment } from '../../../extractors/segment/segment.ts';
import { sliceOf } from '../../../extractors/text/span.ts';
import { documentOf } from '../typeset.ts';

function itemsIn(indent: string, above: string): string[] {
  const item = (number: number, title: string) => [
    `!${number}. ${title}`,
    '',
    'Udvalget blev orienteret om arbejdet og om hvad det koster.',
    '',
    'Indstilling',
    above,
    '',
    `${indent}1. at planen godkendes`,
    '',
    'Beslutning',
    'Godkendt.',
    '',
  ];
  const lines = [
    'Referat af mødet den 4. maj 2021',
    '',
    ...item(1, 'Havnen'),
    ...item(2, 'Skolerne'),
    ...item(3, 'Vej'),
  ];
  const { items, layout } = segment(layOut(documentOf(lines)));
  return items.map(({ title }) => sliceOf(layout.text, title));
}

describe('numbered clauses in small letters belong to the item they stand in', () => {
  it.each([
    ['set in below a sentence', '    ', 'Formanden indstiller'],
    ['behind a sentence that goes on', '', 'Formanden indstiller,'],
  ])('%s', (_, indent, above) => {
    expect(itemsIn(indent, above)).toEqual(['Havnen', 'Skolerne', 'Vej']);
  });
});
