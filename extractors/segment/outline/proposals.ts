// Proposes the competing top-level outlines of a document: numberings, heading styles, bullets and table rows.
import { type Family, familiesOf } from '../headings/families.ts';
import { headsPeople } from '../headings/header-labels.ts';
import type { Candidate, OutlineInput } from '../headings/heading.ts';
import { bestChain, type Chain, isStyled } from '../numbering/chain.ts';
import { headsOfRestarts, type Numbering, numbering, weight, withPeers } from '../numbering/numbering.ts';
import { labelRole } from '../sections/labels.ts';
import { headingPoints, segmentThresholds as t } from '../thresholds.ts';
import { rowThresholds as rows, selectionThresholds as selection } from './row-thresholds.ts';
import type { Proposal } from './selection.ts';
import { bulletHeadings, lineHeadings, rowHeadings } from './unstyled-headings.ts';

/** The proposals that have enough evidence to be an outline. */
export function proposalsOf(
  numbered: readonly Candidate[],
  plain: readonly Candidate[],
  input: OutlineInput,
): Proposal[] {
  const family = withFirstHeading(belowRoll(bestFamily(plain), input), input);
  const found = numbering(numbered, plain, input);
  const { chain } = found;
  const nested = nestedChain(found, family, plain, input);
  const styled = [
    nested ?? scaled(favoured(chain), isEnclosed(chain, family) ? selection.enclosed : 1),
    ...otherChains(chain, numbered, input).map(favoured),
    ...(family.members.length < 2 ? [] : [scaled(family, outranks(chain, family) ? selection.subordinate : 1)]),
  ];
  const isCertain = styled.some(({ members, score }) => weight(members, score, input) > selection.certain);
  return [...styled, ...(isCertain ? [] : unstyled(input))].filter(({ score }) => score >= t.chainFloor);
}

function scaled({ members, score }: Chain, factor: number): Proposal {
  return { members, score: score * factor };
}

function favoured(chain: Chain): Proposal {
  const isStrayNumber =
    chain.members.length === 1 &&
    chain.members.every(({ mark, style }) => style.measured && mark?.close === '' && mark.word === '');
  return scaled(chain, isStrayNumber || chain.score < t.chainFloor ? 0 : t.numberedFavour);
}

/** The best numbering apart from the first, and the first without its least prominent members. */
function otherChains({ members }: Chain, numbered: readonly Candidate[], { blockCount }: OutlineInput): Chain[] {
  const chainOf = (candidates: readonly Candidate[]) => bestChain(candidates, () => null, blockCount);
  const [first, last] = [members[0]?.at ?? 0, members.at(-1)?.at ?? 0];
  const taken = new Set(members.map(({ at }) => at));
  const second = chainOf(numbered.filter(({ at }) => !taken.has(at)));
  const isInside = second.members.filter(({ at }) => at > first && at < last).length > second.members.length / 2;
  const top = members.filter(({ mark }) => mark?.value.length === 1);
  const isWeak = (own: Candidate) =>
    own.mark?.value.length === 1 && top.some((other) => isWeaker(own, other) && own.score < other.score);
  return [
    ...(isInside ? [] : [scaled(second, selection.alternative)]),
    ...(top.some(isWeak)
      ? [chainOf(numbered.filter((own) => own.mark?.numeral === top[0]?.mark?.numeral && !isWeak(own)))]
      : []),
  ].filter((chain) => chain.members.length >= 2);
}

/** The headings above a chain whose numbers run on across them or restart below each. */
function nestedChain(
  { chain, restarts }: Numbering,
  family: Family,
  plain: readonly Candidate[],
  input: OutlineInput,
): Proposal | null {
  const above = (members: readonly Candidate[]): Proposal => ({
    members,
    nested: chain.members.filter((member) => !members.includes(member)),
    score: chain.score * t.numberedFavour + scoreOf(members),
  });
  if (runsUnderHeads(chain, family) || lacksParents(chain, family))
    return above([...membersBefore(chain, family.members[0]), ...family.members]);
  if (chain.score < t.chainFloor) return null;
  const heads = restarts.length > 0 ? headsOfRestarts(chain, restarts, [...input.titles, ...plain]) : [];
  const early = membersBefore(chain, heads[0]).length > t.beforeHeads * chain.members.length;
  if (heads.length > restarts.length * 0.5 && !early)
    return above(withPeers(heads, [...input.titles.filter((title) => heads.includes(title)), ...plain]));
  const numbers = numbersAbove(chain, restarts, input);
  return numbers.length > 0 ? above(numbers) : null;
}

function unstyled({ source, end, candidates }: OutlineInput): Proposal[] {
  const styled = new Set(
    candidates.filter(({ score, mark }) => mark || score > headingPoints.lead).map(({ at }) => at),
  );
  return [bulletHeadings(source, 0, end), rowHeadings(source, end), lineHeadings(source, end)]
    .filter(
      (members) => members.filter(({ at }) => !styled.has(at)).length >= Math.max(t.minHeadings, members.length / 2),
    )
    .map((members) => ({ members, score: scoreOf(members) }));
}

/** `3-A`, `3-B`, `4-A` without a 3 or a 4, below standard titles: those are their parents. */
function lacksParents(chain: Chain, { members }: Family): boolean {
  const standard = members.filter(({ standardTitle }) => standardTitle).length;
  if (standard < Math.max(t.minHeadings, members.length / 2) || membersBefore(chain, members[0]).length > 0)
    return false;
  return chain.members.length > 0 && chain.members.every(({ mark }) => (mark?.value.length ?? 0) > 1);
}

/** Unstyled numbers that no member of a longer series of styled headings interrupts. */
function isEnclosed({ members }: Chain, family: Family): boolean {
  const [first, last] = [members[0]?.at ?? 0, members.at(-1)?.at ?? 0];
  const heads = family.members.filter(({ score }) => score > headingPoints.lead);
  const hasText = last - first >= 2 * (members.length - 1) && members.some(({ standardTitle }) => standardTitle);
  return (
    heads.length >= t.minHeadings &&
    !hasText &&
    !members.some(isStyled) &&
    !heads.some(({ at }) => at > first && at < last)
  );
}

/** With no long paragraph above it, the first heading is taken for a line of the title. Its style and text show it is not. */
function withFirstHeading(family: Family, { titles, source }: OutlineInput): Family {
  const [first] = family.members;
  if (!first) return family;
  const { layout, folded, lexicon } = source;
  const lost = withPeers([first], titles).filter(({ at, blocks, style, title }) => {
    const [said, below] = [folded.slice(title.start, title.end), layout.blocks[at + blocks]];
    if (
      at < t.minParts ||
      at + blocks >= first.at ||
      Math.abs(style.indent - first.style.indent) > 1 ||
      /\d/u.test(said)
    )
      return false;
    return (
      below !== undefined &&
      layout.text[below.end - 1] === '.' &&
      !headsPeople(said, lexicon) &&
      labelRole(said, lexicon) === null
    );
  });
  return { members: [...lost, ...family.members], score: family.score + scoreOf(lost) };
}

function scoreOf(members: readonly Candidate[]): number {
  return members.reduce((sum, { score }) => sum + score, 0);
}

/** If unstyled numbers continue across fewer styled headings, the headings are the items. */
function runsUnderHeads(chain: Chain, family: Family): boolean {
  const [first] = family.members;
  const unstyled = chain.members.filter((member) => !isStyled(member) && member.mark?.value.length === 1);
  if (!first || family.members.length < t.minHeadings) return false;
  if (membersBefore(chain, first).length > t.beforeHeads * chain.members.length) return false;
  if (unstyled.length <= t.unstyledShare * chain.members.length) return false;
  const headed = family.members.filter((head, i) => {
    const end = family.members[i + 1]?.at ?? Infinity;
    return chain.members.some(({ at }) => at > head.at && at < end);
  });
  const standardTitles = ({ members }: Chain) =>
    members.filter(({ standardTitle }) => standardTitle).length / Math.max(1, members.length);
  if (standardTitles(chain) > t.standardTitleNumbers && standardTitles(chain) > standardTitles(family)) return false;
  const interleaved =
    headed.length >= family.members.length * t.headedShare ||
    (headed.length >= 2 && standardTitles(family) > t.headedShare && standardTitles(family) > standardTitles(chain));
  return interleaved && chain.members.length >= t.numbersEach * headed.length;
}

function membersBefore(chain: Chain, head: Candidate | undefined): Candidate[] {
  return chain.members.filter((member) => head !== undefined && member.at < head.at);
}

/** `In the chair`, `Present`, `Apologies`, styled like the items after them, are attendance labels. */
function belowRoll(family: Family, { rolls }: OutlineInput): Family {
  const first = family.members.findIndex((member) => !rolls.has(member));
  const areFields = family.members.slice(0, first).every(({ runIn, standardTitle }) => runIn && !standardTitle);
  if (first < (areFields ? 1 : rows.rollHeads)) return family;
  const members = family.members.slice(first);
  return { members, score: (family.score * members.length) / family.members.length };
}

/** The best family, merged in reading order with families of similar style. */
function bestFamily(plain: readonly Candidate[]): Family {
  const [best, ...others] = familiesOf(plain);
  if (!best) return { members: [], score: 0 };
  const peers = others.filter((other) => other.members.some((member) => member.standardTitle) && alike(other, best));
  const members = [best, ...peers].flatMap((family) => [...family.members]).sort((a, b) => a.at - b.at);
  return { members, score: scoreOf(members) };
}

function alike(a: Family, b: Family): boolean {
  const [x, y] = [a.members[0]?.style, b.members[0]?.style];
  return (
    x !== undefined &&
    y !== undefined &&
    Math.abs(x.size - y.size) < 0.6 &&
    (x.bold === y.bold || x.caps === y.caps) &&
    x.underlined === y.underlined
  );
}

/** Bold numbered headings outrank any number of indented unnumbered ones, which are parts of the items. */
function outranks(chain: Chain, family: Family): boolean {
  const [first] = family.members;
  if (!first || chain.members.length < t.minHeadings || membersBefore(chain, first).length < 1) return false;
  const weaker = family.members.filter((head) => chain.members.every((number) => isWeaker(head, number)));
  return weaker.length >= rows.weakerShare * family.members.length;
}

/** Indented further and no more prominent. */
function isWeaker({ style: head }: Candidate, { style: number }: Candidate): boolean {
  const setIn = !head.centred && !number.centred && head.indent > number.indent + t.sameIndentPt;
  return setIn && (number.bold || number.size > head.size + t.partSizePt) && !(head.size > number.size + 0.6);
}

/** `(19)` above `A.`, `B.`, `C.`: letters are parts of the number directly above them. */
function numbersAbove(chain: Chain, restarts: readonly Candidate[], input: OutlineInput): Candidate[] {
  if (chain.members[0]?.mark?.numeral !== 'letter') return [];
  const numbers = input.candidates.filter(({ mark }) => mark !== null && mark.numeral !== 'letter');
  const heads = headsOfRestarts(chain, restarts, numbers);
  return heads.length === restarts.length + 1 ? heads : [];
}
