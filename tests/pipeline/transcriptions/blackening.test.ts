// Redactions as PAGE and ALTO state them.
import { describe, expect, it } from 'vitest';
import { alto, altoLine, coords, onScan, pageFile, readOnScan, region, unicode } from './page-files.ts';

const bench = ['A letter was read about the bench on the green, and', 'it was resolved that the bench be repaired.'];

describe('blackening', () => {
  const line = 'Relief was paid to Ulla Zandvoort.';
  const area = `<UnknownRegion custom="structure {type:Blackening;}">${coords(560, 255, 200, 40)}</UnknownRegion>`;
  const word = (text: string, x: number, custom = '') =>
    `<Word custom="${custom}">${coords(x, 260, 100, 30)}${unicode(text)}</Word>`;

  it.each([
    ['a range', region(350, 4, [`${line}|blackening {offset:19; length:14;}`]), 'Relief was paid to █████ █████.'],
    ['part of a word', region(350, 4, [`${line}|blackening {offset:26; length:2;}`]), 'Relief was paid to Ulla █████.'],
    [
      'a range that is out of date',
      region(350, 4, ['Ulla Zandvoort|blackening {offset:40; length:9;}']),
      '█████ █████',
    ],
    ['a region with text', region(350, 4, ['Ulla Zandvoort'], 'custom="structure {type:blackening;}"'), '█████ █████'],
    ['an area over a line', region(350, 4, ['Paid to Ulla Zandvoort.']) + area, '█████ █████ █████ █████.'],
    ...[
      ['a region type', area.replace('structure', 'regionType')],
      ['a region type beside a structure type', area.replace('structure', 'structure {type:other;} regionType')],
      ['an area with an empty line', area.replace('</Unknown', '<TextLine/></Unknown')],
      ['an area in a table', `<TableRegion>${area}</TableRegion>`],
    ].map(([name = '', own]) => [name, region(350, 4, ['Paid to Ulla Zandvoort.']) + own, '█████ █████ █████ █████.']),
    [
      'an area over a word',
      `<TextRegion><TextLine>${word('Paid', 440)}${word('Zandvoort', 570)}</TextLine></TextRegion>${area}`,
      'Paid █████',
    ],
    [
      'a word',
      `<TextRegion><TextLine>${word('Paid', 440)}${word('Zandvoort', 560, 'blackening {offset:0; length:9;}')}</TextLine></TextRegion>`,
      'Paid █████',
    ],
  ])('of %s removes the name and marks its ink', async (_, regions, text) => {
    const file = pageFile(regions, region(350, 6, bench));
    expect((await readOnScan(file)).body[0]).toContain(text);
    for (const ocr of ['never', 'force'] as const) {
      const { pages } = await onScan(file, { ocr });
      expect(JSON.stringify(pages)).not.toContain('Zandvoort');
      expect(pages[0]?.redactionMarks?.[0]?.[1]).toBeCloseTo(130, -1);
    }
  });

  it('is read from the tags of ALTO', async () => {
    const tags = '<Tags><OtherTag ID="t" LABEL="blackening"/></Tags>';
    const strings = '<String CONTENT="Paid"/><SP/><String CONTENT="Zandvoort" TAGREFS="t"/>';
    expect((await readOnScan(alto(`<PrintSpace><TextLine>${strings}</TextLine></PrintSpace>`, tags))).body).toEqual([
      'Paid █████',
    ]);
  });

  it.each(['TextBlock TAGREFS="t"', 'Illustration TYPE="Blackening"', 'GraphicalElement ID="Blackening_17"'])(
    'is read from an empty <%s> of ALTO',
    async (block) => {
      const lines = `<TextBlock>${altoLine(100, 'Paid')}${altoLine(140, 'Zandvoort')}</TextBlock>`;
      const page = `<PrintSpace>${lines}<${block} HPOS="90" VPOS="138" WIDTH="200" HEIGHT="34"/></PrintSpace>`;
      const { body } = await readOnScan(alto(page, '<Tags><OtherTag ID="t" LABEL="Blackening"/></Tags>'));
      expect(body.join(' ')).toBe('Paid █████');
    },
  );

  it('covers the page if its place is unknown', async () => {
    const file = pageFile(region(350, 4, ['Ulla Zandvoort']), '<UnknownRegion type="Blackening"/>');
    expect((await readOnScan(file)).body).toEqual(['█████ █████']);
  });

  it('withholds a page that the transcription does not fit', async () => {
    const { pages } = await onScan(pageFile(region(350, 4, [line]), area).replace('1600', '700'));
    expect(pages[0]).toMatchObject({ unchecked: 'misaligned', words: [] });
  });
});
