// Reads what is printed with the name of an attachment: its numbers, its pages, and whether it is closed.

import type { AttachmentAnnotation, AttachmentEntry } from '#extractors/annotations/annotation.ts';
import { hull, sameSpan } from '#extractors/annotations/spans.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Attachment } from '#schemas/record.ts';
import { attachmentEntry } from './entry.ts';

type Values = Pick<Attachment, 'name' | 'number' | 'reference' | 'caseNumber' | 'public' | 'pages'>;

/** Characters of an access word that a name may leave out of a title. */
const accessLength = 24;

export function attachmentValues(annotation: AttachmentAnnotation, segmented: Segmented): Values {
  const { entry: listed } = annotation;
  const near = listed && sameSpan(hull(listed.name), annotation) ? listed : entryAround(annotation, segmented);
  return {
    name: nameParts(annotation)
      .map((part) => sliceOf(segmented.layout.text, part))
      .join(' '),
    number: listed?.number ?? near?.number ?? null,
    reference: listed?.reference ?? near?.reference ?? null,
    caseNumber: listed?.caseNumber ?? near?.caseNumber ?? null,
    public: near?.public === false ? false : (listed?.public ?? near?.public ?? null),
    pages: listed?.pages ?? near?.pages ?? null,
  };
}

export const nameParts = (name: AttachmentAnnotation): readonly Span[] =>
  name.entry && sameSpan(hull(name.entry.name), name) ? name.entry.name : [name];

function entryAround(name: Span, segmented: Segmented): AttachmentEntry | null {
  const { text } = segmented.layout;
  const lineEnd = text.indexOf('\n', name.end);
  const end = lineEnd < 0 ? name.end : lineEnd;
  const line = attachmentEntry(segmented, { start: text.lastIndexOf('\n', name.start) + 1, end });
  const isOwn = line && hull(line.name).start >= name.start - (line.public === false ? accessLength : 0);
  return isOwn ? line : attachmentEntry(segmented, { start: name.start, end });
}
