// Keeps the names that a site has shown, when the linking prefers others only because meetings have come or gone.
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { isInCapitals } from '#catalogue/links/bodies/capitals.ts';
import { unnamedBody } from '#catalogue/links/bodies/resolution.ts';
import { differBySlip } from '#catalogue/links/bodies/slips.ts';
import { slug } from '#catalogue/links/names.ts';
import { givenByUser } from '#catalogue/tables/meetings.ts';
import { type Archive, capitalised, type KeptNames, type Meeting } from '../documents/archive.ts';
import { shortId } from '../paths.ts';
import { keyOf } from '../version.ts';
import type { NameTest } from './disclosure.ts';
import type { ShownName } from './history.ts';

/** Another name takes over once twice as many meetings print it, and at least so many more. */
const decisiveLead = 3;

interface Row extends Record<ShownName['field'], string | null> {
  readonly id: string;
  readonly scope: string;
  readonly bodyId: string;
  readonly printedOrganization: string | null;
  readonly printedBody: string | null;
  readonly isOrganizationGiven: number;
  readonly isNameGiven: number;
}

interface Inputs {
  readonly archive: Archive;
  /** By the short id of each published document and of its earlier versions. */
  readonly published: ReadonlyMap<string, Meeting>;
  /** A digest of the edits of bodies. */
  readonly edits: string;
  readonly mayShow: NameTest;
}

const headingOf = (row: Row): string => keyOf(row.printedOrganization, row.printedBody).slice(0, 8);

/** `names` is the next history. It keeps those of organizations and bodies that this site does not have. */
export async function keepNames(
  earlier: readonly ShownName[],
  inputs: Inputs,
): Promise<{ kept: KeptNames; names: ShownName[] }> {
  const { archive, published, edits } = inputs;
  const rows = rowsOf<Row>(
    archive.db,
    `SELECT m.id, b.scope, b.id AS bodyId, b.organization, b.name, m.organization AS printedOrganization, m.body AS printedBody,
        b.organization_reason IN ('supplied', '${givenByUser}') AS isOrganizationGiven, b.name_given AS isNameGiven
      FROM meetings m JOIN bodies b ON b.id = m.body_id ORDER BY m.id`,
  ).filter(({ id }) => archive.byId.has(id));
  const kept = new Map<string, Partial<Record<ShownName['field'], string>>>();
  const names = earlier.filter(({ headings }) => Object.keys(headings).every((id) => !published.has(id)));
  for (const field of ['organization', 'name'] as const) {
    const groupOf = (row: Row): string => (field === 'name' ? row.bodyId : row.scope);
    const heirs = heirsOf(
      earlier.filter((shown) => shown.field === field),
      new Map(rows.map((row) => [row.id, groupOf(row)])),
      published,
    );
    for (const [group, own] of Map.groupBy(rows, groupOf)) {
      const linked = own[0]?.[field] ?? null;
      const before = heirs.get(group);
      const isOther = before && capitalised(before.name) !== capitalised(linked ?? '');
      const old = isOther && (await stays(before, own, inputs)) ? before.name : null;
      if (old !== null) for (const { bodyId } of own) kept.set(bodyId, { ...kept.get(bodyId), [field]: old });
      const headings = Object.fromEntries(own.map((row) => [shortId(row.id), headingOf(row)]));
      const name = old ?? linked;
      if (name !== null) names.push({ field, name, headings, edits, isKept: old !== null });
    }
  }
  return { kept, names };
}

/** Each name goes to the group that has most of its meetings. Of several, the one with most meetings there wins. */
function heirsOf(
  names: readonly ShownName[],
  groups: ReadonlyMap<string, string>,
  published: Inputs['published'],
): Map<string, ShownName> {
  const claims = names.flatMap((shown) => {
    const own = Object.keys(shown.headings).flatMap((id) => groups.get(published.get(id)?.id ?? '') ?? []);
    const [most = []] = [...Map.groupBy(own, (group) => group).values()].sort(
      (one, other) => other.length - one.length,
    );
    return most[0] === undefined ? [] : { group: most[0], count: most.length, shown };
  });
  return new Map(claims.sort((one, other) => one.count - other.count).map(({ group, shown }) => [group, shown]));
}

/** A name gives way to what a person has typed, corrected or revised, and to a clear majority. A slip gives way at once. */
async function stays(before: ShownName, own: readonly Row[], { published, edits, mayShow }: Inputs): Promise<boolean> {
  const isOrganization = before.field === 'organization';
  const isGiven = own.some((row) => (isOrganization ? row.isOrganizationGiven : row.isNameGiven));
  const isRewritten = isInCapitals(before.name) && !isInCapitals(own[0]?.[before.field] ?? '');
  if (isGiven || isRewritten || before.name === unnamedBody || (before.edits ?? edits) !== edits) return false;
  const headings = new Map(
    Object.entries(before.headings).map(([id, heading]) => [published.get(id)?.id ?? id, heading]),
  );
  if (own.some((row) => (headings.get(row.id) ?? headingOf(row)) !== headingOf(row))) return false;
  const hasSameMeetings = headings.size === own.length && own.every(({ id }) => headings.has(id));
  if (hasSameMeetings && !before.isKept) return false;
  const printing = (name: string | null | undefined): number =>
    own.filter((row) => name && slug((isOrganization ? row.printedOrganization : row.printedBody) ?? '') === slug(name))
      .length;
  const [old, linked] = [printing(before.name), printing(own[0]?.[before.field])];
  if (linked >= Math.max(2 * old, old + decisiveLead)) return false;
  if (old === 1 && (linked > 1 || !isOrganization) && differBySlip(before.name, own[0]?.[before.field] ?? ''))
    return false;
  const meetings = own.flatMap(({ id }) => published.get(shortId(id)) ?? []);
  return mayShow({ name: before.name, isOrganization, meetings, mayBeWithheld: true });
}
