// A linear model gives the kinds of the sums under a label of recommendation or decision. `npm run train:sums` fits it.

import { type ItemScope, wordsIn } from '#extractors/assemble/details/place.ts';
import { detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import { isOldText } from '#extractors/languages/old-spelling.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { overlaps } from '#extractors/text/span.ts';
import { tablesAmong } from '../lists.ts';
import type { PrintedSum } from '../sums.ts';
import { isAgainst } from '../wording.ts';
import { kindFeatures, type Section } from './features.ts';
import committed from './weights.json' with { type: 'json' };

/** A `part` is a share or the source of another sum. `rebudgeting` raises a budget to what is spent anyway. */
export const proposedKinds = ['expenditure', 'part', 'rebudgeting', 'income', 'fee', 'other'] as const;
export type ProposedKind = (typeof proposedKinds)[number];

/** For each feature, its weights in the order of `proposedKinds`. */
export type KindWeights = Readonly<Record<string, readonly number[]>>;

/** The language of the labels. */
const language = 'da';
/** The probabilities of expenditure from which a sum is unknown, and from which it counts. */
export const proposedLimits = { doubtful: 0.2, sure: 0.5 } as const;
/** A rise in a budget may be called spending or not, so a sure one is unknown. */
const rebudgetingShare = 0.35;

/** Words of a line that is a point of a recommendation, although it may look like a row. */
const maxRowWords = 12;

/** The labels are from councils and committees of today. A club's board prints no recommendations, and buys in other words. */
function isLikeLabelled({ segmented: { layout, lexicon, items }, context }: ItemScope): boolean {
  if (lexicon.language.code !== language) return false;
  // Minutes of today may name old years.
  const year = Number(context.meetingDate?.slice(0, 4) ?? 0);
  if (year <= lexicon.language.historical.until && isOldText(layout.text, lexicon)) return false;
  const body = fold(context.bodies.join(', '));
  const { committees, superiors } = detailWords(lexicon);
  const isCouncil = hasPhrase(committees, body) || hasPhrase(superiors, body);
  const recommends = items.some(({ sections }) => sections.some(({ role }) => role === 'recommendation'));
  return recommends || isCouncil;
}

/** The features of each sum that the model reads. `sums` are those of the item, and `wording` is that of its decisions. */
export function proposedFeatures(
  sums: readonly PrintedSum[],
  wording: readonly Section[],
  scope: ItemScope,
): Map<PrintedSum, string[]> {
  if (sums.length === 0 || !isLikeLabelled(scope)) return new Map();
  const labelled = scope.segment.sections.filter(({ role }) => role === 'recommendation' || role === 'decision');
  const readable = sums.filter(({ hasSign, grant, head }) => hasSign && !grant && head !== 'payments');
  const sections = [...labelled, ...wording];
  const bySection = Map.groupBy(readable, (sum) => sections.find(({ body }) => overlaps(body, sum)));
  const recommended = [...bySection].flatMap(([section, own]) => (section?.role === 'recommendation' ? own : []));
  return new Map(
    [...bySection].flatMap(([section, own]) =>
      section ? own.map((sum) => [sum, kindFeatures(sum, own, recommended, section, scope)] as const) : [],
    ),
  );
}

export function opinionOn(features: readonly string[], weights: KindWeights): NonNullable<PrintedSum['tagged']> {
  const odds = proposedKinds.map((_, i) =>
    Math.exp(features.reduce((sum, name) => sum + (weights[name]?.[i] ?? 0), 0)),
  );
  const total = odds.reduce((sum, each) => sum + each, 0);
  const chance = (kind: ProposedKind): number => (odds[proposedKinds.indexOf(kind)] ?? 0) / total;
  const best = proposedKinds[odds.indexOf(Math.max(...odds))] ?? 'other';
  return {
    kind: best === 'part' || best === 'rebudgeting' ? 'other' : best,
    expenditure: chance('expenditure') + rebudgetingShare * chance('rebudgeting'),
  };
}

/** The model's opinion replaces the tagger's. Where the tagger is turned off, no sum has a kind. */
export function withProposedKinds(
  sums: readonly PrintedSum[],
  wording: readonly Section[],
  scope: ItemScope,
): PrintedSum[] {
  const described = proposedFeatures(scope.candidates ? sums : [], wording, scope);
  // The model takes each sum to be adopted. A decision's text may end before its list does.
  const stated = new Set(sums.filter((sum) => wording.some(({ body }) => overlaps(body, sum))));
  const isRow = (sum: PrintedSum): boolean => sum.list !== undefined && wordsIn(scope, sum.line) <= maxRowWords;
  const lists = new Set([...stated].filter(isRow).map(({ list }) => list));
  const { folded, lexicon } = scope.segmented;
  const read = sums.map((sum): PrintedSum => {
    // An amendment often names only the sum, and not what it is for.
    if (hasCue(detailWords(lexicon).amendments, folded, sum.sentence)) return sum;
    const features = stated.has(sum) || (isRow(sum) && lists.has(sum.list)) ? described.get(sum) : undefined;
    const list = isRow(sum) ? sum.list : undefined;
    return features ? { ...sum, list, tagged: opinionOn(features, committed), isProposed: true } : sum;
  });
  const likeOthers = new Map(tablesAmong(read.filter(({ isProposed }) => isProposed)).flatMap(withCommonOpinion));
  return read.map((sum) => likeOthers.get(sum) ?? sum);
}

/** A row of a name and a sum says nothing by itself, so one that may be spent is as likely to as the middle row of its list. */
function withCommonOpinion(rows: readonly PrintedSum[]): [PrintedSum, PrintedSum][] {
  const chance = ({ tagged }: PrintedSum): number => tagged?.expenditure ?? 0;
  const middle = rows.toSorted((a, b) => chance(a) - chance(b))[Math.floor((rows.length - 1) / 2)];
  if (!middle || new Set(rows.map(({ line }) => line)).size < rows.length) return [];
  return rows
    .filter((row) => !isAgainst(row.wording) && chance(row) >= proposedLimits.doubtful && chance(row) < chance(middle))
    .map((row) => [row, { ...row, tagged: middle.tagged }]);
}
