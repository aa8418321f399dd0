// Builds attachments from annotations. The rest of the line may hold the number and reference, or mark one as closed.
import type { Attachment } from '../../schemas/record.ts';
import { type Annotation, type AttachmentAnnotation, ruleOf } from '../annotations/annotation.ts';
import { sharedLength } from '../annotations/spans.ts';
import { appendicesOf, attachmentFor } from '../parse/attachments/appended-pages.ts';
import { type AttachmentEntry, attachmentEntry } from '../parse/attachments/entry.ts';
import type { Segmented } from '../segment/model.ts';
import { attachmentOf } from '../sources/rules/attachments/attachments.ts';
import { evidenceOf, type Span } from '../text/span.ts';
import { type Built, buildFacts, type Known } from './build.ts';
import { valuesOf } from './typed-values.ts';

type BuiltAttachment = Built<'attachment', Attachment>;

export function buildAttachments(annotations: readonly Annotation[], segmented: Segmented): BuiltAttachment[] {
  const built = buildFacts<'attachment', Attachment>(annotations, {
    role: 'attachment',
    ruled: ({ parsed }) => parsed,
    parse: (annotation, known) => attachmentAt(annotation, known, segmented),
    valuesOf: valuesOf.attachment,
    retype: Object.assign,
  });
  return withAppendedPages(built, segmented);
}

function attachmentAt(
  annotation: AttachmentAnnotation,
  known: Known<Attachment> | undefined,
  segmented: Segmented,
): Attachment {
  const { confidence } = annotation;
  if (known?.isSame) return { ...known.fact, confidence };
  const { layout } = segmented;
  const own = {
    ...attachmentOf(segmented, entryAround(annotation, segmented), annotation, '', layout.info.attachmentsEmbedded),
    confidence,
    evidence: evidenceOf(layout, annotation, ruleOf(annotation)),
  };
  if (!known) return own;
  const { fact: near } = known;
  return {
    ...near,
    ...own,
    number: near.number ?? own.number,
    reference: near.reference ?? own.reference,
    caseNumber: near.caseNumber ?? own.caseNumber,
    public: own.public === false ? false : (near.public ?? own.public),
    pages: near.pages ?? own.pages,
    url: own.url ?? near.url,
    embeddedFile: own.embeddedFile ?? near.embeddedFile,
  };
}

function entryAround(name: Span, segmented: Segmented): AttachmentEntry {
  const { text } = segmented.layout;
  const lineEnd = text.indexOf('\n', name.end);
  const end = lineEnd < 0 ? name.end : lineEnd;
  const line = attachmentEntry(segmented, { start: text.lastIndexOf('\n', name.start) + 1, end });
  const entry = line && line.name.start >= name.start ? line : attachmentEntry(segmented, { start: name.start, end });
  const bare = { number: null, reference: null, caseNumber: null, public: null, pages: null, marked: false };
  return { ...(entry ?? bare), name };
}

/** Links the attachments that the rules did not find to the documents appended to the minutes. */
function withAppendedPages(built: BuiltAttachment[], segmented: Segmented): BuiltAttachment[] {
  const added = built.filter(({ lineage }) => !lineage.at(-1)?.parsed).map(({ fact }) => fact);
  if (added.length === 0) return built;
  const pages = new Map(
    appendicesOf(segmented).map((appendix) => [
      added.find(({ evidence }) => sharedLength(evidence, [appendix.entry]) > 0) ?? attachmentFor(appendix, added),
      appendix.pages,
    ]),
  );
  return built.map((entry) => {
    const appended = pages.get(entry.fact);
    return appended ? { ...entry, fact: { ...entry.fact, appended } } : entry;
  });
}
