// Finds doubts about people: one member under two names, names that fit several people, and voters who fit nobody.
import type { DatabaseSync } from 'node:sqlite';
import { withinOneEdit } from '#extractors/text/similarity.ts';
import { isAssembly } from '../links/bodies/name-similarity.ts';
import { fullness, isClipped, type NameForm, nameForm, omitsPart, standsFor, wordsOf } from '../links/name-forms.ts';
import { slug } from '../links/names.ts';
import { rules } from '../links/rules.ts';
import { type Document, documentOf, rowsOf } from './rows.ts';
import type { Finding } from './schema.ts';

interface Appearance extends Document {
  readonly bodyId: string;
  readonly body: string;
  readonly personName: string;
}

/** The first appearance of a person. */
interface Person extends Appearance {
  readonly person: string;
  /** 1 for a member, and for the holder of an office. */
  readonly member: number;
  /** 1 for someone whom the lists give another role than a member's, and who is no member. */
  readonly guest: number;
  readonly ambiguous: number;
  readonly form: NameForm;
  /** Oldest first. `listed` is 1 in a list of attendees, and 0 in a vote or an election. */
  readonly appearances: readonly (Document & { readonly listed: number })[];
}

/** Two people who appear further apart than this are taken for namesakes. */
const maxYearsApart = 4;
/** Letters from which a word that differs in one of them may be a misspelling. */
const minMisspelled = 4;
/** Letters of a nickname. */
const [minNickname, maxNickname] = [2, 5];

export function peopleDoubts(db: DatabaseSync): Finding[] {
  const people = readPeople(db);
  const known = people.filter(({ ambiguous }) => !ambiguous);
  const similarTo = similarPeople(known);
  // Anyone may move a motion at a general meeting, whose minutes seldom list those who came.
  const voters = rowsOf<Appearance>(
    db,
    `SELECT DISTINCT v.body_id AS bodyId, v.body_name AS body, v.name AS personName, d.id, d.name, v.date
      FROM unknown_voters v JOIN documents d ON d.id = v.meeting WHERE v.body_id NOT NULL ORDER BY v.date, d.id, v.name`,
  ).filter(({ body }) => !isAssembly(body));
  return [
    ...people.flatMap((person) => (person.ambiguous ? ambiguityDoubts(person, similarTo(person)) : [])),
    ...duplicateDoubts(known, similarTo),
    ...[...Map.groupBy(voters, ({ bodyId, personName }) => `${bodyId}/${slug(personName)}`)].flatMap(([key, all]) =>
      all.slice(0, 1).map(
        (first): Finding => ({
          ...nameDoubt('unknown-voter', first, all, similarTo(first)),
          key,
          subjects: [first.bodyId],
        }),
      ),
    ),
  ];
}

/** The id of every row begins with that of its meeting. */
const mentions = [
  ['attendance', 'person', 1, ''],
  ['ballots', 'person', 0, 'AND +attendance IS NULL'],
  ['elections', 'person', 0, ''],
  ['votes', 'mover_person', 0, ''],
  ['votes', 'seconder_person', 0, ''],
].map(
  ([table, column, listed, condition]) =>
    `SELECT ${column} AS person, substr(id, 1, 64) AS meeting, ${listed} AS listed FROM ${table} WHERE +${column} NOT NULL ${condition}`,
);

/** By person, in the order of the documents. One pass over each table takes far less time than a query for each person. */
function readAppearances(db: DatabaseSync, documents: readonly Document[]): Map<string, Person['appearances']> {
  const orderOf = new Map(documents.map(({ id }, order) => [id, order]));
  const rows = rowsOf<{ person: string; meetings: string }>(
    db,
    `SELECT person, group_concat(listed || meeting) AS meetings FROM (${mentions.join(' UNION ALL ')}) GROUP BY person`,
  );
  return new Map(
    rows.map(({ person, meetings }) => {
      const isListed = new Map<number, boolean>();
      for (const mention of meetings.split(',')) {
        const order = orderOf.get(mention.slice(1));
        if (order !== undefined && !isListed.get(order)) isListed.set(order, mention.startsWith('1'));
      }
      const appearances = Array.from(Int32Array.from(isListed.keys()).sort(), (order) => {
        const { id, name, date } = documents[order] as Document;
        return { id, name, date, listed: Number(isListed.get(order)) };
      });
      return [person, appearances];
    }),
  );
}

function readPeople(db: DatabaseSync): Person[] {
  const documents = rowsOf<Document>(
    db,
    'SELECT d.id, d.name, m.date FROM meetings m JOIN documents d ON d.id = m.id WHERE m.preferred ORDER BY m.date NULLS LAST, m.id',
  );
  const appearancesOf = readAppearances(db, documents);
  const people = rowsOf<Omit<Person, keyof Document | 'form' | 'appearances'>>(
    db,
    `SELECT p.id AS person, p.name AS personName, p.ambiguous, b.id AS bodyId, b.name AS body,
      p.member OR p.id IN (SELECT person FROM office_terms WHERE office_key <> 'unknown') AS member,
      p.id IN (SELECT person FROM attendance WHERE role IN ('guest', 'staff')) AS guest
      FROM people p JOIN bodies b ON b.id = p.body_id ORDER BY p.id`,
  );
  return people.flatMap((person) => {
    const appearances = appearancesOf.get(person.person) ?? [];
    const [first, form] = [appearances[0], nameForm(person.personName)];
    return first && form
      ? [{ ...person, guest: person.member ? 0 : person.guest, ...documentOf(first), form, appearances }]
      : [];
  });
}

/** Finds the people of a body whose name may be the given one. They share a word, unless one is a misspelled short name. */
function similarPeople(people: readonly Person[]): (named: Appearance) => Person[] {
  const keysOf = (body: string, form: NameForm, kinds: readonly string[]): string[] =>
    [...wordsOf(form).filter(({ length }) => length > 1), ...kinds.map((kind) => `${kind} ${form.family[0]}`)].map(
      (key) => `${body} ${key}`,
    );
  const index = Map.groupBy(
    people.flatMap((person) =>
      keysOf(person.bodyId, person.form, [fullness(person.form) < 2 ? 'short' : 'full']).map((key) => ({
        key,
        person,
      })),
    ),
    ({ key }) => key,
  );
  return (named) => {
    const form = nameForm(named.personName);
    if (form === null) return [];
    const keys = keysOf(named.bodyId, form, fullness(form) < 2 ? ['short', 'full'] : ['short']);
    return [...new Set(keys.flatMap((key) => index.get(key)?.map(({ person }) => person) ?? []))]
      .filter((other) => other !== named && (mayBe(form, other.form) || mayBe(other.form, form)))
      .sort(
        (one, other) =>
          other.member - one.member ||
          other.appearances.length - one.appearances.length ||
          (one.person < other.person ? -1 : 1),
      );
  };
}

/** True if `short` is `full` abbreviated, or with one word misspelled. */
function mayBe(short: NameForm, full: NameForm): boolean {
  return standsFor(short, full) || omitsPart(short, full) || isClipped(short, full) || hasTypo(short, full);
}

function hasTypo(short: NameForm, full: NameForm): boolean {
  const [words, others] = [wordsOf(short), wordsOf(full)];
  const isMisspelled = (word: string, other = ''): boolean =>
    Math.min(word.length, other.length) >= minMisspelled && word[0] === other[0] && withinOneEdit(word, other);
  if (words.length === 1) return isMisspelled(short.family, full.family);
  const differing = words.flatMap((word, at) => (word === others[at] ? [] : isMisspelled(word, others[at])));
  return words.length === others.length && differing.length === 1 && differing.every(Boolean);
}

/** Of two people with one surname. A nickname is short, and keeps the initial and the next letter or consonant: "Mike", "Tom". */
function mayBeNickname(short: Person, full: Person): boolean {
  const [nickname = '', name = ''] = [short.form.given[0], full.form.given[0]];
  const isShorter = nickname.length >= minNickname && nickname.length <= maxNickname && nickname.length < name.length;
  const consonant = /[^aeiouy]/u.exec(nickname.slice(1))?.[0] ?? ' ';
  const isAlike = nickname[0] === name[0] && (nickname[1] === name[1] || name.includes(consonant, 1));
  return isShorter && isAlike && !short.guest && !full.guest;
}

/** Those who may be this person: they are not listed together, and no user has split them. */
function candidatesFor(person: Person, similar: readonly Person[]): Person[] {
  const lists = ({ appearances }: Person): Set<string> =>
    new Set(appearances.flatMap(({ id, listed }) => (listed ? id : [])));
  const years = ({ appearances }: Person): number[] =>
    appearances.flatMap(({ date }) => (date ? Number(date.slice(0, 4)) : []));
  const endsLongBefore = (one: Person, other: Person): boolean =>
    (years(other)[0] ?? 0) - (years(one).at(-1) ?? Number.POSITIVE_INFINITY) > maxYearsApart;
  // One meeting may list a member twice, as in its header and below the signatures, with a typing error in one place.
  const isSlip = (rare: Person, usual: Person): boolean =>
    rare.appearances.length === 1 && usual.appearances.length > 1 && hasTypo(rare.form, usual.form);
  return similar.filter(
    (each) =>
      (each.member || person.member) &&
      ![each, person].some((one) => one.person.includes('.split-')) &&
      !endsLongBefore(each, person) &&
      !endsLongBefore(person, each) &&
      (lists(each).isDisjointFrom(lists(person)) || isSlip(person, each)),
  );
}

/** The name to keep comes first. */
type Pair = readonly [kept: Person, doubted: Person];

/** A pair is found from its rarer person, who must have no other candidate. */
function pairOf(person: Person, [other, second]: readonly Person[]): Pair[] {
  if (other === undefined || second !== undefined) return [];
  const lead = other.appearances.length - person.appearances.length;
  if (lead < 0 || (lead === 0 && other.person > person.person)) return [];
  return [standsFor(other.form, person.form) ? [person, other] : [other, person]];
}

/** One doubt for each name. It offers a merge only if there is one candidate, and neither of the two is a guest. */
function duplicateDoubts(people: readonly Person[], similarTo: (person: Person) => Person[]): Finding[] {
  const families = Map.groupBy(people, ({ bodyId, form }) => `${bodyId} ${form.family}`);
  const candidates = (person: Person): Person[] => {
    const similar = candidatesFor(person, similarTo(person));
    if (similar.length > 0) return similar;
    const family = families.get(`${person.bodyId} ${person.form.family}`) ?? [];
    return candidatesFor(
      person,
      family.filter((other) => mayBeNickname(person, other) || mayBeNickname(other, person)),
    );
  };
  const pairs = people.flatMap((person) => pairOf(person, candidates(person)));
  return [...Map.groupBy(pairs, ([, doubted]) => doubted)].flatMap(([doubted, own]): Finding[] => {
    // The minutes themselves tell a guest from the members.
    if (doubted.guest) return [];
    const all = [...new Set([...candidates(doubted), ...own.map(([kept]) => kept)])];
    const [only, second] = all;
    if (!only || second || only.guest) {
      const replaces = own.map((pair) => pair.map(({ person }) => person));
      return [
        { ...nameDoubt('ambiguous-name', doubted, doubted.appearances, all), subjects: [doubted.person], replaces },
      ];
    }
    const pair = [only, doubted];
    return [
      {
        kind: 'duplicate-person',
        meetings: Math.min(...pair.map(({ appearances }) => appearances.length)),
        body: doubted.body,
        names: pair.map(({ personName }) => personName),
        subjects: pair.map((one) => one.person),
        documents: pair.map(documentOf),
        action: 'merge',
      },
    ];
  });
}

/** A name that fits nobody, such as two names run together, cannot be settled by saying who it is. */
function ambiguityDoubts(person: Person, similar: readonly Person[]): Finding[] {
  const fitting = similar.filter(({ form }) => standsFor(person.form, form));
  if (!fitting.some(({ member }) => member)) return [];
  // A list that repeats the only such member by a shorter name adds nothing to that member's attendance.
  const listed = new Set(fitting[0]?.appearances.flatMap((each) => (each.listed ? each.id : [])));
  const isRepeat = person.appearances.every((each) => each.listed && listed.has(each.id));
  if (fitting.length === 1 && listed.size >= rules.series && isRepeat) return [];
  return [{ ...nameDoubt('ambiguous-name', person, person.appearances, fitting), subjects: [person.person] }];
}

function nameDoubt(kind: Finding['kind'], first: Appearance, all: readonly Document[], fitting: Person[]): Finding {
  const guests = fitting.flatMap(({ guest, personName }) => (guest ? personName : []));
  return {
    kind,
    meetings: new Set(all.map(({ id }) => id)).size,
    body: first.body,
    names: [first.personName],
    documents: [documentOf(first)],
    action: 'name',
    suggestions: [...new Set(fitting.map(({ personName }) => personName))],
    ...(guests.length > 0 && { guests }),
  };
}
