// Shows how each outcome came about: the proposal, what it asks, what answers it, and the row of the table.
import { type DecisionAnnotation, originalOf } from '../annotations/annotation.ts';
import { outcomeOf } from '../annotations/outcome-table.ts';
import type { Proposal } from '../annotations/proposal.ts';
import { hull } from '../annotations/spans.ts';
import { assemble } from '../assemble/assemble.ts';
import type { Annotated } from '../assemble/draft.ts';
import { type Span, sliceOf } from '../text/span.ts';
import { quote } from './quote.ts';

export function outcomeLines(annotated: Annotated): string[] {
  const { items, origins, segmented } = assemble(annotated);
  const quoted = (spans: readonly Span[]): string => quote(sliceOf(segmented.layout.text, hull(spans)));
  return items.flatMap(({ decisions }) =>
    decisions.flatMap(({ id, text, outcome }) => {
      const origin = origins.get(id);
      if (origin?.role !== 'decision') return [];
      const { proposal, joined = [], outcome: read }: DecisionAnnotation = originalOf(origin);
      const chain = proposal ? [proposal, ...joined].map((each) => describeProposal(each, quoted)) : [];
      const stated = proposal && read === outcome ? [] : [`${outcome} by ${origin.source}`];
      return [`  ${id}  ${quote(text)}`, ...[...chain, ...stated].map((line) => `    ${line}`)];
    }),
  );
}

function describeProposal(proposal: Proposal, quoted: (spans: readonly Span[]) => string): string {
  const { words, number, asks = 'do', reading, mainVerb, wording, check, result, onList, isFinal } = proposal;
  const { votes = [], amendments = [] } = proposal;
  const answers = [
    `read as ${reading}`,
    mainVerb && `main verb ${mainVerb}`,
    wording && `wording ${wording} (${check})`,
    ...amendments.map((fate) => `amendment ${fate}`),
    ...votes.map((vote) => `vote ${vote ?? 'without result'}`),
    result && `motion ${result.fate}`,
    onList && `list ${onList}`,
    isFinal === false && 'another body decides',
  ];
  const { outcome, reason } = outcomeOf(proposal);
  const asked = [number && `${number}.`, words && quoted(words), `asks to ${asks.replace('-', ' ')}`];
  return `${asked.filter(Boolean).join(' ')}; ${answers.filter(Boolean).join(', ')}; so ${outcome} by ${reason}`;
}
