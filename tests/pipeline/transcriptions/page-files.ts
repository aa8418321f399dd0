// Writes PAGE XML from regions of text, and reads any transcription onto a scan in this process.
import { layOut } from '#extractors/layout/lay-out.ts';
import { withTranscription } from '#pipeline/readers/formats/transcriptions/apply.ts';
import { transcription } from '#pipeline/readers/formats/transcriptions/model.ts';
import { inlineInputs, packed } from '#pipeline/readers/formats/transcriptions/repository.ts';
import { parseTranscription } from '#pipeline/readers/formats/transcriptions/sandboxed/parse.ts';
import type { Context } from '#pipeline/stages/stage.ts';
import { openNullStore } from '#pipeline/store/objects/null.ts';
import type { PageModel, ReadDocument } from '#schemas/pages.ts';
import { emptyInfo, emptyPageModel } from '#tests/empty-record.ts';

export const coords = (x: number, y: number, width: number, height: number) =>
  `<Coords points="${x},${y} ${x + width},${y} ${x + width},${y + height} ${x},${y + height}"/>`;
export const unicode = (text: string) => `<TextEquiv><Unicode>${text}</Unicode></TextEquiv>`;

/** Rows are 40 pixels apart, and characters 12 wide. An empty line is skipped, and tags follow a `|`. */
export function region(x: number, row: number, lines: readonly string[], attributes = '', name = 'TextRegion'): string {
  const written = lines.map((line, at) => {
    const [text = '', custom = ''] = line.split('|');
    const place = coords(x, 100 + 40 * (row + at), 12 * text.length, 30);
    return text && `<TextLine custom="${custom}">${place}${unicode(text)}</TextLine>`;
  });
  return `<${name} ${attributes}>${written.join('')}</${name}>`;
}

export const margin = (row: number, ...lines: string[]) => region(30, row, lines, 'type="marginalia"');

export const pageFile = (...regions: string[]) =>
  `<PcGts xmlns="http://schema.primaresearch.org/PAGE/gts/pagecontent/2013-07-15"><Page imageFilename="1.png" imageWidth="1200" imageHeight="1600">${regions.join('\n')}</Page></PcGts>`;

export const head = region(350, 0, [
  'Hollowbrook Parish Council',
  'Minutes of the meeting held on 5 March 1924',
  'Present: Alma Quill (Chair), Bruno Marlow, Cora Tennant',
]);

export async function onScan(
  file: string,
  { ocr = 'never', ...page }: Partial<PageModel> & { ocr?: 'never' | 'force' } = {},
): Promise<ReadDocument> {
  const { format, producer, pages } = transcription.parse(parseTranscription(Buffer.from(file)));
  const content = packed(
    { page: 1, name: '1.xml', sha256: '0'.repeat(64), format, producer },
    JSON.stringify(pages[0]),
  );
  const inputs = inlineInputs([{ ...content, file: '', path: '' }]).map((input) => ({ ...input, number: 1 }));
  const context: Context = Object({ inputs, store: openNullStore(), configuration: { ocr } });
  const images: PageModel['images'] = [{ box: [0, 0, 600, 800], pixelWidth: 1200, pixelHeight: 1600 }];
  const scan = { ...emptyPageModel(1), width: 600, height: 800, images, ...page };
  return withTranscription({ info: emptyInfo(1), pages: [scan] }, Object({ sha256: '' }), context);
}

/** The paragraphs of the body, and the lines outside it. */
export async function readOnScan(file: string): Promise<{ body: string[]; furniture: string[] }> {
  const { text, bodyEnd, furniture } = layOut(await onScan(file));
  return { body: text.slice(0, bodyEnd).split('\n'), furniture: furniture.map(({ line }) => line.text) };
}

export const alto = (page: string, before = '', size = 'WIDTH="1200" HEIGHT="1600"') =>
  `<alto xmlns="http://www.loc.gov/standards/alto/ns-v2#">${before}<Layout><Page ${size}>${page}</Page></Layout></alto>`;
export const altoLine = (y: number, content: string, attributes = '') =>
  `<TextLine HPOS="100" VPOS="${y}" WIDTH="${12 * content.length}" HEIGHT="30"><String CONTENT="${content}" ${attributes}/></TextLine>`;
