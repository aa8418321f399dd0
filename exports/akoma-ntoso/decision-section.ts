// Decisions and votes into sections of a debate that say what they decided.
import type { Ballot, Decision, MinutesRecord, Vote } from '#schemas/record.ts';
import { maskedName } from '#schemas/redacted-text.ts';
import { element, type Markup } from '../xml/markup.ts';
import type { References } from './references.ts';
import { personNamed, personOf } from './roll-call.ts';

export function decisionSection(decision: Decision, references: References, isUncertain: boolean): Markup {
  const { id, kind, topic, number, text, operative = [], outcome, outcomeVerbatim, dissent } = decision;
  const refersTo = references.to('Concept', `outcome.${outcome}`, outcome);
  const concepts = topic ? `${refersTo} ${references.to('Concept', `topic.${topic}`, topic)}` : refersTo;
  return element(
    'resolutions',
    { eId: id, class: kind ?? null, refersTo: concepts },
    number === null ? null : element('num', {}, number),
    ...text.split('\n').map((line) => element('p', {}, line)),
    ...operative.map((part) => element('p', { class: 'operative' }, part.text)),
    outcomeVerbatim === null ? null : element('p', {}, element('outcome', { refersTo }, outcomeVerbatim)),
    isUncertain ? element('p', { class: 'uncertain' }, 'The outcome may be misread.') : null,
    ...dissent.map((entry) => dissentLine(entry, references)),
  );
}

function dissentLine({ person, group, text }: Decision['dissent'][number], references: References): Markup {
  return element(
    'p',
    { class: 'dissent' },
    person === null ? null : element('person', { refersTo: references.to('Person', person, person) }, person),
    group === null ? null : element('organization', { refersTo: references.to('Organization', group, group) }, group),
    element('span', { class: 'text' }, text),
  );
}

export function voteSection(vote: Vote, record: MinutesRecord, references: References): Markup {
  const { id, motion, mover, seconder, method, result, resultVerbatim, ballots } = vote;
  const named = (name: string | null, what: string): Markup | null =>
    name === null
      ? null
      : element('person', { class: what, refersTo: personNamed(name, record.attendance, references) }, name);
  const outcome = result === null ? null : references.to('Concept', `result.${result}`, result);
  return element(
    'declarationOfVote',
    { eId: id, class: method, refersTo: outcome },
    motion === null ? null : element('p', { class: 'motion' }, motion),
    element('p', { class: 'movers' }, named(mover, 'mover'), named(seconder, 'seconder')),
    ...ballots.map((ballot, i) => ballotLine(ballot, `${id}.b${i + 1}`, record, references)),
    resultVerbatim === null ? null : element('p', {}, element('outcome', { refersTo: outcome }, resultVerbatim)),
  );
}

function ballotLine(
  { name, person, party, option }: Ballot,
  id: string,
  { attendance }: MinutesRecord,
  references: References,
): Markup {
  const by =
    person === null
      ? references.to(party === name ? 'Organization' : 'Person', name === maskedName ? id : name, name)
      : personOf(person, attendance, references);
  const choice = references.to('Concept', `vote.${option}`, option);
  return element(
    'p',
    { class: 'ballot' },
    element('vote', { by, choice }, name),
    party === null ? null : element('organization', { refersTo: references.to('Organization', party, party) }, party),
  );
}
