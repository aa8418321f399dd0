// Writes the text of `extract --explain` for one meeting: every source's candidates, by role and in page order.
import { annotationSources, meetingFields } from '../annotations/annotation.ts';
import type { Region } from '../annotations/regions.ts';
import type { Found } from '../annotators/annotators.ts';
import type { Annotated } from '../assemble/draft.ts';
import { linesIn } from '../layout/evidence.ts';
import { pdfPageOf } from '../layout/geometry/logical-pages.ts';
import type { Layout } from '../layout/model.ts';
import { type Role, roles } from '../tagger/labels.ts';
import { type Span, sliceOf } from '../text/span.ts';
import { describeAttributes } from './attributes.ts';
import { type Entry, entriesOf } from './entries.ts';
import { motionLines } from './motions.ts';
import { outcomeLines } from './outcomes.ts';
import { quote } from './quote.ts';

const roleOrder: ReadonlySet<Role> = new Set([...meetingFields, 'attendee', ...roles] as const);

const widths = { page: 7, source: 10, status: 23 } as const;

export function explainMeeting(found: Pick<Found, 'candidates'>, annotated: Annotated, fileName: string): string {
  const { layout } = annotated.segmented;
  const entries = entriesOf(found, annotated).map((entry) => ({ entry, page: pageOf(layout, entry) }));
  const rank = ({ source }: Entry): number => annotationSources.indexOf(source);
  entries.sort(
    (a, b) => (a.page ?? 0) - (b.page ?? 0) || a.entry.start - b.entry.start || rank(a.entry) - rank(b.entry),
  );
  const byRole = Map.groupBy(entries, ({ entry }) => entry.role);
  const sections = [...roleOrder].flatMap((role) => {
    const lines = byRole.get(role)?.map(({ entry, page }) => lineOf(entry, page, layout.text));
    return lines ? [[role, ...lines].join('\n')] : [];
  });
  const motions = motionLines(found, annotated);
  if (motions.length > 0) sections.push(['motions', ...motions].join('\n'));
  const outcomes = outcomeLines(annotated);
  if (outcomes.length > 0) sections.push(['outcomes', ...outcomes].join('\n'));
  const regions = annotated.notes.regions?.map((region) => regionLine(region, layout)) ?? [];
  if (regions.length > 0) sections.push(['regions', ...regions].join('\n'));
  const [first = 1, last = first] = [layout.pdfPages[0]?.number, layout.pdfPages.at(-1)?.number];
  const title = `${quote(fileName)}, ${first === last ? `page ${first}` : `pages ${first}-${last}`}`;
  return `${[title, ...(sections.length > 0 ? sections : ['No source has a candidate.'])].join('\n\n')}\n`;
}

/** Null for a value that is not printed, such as supplied metadata. */
function pageOf(layout: Layout, { start, end }: Span): number | null {
  const [line] = start < end ? linesIn(layout, { start, end }) : [];
  return line ? pdfPageOf(layout, line.page) : null;
}

function regionLine(region: Region, layout: Layout): string {
  const page = `p. ${pageOf(layout, region) ?? '-'}`.padEnd(widths.page);
  return `  ${page}  ${region.kind.padEnd(widths.source)}  ${quote(sliceOf(layout.text, region))}`;
}

function lineOf(entry: Entry, page: number | null, text: string): string {
  const columns = [
    (page === null ? '-' : `p. ${page}`).padEnd(widths.page),
    entry.source.padEnd(widths.source),
    entry.score.toFixed(2),
    entry.status.padEnd(widths.status),
    page === null ? '(not printed)' : quote(sliceOf(text, entry)),
    describeAttributes(entry, text).join('; '),
  ];
  return `  ${columns.join('  ').trimEnd()}`;
}
