// Finds what the body that met proposes to a higher one under a label of its own, beside what it decides itself.
//
//   The Harbour Committee's proposal to the Council        The Harbour Committee's decision
//   ~The fee is raised by 12 %.~                           The harbour master is to tell the owners.
import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { decided } from '#extractors/annotations/outcome-table.ts';
import { passing } from '#extractors/annotations/proposal.ts';
import { barredBy } from '#extractors/annotations/regions.ts';
import { factSpan, sharedLength } from '#extractors/annotations/spans.ts';
import { referenceIn } from '#extractors/assemble/details/reference.ts';
import { cuesIn, detailWords } from '#extractors/assemble/details/words.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { fold } from '#extractors/text/folding.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Item } from '#schemas/record.ts';
import { minSure } from './rows.ts';

/** Words from the body's name to that of the higher one: "'s proposal to the". */
const maxLabelWords = 4;

/** None if a decision quotes it, may only answer it, or stops the matter. */
export function ownAdvice(item: Item, found: readonly DecisionAnnotation[], draft: Draft): DecisionAnnotation[] {
  const { segmented, regions = [] } = draft;
  const [first] = found;
  const goesAhead = found.every(({ outcome }) => passing.has(outcome) || outcome === 'noted');
  if (!first || first.source === 'profile' || !goesAhead) return [];
  const { source, under } = first;
  return (segmented.items[item.order - 1]?.sections ?? []).flatMap(({ role, heading, body }) => {
    if (role !== 'recommendation' || !heading || body.start >= body.end || !isOwnLabel(heading, draft)) return [];
    const quoted = item.decisions.flatMap((each) => [each, ...(each.operative ?? [])].map(factSpan));
    const isAnswered = sharedLength(quoted, [body]) > 0 || found.some((each) => referenceIn([each], draft) !== null);
    if (isAnswered || barredBy(regions, 'decision', body)) return [];
    const start = body.start + (/^[•–-] /u.exec(sliceOf(segmented.layout.text, body))?.[0].length ?? 0);
    const decision = { start, end: body.end, role: 'decision', source, confidence: minSure, under } as const;
    return decided({ ...decision, operative: [], isLinked: true }, { reading: 'adopted', isFinal: false });
  });
}

function isOwnLabel(heading: Span, { meeting, segmented: { folded, lexicon } }: Draft): boolean {
  const own = fold(meeting.body ?? '');
  const at = own === '' ? -1 : sliceOf(folded, heading).indexOf(own);
  const rest = { start: heading.start + at + own.length, end: heading.end };
  const [superior] = at < 0 ? [] : cuesIn(detailWords(lexicon).superiors, folded, rest);
  if (!superior || folded.startsWith(own, superior.start)) return false;
  return wordCount(folded, rest.start, superior.start) <= maxLabelWords;
}
