// Absences that are reported in sentences, in all ten languages.
import { asAttendance, belowHeader, type FrameName, reader } from './minutes-frames.ts';
import { statuses } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

const roll = '{label} Karen Skov, Peter Winter, Maria Brandt';
const present = ['Karen Skov present', 'Maria Brandt present', 'Peter Winter present'];
const besidesRoll = (...others: string[]): string => [...others, ...present].sort().join('; ');
const one = besidesRoll('Oskar Lind excused');
const two = besidesRoll('Nora Falk excused', 'Oskar Lind excused');
const unexcused = besidesRoll('Oskar Lind absent');
const twoAway = besidesRoll('Nora Falk absent', 'Oskar Lind absent');

/** Each sentence is tried below the roll, and in an item with this title. */
function sentences(language: FrameName, title: string, table: [string, string][]) {
  const belowRoll = (text: string) => asAttendance(`${roll}\n\n${text}`);
  const inItem = (text: string) => belowHeader(`${roll}\n\n!1. ${title}\n${text}\n\n!2. {topic}\n…\n\n!3. Budget\n…`);
  return [
    ...rows(`${language}, below the roll`, reader(language, belowRoll, statuses), table),
    ...rows(`${language}, in an item`, reader(language, inItem, statuses), table),
  ];
}

testFacts([
  ...sentences('en', 'Apologies', [
    ['Oskar Lind could not be present.', one],
    ['Oskar Lind could not be with us.', one],
    ['Oskar Lind was unavoidably detained.', one],
    ['Oskar Lind was prevented from attending.', one],
    ['Absences included Oskar Lind and Nora Falk.', twoAway],
    ['Absentees were Oskar Lind and Nora Falk.', twoAway],
    ['Maria Brandt apologised for the late start.', besidesRoll()],
    ['Oskar Lind and Nora Falk were unable to attend.', two],
    ['Cllr Oskar Lind had made an apology as he was away. Cllr Nora Falk apologised too.', two],
    ['There was an apology from Cllr Oskar Lind.', one],
    [
      'Apologies were received from Cllrs Lind, Falk and Ek.',
      besidesRoll('Ek excused', 'Falk excused', 'Lind excused'),
    ],
    ['Apologies were accepted from Oskar Lind (holiday) and Nora Falk (work).', two],
    ['It was resolved to accept the apologies of Cllr Oskar Lind.', one],
    ['Karen Skov apologised on behalf of Oskar Lind.', one],
    ['Oskar Lind did not attend.', unexcused],
    ['Karen Skov apologised for the late agenda.', besidesRoll()],
    ['No apologies were received.', besidesRoll()],
    [
      'Apologies for lateness were received from Peter Winter.',
      'Karen Skov present; Maria Brandt present; Peter Winter partial',
    ],
  ]),
  ...sentences('da', 'Afbud', [
    ['Oskar Lind kunne ikke være til stede.', one],
    ['Oskar Lind kunne ikke give møde.', one],
    ['Blandt de fraværende var Oskar Lind og Nora Falk.', twoAway],
    ['Fraværet omfattede Oskar Lind og Nora Falk.', twoAway],
    ['Oskar Lind og Nora Falk kunne desværre ikke deltage.', two],
    ['Der var indkommet afbud fra Oskar Lind og Nora Falk.', two],
    ['Oskar Lind havde på forhånd meldt afbud.', one],
    ['Oskar Lind udeblev uden afbud.', unexcused],
  ]),
  ...sentences('no', 'Forfall', [
    ['Oskar Lind kunne ikke være til stede.', one],
    ['Blant de fraværende var Oskar Lind og Nora Falk.', twoAway],
    ['Oskar Lind og Nora Falk kunne ikke møte.', two],
    ['Det var kommet forfall fra Oskar Lind.', one],
  ]),
  ...sentences('sv', 'Närvaro', [
    ['Oskar Lind kunde inte vara närvarande.', one],
    ['Bland de frånvarande var Oskar Lind och Nora Falk.', twoAway],
    ['Oskar Lind och Nora Falk kunde inte närvara.', two],
    ['Återbud hade kommit från Oskar Lind.', one],
  ]),
  ...sentences('de', 'Begrüßung', [
    ['Oskar Lind konnte leider nicht zugegen sein.', one],
    ['Zu den Abwesenden gehörten Oskar Lind und Nora Falk.', twoAway],
    ['Oskar Lind und Nora Falk haben sich für die heutige Sitzung entschuldigt.', two],
    ['Eine Entschuldigung liegt von Herrn Oskar Lind vor.', one],
    ['Für die heutige Sitzung sind Oskar Lind und Nora Falk entschuldigt.', two],
    ['Herr Oskar Lind kann wegen Krankheit nicht teilnehmen.', one],
  ]),
  ...sentences('nl', 'Opening', [
    ['Oskar Lind kon niet tegenwoordig zijn.', one],
    ['Tot de afwezigen behoorden Oskar Lind en Nora Falk.', twoAway],
    ['Oskar Lind en Nora Falk konden niet aanwezig zijn.', two],
    ['Er is een afmelding binnengekomen van Oskar Lind.', one],
    ['De voorzitter meldt dat Oskar Lind verhinderd is.', one],
  ]),
  ...sentences('fi', 'Kokouksen avaus', [
    ['Oskar Lind ei voinut olla läsnä.', one],
    ['Poissaolijoihin kuuluivat Oskar Lind ja Nora Falk.', twoAway],
    ['Oskar Lind ja Nora Falk eivät päässeet paikalle.', two],
    ['Oskar Lind oli ilmoittanut olevansa estynyt.', one],
  ]),
  ...sentences('fr', 'Ouverture de la séance', [
    ['Oskar Lind ne put être présent.', one],
    ['Parmi les absents figuraient Oskar Lind et Nora Falk.', twoAway],
    ["Oskar Lind et Nora Falk n'ont pas pu être présents.", two],
    ['Le maire présente les excuses de Monsieur Oskar Lind.', one],
    ['Oskar Lind a donné pouvoir à Karen Skov.', one],
    ['Pouvoirs : Oskar Lind à Karen Skov, Nora Falk à Peter Winter', two],
    ['Absents excusés : Oskar Lind (pouvoir à Karen Skov), Nora Falk (pouvoir à Peter Winter)', two],
  ]),
  ...sentences('es', 'Apertura de la sesión', [
    ['Oskar Lind no pudo estar presente.', one],
    ['Entre los ausentes figuraban Oskar Lind y Nora Falk.', twoAway],
    ['Oskar Lind y Nora Falk no pudieron asistir.', two],
    ['Ha disculpado su ausencia el concejal Oskar Lind.', one],
  ]),
  ...sentences('pt', 'Abertura da reunião', [
    ['Oskar Lind não pôde estar presente.', one],
    ['Entre os ausentes estavam Oskar Lind e Nora Falk.', twoAway],
    ['Oskar Lind e Nora Falk não puderam comparecer.', two],
    ['Registou-se a ausência justificada do vereador Oskar Lind.', one],
    ['Não estava presente o vereador Oskar Lind.', unexcused],
  ]),
  ...rows('de, in brackets', reader('de', asAttendance, statuses), [
    [`${roll} (Oskar Lind entschuldigt)`, one],
    [`${roll} (Oskar Lind und Nora Falk entschuldigt)`, two],
  ]),
  ...rows('en, in an enclosed report', reader('en', belowHeader, statuses), [
    [
      [
        `${roll}\n\n!Apologies\nCllr Oskar Lind apologised for his absence.\n\n!Harbour\n…\n\n!Budget\n…\n…\n`,
        '!Report of the Finance Committee\n…\n\n!Apologies\nCllr Winter apologised for his absence.\n\n!Grants\n…',
      ],
      one,
    ],
  ]),
]);
