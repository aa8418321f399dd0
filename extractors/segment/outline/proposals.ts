// Proposes the competing top-level outlines of a document: a numbering and a heading style.
import { type Family, familiesOf } from '../headings/families.ts';
import type { Candidate, OutlineInput } from '../headings/heading.ts';
import { type Chain, isStyled } from '../numbering/chain.ts';
import { headsOfRestarts, type Numbering, numbering, withPeers } from '../numbering/numbering.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import type { Proposal } from './selection.ts';

/** The proposals that have enough evidence to be an outline. */
export function proposalsOf(
  numbered: readonly Candidate[],
  plain: readonly Candidate[],
  input: OutlineInput,
): Proposal[] {
  const family = bestFamily(plain);
  const found = numbering(numbered, plain, input);
  const { chain } = found;
  const nested = nestedChain(found, family, plain, input);
  const proposals = [nested ?? favoured(chain), ...(family.members.length < 2 ? [] : [family])];
  return proposals.filter(({ score }) => score >= t.chainFloor);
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
  if (runsUnderHeads(chain, family)) return above([...membersBefore(chain, family.members[0]), ...family.members]);
  if (chain.score < t.chainFloor) return null;
  const heads = restarts.length > 0 ? headsOfRestarts(chain, restarts, [...input.titles, ...plain]) : [];
  const early = membersBefore(chain, heads[0]).length > t.beforeHeads * chain.members.length;
  if (heads.length > restarts.length * 0.5 && !early)
    return above(withPeers(heads, [...input.titles.filter((title) => heads.includes(title)), ...plain]));
  const numbers = numbersAbove(chain, restarts, input);
  return numbers.length > 0 ? above(numbers) : null;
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

/** `(19)` above `A.`, `B.`, `C.`: letters are parts of the number directly above them. */
function numbersAbove(chain: Chain, restarts: readonly Candidate[], input: OutlineInput): Candidate[] {
  if (chain.members[0]?.mark?.numeral !== 'letter') return [];
  const numbers = input.candidates.filter(({ mark }) => mark !== null && mark.numeral !== 'letter');
  const heads = headsOfRestarts(chain, restarts, numbers);
  return heads.length === restarts.length + 1 ? heads : [];
}
