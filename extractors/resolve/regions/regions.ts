// Maps the regions of a meeting before any role is resolved.

import type { Region } from '#extractors/annotations/regions.ts';
import { byStart, hull } from '#extractors/annotations/spans.ts';
import { layoutThresholds } from '#extractors/layout/thresholds.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { agendaRegions } from './agendas.ts';
import { appendixRegions } from './appendices.ts';
import { correctionRegions } from './corrections.ts';
import { endingRegions } from './endings.ts';
import { formRegions } from './forms.ts';
import { historyRegions } from './history.ts';
import { quotationRegions } from './quotations.ts';
import { reportRegions } from './reports.ts';
import { rosterRegions } from './rosters.ts';
import { type Survey, surveyOf } from './survey.ts';
import { tableRegions } from './tables.ts';

const detectors: readonly ((survey: Survey) => readonly Region[])[] = [
  // Each sees all candidates, and no other region.
  historyRegions,
  quotationRegions,
  correctionRegions,
  reportRegions,
  agendaRegions,
  rosterRegions,
  consentRegions,
  formRegions,
  tableRegions,
  appendixRegions,
  endingRegions,
  footerRegions,
  noteRegions,
];

const maps = new WeakMap<Tagging['candidates'], readonly Region[]>();

/** In printed order. The map follows from the candidates alone, whatever a profile waives. */
export function regionsOf({ rules, candidates, regions: given }: Tagging): readonly Region[] {
  const known = given ?? maps.get(candidates);
  if (known) return known;
  const survey = surveyOf({ rules, candidates });
  const regions = detectors.flatMap((detect) => detect(survey)).sort(byStart);
  maps.set(candidates, regions);
  return regions;
}

/** An item that is adopted as a block, with its sub-items. */
function consentRegions({ outline: { items, folded, lexicon } }: Survey): Region[] {
  return items
    .filter(({ title }) => hasPhrase(voteMatchers(lexicon).consent, sliceOf(folded, title)))
    .map((item) => items.filter(({ id, parent }) => id === item.id || parent === item.id))
    .map((list) => ({ ...hull(list.map(({ body }) => body)), kind: 'consent' }));
}

/** The bare number of the last page, far below its text. Layout removes only one that other pages continue. */
function footerRegions({ outline: { layout } }: Survey): Region[] {
  const { furnitureZone, footerGapEm } = layoutThresholds;
  const [above, last] = layout.blocks.slice(-2).map(({ lines }) => lines.at(-1));
  if (!above || !last || sliceOf(layout.text, hull(layout.blocks.slice(-1))) !== `${last.page}`) return [];
  const isLow = last.baseline > (1 - furnitureZone) * (layout.pages[last.page - 1]?.height ?? Infinity);
  const isApart = last.baseline - above.baseline > footerGapEm * last.size;
  return isLow && isApart ? [{ ...hull(last.words), kind: 'footer' }] : [];
}

/** The notes in the margin, unless they state an outcome. */
function noteRegions({ rules: { segmented } }: Survey): Region[] {
  return segmented.layout.blocks
    .filter((block) => block.isNote && !outcomeIn(segmented, [block]))
    .map(({ start, end }) => ({ start, end, kind: 'note' }));
}
