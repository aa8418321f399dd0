// Builds attachments from annotations, and links them to the links, files and pages of the PDF.

import type { Attachment } from '#schemas/record.ts';
import type { Annotation, AttachmentAnnotation } from '../annotations/annotation.ts';
import { ruleOf } from '../annotations/annotation.ts';
import { sharedLength, spansIn } from '../annotations/spans.ts';
import { evidenceOf } from '../layout/evidence.ts';
import { linkedSpans } from '../layout/links.ts';
import type { Segmented } from '../outline/model.ts';
import { appendicesOf, attachmentFor } from '../parse/attachments/appended-pages.ts';
import { attachmentValues, nameParts } from '../parse/attachments/values.ts';
import { fileNameOf } from '../text/file-names.ts';
import type { Built } from './build.ts';
import { buildFacts } from './build.ts';
import { valuesOf } from './typed-values.ts';

type BuiltAttachment = Built<'attachment', Attachment>;

export function buildAttachments(annotations: readonly Annotation[], segmented: Segmented): BuiltAttachment[] {
  const built = buildFacts<'attachment', Attachment>(annotations, {
    role: 'attachment',
    parse: (annotation) => attachmentAt(annotation, segmented),
    valuesOf: valuesOf.attachment,
    retype: Object.assign,
  });
  const unlinked = new Set(built.map(({ fact }) => fact));
  for (const appendix of built.length > 0 ? appendicesOf(segmented) : []) {
    const heading = [...unlinked].find(({ evidence }) => sharedLength(evidence, [appendix.entry]) > 0);
    const listed = attachmentFor(
      appendix,
      [...unlinked].filter((each) => each !== heading),
    );
    for (const owner of [heading, listed].filter((each) => each !== undefined)) {
      owner.appended = appendix.pages;
      unlinked.delete(owner);
    }
  }
  return built;
}

function attachmentAt(annotation: AttachmentAnnotation, segmented: Segmented): Attachment {
  const { layout } = segmented;
  const entry = attachmentValues(annotation, segmented);
  const { name } = entry;
  const [link] = [annotation, annotation.entry ?? annotation].flatMap((span) => spansIn(linkedSpans(layout), span));
  return {
    id: '',
    number: entry.number,
    name,
    reference: entry.reference,
    caseNumber: entry.caseNumber,
    fileName: fileNameOf(name),
    public: entry.public,
    pages: entry.pages,
    url: link?.url ?? null,
    embeddedFile: layout.info.attachmentsEmbedded.find((file) => isSameFile(file, name)) ?? null,
    confidence: annotation.confidence,
    evidence: nameParts(annotation).flatMap((part) => evidenceOf(layout, part, ruleOf(annotation))),
  };
}

function isSameFile(file: string, name: string): boolean {
  const bare = (text: string) =>
    text
      .toLowerCase()
      .replace(/\.[a-z\d]{2,5}$/u, '')
      .replaceAll(/[\s_-]{1,5}/gu, ' ')
      .trim();
  return bare(file) === bare(name);
}
