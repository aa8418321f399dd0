// Reads ALTO, PAGE XML, hOCR and METS as their specifications and their producers write them.
import { describe, expect, it } from 'vitest';
import { transcription } from '#pipeline/readers/formats/transcriptions/model.ts';
import { parseTranscription } from '#pipeline/readers/formats/transcriptions/sandboxed/parse.ts';

const parse = (text: string | Buffer) => transcription.parse(parseTranscription(Buffer.from(text)));
const regionsOf = (text: string | Buffer) => parse(text).pages.flatMap(({ regions }) => regions);
const linesOf = (text: string | Buffer) => regionsOf(text).flatMap(({ lines }) => lines);
const textsOf = (text: string | Buffer) => linesOf(text).map(({ words }) => words.map((word) => word.text).join(' '));

const alto = (page: string, head = '') =>
  `<alto xmlns="http://www.loc.gov/standards/alto/ns-v4#">${head}<Layout><Page WIDTH="900" HEIGHT="1200">${page}</Page></Layout></alto>`;
const block = (text: string, attributes = '') =>
  `<TextBlock ${attributes}><TextLine><String CONTENT="${text}"/></TextLine></TextBlock>`;
const page = (regions: string) =>
  `<pc:PcGts xmlns:pc="urn:page"><Metadata><Creator>prov=A/a@example.org</Creator></Metadata><pc:Page imageFilename="1.jpg" imageWidth="900" imageHeight="1200">${regions}</pc:Page></pc:PcGts>`;
const unicode = (text: string, attributes = '') => `<TextEquiv ${attributes}><Unicode>${text}</Unicode></TextEquiv>`;
const region = (text: string, attributes = '') =>
  `<TextRegion ${attributes}><TextLine>${unicode(text)}</TextLine></TextRegion>`;
const hocr = (body: string, system = 'tesseract 5') =>
  `<!DOCTYPE html><html><head><meta name=ocr-system content="${system}"></head><body><div class='ocr_page' title='image "a b.png"; bbox 0 0 900 1200'>${body}</div></body></html>`;

describe('ALTO', () => {
  it('gives the unit, the image and the producer', () => {
    const head = `<Description><MeasurementUnit>mm10</MeasurementUnit><sourceImageInformation><fileName>1.tif</fileName></sourceImageInformation>
      <Processing><processingSoftware><softwareName>Reader</softwareName><softwareVersion>2</softwareVersion></processingSoftware></Processing></Description>`;
    expect(parse(alto('', head))).toEqual({
      format: 'alto',
      producer: 'Reader 2',
      pages: [{ image: '1.tif', size: [900, 1200], unit: 'mm10', regions: [] }],
    });
    expect(() => parse(alto('', head.replace('mm10', 'cm')))).toThrow('MeasurementUnit');
  });

  it('keeps word boxes, bold type and the hyphen of a broken word', () => {
    const line = `<TextLine HPOS="1" VPOS="2" WIDTH="90" HEIGHT="10" BASELINE="10"><String CONTENT="Om" STYLE="bold" HPOS="1" VPOS="2" WIDTH="20.5" HEIGHT="10"/><SP/>
      <String CONTENT="Sko" SUBS_TYPE="HypPart1" SUBS_CONTENT="Skolen" HPOS="30" VPOS="2" WIDTH="40" HEIGHT="10"/><HYP CONTENT="&#173;"/></TextLine>`;
    expect(linesOf(alto(`<PrintSpace><TextBlock>${line}</TextBlock></PrintSpace>`))).toEqual([
      {
        box: [1, 2, 90, 10],
        baseline: [
          [1, 10],
          [91, 10],
        ],
        words: [
          { text: 'Om', box: [1, 2, 20.5, 10], bold: true },
          { text: 'Sko-', box: [30, 2, 40, 10] },
        ],
      },
    ]);
  });

  it('gives no box to the words of a string that is a whole line, and takes a polygon for a missing box', () => {
    const line = `<TextLine><Shape><Polygon POINTS="1 2 91 4 90 12"/></Shape><String CONTENT="Om Skolen" HPOS="1" VPOS="2" WIDTH="90" HEIGHT="10"/></TextLine>`;
    expect(linesOf(alto(`<PrintSpace><TextBlock>${line}</TextBlock></PrintSpace>`))).toEqual([
      { box: [1, 2, 90, 10], words: [{ text: 'Om' }, { text: 'Skolen' }] },
    ]);
  });

  it('follows ReadingOrder, or else IDNEXT', () => {
    const blocks = `<PrintSpace>${block('b', 'ID="b" IDNEXT="c"')}${block('c', 'ID="c"')}${block('a', 'ID="a" IDNEXT="b"')}</PrintSpace>`;
    expect(textsOf(alto(blocks))).toEqual(['a', 'b', 'c']);
    const order =
      '<ReadingOrder><OrderedGroup><ElementRef REF="c"/><ElementRef REF="a b"/></OrderedGroup></ReadingOrder>';
    expect(textsOf(alto(blocks, order))).toEqual(['c', 'a', 'b']);
  });

  it('takes margins and tagged blocks for furniture', () => {
    const spaces = `<TopMargin>${block('a')}</TopMargin><LeftMargin>${block('b')}</LeftMargin><PrintSpace>${block('7', 'TAGREFS="t"')}${block('c')}</PrintSpace>`;
    const regions = regionsOf(alto(spaces, '<Tags><OtherTag ID="t" LABEL="NumberingZone"/></Tags>'));
    expect(regions.map(({ furniture }) => furniture)).toEqual(['running-line', 'margin', 'page-number', undefined]);
  });
});

describe('PAGE XML', () => {
  it('names Transkribus without the addresses of its authors', () => {
    expect(parse(page(''))).toMatchObject({ producer: 'Transkribus', pages: [{ image: '1.jpg', size: [900, 1200] }] });
  });

  it('follows the reading order of regions and lines, and the main reading of each', () => {
    const order = `<ReadingOrder><OrderedGroup><RegionRefIndexed index="1" regionRef="x"/><RegionRefIndexed index="0" regionRef="y"/></OrderedGroup></ReadingOrder>`;
    const lines = `<TextLine custom="readingOrder {index:1;}">${unicode('wrong', 'index="2"')}${unicode('b', 'index="1"')}</TextLine>
      <TextLine custom="readingOrder {index:0;}">${unicode('a')}</TextLine>`;
    const regions = `${region('d')}${region('c', 'id="x"')}<TextRegion id="y">${lines}${unicode('a\nb')}</TextRegion>`;
    expect(textsOf(page(order + regions))).toEqual(['a', 'b', 'c', 'd']);
  });

  it('keeps a table in its place if the reading order lists only its cells', () => {
    const order = ['a', 'b', 'c'].map((id, index) => `<RegionRefIndexed index="${index}" regionRef="${id}"/>`).join('');
    const regions = `${region('c', 'id="c"')}<TableRegion id="t">${region('b', 'id="b"')}</TableRegion>${region('a', 'id="a"')}`;
    const file = page(`<ReadingOrder><OrderedGroup>${order}</OrderedGroup></ReadingOrder>${regions}`);
    expect(textsOf(file)).toEqual(['a', 'b', 'c']);
  });

  it('uses word boxes only while the words spell the line', () => {
    const word = (text: string, x: number) => `<Word><Coords points="${x},0 ${x + 10},9"/>${unicode(text)}</Word>`;
    const line = (text: string) =>
      page(
        `<TextRegion><TextLine>${word('Ja', 0)}${word(',', 10)}${word('nej', 30)}${unicode(text)}</TextLine></TextRegion>`,
      );
    expect(linesOf(line('Ja, nej'))[0]?.words).toEqual([
      { text: 'Ja,', box: [0, 0, 20, 9] },
      { text: 'nej', box: [30, 0, 10, 9] },
    ]);
    expect(linesOf(line('Ja, vej'))).toEqual([{ box: [0, 0, 40, 9], words: [{ text: 'Ja,' }, { text: 'vej' }] }]);
  });

  it('reads table cells, regions without lines, struck words and furniture', () => {
    const cell = `<TableRegion><TableCell><TextLine custom="textStyle {offset:3; length:3;strikethrough:true;}">${unicode('Ja nej')}</TextLine></TableCell></TableRegion>`;
    const others = `<TextRegion>${unicode('a\nb')}</TextRegion>${region('7', 'type="page-number"')}${region('NB', 'custom="structure {type:marginalia;}"')}`;
    expect(textsOf(page(cell + others))).toEqual(['Ja nej', 'a', 'b', '7', 'NB']);
    expect(linesOf(page(cell))[0]?.words).toEqual([{ text: 'Ja' }, { text: 'nej', struck: true }]);
    expect(regionsOf(page(others)).map(({ furniture }) => furniture)).toEqual([undefined, 'page-number', 'margin']);
  });
});

describe('hOCR', () => {
  const word = (text: string, x: number) => `<span class="ocrx_word" title="bbox ${x} 0 ${x + 10} 20">${text}</span>`;
  const line = (content: string, y = 0, name = 'ocr_line') =>
    `<span class="${name}" title="bbox 0 ${y} 100 ${y + 20}; baseline 0.01 -4">${content}</span><br>`;

  it('reads HTML that is not XML, with baselines, entities and bold type', () => {
    const file = hocr(`<p class=ocr_par>${line(word('<strong>M&oslash;de</strong>', 0) + word('i', 20))}</p>`);
    expect(parse(file)).toMatchObject({ producer: 'tesseract 5', pages: [{ image: 'a b.png', size: [900, 1200] }] });
    expect(linesOf(file)).toEqual([
      {
        box: [0, 0, 100, 20],
        baseline: [
          [0, 16],
          [100, 17],
        ],
        words: [
          { text: 'Møde', box: [0, 0, 10, 20], bold: true },
          { text: 'i', box: [20, 0, 10, 20] },
        ],
      },
    ]);
  });

  it('reads spaces that are words, characters and alternatives', () => {
    const characters = '\n<span class="ocrx_cinfo">J</span>\n<span class="ocrx_cinfo">a</span>\n';
    const alternatives = '<span class="alternatives"><ins class="alt">vej</ins><del class="alt">nej</del></span>';
    const lines =
      line(word('Ja', 0) + word(',', 10) + word(' ', 20) + word('nej', 30)) +
      line(word(characters, 0) + word(alternatives, 20));
    expect(textsOf(hocr(lines))).toEqual(['Ja, nej', 'Ja vej']);
  });

  it('reads an unescaped & or < as text', () => {
    expect(textsOf(hocr(line(word('&c', 0) + word('<', 20)) + line(word('b', 0))))).toEqual(['&c <', 'b']);
  });

  it('tells a running header from a heading of Tesseract', () => {
    const body = `<div class="ocr_header">${line('a')}</div>${line(word('b', 0), 30, 'ocr_header')}${line('7', 60, 'ocr_pageno')}`;
    expect(regionsOf(hocr(body)).map(({ furniture }) => furniture)).toEqual(['running-line', undefined, 'page-number']);
  });

  it('detects the upward axis of OCRopus', () => {
    const upwards = (...ys: number[]) =>
      parse(hocr(ys.map((y) => line('a', y)).join(''), 'ocropus-0.4')).pages[0]?.upwards;
    expect([upwards(90, 60, 30), upwards(30, 60, 90)]).toEqual([true, undefined]);
  });
});

it('reads the physical order of a METS file', () => {
  const file = (id: string) => `<m:file ID="${id}"><m:FLocat x:href="${id}"/></m:file>`;
  const mets = `<m:mets xmlns:m="urn:m" xmlns:x="urn:x"><m:fileSec><m:fileGrp>${['a.jpg', 'b.jpg', 'a.xml'].map(file).join('')}</m:fileGrp></m:fileSec>
    <m:structMap TYPE="LOGICAL"><m:div/></m:structMap><m:structMap TYPE="PHYSICAL"><m:div>
    <m:div ORDER="2"><m:fptr><m:par><m:area FILEID="a.jpg"/><m:area FILEID="a.xml"/></m:par></m:fptr></m:div>
    <m:div ORDER="1"><m:fptr FILEID="b.jpg"/></m:div></m:div></m:structMap></m:mets>`;
  expect(parseTranscription(Buffer.from(mets))).toEqual({ format: 'mets', pages: [['b.jpg'], ['a.jpg', 'a.xml']] });
});

describe('any format', () => {
  const file = `<?xml version="1.0" encoding="UTF-8"?>\n${page(region('Møde på'))}`;

  it.each([
    Buffer.from(`\uFEFF${file}`),
    Buffer.from(`\uFEFF${file}`, 'utf16le'),
    Buffer.from(`\uFEFF${file}`, 'utf16le').swap16(),
    Buffer.from(file, 'latin1'),
    Buffer.from(`\r\n${file.normalize('NFD')}`),
  ])('is read in encoding %#', (bytes) => {
    expect(textsOf(bytes)).toEqual(['Møde på']);
  });

  it.each([
    [file.replace('Møde', 'A & B'), 'not well-formed XML (line 2'],
    [file.slice(0, -40), 'ends in the middle'],
    [hocr('<span class="ocr_line">a').slice(0, -20), 'ends in the middle'],
    [`<!DOCTYPE a [<!ENTITY e SYSTEM "other.txt">]>${page(region('&e;'))}`, 'Invalid character entity'],
    [page('<a>'.repeat(300)), 'nested'],
    ['', 'empty'],
  ])('is refused with the cause when damaged: %#', (text, cause) => {
    expect(() => parse(text)).toThrow(cause);
  });

  it('is detected after a comment that mentions tags', () => {
    expect(textsOf(`<!-- one <div> per page -->${page(region('Om'))}`)).toEqual(['Om']);
    const line = '<span class="ocr_line" title="bbox 1 1 9 9">Om</span>';
    expect(textsOf(`<!-- by <editor> -->${hocr(line)}`)).toEqual(['Om']);
  });

  it('is told from other XML and HTML', () => {
    for (const text of ['<trpDocMetadata/>', '<html><p>Referat</html>'])
      expect(parseTranscription(Buffer.from(text))).toBeNull();
  });
});
