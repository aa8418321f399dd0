// Turns a gold record into the labels that the tagger and profiles learn from.
import { type Annotation, voteParts } from '#extractors/annotations/annotation.ts';
import { findQuote, tokensOf } from '#extractors/annotations/quotes.ts';
import { spansIn } from '#extractors/annotations/spans.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { type Label, type Labels, type Role, roles } from '#extractors/tagger/labels.ts';
import type { Span } from '#extractors/text/span.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';

/** `annotations` are the alignment of `gold`. They name the counts of a vote only where the parsers fail. */
export function labelsOf(gold: GoldRecord, annotations: readonly Annotation[], layout: Layout): Labels {
  const attachments = [gold, ...(gold.items ?? [])].flatMap((each) => each.attachments ?? []);
  const names = [...(gold.attendance ?? []), ...attachments].map(({ name }) => name);
  const spans = annotations.flatMap((each) => labelsFor(each, (span) => nameIn(span, names, layout)));
  const isComplete = (role: Role): boolean =>
    annotations.some((each) => (each.role === 'not-fact' ? each.rejects : each.role) === role);
  const incomplete = roles.filter((role) => !isComplete(role === 'itemNumber' ? 'heading' : role));
  return { spans, incomplete: [...new Set([...incomplete, ...voteParts])] };
}

function labelsFor(annotation: Annotation, narrowed: (span: Span) => Span): Label[] {
  const span = { start: annotation.start, end: annotation.end };
  switch (annotation.role) {
    case 'not-fact':
      return [];
    case 'heading': {
      const heading: Label = { ...span, role: 'heading', level: `${Math.min(annotation.level, 2)}` };
      return annotation.number ? [heading, { ...annotation.number, role: 'itemNumber' }] : [heading];
    }
    case 'decision': {
      const { passages = [span], outcome = 'unknown' } = annotation;
      return passages.map((each, i) => ({ ...each, role: 'decision', outcome, passage: i > 0 ? 'further' : 'first' }));
    }
    case 'vote':
      return [{ ...span, role: 'vote', result: annotation.result ?? 'unstated' }];
    case 'attendee':
      return [{ ...narrowed(span), role: 'attendee', status: annotation.status, office: annotation.office }];
    case 'attachment':
      return [{ ...narrowed(span), role: 'attachment' }];
    default:
      return [{ ...span, role: annotation.role }];
  }
}

/** The longest of the names that is printed in an entry, without the title or number around it. */
function nameIn(entry: Span, names: readonly string[], layout: Layout): Span {
  const tokens = spansIn(tokensOf(layout), entry);
  const [{ start, end } = entry] = names
    .flatMap((name) => findQuote(tokens, name, 0.8))
    .sort((a, b) => b.tokens.length - a.tokens.length);
  return { start, end };
}
