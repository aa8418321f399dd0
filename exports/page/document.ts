// Writes one page as PAGE XML 2019: https://github.com/PRImA-Research-Lab/PAGE-XML
import { enclosing, type FurnitureKind } from '#extractors/layout/model.ts';
import { runsOf } from '#pipeline/public/pdf/windows.ts';
import type { Quad } from '#pipeline/public/pdf-writer/messages.ts';
import type { PageModel } from '#schemas/pages.ts';
import { element, type Markup, xmlDocument } from '../xml/markup.ts';
import { outlineOf, type Region, type RegionLine } from './regions.ts';

const xmlns = 'http://schema.primaresearch.org/PAGE/gts/pagecontent/2019-07-15';
/** The schema requires two times, and an export must not depend on the clock. */
const noTime = '1970-01-01T00:00:00Z';
/** It also requires coordinates. These span no area, and are read as none. */
const noPlace = '0,0 0,0';
const types: Partial<Record<FurnitureKind, string>> = {
  'page-number': 'page-number',
  'running-line': 'header',
  margin: 'marginalia',
  footnote: 'footnote',
};

export function pageDocument(
  page: PageModel,
  regions: readonly Region[],
  image: { readonly name: string; readonly width: number; readonly height: number },
): string {
  const machine = page.machineTranscription;
  const isPlaced = machine?.placed !== false;
  const pixel = (value: number, side: 'width' | 'height'): number =>
    Math.round(image[side] * Math.min(1, Math.max(0, value / page[side])));
  const shape = (points: Quad, name = 'Coords'): Markup =>
    element(name, {
      points: isPlaced ? points.map(([x, y]) => `${pixel(x, 'width')},${pixel(y, 'height')}`).join(' ') : noPlace,
    });
  const around = (lines: readonly RegionLine[]): Markup =>
    shape(outlineOf(enclosing(lines.flatMap(({ outline }) => outline).map(([x, y]) => [x, y, 0, 0]))));
  const idOf = (region: Region): string => `r${regions.indexOf(region) + 1}`;
  const textLine = ({ outline, baseline, words }: RegionLine, id: string): Markup =>
    element(
      'TextLine',
      { id, custom: tagsOf(words) },
      shape(outline),
      baseline && isPlaced ? shape(baseline, 'Baseline') : null,
      ...(words.every((word) => word.outline) ? words : []).map((word, i) =>
        element('Word', { id: `${id}w${i + 1}` }, shape(word.outline ?? outline), unicode(word.text)),
      ),
      unicode(words.map(({ text }) => text).join(' ')),
    );
  const textRegion = (region: Region): Markup => {
    const { kind, row, lines } = region;
    const cell = {
      rowIndex: String(row),
      columnIndex: String(regions.filter((one) => one.row === row).indexOf(region)),
    };
    return element(
      'TextRegion',
      { id: idOf(region), type: kind ? (types[kind] ?? 'other') : 'paragraph' },
      around(lines),
      row === undefined ? null : element('Roles', {}, element('TableCellRole', cell)),
      ...lines.map((line, i) => textLine(line, `${idOf(region)}l${i + 1}`)),
    );
  };
  const content = runsOf(regions, (one, next) => one.row !== undefined && next.row !== undefined).flatMap((run, i) =>
    run[0]?.row === undefined
      ? run.map(textRegion)
      : element('TableRegion', { id: `t${i + 1}` }, around(run.flatMap(({ lines }) => lines)), ...run.map(textRegion)),
  );
  const order = regions.map((region, i) => element('RegionRefIndexed', { index: String(i), regionRef: idOf(region) }));
  const metadata = element(
    'Metadata',
    {},
    element('Creator', {}, 'minutebook'),
    element('Created', {}, noTime),
    element('LastChange', {}, noTime),
    machine
      ? element('MetadataItem', { type: 'processingStep', name: 'machineTranscription', value: machine.model })
      : null,
  );
  const body = element(
    'Page',
    { imageFilename: image.name, imageWidth: String(image.width), imageHeight: String(image.height) },
    order.length > 0 ? element('ReadingOrder', {}, element('OrderedGroup', { id: 'order' }, ...order)) : null,
    ...content,
  );
  return xmlDocument(element('PcGts', { xmlns }, metadata, body));
}

const unicode = (text: string): Markup => element('TextEquiv', {}, element('Unicode', {}, text));

/** As Transkribus tags ranges of a line, which needs no word boxes. */
function tagsOf(words: RegionLine['words']): string | null {
  let offset = 0;
  const tags = words.flatMap(({ text, bold, struck, blackened }) => {
    const range = `offset:${offset}; length:${text.length};`;
    const style = `${bold ? ' bold:true;' : ''}${struck ? ' strikethrough:true;' : ''}`;
    offset += text.length + 1;
    return [style && `textStyle {${range}${style}}`, blackened && `blackening {${range}}`];
  });
  return tags.filter(Boolean).join(' ') || null;
}
