// Writes a model's transcription as the PAGE XML file that the store and deposit packages keep as its source.
import { enclosing } from '#extractors/layout/model.ts';
import type { TranscribedLine, TranscribedPage } from '#pipeline/readers/formats/transcriptions/model.ts';
import type { Box } from '#schemas/pages.ts';

const regionTypes = { margin: 'marginalia', 'running-line': 'header', 'page-number': 'page-number' } as const;
/** The schema requires a time, and the same answer must give the same bytes. */
const time = '1970-01-01T00:00:00Z';

const escaped = (text: string): string => text.replace(/[<>&"]/gu, (character) => `&#${character.charCodeAt(0)};`);
const coords = ([x, y, width, height]: Box): string =>
  `<Coords points="${x},${y} ${x + width},${y} ${x + width},${y + height} ${x},${y + height}"/>`;

export function pageFile({ size: [width, height] = [0, 0], regions }: TranscribedPage, model: string): string {
  const boxOf = ({ box }: TranscribedLine): Box => box ?? [0, 0, width, height];
  const lineXml = (line: TranscribedLine, id: string): string => {
    const text = line.words.map(({ text, struck }) => (struck ? `⟦${text}⟧` : text)).join(' ');
    const baseline = line.baseline ? `<Baseline points="${line.baseline.join(' ')}"/>` : '';
    return `<TextLine id="${id}">${coords(boxOf(line))}${baseline}<TextEquiv><Unicode>${escaped(text)}</Unicode></TextEquiv></TextLine>`;
  };
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<PcGts xmlns="http://schema.primaresearch.org/PAGE/gts/pagecontent/2019-07-15">',
    `<Metadata><Creator>${escaped(model)}</Creator><Created>${time}</Created><LastChange>${time}</LastChange><MetadataItem type="processingStep" name="machineTranscription" value="${escaped(model)}"/></Metadata>`,
    `<Page imageFilename="" imageWidth="${width}" imageHeight="${height}">`,
    ...regions.flatMap(({ furniture, lines }, region) => [
      `<TextRegion id="r${region}" type="${furniture ? regionTypes[furniture] : 'paragraph'}">${coords(enclosing(lines.map(boxOf)))}`,
      ...lines.map((line, index) => lineXml(line, `r${region}l${index}`)),
      '</TextRegion>',
    ]),
    '</Page></PcGts>\n',
  ].join('\n');
}
