// The readers of TEI, Markdown, HTML and DOCX, and their typesetting.
import path from 'node:path';
import { zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { notPdfError, type TextFormat, textFormatOf } from '#pipeline/readers/formats/formats.ts';
import { readFormatted } from '#pipeline/readers/formats/sandboxed/formatted/read.ts';
import { docx, inList, paragraph, run, tei } from './documents.ts';
import { folderWith } from './folder.ts';

const read = (format: TextFormat, content: string | Uint8Array) =>
  readFormatted(Buffer.from(path.join(folderWith({ file: content }), 'file')), format);

/** The lines of all pages, with `**` around bold text, `|` between cells and `---` between pages. */
async function linesOf(format: TextFormat, content: string | Uint8Array): Promise<string> {
  const { pages } = await read(format, content);
  const texts = pages.map(({ lines }) =>
    [...Map.groupBy(lines, ({ baseline }) => baseline).values()].map((row) =>
      row
        .map(({ text, font = 0, x }, i) => {
          const before = row[i - 1];
          const isApart = before ? x > before.x + 6 * before.text.length + 1 : x > 57;
          return (isApart ? '|' : '') + (font % 2 ? `**${text}**` : text);
        })
        .join(''),
    ),
  );
  return texts.map((lines) => lines.join('\n')).join('\n---\n');
}

describe('TEI', () => {
  it.each([
    ['deleted text', '<p>It was <del>not</del> <hi rend="strikethrough">never</hi> agreed.</p>', 'It was agreed.'],
    ['a substitution', '<p>£<subst>\n<del>4</del>\n<add>5</add>\n</subst>0</p>', '£50'],
    ["an editor's note", '<p>Agreed.<note>Rejected in 1894.</note></p><div type="commentary">No.</div>', 'Agreed.'],
    ['a marginal heading', '<p><note place="margin">Pump</note>Agreed.</p>', 'Pump\nAgreed.'],
    ['a choice', '<p><choice> <abbr>Resd</abbr> <expan>Resolved</expan> </choice> so</p>', 'Resolved so'],
    ['variants', '<p><app><rdg>lost</rdg><lem>carried</lem></app></p>', 'carried'],
    ['supplied letters and gaps', '<p>Mar<supplied>ch</supplied> <gap><desc>torn</desc></gap></p>', 'March […]'],
    ['line breaks', '<p>\n<lb/>Ann Holm\n<lb/>Bo Ek</p>', 'Ann Holm\nBo Ek'],
    ['a broken word', '<p>The foot-\n <lb break="no"/>\n bridge is</p>', 'The footbridge is'],
    ['page breaks', '<pb/><p>One <pb/><fw>12</fw> two</p><pb/><pb/><p>Three</p>', 'One\n---\ntwo\n---\nThree'],
    ['a page break in a word', '<p>foot<pb break="no"/>bridge is</p>', 'footbridge\n---\nis'],
    ['a heading', '<div><head>Pump</head><p>So</p></div>', '**Pump**\nSo'],
    ['lists', '<list><label>a)</label><item>One</item><item n="4">Two</item></list>', 'a) One\n4. Two'],
    ['a table', '<table><row><cell>Ann</cell><cell>Aye</cell></row></table>', 'Ann|Aye'],
  ])('reads %s', async (_, body, expected) => {
    expect(await linesOf('tei', tei(body, '<front><p>Preface</p></front>'))).toBe(expected);
  });

  it('reads the lines beside the page images if the body is empty', async () => {
    const surface = '<surface><zone><line>One</line><line>Two</line></zone></surface>';
    expect(await linesOf('tei', `<TEI><sourceDoc>${surface}</sourceDoc></TEI>`)).toBe('One\nTwo');
  });

  it('expands no entity', async () => {
    const text = '<!DOCTYPE TEI [<!ENTITY a SYSTEM "other.txt">]><TEI><text><body><p>&a;</p></body></text></TEI>';
    await expect(read('tei', text)).rejects.toThrow(/not well-formed XML/);
  });
});

describe('Markdown', () => {
  it.each([
    ['front matter', '\uFEFF---\r\ntitle: Edition\r\ndate: 2019-01-01\r\n---\r\nAgreed.', 'Agreed.'],
    ['text between rules', '---\n\nMinutes\n\n---\n\nAgreed.', 'Minutes\nAgreed.'],
    ['styles', '# Pump\n\nIt was **agreed** *so*.', '**Pump**\nIt was **agreed** so.'],
    [
      'deleted text, comments and notes',
      'It was ~~not~~ agreed[^1].<!-- no -->\n\n[^1]: No.\n    Never.',
      'It was agreed.',
    ],
    ['a no-break space and padding', '##\u00A0Pump\0', '**Pump**'],
    ['typed numbers', '3) One\n7) Two', '3) One\n7) Two'],
    ['automatic numbers', '1. One\n1. Two\n   - Three', '1. One\n2. Two\n   • Three'],
    ['line breaks', 'Present: Ann\nAbsent: Bo', 'Present: Ann\nAbsent: Bo'],
    ['links and pictures', '[Plan](plan.pdf) ![Seal](seal.png)', 'Plan'],
    ['a table', 'Name | Vote\n--|--\nAnn | Aye', '**Name**|**Vote**\nAnn|Aye'],
    ['a form feed', 'One\fTwo', 'One\n---\nTwo'],
  ])('reads %s', async (_, text, expected) => {
    expect(await linesOf('markdown', text)).toBe(expected);
  });
});

describe('HTML', () => {
  it.each([
    ['unclosed tags and entities', '<title>Site</title><P>M&oslash;de &amp; <b>sag<p>To', 'Møde & **sag**\n**To**'],
    ['a page around the text', '<nav>Home</nav><script>a<b</script><p>So<div hidden>No</div>', 'So'],
    ['deleted text', 'It was <del>not</del> <s>never</s> <ins>so</ins> agreed', 'It was so agreed'],
    [
      'classes',
      '<style>.a{font-weight:700}.b{text-decoration:line-through}</style><p class=a>So <i class=b>no</i>',
      '**So**',
    ],
    ['raised numbers', 'M<sup>r</sup> Ek paid 50<sup>1</sup><sup><a href="#n">2</a></sup>', 'Mr Ek paid 50¹'],
    ['lists', '<ol start=4><li><p>One<ol type=i><li>Two</ol><li value=9>Three</ol>', '4. One\n   i. Two\n9. Three'],
    ['preformatted text', '<pre>Ann   Aye\n\nBo\tNo</pre>', 'Ann   Aye\nBo      No'],
    ['merged cells', '<table><tr><td rowspan=2>Ann<td>Aye<tr><td>No</table>', 'Ann|Aye\n|No'],
    [
      'a table that arranges the page',
      '<table><tr><td>One<td><table><tr><td>Ann<td>Aye</table></table>',
      'One\nAnn|Aye',
    ],
    ['a page break', 'One<br style="page-break-before:always">Two', 'One\n---\nTwo'],
  ])('reads %s', async (_, text, expected) => {
    expect(await linesOf('html', text)).toBe(expected);
  });

  it.each(['latin1', 'utf16le'] as const)('reads %s', async (encoding) => {
    expect(await linesOf('html', Buffer.from('<p>Møde på Ærø', encoding))).toBe('Møde på Ærø');
  });

  it('keeps each word and its style when it wraps a paragraph', async () => {
    const lines = (await linesOf('html', 'plain <b>bold</b> '.repeat(30))).split('\n');
    expect(lines.join(' ')).toBe('plain **bold** '.repeat(30).trim());
    expect(lines).toHaveLength(5);
  });
});

describe('DOCX', () => {
  const changes = `${run('It was ')}<w:del><w:r><w:delText>not </w:delText></w:r></w:del><w:moveFrom>${run('never ')}</w:moveFrom>`;
  const cell = (text: string) => `<w:tc>${paragraph(text)}</w:tc>`;
  const item = '<w:pStyle w:val="Item"/>';

  it.each([
    ['tracked changes', paragraph(`${changes}<w:ins>${run('agreed')}</w:ins>`), 'It was agreed'],
    [
      'hidden and struck text',
      paragraph(run('A', '<w:vanish/>') + run('B', '<w:strike/>') + run('C', '<w:strike w:val="0"/>')),
      'C',
    ],
    ['a field', paragraph(`<w:r><w:instrText>DATE</w:instrText></w:r>${run('4 May')}`), '4 May'],
    [
      'styles',
      paragraph(run('One ') + run('two', '<w:b w:val="0"/>'), item) + paragraph('So', '<w:pStyle w:val="Circle"/>'),
      '**1. One **two\nSo',
    ],
    [
      'automatic numbers',
      [inList(1), inList(1, 1), inList(1, 1), inList(3), inList(1), inList(1, 1), inList(2), inList(2)]
        .map((list) => paragraph('x', list))
        .join(''),
      '1. x\n   1.a) x\n   1.b) x\n• x\n2. x\n   2.a) x\n7. x\n8. x',
    ],
    [
      'a deleted item',
      paragraph(`<w:del>${run('No')}</w:del>`, `${inList(1)}<w:rPr><w:del/></w:rPr>`) + paragraph('So', inList(1)),
      '1. So',
    ],
    [
      'breaks',
      paragraph('<w:r><w:t>A</w:t><w:br/><w:t>B</w:t><w:tab/><w:t>C</w:t><w:br w:type="page"/><w:t>D</w:t></w:r>'),
      'A\nB       C\n---\nD',
    ],
    [
      'a table',
      `<w:tbl><w:tr>${cell('Ann')}${cell('Aye')}</w:tr><w:tr><w:trPr><w:del/></w:trPr>${cell('Bo')}</w:tr><w:tr><w:trPr><w:gridBefore w:val="1"/></w:trPr>${cell('No')}</w:tr></w:tbl>`,
      'Ann|Aye\n|No',
    ],
  ])('reads %s', async (_, body, expected) => {
    expect(await linesOf('docx', docx(body, { 'comments.xml': paragraph('A comment') }))).toBe(expected);
  });

  it('reads the header and the footer that the first page shows', async () => {
    const references =
      '<w:headerReference w:type="first" r:id="a"/><w:headerReference w:type="default" r:id="b"/><w:footerReference w:type="default" r:id="c"/>';
    const file = docx(`${paragraph('Minutes')}<w:sectPr>${references}</w:sectPr>`, {
      '_rels/document.xml.rels':
        '<Relationship Id="a" Target="header1.xml"/><Relationship Id="b" Target="header2.xml"/><Relationship Id="c" Target="footer1.xml"/>',
      'header1.xml': paragraph('Unused'),
      'header2.xml': paragraph('Harbour Board'),
      'footer1.xml': paragraph('Confidential'),
    });
    expect(await linesOf('docx', file)).toBe('Harbour Board\nMinutes\nConfidential');
  });
});

describe('a file past a limit, or of another kind', () => {
  const oldWord = Buffer.from('d0cf11e0a1b11ae10000', 'hex');

  it.each<[TextFormat, string, () => string | Uint8Array]>([
    ['tei', 'more than 10,000 pages', () => tei('<pb/>'.repeat(10_001))],
    ['markdown', 'more than 10,000 pages', () => 'x\f'.repeat(10_001)],
    ['tei', 'nested more than', () => tei('<div>'.repeat(300))],
    ['html', 'nested more than', () => '<div>'.repeat(100_000)],
    ['markdown', 'nested more than', () => `${'>'.repeat(200)} x`],
    ['html', 'more than 100 columns', () => `<table><tr>${'<td>x'.repeat(101)}`],
    ['html', 'larger than 8 MiB', () => 'x'.repeat(2 ** 23 + 1)],
    [
      'docx',
      'unpacks to more than 32 MiB',
      () => zipSync({ 'word/document.xml': new Uint8Array(2 ** 25 + 1) }, { level: 1 }),
    ],
    ['docx', 'not a Word document', () => zipSync({ 'a.txt': new Uint8Array(1) })],
    ['docx', 'old or password-protected Office document', () => oldWord],
    ['docx', 'embeds another document', () => docx('<w:altChunk/>')],
  ])('is refused: %s, %s', async (format, message, content) => {
    await expect(read(format, content())).rejects.toThrow(message);
  });

  it.each([
    ['{\\rtf1\\ansi', 'Rich Text Format'],
    [oldWord.toString('latin1'), 'Office document'],
    [
      Buffer.from(zipSync({ mimetype: Buffer.from('application/vnd.oasis.opendocument.text') }, { level: 0 })).toString(
        'latin1',
      ),
      'OpenDocument',
    ],
    ['<?xml version="1.0"?><ead/>', 'XML'],
  ])('is named by its format (%#)', (start, name) => {
    expect(notPdfError(start)).toMatchObject({
      code: 'not_pdf',
      message: expect.stringContaining(name),
      ownAdvice: expect.stringContaining('PDF'),
    });
  });

  it.each([
    ['a.xml', '<!-- <TEI> --><ead>', null],
    ['a.XML', '<?xml version="1.0"?><tei:TEI xmlns:tei="x">', 'tei'],
    ['a.html', '<html><div class="ocr_page">', null],
    ['folder/~$minutes.docx', '', null],
  ])('is told from the formats that are read: %s', (name, start, format) => {
    expect(textFormatOf(name, Buffer.from(start))).toBe(format);
  });
});
