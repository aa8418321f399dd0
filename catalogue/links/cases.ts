// Groups items into cases by case number and by links between items.

export interface CaseItem {
  readonly id: string;
  readonly organizationKey: string;
  readonly caseNumber: string | null;
  readonly title: string;
}

/** `from` is referred to, or was previously handled as, `to`. */
export interface ItemLink {
  readonly from: string;
  readonly to: string;
  readonly reason: string;
  /** The items are one matter even if their case numbers differ. */
  readonly joinsCases?: boolean;
}

export interface LinkedCase {
  readonly id: string;
  readonly organizationKey: string;
  readonly numberKey: string | null;
  readonly items: readonly { readonly item: CaseItem; readonly reason: string }[];
}

/** A shorter value is an item number or an extraction error. */
const shortestNumber = 3;

/** Normalises a case number, so that `05.04.00-P20-3-23` equals `05.04.00 – p20-3-23`. Null if implausible. */
export function numberKey(printed: string): string | null {
  const key = printed
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/\s/g, '')
    .replaceAll(/[‐‑–—]/g, '-');
  return key.length >= shortestNumber && /\d/.test(key) ? key : null;
}

/** The key without the mark of a revision, such as `-1`, `a` or `-rev2`. What remains must still be a whole number. */
export function unrevisedKey(key: string): string {
  const base = key.replace(/(?<=\d)(?:[-/._]0?[1-9]|[-/._]?(?:\p{L}|(?:\p{L}{2,9}|[rv])[-.]?\d{0,2}))$/u, '');
  return /\d\D{1,9}\d|\d{5}/u.test(base) ? base : key;
}

/**
 * Groups the items of a scope, given oldest first, by case number. An item without a number joins the case of
 * its linked items, unless they belong to several cases. Items with the same value in `separated` are a case apart.
 */
export function linkCases(
  items: readonly CaseItem[],
  links: readonly ItemLink[],
  separated: ReadonlyMap<string, number> = new Map(),
): LinkedCase[] {
  const drafts = new Map<string, { item: CaseItem; reason: string }[]>();
  const caseOf = new Map<string, string>();
  const apart = items.filter(({ id }) => separated.has(id));
  for (const group of Map.groupBy(apart, ({ id }) => separated.get(id)).values())
    for (const item of group) {
      caseOf.set(item.id, `${item.organizationKey}/${group[0]?.id}`);
      appendTo(drafts, `${item.organizationKey}/${group[0]?.id}`, { item, reason: 'separated by a user' });
    }
  for (const item of items) {
    const key = item.caseNumber === null ? null : numberKey(item.caseNumber);
    if (key === null || separated.has(item.id)) continue;
    caseOf.set(item.id, `${item.organizationKey}/${key}`);
    appendTo(drafts, `${item.organizationKey}/${key}`, { item, reason: 'its case number' });
  }
  for (const { from, to, reason } of links.filter(({ joinsCases }) => joinsCases)) {
    const [kept, joined] = [caseOf.get(from), caseOf.get(to)];
    if (kept === undefined || joined === undefined || kept === joined) continue;
    for (const { item } of drafts.get(joined) ?? []) {
      caseOf.set(item.id, kept);
      appendTo(drafts, kept, { item, reason });
    }
    drafts.delete(joined);
  }
  const reasons = new Map(links.toReversed().flatMap(({ from, to, reason }) => [from, to].map((id) => [id, reason])));
  for (const group of groupsOf(items, links, caseOf)) {
    const cases = new Set([...group.neighbours].flatMap((id) => caseOf.get(id) ?? []));
    const [first] = group.items;
    const [only = first && `${first.organizationKey}/${first.id}`] = cases;
    if (cases.size > 1 || only === undefined) continue;
    for (const item of group.items) appendTo(drafts, only, { item, reason: reasons.get(item.id) ?? '' });
  }
  const order = new Map(items.map(({ id }, index) => [id, index]));
  return [...drafts]
    .map(([id, members]) => linkedCase(id, members, order))
    .sort((one, other) => (one.id < other.id ? -1 : 1));
}

function linkedCase(id: string, members: LinkedCase['items'], order: ReadonlyMap<string, number>): LinkedCase {
  const items = members.toSorted((one, other) => (order.get(one.item.id) ?? 0) - (order.get(other.item.id) ?? 0));
  const numbered = items.find(({ item }) => item.caseNumber !== null && numberKey(item.caseNumber) !== null)?.item;
  return {
    id,
    organizationKey: items[0]?.item.organizationKey ?? '',
    numberKey: numbered?.caseNumber == null ? null : numberKey(numbered.caseNumber),
    items,
  };
}

interface Group {
  /** Connected items without a case number, in input order. */
  readonly items: readonly CaseItem[];
  /** Adjacent items that have a case number. */
  readonly neighbours: ReadonlySet<string>;
}

function groupsOf(
  items: readonly CaseItem[],
  links: readonly ItemLink[],
  caseOf: ReadonlyMap<string, string>,
): Group[] {
  const beside = new Map<string, string[]>();
  for (const { from, to } of links) {
    appendTo(beside, from, to);
    appendTo(beside, to, from);
  }
  const seen = new Set<string>();
  const order = new Map(items.map((item, index) => [item.id, { item, index }]));
  const groups: Group[] = [];
  for (const { id } of items) {
    if (seen.has(id) || caseOf.has(id) || !beside.has(id)) continue;
    const reached = walk(id, beside, caseOf);
    for (const found of reached.inside) seen.add(found);
    const inside = [...reached.inside].flatMap((member) => order.get(member) ?? []);
    inside.sort((one, other) => one.index - other.index);
    groups.push({ items: inside.map(({ item }) => item), neighbours: reached.border });
  }
  return groups;
}

/** Traverses items without a case number; returns them and the numbered items at the boundary. */
function walk(start: string, beside: ReadonlyMap<string, readonly string[]>, caseOf: ReadonlyMap<string, string>) {
  const inside = new Set([start]);
  const border = new Set<string>();
  for (const id of inside) for (const next of beside.get(id) ?? []) (caseOf.has(next) ? border : inside).add(next);
  return { inside, border };
}

function appendTo<Value>(lists: Map<string, Value[]>, key: string, value: Value): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [value]);
  else list.push(value);
}
