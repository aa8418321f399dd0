// Divides a record into single statements that can be compared, whichever ids its facts have.
import { firstOffset } from '#extractors/annotations/spans.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export interface Statement {
  /** The name of the list that holds the fact, such as `decisions`, or else `meeting` or `record`. */
  readonly list: string;
  /** Identifies the fact by its place in the text. */
  readonly fact: string;
  /** The fact that holds it, such as the decision of an amount. */
  readonly owner?: string | undefined;
  readonly item?: string | undefined;
  /** `warning CODE` for an issue, and `link FIELD` for a reference to an attendee. */
  readonly field: string;
  readonly value: string;
}

type Fact = { readonly id?: string; readonly evidence?: readonly Evidence[] };

const nested = ['attendance', 'attendanceChanges', 'items', 'decisions', 'votes', 'attachments', 'amounts'];
const secondary = ['history', 'referrals', 'actions'];

/** The `votes` of a decision are only ids. */
const isPart = (owner: string, field: string) =>
  [...nested, ...secondary].includes(field) && `${owner}.${field}` !== 'decisions.votes';

export const nameOf = (list: string, { evidence = [] }: Fact) => `${list}@${firstOffset(evidence)}`;

/** Without ids and running numbers, and without the quality and review status, which sum up the whole record. */
function statementsOf(record: MinutesRecord): Statement[] {
  const { meeting, issues, extraction, review: _review, ...rest } = record;
  const facts = factsIn(rest, { list: 'record', fact: 'record', path: '' });
  const names = new Map(facts.flatMap(({ value, fact }) => (value.id ? [[value.id, fact] as const] : [])));
  const text = (value: unknown) =>
    JSON.stringify(value, (_key, each) => (typeof each === 'string' && names.get(each)) || each) ?? '';
  const ofFacts = facts.flatMap(({ value, path: _path, ...place }) =>
    Object.entries(value)
      .filter(([field]) => !isPart(place.list, field) && field !== 'id' && field !== 'order')
      .flatMap(([field, each]) => {
        const people = text(each).match(/attendance@\d+/gu) ?? [];
        const unlinked = text(each).replaceAll(/,"person(?:Id)?":(?:null|"attendance@\d+")|"attendance@\d+",?/gu, '');
        return [
          { ...place, field, value: ['null', '[]'].includes(unlinked) ? '' : unlinked },
          ...people.map((person) => ({ ...place, field: `link ${field}`, value: person })),
        ].filter(({ value }) => value !== '');
      }),
  );
  const { confidence, evidence, confirmed = {}, typed = [], ...fields } = meeting;
  const ofMeeting = Object.entries(fields).map(([field, value]) => ({
    ...{ list: 'meeting', fact: `meeting@${field}`, field },
    value: text([value, confidence[field], evidence[field], confirmed[field], typed.includes(field)]),
  }));
  const warnings = issues.map(({ path, code, severity, message }) => {
    const {
      list = 'meeting',
      fact = `meeting@${path.split('/')[2]}`,
      owner,
      item,
    } = facts.findLast((each) => each.path !== '' && `${path}/`.startsWith(`${each.path}/`)) ?? {};
    return { list, fact, owner, item, field: `warning ${code}`, value: `${severity} ${message}` };
  });
  return [
    ...ofFacts,
    ...ofMeeting,
    ...warnings,
    { list: 'record', fact: 'record', field: 'text', value: extraction.textSha256 },
  ];
}

type Place = Pick<Statement, 'list' | 'fact' | 'owner' | 'item'> & { readonly path: string };

function factsIn(value: Fact, place: Place): (Place & { value: Fact })[] {
  const parts = [...nested, ...secondary].flatMap((list) =>
    (isPart(place.list, list) ? ((Reflect.get(value, list) ?? []) as Fact[]) : []).flatMap((part, i) => {
      const fact = nameOf(list, part);
      const item = list === 'items' ? fact : place.item;
      return factsIn(part, { list, fact, owner: place.fact, item, path: `${place.path}/${list}/${i}` });
    }),
  );
  return [{ ...place, value }, ...parts];
}

/** The statements that only one of the records makes. */
export function differences(before: MinutesRecord, after: MinutesRecord): (Statement & { side: 'before' | 'after' })[] {
  const keyOf = ({ item, owner, fact, field, value }: Statement) => [item, owner, fact, field, value].join('|');
  const [old, now] = [statementsOf(before), statementsOf(after)];
  const missingIn = (others: Statement[]) => {
    const keys = new Set(others.map(keyOf));
    return (each: Statement) => !keys.has(keyOf(each));
  };
  return [
    ...old.filter(missingIn(now)).map((each) => ({ ...each, side: 'before' as const })),
    ...now.filter(missingIn(old)).map((each) => ({ ...each, side: 'after' as const })),
  ];
}
