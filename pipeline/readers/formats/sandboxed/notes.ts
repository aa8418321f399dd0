// Checks whether a text with the name of a README or an index page is minutes.
import { holdsMeeting } from '#extractors/meetings/holds-meeting.ts';
import type { TextPage } from './text-pdf.ts';
import { readText } from './typeset.ts';

export async function isMinutes(file: Buffer, name: string): Promise<boolean> {
  return showsMeeting((await readText(file, name)).pages);
}

export function showsMeeting(pages: readonly TextPage[]): boolean {
  const rows = pages.flatMap(({ lines }) => [...Map.groupBy(lines, ({ baseline }) => baseline).values()]);
  return holdsMeeting(rows.map((row) => row.map(({ text }) => text.trim()).join(' ')));
}
