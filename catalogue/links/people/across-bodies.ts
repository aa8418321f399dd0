// Finds the people of several bodies who are one person. A name alone never shows that.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { mergedPrefix } from '../edits/people.ts';
import { fullness, type NameForm, nameForm, omitsPart, standsFor } from '../name-forms.ts';
import { slug } from '../names.ts';
import { rules } from '../rules.ts';
import { dayOrNull, textOrNull } from '../values.ts';
import { isMayoralTitle } from './office-keys.ts';
import { countBelow, distance, type Period } from './periods.ts';

/** A person in one body. */
interface Seat {
  readonly id: string;
  readonly body: string;
  readonly form: NameForm;
  readonly party: string | null;
  readonly across: string | null;
  /** The name and the party, if there is one. */
  readonly partyKey: string | null;
  readonly terms: readonly Period[];
}

type Pair = readonly [Seat, Seat];

export function linkAcrossBodies(db: DatabaseSync, scope: string): void {
  const seats = seatsOf(db, scope);
  const people = new Map(seats.flatMap((seat) => (seat.across?.startsWith(mergedPrefix) ? [] : [[seat, [seat]]])));
  const pairs = [...byParty(seats), ...byColleagues(db, scope, seats), ...byTitle(db, scope, seats)];
  for (const [one, other] of withoutAmbiguous(pairs)) {
    const [first, second] = [people.get(one), people.get(other)];
    if (!first || first === second || !second?.every((seat) => first.every((known) => mayBeOne(seat, known)))) continue;
    first.push(...second);
    for (const seat of second) people.set(seat, first);
  }
  const update = db.prepare('UPDATE people SET across = ? WHERE id = ?');
  const ofParty = Map.groupBy(seats, ({ partyKey }) => partyKey);
  for (const [seat, same] of people) {
    const partyKey = same.find((each) => each.partyKey)?.partyKey ?? null;
    const isWhole = partyKey !== null && ofParty.get(partyKey)?.every((each) => same.includes(each));
    const across = same.length < 2 ? null : isWhole ? partyKey : (same.map(({ id }) => id).sort()[0] ?? null);
    if (across !== seat.across) update.run(across, seat.id);
  }
}

function seatsOf(db: DatabaseSync, scope: string): Seat[] {
  const rows = db.prepare(
    `SELECT p.id, p.body_id, p.name, p.parties ->> 0 AS party, p.across, t.first_date, t.last_date
      FROM bodies b JOIN people p ON p.body_id = b.id LEFT JOIN roster t ON t.person = p.id
      WHERE b.scope = ? AND NOT p.ambiguous ORDER BY p.id`,
  );
  return [...Map.groupBy(rows.all(scope), ({ id }) => String(id))].flatMap(([id, terms]) => {
    const [row = {}] = terms;
    const form = nameForm(String(row.name));
    const party = row.party === null ? null : slug(String(row.party));
    if (form === null) return [];
    return {
      id,
      body: String(row.body_id),
      form,
      party,
      across: textOrNull(row.across),
      partyKey: party === null ? null : `${scope}/${slug(String(row.name))}/${party}`,
      terms: terms.flatMap((term) => periodIn(term) ?? []),
    };
  });
}

function periodIn(row: Record<string, SQLOutputValue>): Period | null {
  const [first, last] = [dayOrNull(row.first_date), dayOrNull(row.last_date)];
  return first === null || last === null ? null : { first, last };
}

const pairsOf = <Each>(all: readonly Each[]): (readonly [Each, Each])[] =>
  all.flatMap((each, at) => all.slice(0, at).map((earlier) => [earlier, each] as const));

/** The same name and party, unless a body has two such people. */
function byParty(seats: readonly Seat[]): Pair[] {
  return [...Map.groupBy(seats, ({ partyKey }) => partyKey)].flatMap(([key, same]) =>
    key === null || new Set(same.map(({ body }) => body)).size < same.length ? [] : pairsOf(same),
  );
}

/** The mayor, or an official with a full name and a title such as "Town Clerk", whom several bodies list at one time. */
function byTitle(db: DatabaseSync, scope: string, seats: readonly Seat[]): Pair[] {
  const byId = new Map(seats.map((seat) => [seat.id, seat]));
  const rows = db.prepare(
    `SELECT a.person, a.title, min(m.date) AS first_date, max(m.date) AS last_date, max(a.role IN ('staff', 'secretary')) AS official
      FROM meetings m CROSS JOIN attendance a ON a.meeting = m.id WHERE m.scope = ? AND a.title NOT NULL GROUP BY +a.person, a.title`,
  );
  const posts = rows.all(scope).flatMap((row) => {
    const [seat, period, title] = [byId.get(String(row.person)), periodIn(row), String(row.title)];
    if (!seat || !period) return [];
    if (isMayoralTitle(title)) return { seat, period, key: seat.form.family };
    const isOfficial = row.official === 1 && seat.terms.length === 0 && fullness(seat.form) === 2;
    return isOfficial ? { seat, period, key: `${seat.form.key}/${slug(title)}` } : [];
  });
  return [...Map.groupBy(posts, ({ key }) => key).values()]
    .flatMap(pairsOf)
    .flatMap(([one, other]): Pair[] =>
      distance(one.period, other.period) <= rules.termSlackDays ? [[one.seat, other.seat]] : [],
    );
}

const fits = ({ form: short }: Seat, { form: full }: Seat): boolean =>
  short.family === full.family && (short.key === full.key || standsFor(short, full) || omitsPart(short, full));

/** A surname that is paired with two members, such as "Ada Finch" and "Tom Finch", is joined to no fuller name. */
function withoutAmbiguous(pairs: readonly Pair[]): Pair[] {
  const lengthened = pairs.flatMap((pair) => {
    const [short, full] = fullness(pair[0].form) < fullness(pair[1].form) ? pair : [pair[1], pair[0]];
    return fullness(short.form) < fullness(full.form) && fits(short, full) ? { pair, short, full } : [];
  });
  const ambiguous = new Set(
    [...Map.groupBy(lengthened, ({ short }) => short).values()].flatMap((own) => {
      const members = new Set(own.flatMap(({ full }) => (full.terms.length > 0 ? full : [])));
      const differ = ([one, other]: Pair): boolean => one.form.given[0]?.[0] !== other.form.given[0]?.[0];
      return pairsOf([...members]).some(differ) ? own.map(({ pair }) => pair) : [];
    }),
  );
  return pairs.filter((pair) => !ambiguous.has(pair));
}

function mayBeOne(one: Seat, other: Seat): boolean {
  const partiesDiffer = one.party !== null && other.party !== null && one.party !== other.party;
  return one.body !== other.body && !partiesDiffer && (fits(one, other) || fits(other, one));
}

/**
 * A meeting that lists several sitting members of another body lists those very people. Short names agree by chance more
 * often, so they must also make up most of the meeting or of that body. The pairs that most meetings show come first.
 */
function byColleagues(db: DatabaseSync, scope: string, seats: readonly Seat[]): Pair[] {
  const members = seats.filter(({ terms }) => terms.length > 0);
  const [ofBody, ofFamily] = [
    Map.groupBy(members, ({ body }) => body),
    Map.groupBy(members, ({ form }) => form.family),
  ];
  const candidates = new Map(
    seats.map((seat) => [
      seat.id,
      (ofFamily.get(seat.form.family) ?? []).flatMap((other): Pair[] => (mayBeOne(seat, other) ? [[seat, other]] : [])),
    ]),
  );
  const support = new Map([...candidates.values()].flat().map((pair) => [pair, 0]));
  if (support.size === 0) return [];
  const turns = turningDays(members);
  for (const { people, days } of listsOf(db, scope)) {
    const pairs = people.flatMap((id) => candidates.get(id) ?? []);
    if (pairs.length < rules.sharedMembers) continue;
    // Between two turns, a list shows the same pairs.
    for (const alike of Map.groupBy(days, (day) => countBelow(turns, day + 1)).values()) {
      const [day = 0] = alike;
      const sits = ({ terms }: Seat): boolean =>
        terms.some((term) => distance(term, { first: day, last: day }) <= slack);
      const fitting = pairs.filter(([, other]) => sits(other));
      for (const [body, own] of Map.groupBy(fitting, ([, other]) => other.body))
        for (const pair of shownPairs(own, people.length, () => ofBody.get(body)?.filter(sits).length ?? 0))
          support.set(pair, (support.get(pair) ?? 0) + alike.length);
    }
  }
  return [...support]
    .filter(([, count]) => count > 0)
    .sort(([, one], [, other]) => other - one)
    .map(([pair]) => pair);
}

/** Days before and after a term in which its member counts as sitting. */
const slack = Math.floor(rules.termSlackDays / 2);

/** The days on which a member begins to count as sitting, or no longer does, in their order. */
const turningDays = (members: readonly Seat[]): number[] =>
  members
    .flatMap(({ terms }) => terms.flatMap(({ first, last }) => [first - slack, last + slack + 1]))
    .sort((one, other) => one - other);

/** The lists of people, without staff, each with the days of the meetings that print it. */
function listsOf(db: DatabaseSync, scope: string): { people: string[]; days: number[] }[] {
  const rows = db.prepare(
    `SELECT people, json_group_array(date) AS dates FROM (SELECT m.date, (SELECT json_group_array(a.person)
        FROM attendance a WHERE a.meeting = m.id AND +a.role <> 'staff') AS people
      FROM meetings m WHERE m.scope = ? AND +m.date NOT NULL) GROUP BY people`,
  );
  return rows.all(scope).map(({ people, dates }) => ({
    people: [...new Set<string>(JSON.parse(String(people)))],
    days: JSON.parse(String(dates)).map((date: string) => dayOrNull(date) ?? 0),
  }));
}

/** Of the pairs of a meeting's people and the sitting members of one other body, those that the meeting shows to be one. */
function shownPairs(pairs: readonly Pair[], listed: number, countSitting: () => number): Pair[] {
  const sure = pairs.filter((pair) =>
    pairs.every((each) => each === pair || (each[0] !== pair[0] && each[1] !== pair[1])),
  );
  if (sure.length < rules.sharedMembers) return [];
  const full = sure.filter((pair) => pair.every(({ form }) => fullness(form) === 2));
  const weight = full.length + rules.shortNameWeight * (sure.length - full.length);
  const isMostOf = (size: number): boolean => weight > rules.sharedPart * size;
  if (full.length === sure.length || isMostOf(listed) || isMostOf(countSitting())) return sure;
  return full.length >= rules.sharedMembers ? full : [];
}
