// What a reader sees of a Word document: its effective formatting, forms, numbers and markings.
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { paragraphsIn, plainText } from '#pipeline/readers/formats/sandboxed/formatted/model.ts';
import { parseFormatted } from '#pipeline/readers/formats/sandboxed/formatted/read.ts';
import { relevantMarkings } from '#pipeline/readers/formats/sandboxed/revision/markings.ts';
import { docx, dropDown, fieldMark, inList, paragraph, run, table, watermark, withMargin } from './documents.ts';

const read = async (file: Uint8Array) => (await parseFormatted(Buffer.from(file), 'docx')).text;
const shown = async (file: Uint8Array) =>
  paragraphsIn((await read(file)).blocks)
    .map(plainText)
    .join('|');
const set = (name: string, value: string | number) => `<w:${name} w:val="${value}"/>`;
const fill = (colour: string) => `<w:shd w:val="clear" w:fill="${colour}"/>`;
const white = set('color', 'FFFFFF');
const text = (own = '', outer = '') => paragraph(run('x', own), outer);
const solid = (colour: string) => `<a:solidFill><a:srgbClr val="${colour}"/></a:solidFill>`;
const shape = (content: string, properties = '', frame = '') =>
  `<w:r><w:drawing><wp:anchor><wp:extent cx="900000" cy="200000"/>${frame}<wps:wsp><wps:spPr>${properties}</wps:spPr><wps:txbx><w:txbxContent>${content}</w:txbxContent></wps:txbx></wps:wsp></wp:anchor></w:drawing></w:r>`;
const parts = {
  'theme/theme1.xml':
    '<a:clrScheme><a:dk1><a:sysClr val="windowText" lastClr="000000"/></a:dk1><a:lt1><a:srgbClr val="FFFFFF"/></a:lt1></a:clrScheme>',
  'styles.xml': `
    <w:style w:styleId="Note"><w:rPr><w:vanish/></w:rPr></w:style>
    <w:style w:styleId="Child">${set('basedOn', 'Note')}</w:style>
    <w:style w:styleId="Struck"><w:rPr><w:strike/></w:rPr></w:style>
    <w:style w:styleId="Grid"><w:tblStylePr w:type="firstRow"><w:tcPr>${fill('1F3864')}</w:tcPr></w:tblStylePr></w:style>`,
};

function edited(file: Uint8Array, name: string, from: string, to: string) {
  const entries = unzipSync(file);
  return zipSync({ ...entries, [name]: strToU8(strFromU8(entries[name] ?? new Uint8Array()).replace(from, to)) });
}

describe('visibility', () => {
  it.each([
    ['a black highlighter', text(set('highlight', 'black')), 'redacted'],
    ['a solid pattern', text('<w:shd w:val="solid" w:color="auto" w:fill="FFFFFF"/>'), 'redacted'],
    ['shading from the theme', text('<w:shd w:themeFill="text1" w:themeFillTint="F2"/>'), 'redacted'],
    ['a black paragraph', text(set('color', '000000'), fill('000000')), 'redacted'],
    ['white from the theme', text('<w:color w:val="auto" w:themeColor="background1"/>'), 'same-colour'],
    [
      'the colour of its cell',
      table([[`<w:tcPr>${fill('FF0000')}</w:tcPr>${text(set('color', 'FF0000'))}`]]),
      'same-colour',
    ],
    [
      'white without the header row',
      table([[text(white)]], set('tblStyle', 'Grid') + set('tblLook', '0000')),
      'same-colour',
    ],
    ['its size', text(set('sz', 2)), 'tiny'],
    ['its width', text(set('w', 1)), 'tiny'],
    ['its line height', text('', '<w:spacing w:line="14" w:lineRule="exact"/>'), 'tiny'],
    ['an inherited style', text('', set('pStyle', 'Child')), 'invisible'],
    ['a table style', table([[text()]], set('tblStyle', 'Note')), 'invisible'],
    ['a struck style', text('', set('pStyle', 'Struck')), 'struck'],
    ['an empty fill', text('<w14:textFill><w14:noFill/></w14:textFill>'), 'invisible'],
    ['a merged cell', table([[''], [`<w:tcPr><w:vMerge/></w:tcPr>${text()}`]]), 'invisible'],
    ['a hidden shape', paragraph(shape(text(), '', '<wp:docPr hidden="1"/>')), 'invisible'],
    [
      'its position',
      paragraph(
        shape(text(), '', '<wp:positionH relativeFrom="page"><wp:posOffset>-2000000</wp:posOffset></wp:positionH>'),
      ),
      'off-page',
    ],
    [
      'a field instruction',
      paragraph(fieldMark('begin').repeat(2) + fieldMark('separate') + run('x') + fieldMark('end').repeat(2)),
      'invisible',
    ],
  ])('leaves out text that is hidden by %s', async (_, body, reason) => {
    expect(await read(docx(body, parts))).toMatchObject({ blocks: [], omitted: { [reason]: 1 } });
  });

  const [blue, blackened] = [set('color', '0563C1'), set('highlight', 'black')];
  const link = (properties: string) => `<w:hyperlink>${run('x', properties)}</w:hyperlink>`;
  const fieldStart = `${fieldMark('begin')}<w:r><w:instrText>HYPERLINK "mailto:a@example.org"</w:instrText></w:r>`;
  it.each([
    [paragraph(link(blue + blackened)), ''],
    [paragraph(link(blue), fill('000000')), ''],
    [paragraph(fieldStart + fieldMark('separate') + run('x', blue + fill('000000')) + fieldMark('end')), ''],
    [text(set('rStyle', 'Link') + blackened), ''],
    [text('', '<w:framePr w:x="30000" w:y="100" w:hAnchor="page"/>'), ''],
    [text('', '<w:framePr w:w="2000" w:x="-3000" w:hAnchor="page"/>'), ''],
    [text('', '<w:framePr w:w="1000" w:x="-1200" w:y="-400" w:hAnchor="margin"/>'), 'x'],
    [paragraph(link(blue)), 'x'],
    [paragraph(link(white + blackened)), 'x'],
    [text(set('color', 'FF0000') + blackened), 'x'],
  ])(
    'leaves out a blackened link or a frame off the page, except from the pages that decide the id (%#)',
    async (body, expected) => {
      const style = `<w:style w:styleId="Link">${set('name', 'Hyperlink')}<w:rPr>${blue}</w:rPr></w:style>`;
      const file = docx(body, { 'styles.xml': style });
      const { blocks } = (await parseFormatted(Buffer.from(file), 'docx', {})).text;
      expect([paragraphsIn(blocks).map(plainText).join(), await shown(file)]).toEqual([expected, 'x']);
    },
  );

  it.each([
    ['a yellow highlighter', text(set('highlight', 'yellow'))],
    ['white on black', text(white + set('highlight', 'black'))],
    ['the automatic colour in a black banner', text('', fill('000000'))],
    ['white in a header row', table([[text(white)]], set('tblStyle', 'Grid'))],
    ['white in a dark shape', paragraph(shape(text(white), solid('1F3864')))],
    ['an overridden style', text(set('vanish', 0), set('pStyle', 'Note'))],
    ['two styles that toggle', text(set('rStyle', 'Struck'), set('pStyle', 'Struck'))],
    ['a hidden paragraph mark', text('', '<w:rPr><w:vanish/></w:rPr>')],
  ])('keeps text with %s', async (_, body) => {
    expect(await shown(docx(body, parts))).toBe('x');
  });

  it.each([
    `<w:docDefaults><w:rPrDefault><w:rPr>${white}</w:rPr></w:rPrDefault></w:docDefaults>`,
    `<w:style w:type="paragraph" w:default="1" w:styleId="Normal"><w:rPr>${white}</w:rPr></w:style>`,
  ])('applies the defaults and the colour of the page (%#)', async (styles) => {
    const file = docx(text(), { 'styles.xml': styles, 'settings.xml': '<w:displayBackgroundShape/>' });
    expect(await shown(file)).toBe('');
    expect(await shown(edited(file, 'word/document.xml', '<w:body>', '<w:background w:color="000000"/><w:body>'))).toBe(
      'x',
    );
  });

  const over = '<wp:wrapNone/>';
  const picture = shape('', '', `${over}<pic:pic/>`);
  const tall = paragraph(picture.replace('200000', '600000'));
  const behind = shape('', solid('000000')).replace('<wp:anchor', '$& behindDoc="1"');
  const prose = paragraph('The wall is to be rebuilt. '.repeat(9));

  it.each([
    ['a black box', paragraph(shape('', solid('000000'), over)), true],
    ['a grey box', paragraph(shape('', solid('808080'), over)), true],
    ['a labelled white box', paragraph(shape(paragraph('[name]'), solid('FFFFFF'), over)), true],
    ['a thick line', paragraph(shape('', '<a:ln w="190500"/>', over)), true],
    ['a picture as high as a line', paragraph(picture), true],
    ['a picture amid the text', prose + tall + prose, true],
    ['a black box behind black text', paragraph(behind + run('x')), true],
    ['a black box behind white text', paragraph(behind + run('x', white)), false],
    ['a box beside the text', paragraph(shape('', solid('000000'), '<wp:wrapSquare/>')), false],
    ['a logo and a signature', tall + prose + tall, false],
  ])('tells whether %s may hide text', async (_, body, expected) => {
    expect((await read(docx(body + text()))).doubt !== undefined).toBe(expected);
  });
});

describe('forms and numbers', () => {
  const box = (state: string) => fieldMark('begin', `<w:checkBox>${state}</w:checkBox>`) + fieldMark('end');
  const symbol = (font: string, code: string) => `<w:r><w:sym w:font="${font}" w:char="${code}"/></w:r>`;

  it.each([
    [paragraph(run('Motion ') + dropDown(1)), 'Motion failed'],
    [paragraph(box('<w:checked/>') + box(set('default', 1)) + box(set('default', 1) + set('checked', 0))), '☒☒☐'],
    [paragraph(symbol('Wingdings 2', 'F052') + symbol('Wingdings 2', '00A3') + symbol('Wingdings', 'F0FD')), '☑☐☒'],
    [paragraph(run('ü\uF0A8', '<w:rFonts w:ascii="Wingdings"/>') + run('ü')), '✓☐ü'],
    [
      paragraph(
        `<w:sdt><w:sdtPr><w14:checkbox>${set('checked', 1)}</w14:checkbox></w:sdtPr><w:sdtContent>${run('●')}</w:sdtContent></w:sdt>`,
      ),
      '☒',
    ],
    [
      paragraph(
        `<mc:AlternateContent><mc:Choice><w16se:symEx/></mc:Choice><mc:Fallback>${run('✔')}</mc:Fallback></mc:AlternateContent>`,
      ),
      '✔',
    ],
    [table(['Wall', 'Lamps', ''].map((title) => [paragraph('', inList(2)), paragraph(title)])), '7.|Wall|8.|Lamps'],
    [
      paragraph(shape(paragraph('A')) + run('The ') + shape(paragraph('B')) + run('wall'), inList(1)),
      'A|1. The wall|B',
    ],
  ])('are read (%#)', async (body, expected) => {
    expect(await shown(docx(body))).toBe(expected);
  });

  it('count on in a level that never restarts', async () => {
    const file = docx([0, 1, 0, 1].map((level) => text('', inList(1, level))).join(''));
    expect(await shown(edited(file, 'word/numbering.xml', 'w:ilvl="1">', `w:ilvl="1">${set('lvlRestart', 0)}`))).toBe(
      '1. x|1.a) x|2. x|2.b) x',
    );
  });
});

it.each([
  ['a watermark', withMargin(text(), watermark('FORTROLIGT')), ['FORTROLIGT']],
  [
    'a late line of a footer',
    withMargin(text(), text().repeat(4) + paragraph('Page 1\tConfidential'), 'footer'),
    ['Confidential'],
  ],
  ['a draft', withMargin(text(), paragraph('Harbour Board - DRAFT')), ['DRAFT']],
  ['opening hours', withMargin(text(), paragraph('Fredag: Lukket\tFortroligt'), 'footer'), ['Fortroligt']],
  ['an ordinary header', withMargin(text(), paragraph('Draft budget')), []],
  ['a header that is not in use', withMargin(text(), paragraph('Confidential'), 'header', 'even'), []],
])('selects the markings of %s', async (_, file, expected) => {
  expect(relevantMarkings((await read(file)).sections?.[0]?.markings ?? []).map((marking) => marking.text)).toEqual(
    expected,
  );
});

it('finds a main part with another name', async () => {
  const main = unzipSync(docx(text()))['word/document.xml'] ?? new Uint8Array();
  expect(
    await shown(
      zipSync({
        'text/Main.xml': main,
        '_rels/.rels': strToU8('<Relationship Type="a/officeDocument" Target="/text/main.xml"/>'),
      }),
    ),
  ).toBe('x');
});

it('refuses an endless word', async () => {
  await expect(read(docx(paragraph(run('x'.repeat(60_000)).repeat(2))))).rejects.toThrow(
    '100,000 characters without a space',
  );
});
