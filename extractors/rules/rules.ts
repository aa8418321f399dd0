// Runs the rules on a segmented document. They locate facts, and build none.

import type { HeadingAnnotation } from '../annotations/annotation.ts';
import { headingSpan, hull } from '../annotations/spans.ts';
import type { Annotated } from '../assemble/draft.ts';
import type { Segmented } from '../outline/model.ts';
import { withEnclosureLines } from '../outline/sections/enclosure-lines.ts';
import type { FactContext } from '../parse/context.ts';
import { historyIn } from '../parse/history/history.ts';
import { attendeeFinder } from '../parse/people/entries.ts';
import { voteColumnsIn } from '../parse/votes/vote-columns.ts';
import { sliceOf } from '../text/span.ts';
import { attachmentAnnotations } from './attachments/attachments.ts';
import { attendanceOf } from './attendance/attendance.ts';
import { quorumOf } from './attendance/sentences/quorum.ts';
import { decisionsAndVotes } from './decisions/decisions.ts';
import { withUnheadedDecisions } from './decisions/unheaded-decisions.ts';
import { asBareList } from './extract/bare-list.ts';
import { asExtract } from './extract/extract.ts';
import { headerOf } from './meeting/meeting.ts';
import { approvalStatusOf } from './meeting/meeting-kind.ts';

/** Pure. */
export function applyRules(outlined: Segmented): Annotated {
  const printed = outlined.items.some(({ isListed }) => isListed) ? outlined : asExtractOrList(outlined);
  const header = headerOf(printed);
  const segmented = withEnclosureLines(withUnheadedDecisions(printed, header.context));
  const history = segmented.items
    .flatMap((item) => historyIn(item, segmented, header.context))
    .filter(({ isCertain }) => isCertain);
  const { attendees, statements, ...people } = attendanceOf(segmented, history);
  const find = attendeeFinder(attendees, segmented);
  const context: FactContext = {
    ...header.context,
    personId: (name) => find(name)?.entry?.name ?? null,
    attendanceStatements: statements,
    voteColumns: voteColumnsIn(segmented.layout, segmented.lexicon),
  };
  return {
    segmented,
    reading: {
      ...{ context, fields: header.fields, ...people },
      approvalStatus: approvalStatusOf(segmented),
      quorum: quorumOf(segmented),
    },
    annotations: [
      ...header.annotations,
      ...headingAnnotations(segmented, printed),
      ...attendees,
      ...attachmentAnnotations(segmented),
      ...segmented.items.flatMap((item, i) => decisionsAndVotes(item, i, { segmented, context })),
    ],
    notes: {},
  };
}

function asExtractOrList(outlined: Segmented): Segmented {
  const extract = asExtract(outlined);
  // Without a number, the heading of an extract may be the head of a list.
  return extract.extract && extract.items[0]?.number ? extract : (asBareList(outlined) ?? extract);
}

/** `printed` lacks the items that only wrap a decision. */
function headingAnnotations({ items, layout }: Segmented, printed: Segmented): HeadingAnnotation[] {
  const previousEnds = new Map(printed.items.map(({ heading }, i) => [heading, printed.items[i - 1]?.body.end]));
  return items.map((item) => {
    const { heading, title, number, numberSpan, level, confidence, body } = item;
    const span = headingSpan(item);
    const isMisread = number !== null && number !== (numberSpan && sliceOf(layout.text, numberSpan));
    return {
      ...{ ...hull([span]), role: 'heading', source: 'rules', rule: 'item-chain', confidence, inOrder: true },
      ...{ from: heading.start, to: heading.end, number: numberSpan, level, lead: previousEnds.get(heading) },
      ...(isMisread && { correctedNumber: number }),
      ...(item.isListed && { isListed: true }),
      ...(span !== title && { title }),
      ...(body.start < heading.end && { textStart: body.start }),
      ...(!previousEnds.has(heading) && { body }),
    };
  });
}
