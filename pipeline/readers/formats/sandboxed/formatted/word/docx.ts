// Reads a Word document as it is shown with its tracked changes accepted, without comments and footnotes.
import { childrenOf, type Element, findAll } from '#pipeline/readers/formats/transcriptions/sandboxed/markup.ts';
import {
  type Block,
  conversionDoubt,
  type FormattedText,
  type Marking,
  paragraphsIn,
  plainText,
  type RevisionOptions,
  type Section,
} from '../model.ts';
import { withoutClosedDays } from '../opening-hours.ts';
import { at, isOn } from './elements.ts';
import { holdsAttendance, withDetails, withoutPageNumbers } from './margins.ts';
import { readPackage } from './package.ts';
import { type Story, StoryReader } from './story.ts';

/** A header or footer. */
interface Margin {
  readonly blocks: Block[];
  readonly markings: Marking[];
  /** It has not even a page number. */
  readonly isEmpty: boolean;
}

export async function readDocx(bytes: Buffer, revision?: RevisionOptions): Promise<FormattedText> {
  const isRevision = revision !== undefined;
  const parts = await readPackage(bytes);
  const reader = new StoryReader(parts, revision);
  const stories = new Map<string | undefined, Margin>();
  /** By kind and type. A section inherits those that it does not set. */
  const references = new Map<string, string | undefined>();
  const margin = (key: string): Margin => {
    const id = references.get(key);
    return stories.getOrInsertComputed(id, () =>
      withMarkings(reader.read(childrenOf(parts.margins.get(id)), isRevision)),
    );
  };
  const blocks: Block[] = [];
  const sections: Section[] = [];
  let footer: Block[] | undefined;
  let doubt: string | undefined;
  /** The footers that are read with the body. */
  const moved = new Set<Block[]>();
  for (const { content, properties } of sectionsOf(parts.body)) {
    for (const { name, attributes } of childrenOf(properties))
      references.set(`${name} ${attributes.type ?? 'default'}`, attributes.id);
    const opening = isOn([properties], 'titlePg') ? ['first', 'default'] : ['default'];
    const types = isOn([parts.settings], 'evenAndOddHeaders') ? [...opening, 'even'] : opening;
    // The first page's header and footer are typeset, because they often name the body.
    const first = (kind: string): Block[] =>
      opening.map((type) => margin(`${kind} ${type}`)).find(({ blocks, isEmpty }) => !isEmpty && !moved.has(blocks))
        ?.blocks ?? [];
    const header = sections.length === 0 ? first('headerReference') : [];
    const story = reader.read(content, false, parts.addresses);
    const foot = first('footerReference');
    const details = isRevision && holdsAttendance(foot) ? foot : [];
    if (details.length > 0) moved.add(details);
    footer ??= first('footerReference');
    const margins = types.flatMap((type) => [`headerReference ${type}`, `footerReference ${type}`]).map(margin);
    sections.push({
      start: blocks.length,
      markings: [...watermarksOf(story), ...margins.flatMap(({ markings }) => markings)],
    });
    for (const block of [...header, ...withDetails(story.blocks, details)]) blocks.push(block);
    if (story.isCovered) doubt = 'a shape or picture lies behind or in front of the text, and may hide some of it';
  }
  return {
    blocks,
    footer: paragraphsIn(footer ?? []),
    sections,
    omitted: reader.omitted,
    doubt: doubt ?? (reader.mayShowHiddenBox ? conversionDoubt : undefined),
    isRearranged: moved.size > 0,
  };
}

/** The properties of a section are in its last paragraph, or at the end of the body. */
function* sectionsOf(body: Element): Iterable<{ content: Element[]; properties?: Element }> {
  let content: Element[] = [];
  for (const element of findAll(body, ({ name }) => !/^(?:sdt|sdtContent|customXml|ins)$/.test(name))) {
    content.push(element);
    const properties = element.name === 'sectPr' ? element : at(element, 'pPr', 'sectPr');
    if (!properties) continue;
    yield { content, properties };
    content = [];
  }
  if (content.length > 0) yield { content };
}

const watermarksOf = ({ watermarks }: Story): Marking[] => watermarks.map((text) => ({ text, kind: 'watermark' }));

function withMarkings(story: Story): Margin {
  const blocks = withoutPageNumbers(story.blocks);
  const lines = withoutClosedDays(paragraphsIn(blocks).map(plainText)).map(
    (text): Marking => ({ text, kind: 'running-line' }),
  );
  return { blocks, markings: [...watermarksOf(story), ...lines], isEmpty: story.blocks.length === 0 };
}
