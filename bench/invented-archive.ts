// Invents the minutes of towns for benchmarks: with sums, returning matters, joint meetings and misread names.
import fs from 'node:fs';
import path from 'node:path';
import { type Chance, chanceOf } from '#fixtures/chance.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Amount, Item, MinutesRecord } from '#schemas/record.ts';
import {
  ballot,
  decision,
  inventedRecord,
  inventedVersion,
  item,
  person,
  section,
  sha256,
  vote,
} from '#tests/catalogue/invented.ts';

/** As real minutes have: a few short items and some long ones. */
const itemsPerMeeting = 12;
const standingTitles = ['Godkendelse af dagsorden', 'Meddelelser'];
const members = 9;
/** The council holds every third meeting, and the committees share the others. */
const committees = 20;
/** A larger archive covers more years, up to 36. */
const [daysApart, maxDays] = [4, 13_001];
/** A multiple of the bodies' cycle, so that the meetings of one number are of the same body in every town. */
const seedsOfTown = 600_000;
/** One member of each body is replaced after so many days. */
const turnoverDays = 240;
const shares = { joint: 0.05, misreadBody: 0.03, misreadName: 0.03, sum: 0.25, returning: 0.3, doubtful: 0.1 } as const;

/** Words that occur, the frequent ones far more often than the rare: every text of people is so (Zipf). */
const dictionary = 40_000;

const syllables =
  'ba be bi bo bu da de di do du fa fe ga gi ha he ka ki ko la le li lo ma me mi mo na ne no pa pe ra re ri ro sa se si so sø ta te ti to tø va ve vi vå'.split(
    ' ',
  );
const endings = ['', '', '', 'en', 'et', 'er', 'ene', 'ing', 's', 'lig'];

/** A word by its rank; the same rank is always the same word. */
function wordAt(rank: number): string {
  const chance = chanceOf(rank + 1);
  const stem = Array.from({ length: chance.int(2, 4) }, () => chance.pick(syllables)).join('');
  return stem + chance.pick(endings);
}

const words = Array.from({ length: dictionary }, (_, rank) => wordAt(rank));

/** Rank 0 comes up most; ranks fall off as 1/rank. */
function drawnWord(chance: Chance): string {
  return words[Math.floor(dictionary ** chance.next()) - 1] ?? '';
}

const sentence = (chance: Chance, least: number, most: number): string =>
  Array.from({ length: chance.int(least, most) }, () => drawnWord(chance)).join(' ');

const capitalised = (word = ''): string => word.charAt(0).toUpperCase() + word.slice(1);

const bodyOf = (seed: number): number => (seed % 3 === 0 ? 0 : 1 + (seed % committees));
const bodyName = (body: number): string => (body === 0 ? 'Byrådet' : `${capitalised(words[body + 100])}udvalget`);

/** One letter is read as another. */
function misread(name: string, chance: Chance): string {
  const at = chance.int(1, name.length - 1);
  return name.slice(0, at) + chance.pick([...'cinl']) + name.slice(at + 1);
}

/** Some members of each committee also sit on the council. */
function membersOf(body: number, day: number, town: number): string[] {
  return Array.from({ length: members }, (_, seat) => {
    const term = Math.floor((day / turnoverDays + seat) / members);
    const number = ((seat < 3 ? 0 : body) * members + seat) * 10 + term;
    return `${capitalised(words[300 + (number % 97)])} ${capitalised(words[900 + number + 1_900 * town])}`;
  });
}

/** The title is that of one item of one meeting, so that a later meeting can take it up. */
const titleOf = (seed: number, number: number): string => sentence(chanceOf(seed).fork(`title ${number}`), 3, 9);

function inventedAmount(chance: Chance): Amount {
  const value = chance.int(1, 400) * 2_500;
  const currency = chance.maybe(0.8) ? 'DKK' : null;
  const confidence = chance.maybe(shares.doubtful) ? 0.5 : 0.9;
  return { value, currency, verbatim: `${value} kr.`, kind: 'expenditure', confidence };
}

function inventedItem(seed: number, number: number, chance: Chance, names: readonly string[]): Item {
  const earlier = seed - 3 * committees;
  const title = standingTitles[number - 1] ?? titleOf(chance.maybe(shares.returning) ? earlier : seed, number);
  const outcome = chance.pick(['adopted', 'adopted', 'adopted', 'rejected', 'postponed', 'noted'] as const);
  const amounts = chance.maybe(shares.sum) ? [inventedAmount(chance)] : [];
  const text = [sentence(chance, 2, 25), ...amounts.map(({ verbatim }) => verbatim)].join(' ');
  const confidence = chance.maybe(shares.doubtful) ? 0.4 : 0.9;
  const ballots = chance.maybe(0.1) ? names.map((name, at) => ballot(name, `p${at + 1}`, 'yes')) : [];
  const mover = chance.pick(names).split(' ').at(-1) ?? null;
  return item(number, title, {
    caseNumber: chance.maybe(0.3) ? `${chance.int(1, 20)}.01.00-P20-${chance.int(1, 20)}-${seed >> 7}` : null,
    sections: [section(sentence(chance, 20, 160)), section(sentence(chance, 5, 40), { role: 'recommendation' })],
    decisions: [decision(number, text, { outcome, amounts, confidence })],
    votes: chance.maybe(0.4) || ballots.length > 0 ? [vote(number, ballots, { mover })] : [],
  });
}

/** A number gives the same meeting in an archive of any size. There are names for twenty towns. */
export function inventedMeeting(number: number, town = 0): MinutesRecord {
  const seed = number + town * seedsOfTown;
  const chance = chanceOf(seed);
  const [body, day] = [bodyOf(seed), (number * daysApart) % maxDays];
  const organization = town === 0 ? undefined : `${capitalised(words[200 + town])} Kommune`;
  const names = membersOf(body, day, town).map((name) =>
    chance.maybe(shares.misreadName) ? misread(name, chance) : name,
  );
  const isJoint = chance.maybe(shares.joint);
  const printed = isJoint ? `${bodyName(body)} og ${bodyName(bodyOf(seed + chance.int(1, 2)))}` : bodyName(body);
  const { file, meeting, extraction, ...record } = inventedRecord({
    name: `meeting ${seed}`,
    ...(organization && { organization }),
    body: chance.maybe(shares.misreadBody) ? misread(printed, chance) : printed,
    date: new Date(Date.UTC(1990, 0, 1 + day)).toISOString().slice(0, 10),
    attendance: names.map((name, at) => person(at + 1, name, { role: at === 3 ? 'chair' : 'member' })),
    items: Array.from({ length: itemsPerMeeting }, (_, at) => inventedItem(seed, at + 1, chance, names)),
  });
  return {
    ...record,
    closures: [],
    file: { ...file, path: [organization ?? [], bodyName(body), file.name].flat().join('/') },
    meeting: { ...meeting, classification: isJoint ? 'joint' : meeting.classification },
    extraction: { ...extraction, textSha256: sha256(textOf(record.id)) },
  };
}

/** The canonical text has only a header, as the items point into no real text. */
const textOf = (id: string): string => sentence(chanceOf(0).fork(id), 60, 100);

/** Writes a record into the folder of a store, or replaces it. The store's own methods would flush each file. */
export function putRecord(folder: string, record: MinutesRecord, version = inventedVersion): void {
  const objects = [
    [keys.original(record.id), '%PDF-1.7'],
    [keys.text(record.id, version), textOf(record.id)],
    [keys.record(record.id, version), JSON.stringify(record)],
    [`${keys.publicationAnswers(record.id)}000001.by-wording`, '{"formatVersion":1,"author":null}\n'],
  ] as const;
  for (const [key, content] of objects) {
    fs.mkdirSync(path.dirname(path.join(folder, key)), { recursive: true });
    fs.writeFileSync(path.join(folder, key), content);
  }
}

/** Questions as people ask them: one or two words, some rare and some frequent, beginnings, phrases. */
export function inventedQuestions(count: number): string[] {
  const chance = chanceOf(7);
  return Array.from({ length: count }, (_, at) => {
    const word = drawnWord(chance);
    if (at % 5 === 1) return `${word} ${drawnWord(chance)}`;
    if (at % 5 === 2) return `${word.slice(0, 5)}*`;
    if (at % 5 === 3) return `"${word} ${words[0]}"`;
    if (at % 5 === 4) return `${word} OR ${drawnWord(chance)}`;
    return word;
  });
}
