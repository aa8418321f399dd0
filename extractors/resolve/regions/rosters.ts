// Finds the rosters: runs of attendees with no business between them.
import type { Region } from '#extractors/annotations/regions.ts';
import { byStart, hull, overlapIndex } from '#extractors/annotations/spans.ts';
import { accepted } from '#extractors/tagger/decode/choice.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Survey } from './survey.ts';

/** Characters between two names of a roster: room for a title and a label. */
const maxGap = 80;
/** Fewer may be named in a sentence. */
const minNames = 3;

export function rosterRegions(survey: Survey): Region[] {
  const { outline, decisions, votes } = survey;
  const businessAt = overlapIndex<Span>([...decisions, ...votes, ...outline.items.map(({ heading }) => heading)]);
  const runs: Span[][] = [];
  for (const name of accepted(survey, 'attendee').sort(byStart)) {
    const last = runs.at(-1)?.at(-1);
    if (last && name.start - last.end <= maxGap && businessAt(hull([last, name])).length === 0) runs.at(-1)?.push(name);
    else runs.push([name]);
  }
  return runs.filter(({ length }) => length >= minNames).map((run) => ({ ...hull(run), kind: 'roster' }));
}
