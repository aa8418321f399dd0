// Finds private people in sensitive matters, with their addresses and the sentences that tell of the matter.
//
//   Naboen Karen Holm, Kirkebakken 14, har klaget. Hun lider af astma.
//          ^ no attendee ^ her address             ^ she ^ health

import { byStart, hull } from '#extractors/annotations/spans.ts';
import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { fold } from '#extractors/text/folding.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type PersonalSubject, personalSubject } from '#schemas/edits/masks.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { privacyMatchers } from './privacy-matchers.ts';
import { phrasesIn, type Reference, type Sentence, sentencesByItem, touches } from './references.ts';
import type { Address } from './street-addresses.ts';

/** The span is the name or address by which the person is known in this place. */
export interface Matter extends Span {
  /** The words that show the subject. Null where only a model says that the person's affairs are recorded. */
  readonly cue: Cue | null;
  readonly sentence: Span;
  /** Null outside the items. */
  readonly item: string | null;
}

export interface ExposedPerson {
  /** The fullest form first. Empty for someone who is known by an address alone. */
  readonly names: Span[];
  readonly addresses: Address[];
  readonly matters: Matter[];
}

type Cue = Span & { readonly meaning: PersonalSubject };

/** A sentence with the words of each list that it has. */
interface Statement extends Sentence, Record<'pronouns' | 'residents' | 'speech' | 'offices', readonly Span[]> {
  readonly cues: readonly Cue[];
  readonly opensParagraph: boolean;
}

/** Characters between a person and their subject. */
const maxDistance = 160;
/** Characters of an item about one case, all of which its title describes. */
const maxCaseLength = 1_200;
/** Characters between words that belong together: a speaker and their verb, or a subject and a word of policy. */
const maxPhraseGap = 30;
/** Sentences about something else, after which a pronoun no longer refers to a person. */
const maxDigression = 1;

const distance = (a: Span, b: Span): number => Math.max(a.start - b.end, b.start - a.end);

/** In printed order. `text` is the record's canonical text, and `pointed` has the names that a model calls private. */
export function exposedPeople(record: MinutesRecord, text: string, pointed: readonly Span[] = []): ExposedPerson[] {
  const matchers = privacyMatchers(lexiconFor(record.language));
  if (pointed.length === 0 && phrasesIn(text, { start: 0, end: text.length }, matchers.subjects).length === 0)
    return [];
  const people = new Map<Span, ExposedPerson>();
  const entryOf = ({ person }: Reference): ExposedPerson => {
    return people.getOrInsertComputed(person, () => ({
      names: 'hasStreet' in person ? [] : [person],
      addresses: [],
      matters: [],
    }));
  };
  const parts = sentencesByItem(record, text, pointed);
  const residentOf = residentsOf(
    parts.flatMap(({ sentences }) => sentences),
    text,
  );
  for (const { item, sentences } of parts) {
    const statements = sentences.map((sentence) => statementOf(text, sentence, matchers, residentOf));
    const { start, end } = hull(statements);
    const title = end - start <= maxCaseLength ? statements.filter(({ isTitle }) => isTitle) : [];
    const about = peopleBySentence(statements);
    for (const [i, statement] of statements.entries()) {
      const sentence = { start: statement.start, end: statement.end };
      const add = (who: Reference, cue: Cue | null): void =>
        void entryOf(who).matters.push({ start: who.start, end: who.end, cue, sentence, item });
      for (const cue of statement.cues) for (const who of concerned(cue, i, statements, about, title)) add(who, cue);
      for (const who of about[i] ?? []) {
        const { names, addresses } = entryOf(who);
        if (statement.references.includes(who) && !touches(statement.addresses, who)) names.push(who);
        addresses.push(...[statement, ...title].flatMap((each) => each.addresses));
        const [cue] = title.flatMap(({ cues }) => cues);
        if (cue && isAffected(who, statement)) add(who, cue);
        if (touches(pointed, who)) add(who, null);
      }
    }
    for (const { address, cue, sentence } of homesInDebt(statements, text, matchers)) {
      const { addresses, matters } = entryOf({ ...address, person: residentOf(address) });
      if (
        touches(
          matters.map((matter) => matter.sentence),
          sentence,
        )
      )
        continue;
      addresses.push(address);
      matters.push({ start: address.start, end: address.end, cue, sentence, item });
    }
  }
  const first = ({ matters }: ExposedPerson): Span => hull(matters);
  return [...people.values()].filter(({ matters }) => matters.length > 0).sort((a, b) => byStart(first(a), first(b)));
}

/**
 * The neighbours know who lives at a number, so it needs no name. The debt may stand in the title, in a sentence nearby,
 * or above a list.
 *
 *   Delinquent accounts:
 *   Lot 12    $1,450
 */
function homesInDebt(
  statements: readonly Statement[],
  text: string,
  matchers: ReturnType<typeof privacyMatchers>,
): { address: Address; cue: Cue; sentence: Span }[] {
  if (statements.every(({ addresses }) => addresses.length === 0)) return [];
  const debts = statements.flatMap((statement) =>
    phrasesIn(text, statement, matchers.subjects).flatMap((cue) =>
      cue.meaning === personalSubject.enum.arrears ? { cue, isTitle: statement.isTitle } : [],
    ),
  );
  let above: Cue | undefined;
  return statements.flatMap((statement) => {
    const homes = statement.addresses.filter(({ hasStreet }) => !hasStreet);
    const cue = debts.find((debt) => debt.isTitle || distance(debt.cue, statement) <= maxDistance)?.cue ?? above;
    above = homes.length > 0 ? cue : undefined;
    return cue ? homes.map((address) => ({ address, cue, sentence: hull([statement]) })) : [];
  });
}

/** Returns a function that gives the person who is named just before an address anywhere, or else its first place. */
function residentsOf(sentences: readonly Sentence[], text: string): (address: Address) => Span {
  const keyOf = (address: Address): string => fold(sliceOf(text, address));
  const [named, unnamed] = [new Map<string, Span>(), new Map<string, Span>()];
  for (const { addresses, references } of sentences.toReversed())
    for (const address of addresses) {
      const name = references.findLast(({ end }) => end <= address.start && address.start - end <= maxPhraseGap);
      (name ? named : unnamed).set(keyOf(address), name?.person ?? address);
    }
  return (address) => named.get(keyOf(address)) ?? unnamed.get(keyOf(address)) ?? address;
}

/** An address stands for a person beside a word such as "tenant", and if it is in arrears. */
function statementOf(
  text: string,
  sentence: Sentence,
  matchers: ReturnType<typeof privacyMatchers>,
  residentOf: (address: Address) => Span,
): Statement {
  const find = (list: 'pronouns' | 'residents' | 'speech' | 'offices' | 'policy'): Span[] =>
    phrasesIn(text, sentence, matchers[list]);
  const [pronouns, residents] = [find('pronouns'), find('residents')];
  const cues = phrasesIn(text, sentence, matchers.subjects).filter(
    (cue) => !find('policy').some((word) => distance(word, cue) <= maxPhraseGap),
  );
  const isHome = (address: Address): boolean =>
    residents.some((word) => distance(word, address) <= maxPhraseGap) ||
    cues.some(({ meaning }) => meaning === personalSubject.enum.arrears);
  const homes = sentence.addresses
    .filter(
      (address) => isHome(address) && !sentence.references.some((name) => distance(name, address) <= maxPhraseGap),
    )
    .map((address) => ({ start: address.start, end: address.end, person: residentOf(address) }));
  const references = [...sentence.references, ...homes];
  const opensParagraph = text.charAt(sentence.start - 1) === '\n';
  return {
    ...sentence,
    opensParagraph,
    references,
    cues,
    pronouns,
    residents,
    speech: find('speech'),
    offices: find('offices'),
  };
}

/** Whom each sentence is about: those whom it names, and those to whom its "she" or "the tenant" refers back. */
function peopleBySentence(statements: readonly Statement[]): (readonly Reference[])[] {
  let latest: readonly Reference[] = [];
  let digression = 0;
  return statements.map(({ references, pronouns, residents, namesAttendee }) => {
    const [word] = [...pronouns, ...residents].sort(byStart);
    const refersBack =
      word &&
      !namesAttendee &&
      digression <= maxDigression &&
      references.every(({ start }) => start > word.end + maxPhraseGap);
    const about = [...(refersBack ? latest : []), ...references];
    if (about.length > 0 || namesAttendee) latest = about;
    digression = about.length > 0 ? 0 : digression + 1;
    return about;
  });
}

/** False for someone who only addresses the meeting, unless they hold no office and speak of themselves. */
function isAffected(who: Reference, { references, cues, pronouns, speech, offices }: Statement): boolean {
  const word = references.includes(who) ? who : pronouns[0];
  if (!word) return true;
  const verb = speech.find(({ start }) => start >= word.end && start - word.end <= maxPhraseGap);
  // In "Quill is ill and asks for help", the subject is not what she speaks about.
  if (!verb || cues.some(({ start }) => word.end <= start && start < verb.start)) return true;
  const isOfficial = offices.some((office) => distance(office, word) <= 2);
  return !isOfficial && pronouns.some(({ start }) => start >= verb.end && start - verb.end <= maxPhraseGap);
}

/** The people of the cue's own sentence. If it is about nobody, those of the paragraph's previous sentence, or of the title. */
function concerned(
  cue: Cue,
  index: number,
  statements: readonly Statement[],
  about: readonly (readonly Reference[])[],
  title: readonly Statement[],
): Reference[] {
  const affectedIn = (i: number): Reference[] => {
    const statement = statements[i];
    return statement ? (about[i] ?? []).filter((who) => isAffected(who, statement)) : [];
  };
  const own = statements[index];
  if (!own) return [];
  if (about[index]?.length) {
    const reach = Math.min(maxDistance, ...own.references.map((who) => distance(who, cue) + 2 * maxPhraseGap));
    return affectedIn(index).filter((who) => !own.references.includes(who) || distance(who, cue) <= reach);
  }
  if (own.namesAttendee || own.isTitle) return [];
  const before =
    own.speech.length > 0 || own.opensParagraph
      ? []
      : affectedIn(index - 1).filter((who) => distance(who, cue) <= maxDistance);
  return before.length > 0 ? before : title.flatMap(({ references }) => references);
}
