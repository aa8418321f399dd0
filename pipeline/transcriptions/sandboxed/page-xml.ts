// Reads PAGE XML 2013 and 2019, with the extensions of Transkribus: https://github.com/PRImA-Research-Lab/PAGE-XML
import type { Box } from '../../../schemas/pages.ts';
import type { TranscribedLine, TranscribedRegion, Transcription } from '../model.ts';
import {
  boxAround,
  furnitureOf,
  lineOf,
  numberIn,
  type Piece,
  pointsIn,
  producerOf,
  regionOf,
  sizeOf,
} from './lines.ts';
import { childrenOf, type Element, sortedBy, textOf } from './markup.ts';

export function readPageXml(root: Element): Transcription {
  const [metadata] = childrenOf(root, 'Metadata');
  const creator = textOf(childrenOf(metadata, 'Creator')[0]);
  // Transkribus lists every step with its author's e-mail address there.
  const isTranskribus = /transkribus|^prov=/i.test(creator) || childrenOf(metadata, 'TranskribusMetadata').length > 0;
  return {
    format: 'page',
    producer: isTranskribus ? 'Transkribus' : producerOf(creator.trim().split('\n', 1)[0]),
    pages: childrenOf(root, 'Page').map((page) => {
      const { imageFilename: image, imageWidth, imageHeight } = page.attributes;
      const order = childrenOf(page, 'ReadingOrder').flatMap(referencesIn);
      return {
        ...(image && { image }),
        ...sizeOf(numberIn(imageWidth), numberIn(imageHeight)),
        unit: 'pixel',
        regions: regionsIn(page, new Map(order.map((id, rank) => [id, rank]))),
      };
    }),
  };
}

function referencesIn(group: Element): string[] {
  const members = sortedBy(childrenOf(group), indexOf).flatMap(referencesIn);
  return group.attributes.regionRef ? [group.attributes.regionRef, ...members] : members;
}

/** The properties of each `name {key:value; …}` in the `custom` attribute. */
function customOf({ attributes }: Element, name: string): Record<string, string>[] {
  return (attributes.custom ?? '').split('}').flatMap((tag) => {
    const [tagName = '', properties = ''] = tag.split('{');
    const pairs = properties.split(';').map((pair) => pair.split(':').map((part) => part.trim()));
    return tagName.trim() === name ? Object.fromEntries(pairs) : [];
  });
}

const indexOf = (element: Element): number | undefined =>
  numberIn(element.attributes.index ?? customOf(element, 'readingOrder')[0]?.index);

const boxOf = (element: Element): Box | undefined =>
  boxAround(pointsIn(childrenOf(element, 'Coords')[0]?.attributes.points));

/** Of several readings, the one with the lowest index is the main one. */
function unicodeOf(element: Element): string {
  const [main] = sortedBy(childrenOf(element, 'TextEquiv'), indexOf);
  return textOf(childrenOf(main, 'Unicode')[0]) || textOf(childrenOf(main, 'PlainText')[0]);
}

const subregionsOf = (parent: Element): Element[] =>
  childrenOf(parent).filter(({ name }) => name.endsWith('Region') || name === 'TableCell');

type Ranks = ReadonlyMap<string | undefined, number>;

/** A reading order may list the cells of a table and not the table. */
function rankIn(ranks: Ranks, region: Element): number | undefined {
  const nested = (): number[] => subregionsOf(region).flatMap((part) => rankIn(ranks, part) ?? []);
  return ranks.get(region.attributes.id) ?? nested().sort((one, other) => one - other)[0];
}

function regionsIn(parent: Element, ranks: Ranks): TranscribedRegion[] {
  const rankOf = (region: Element): number | undefined => (ranks.size > 0 ? rankIn(ranks, region) : indexOf(region));
  return sortedBy(subregionsOf(parent), rankOf).flatMap((region) => {
    const nested = regionsIn(region, ranks);
    const lines = sortedBy(childrenOf(region, 'TextLine'), indexOf).flatMap(read);
    const unplaced = lines.length + nested.length > 0 ? [] : unicodeOf(region).split('\n');
    const all = [...lines, ...unplaced.flatMap((text) => lineOf(text, [], { box: undefined, baseline: [] }))];
    const type = customOf(region, 'structure')[0]?.type ?? region.attributes.type;
    return [...regionOf(all, boxOf(region), furnitureOf(type)), ...nested];
  });
}

function read(line: Element): TranscribedLine[] {
  const words = sortedBy(childrenOf(line, 'Word'), indexOf).map(
    (word): Piece => ({ text: unicodeOf(word), box: boxOf(word), ...styleOf([word, line].flatMap(stylesOf)) }),
  );
  const text = unicodeOf(line).trim() ? unicodeOf(line) : words.map((word) => word.text).join(' ');
  const baseline = pointsIn(childrenOf(line, 'Baseline')[0]?.attributes.points);
  return lineOf(text, words.length > 0 ? words : styledWords(text, line), { box: boxOf(line), baseline });
}

type Style = Readonly<Record<string, string>>;

const stylesOf = (element: Element): Style[] => childrenOf(element, 'TextStyle').map(({ attributes }) => attributes);

function styleOf(styles: readonly Style[]): Pick<Piece, 'bold' | 'struck'> {
  const has = (name: string): boolean => styles.some((style) => style[name] === 'true' || style[name] === '1');
  return { bold: has('bold'), struck: has('strikethrough') };
}

/** Transkribus styles ranges of a line's characters. A word counts if all but its last character lie in one. */
function styledWords(text: string, line: Element): Piece[] {
  const [own, ranges] = [stylesOf(line), customOf(line, 'textStyle')];
  return Array.from(text.matchAll(/\S{1,1000}/g), ({ 0: word, index }) => {
    const last = index + Math.max(1, word.length - 1);
    const styles = ranges.filter(
      ({ offset, length }) => Number(offset) <= index && last <= Number(offset) + Number(length),
    );
    return { text: word, ...styleOf([...own, ...styles]) };
  });
}
