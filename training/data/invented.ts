// Typesets invented minutes in a seeded style, and finds their labels in the text that the product reads.
import { resolveAnchor } from '#extractors/annotations/anchor.ts';
import { spansIn } from '#extractors/annotations/spans.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { contextRoles, type Label, type Labels, type Role } from '#extractors/tagger/labels.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';
import { chanceOf } from '#fixtures/chance.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { parseSource, type Source, type Tag } from './markup.ts';
import { countLabels, numberLabel } from './parts.ts';
import { degraded, type PageStyle, randomStyle, restyled, transcribed } from './styles.ts';
import { typeset } from './typeset.ts';

export type MinutesKind = 'general' | 'council' | 'historical';

export interface LabelledPages {
  readonly document: ReadDocument;
  /** Known only for invented minutes. */
  readonly isClosed?: boolean;
  labelsIn(rules: Annotated): Labels;
}

/** The share of typesettings that imitate the OCR text of a scan. The first of a document never does. */
const scanShare = 0.25;

/** By the name of the file. Only `council` and `historical` minutes label the context roles. */
export function inventedKind(name: string): MinutesKind {
  return name.includes('-old-') ? 'historical' : name.includes('-council-') ? 'council' : 'general';
}

export function inventedPages(markup: string, name: string, variant: number): LabelledPages {
  const random = chanceOf(variant).fork(name);
  const style = randomStyle(random, variant > 0 && random.maybe(scanShare));
  const kind = inventedKind(name);
  const clean = variant > 0 && kind !== 'historical' ? restyled(parseSource(markup), random) : parseSource(markup);
  const source = style.isScan ? degraded(clean, random) : clean;
  const own = kind === 'historical' ? transcribed(style, random) : style;
  return labelledPages(source, own, kind === 'general' ? contextRoles : []);
}

/** `unlabelled` are roles that the source may hold without a tag. */
export function labelledPages(source: Source, style: PageStyle, unlabelled: readonly Role[]): LabelledPages {
  const { document, words } = typeset(source, style);
  const locate = (tag: Span, { layout }: Segmented): Span | null => {
    const span = trimmed(source.text, tag);
    const printed = spansIn(words, span);
    const [first, last] = [printed[0], printed.at(-1)];
    const quote = source.text.slice(span.start, span.end).replaceAll(/\s{1,20}/gu, ' ');
    return first && last ? resolveAnchor(layout, { page: first.page, box: first.box, last, quote }) : null;
  };
  const hasMovers = source.tags.some(({ role }) => role === 'mover');
  const incomplete: Role[] = hasMovers ? [...unlabelled] : [...unlabelled, 'mover', 'seconder'];
  const labelsIn = ({ segmented }: Annotated): Labels => ({
    incomplete,
    spans: source.tags.flatMap((tag) => {
      const span = locate(tag, segmented);
      return span ? labelsFor(tag, span, segmented) : [];
    }),
  });
  return { document, labelsIn, isClosed: source.tags.some(({ role }) => role === 'closed') };
}

export function labelsFor({ role, values }: Tag, span: Span, segmented: Segmented): Label[] {
  const [first, second, third, fourth] = values.map((value) => (value === '-' ? undefined : value));
  const count = (value: string | undefined): number | null => (value === undefined ? null : Number(value));
  switch (role) {
    case 'heading':
      return [{ ...span, role, level: second ?? '1' }, ...numberLabel(span, first, segmented)];
    case 'decision':
      return [{ ...span, role, outcome: first ?? 'unknown', passage: second ?? 'first' }];
    case 'amount':
      return [{ ...span, role, kind: first ?? 'other' }];
    case 'vote': {
      const counts = { yes: count(second), no: count(third), abstain: count(fourth) };
      return [{ ...span, role, result: first ?? 'unstated' }, ...countLabels(span, counts, segmented)];
    }
    case 'attendee':
      return [{ ...span, role, status: first ?? 'present', office: second ?? 'unknown' }];
    case 'closed':
      return [{ ...span, role, ...(first && { scope: first }) }];
    default:
      return [{ ...span, role }];
  }
}
