// Checks that every visible word of the PDF is body text or furniture, and reports what was left out of the facts.
import type { Issue } from '#schemas/codes.ts';
import type { Word } from '#schemas/pages.ts';
import { issueOf } from '../assemble/issues.ts';
import { readWords } from '../judgement/scan-layer.ts';
import { pdfPageOf } from '../layout/geometry/logical-pages.ts';
import { isInMargin } from '../layout/geometry/rotation.ts';
import type { Layout, Line } from '../layout/model.ts';

/** Fewer sideways words within the margins are column headings or the labels of a chart. */
const sidewaysPassage = 20;

/** Messages give counts and never quote, since the words may belong to a closed item. */
export function wordIssues(layout: Layout): Issue[] {
  return [...pageIssues(layout), ...excludedIssues(layout)];
}

/** Opens the message of an agenda's issue, by which the catalogue knows a packet. */
export const enclosureNote = 'The enclosed minutes of an earlier meeting';

const excluded = [
  ['comment', 'Comments in the margin'],
  ['translation', 'A column in a second language'],
  ['enclosure', enclosureNote],
] as const;

function excludedIssues(layout: Layout): Issue[] {
  return excluded.flatMap(([kind, what]) => {
    const first = layout.furniture.find((each) => each.kind === kind);
    if (!first) return [];
    const message = `${what}, from page ${pdfPageOf(layout, first.line.page)}, gave no facts.`;
    return [issueOf('TEXT_EXCLUDED', 'info', '/extraction', message)];
  });
}

function pageIssues(layout: Layout): Issue[] {
  const byPage = (lines: readonly Line[]): Map<number, Line[]> =>
    Map.groupBy(lines, ({ page }) => pdfPageOf(layout, page));
  const placed = byPage([...layout.blocks.flatMap(({ lines }) => lines), ...layout.furniture.map(({ line }) => line)]);
  const struck = byPage(layout.furniture.flatMap(({ kind, line }) => (kind === 'struck' ? [line] : [])));
  const margins = byPage(layout.furniture.flatMap(({ kind, line }) => (kind === 'margin' ? [line] : [])));
  return layout.pdfPages.flatMap((page, i) => {
    const report = (code: Issue['code'], severity: Issue['severity'], count: number, what: string): Issue[] =>
      count > 0
        ? [
            issueOf(
              code,
              severity,
              `/extraction/pages/${i}`,
              `Page ${page.number} has ${count} ${count === 1 ? 'word' : 'words'} ${what}.`,
            ),
          ]
        : [];
    const sideways = countOf((margins.get(page.number) ?? []).flatMap((line) => sidewaysWords(layout, line)));
    return [
      ...report(
        'TEXT_LOST',
        'error',
        lostCount(readWords(page), placed.get(page.number)),
        'missing from the extracted text',
      ),
      ...report(
        'TEXT_LOST',
        sideways < sidewaysPassage ? 'info' : 'warning',
        sideways,
        'at an angle to the rest, from which no facts were read',
      ),
      ...report('TEXT_STRUCK', 'info', countIn(struck.get(page.number)), 'struck through and excluded from the facts'),
    ];
  });
}

function sidewaysWords({ pages }: Layout, line: Line): Word[] {
  const page = pages[line.page - 1];
  return line.words.flatMap(({ word }) => (page && word.turned && !isInMargin(page, word.box) ? [word] : []));
}

/** Layout joins a raised ending to its number, so there may be fewer words though no character is lost. */
function lostCount(read: readonly Word[], lines: readonly Line[] = []): number {
  const lengthOf = (words: readonly Word[]) =>
    words.reduce((sum, { text }) => sum + text.replaceAll(/[^\p{L}\p{N}]/gu, '').length, 0);
  const lost = countOf(read) - countIn(lines);
  return lost > 0 && lengthOf(read) > lengthOf(lines.flatMap(({ words }) => words.map(({ word }) => word))) ? lost : 0;
}

function countIn(lines: readonly Line[] = []): number {
  return lines.reduce((sum, { words }) => sum + countOf(words.map(({ word }) => word)), 0);
}

/** Dashes that fill a line are no words. */
function countOf(words: readonly Word[]): number {
  return words.reduce((sum, { text }) => sum + Number(/[\p{L}\p{N}]/u.test(text)), 0);
}
