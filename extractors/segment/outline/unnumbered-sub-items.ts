// Finds sub-items without numbers: a series of lines in one style.
import { type Family, familiesOf } from '../headings/families.ts';
import type { Candidate, OutlineInput } from '../headings/heading.ts';
import { headingPoints, segmentThresholds as t } from '../thresholds.ts';
import { rowThresholds as rows } from './row-thresholds.ts';

/**
 * Plain headings below the top ones: at least two that look alike, unless the document's plain headings are labels. Where
 * the top ones are numbered and styled, leads without any style ("Amendment A1: …") are text.
 */
export function plainSubs(
  top: readonly Candidate[],
  above: readonly Candidate[],
  inside: readonly Candidate[],
  input: OutlineInput,
): Candidate[] {
  if (input.labelled) return [];
  const heads = new Set(above.map((candidate) => candidate.at + candidate.blocks));
  const styled = top.every(({ mark, style }) => mark !== null && (style.bold || style.underlined || style.caps));
  const all = familiesOf(inside);
  const families = all.filter(
    ({ members }) =>
      members.length >= 2 &&
      !(styled && members.every(({ score }) => score <= headingPoints.lead)) &&
      weaker(members, top) &&
      !mostlyUnder(members, heads),
  );
  const [best] = families;
  if (!best || (top.every(({ mark }) => mark !== null) && introduceLists(best.members, input))) return [];
  return all
    .flatMap((family) => (family === best || hasSameStyle(family, best) ? family.members : []))
    .sort((a, b) => a.at - b.at);
}

/**
 * `AFSV` among `Roof works`, both underlined at one indent: capitals or run-in text do not make a different
 * kind of heading.
 */
function hasSameStyle({ members: [a] }: Family, { members: [b] }: Family): boolean {
  if (!a?.style.underlined || !b?.style.underlined) return false;
  const sameEdge = Math.abs(a.style.indent - b.style.indent) < t.sameIndentPt;
  return sameEdge && Math.abs(a.style.size - b.style.size) < 0.6;
}

/**
 * Lines that mostly follow a heading directly belong to it (second line, address, name). Real sub-headings
 * also occur later.
 */
function mostlyUnder(members: readonly Candidate[], heads: ReadonlySet<number>): boolean {
  const under = members.filter(({ at, runIn }) => !runIn && heads.has(at)).length;
  return under > members.length / 2 && members.length - under < rows.subsFurtherDown;
}

/** Sub-headings are set no larger than the headings above them. */
function weaker(members: readonly Candidate[], top: readonly Candidate[]): boolean {
  const size = Math.max(...top.map((candidate) => candidate.style.size));
  return members.every((member) => member.style.size <= size + 0.6);
}

/** `Incoming:`, `Outgoing:` on lines of their own label the lists of a numbered item. */
function introduceLists(members: readonly Candidate[], { source }: OutlineInput): boolean {
  return (
    members.filter(({ title, runIn }) => !runIn && source.layout.text[title.end] === ':').length > members.length / 2
  );
}
