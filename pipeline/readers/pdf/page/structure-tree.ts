// Reads the paragraphs of a page from the structure tree of a tagged PDF (ISO 32000-1, 14.7 and 14.8).
import type { Page, StructureNode } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';

/** For each marked-content identifier of a page, the number of its paragraph, counted from 1. */
export type Paragraphs = ReadonlyMap<number, number>;

const paragraphRole = /^(?:P|H\d?|Title|Caption|TOCI|TD|TH|LI)$/u;

/** Empty if the page is not tagged or its tree is damaged. */
export async function taggedParagraphs(page: Page): Promise<Paragraphs> {
  const paragraphs = new Map<number, number>();
  let count = 0;
  // A list entry's label and the first paragraph of its body are printed as one paragraph.
  let afterLabel = false;
  const visit = ({ role = '', id, children = [] }: StructureNode, around: number): void => {
    const identifier = id?.match(/_mc(\d{1,9})$/u)?.[1];
    if (identifier !== undefined && around > 0) paragraphs.set(Number(identifier), around);
    const isParagraph = paragraphRole.test(role);
    const own = isParagraph && !(afterLabel && role === 'P') ? ++count : around;
    if (isParagraph) afterLabel = role === 'LI';
    for (const child of children) visit(child, own);
    if (isParagraph) afterLabel = false;
  };
  const tree = await page.getStructTree().catch(() => null);
  if (tree) visit(tree, 0);
  return paragraphs;
}
