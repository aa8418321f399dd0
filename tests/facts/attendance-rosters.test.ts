// Nested headings, lists side by side, inverted names, and remarks that leave the roll as it is.
import { asAttendance, inFirstItem, reader } from './minutes-frames.ts';
import { names, statuses } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

/** `/` ends a line and `|` a column. */
const inColumns = (text: string) =>
  asAttendance(
    text
      .replaceAll(/([^|/]{0,27})\|/gu, (_, cell) => cell.padEnd(cell.startsWith('!') ? 28 : 27))
      .replaceAll('/', '\n'),
  );
const roll = 'Karen Skov present; Maria Brandt present; Peter Winter present';

testFacts([
  ...rows('en', reader('en', inColumns, statuses), [
    [
      'Present: A. Holm, B. Ek, C. Dam; D. Friis, E. Gram;/F. Lund, G. Berg; H. Moss, I. Pike',
      'A. Holm present; B. Ek present; C. Dam present; D. Friis present; E. Gram present; F. Lund present; G. Berg present; H. Moss present; I. Pike present',
    ],
    [
      '!PRESENT/Councillors/Anna Holm/Bo Ek/Officers/Carla Dam//!APOLOGIES/Councillors/Dan Friis/Officers/Eva Gram',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis excused; Eva Gram excused',
    ],
    [
      '!Present/Members: Anna Holm, Bo Ek/Staff: Carla Dam//!Absent/Members: Dan Friis/Staff: Eva Gram',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis absent; Eva Gram absent',
    ],
    [
      'Present:/Parent governors:/Anna Holm/Bo Ek//Absent:/Parent governors:/Carla Dam/Staff:/Dan Friis//Guests:/Eva Gram',
      'Anna Holm present; Bo Ek present; Carla Dam absent; Dan Friis absent; Eva Gram present',
    ],
    [
      'Present: Anna Holm, Bo Ek/Apologies:/Guests: Carla Dam/Secretary: Dan Friis',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis present',
    ],
    [
      'Present: Anna Holm, Bo Ek//!Absent/Members/Carla Dam//Staff present/Dan Friis',
      'Anna Holm present; Bo Ek present; Carla Dam absent; Dan Friis present',
    ],
    [
      'Present:/Chairman|Anna Holm/Commissioner|Bo Ek/Sergeant at Arms|Carla Dam//Absent:/Vice Chairman|Dan Friis/Commissioner|Eva Gram',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis absent; Eva Gram absent',
    ],
    [
      'Present:|Chairman|Anna Holm/|Member|Bo Ek/|Member|Carla Dam/Absent:|Vice Chairman|Dan Friis',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis absent',
    ],
    [
      'Chairman|Anna Holm/Vice Chairman|Bo Ek/Commissioner|Carla Dam/Commissioner|Dan Friis',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis present',
    ],
    [
      'The following members were present://Chairman|Anna Holm/Vice Chairman|Bo Ek/Supervisor|Carla Dam/County Attorney|Dan Friis',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis present',
    ],
    [
      '!Present|Apologies|Circulated to//Trustees:|Dan Friis|All departments,/Anna Holm|Eva Gram|Ida Lund/Bo Ek||Per Lind//Staff:/Carla Dam',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis excused; Eva Gram excused',
    ],
    [
      'Distribution|Absent|Present/Ida Lund|Dan Friis|Anna Holm/Per Lind||Bo Ek/||Carla Dam',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis absent',
    ],
    [
      'Present:/Holm, Anna, Ph.D./Ek, Bo/Dam, Carla, MP/Friis, Dan, Northfield/Gram, Eva',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis present; Eva Gram present',
    ],
    [
      'Present:/Holm, Anna/Ek, Bo, Jr./Dam, Carla/Friis, Dan',
      'Anna Holm present; Bo Ek, Jr. present; Carla Dam present; Dan Friis present',
    ],
  ]),
  ...rows('da', reader('da', inColumns, statuses), [
    [
      '!Til stede/Medlemmer/Anna Holm/Bo Ek/Forvaltningen/Carla Dam//!Afbud/Medlemmer/Dan Friis/Forvaltningen/Eva Gram',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis excused; Eva Gram excused',
    ],
    [
      'Deltagere|Afbud|Kopi til/Bestyrelsen:|Carla Dam|Ida Lund/Anna Holm|Dan Friis|Per Lind/Bo Ek',
      'Anna Holm present; Bo Ek present; Carla Dam excused; Dan Friis excused',
    ],
    ['Til stede|Anna Holm, Bo Ek/Afbud/Referent|Carla Dam', 'Anna Holm present; Bo Ek present; Carla Dam present'],
    [
      'Til stede:/Holm, Anna, MF/Ek, Bo, cand.jur./Dam, Carla/Ungerepræsentanter/Friis, Dan',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis present',
    ],
  ]),
  ...rows('de', reader('de', inColumns, statuses), [
    [
      'Anwesend:/Holm, Anna, Dipl.-Kfm. (FH)/Ek MdB, Bo/Dam, Dr. med. Carla/Jugendbeauftragter/Friis, Prof. Dr., Dan/Gram, Eva Dr.',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis present; Eva Gram present',
    ],
    [
      '!Mitglieder/Holm, Anna/Ek, Bo/!Ortssprecher/Dam, Carla//!Entschuldigt fehlen:/!Zweiter Bürgermeister/Friis, Dan/!Ortssprecher/Gram, Eva',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis excused; Eva Gram excused',
    ],
  ]),
  ...rows('fr', reader('fr', inColumns, statuses), [
    [
      '!Présents :/Collège des élus :/Anna Holm/Bo Ek/Personnalités qualifiées :/Carla Dam//!Excusés :/Collège des élus :/Dan Friis/Personnalités qualifiées :/Eva Gram',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis excused; Eva Gram excused',
    ],
  ]),
  ...rows('sv', reader('sv', inColumns, statuses), [
    [
      '!Närvarande/Ledamöter|Anna Holm/|Bo Ek/Ersättare|Carla Dam//!Frånvarande/Ledamöter|Dan Friis/Ersättare|Eva Gram',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis absent; Eva Gram absent',
    ],
  ]),
  ...rows('nl', reader('nl', inColumns, statuses), [
    [
      'Aanwezig:/Voorzitter|Anna Holm/Lid|Bo Ek//Afwezig:/Vicevoorzitter|Carla Dam/Lid|Dan Friis',
      'Anna Holm present; Bo Ek present; Carla Dam absent; Dan Friis absent',
    ],
  ]),
  ...rows('es', reader('es', inColumns, statuses), [
    [
      '!Asistentes/Presidenta/Anna Holm/Concejales/Bo Ek/Carla Dam//!Ausentes/Concejales/Dan Friis//Secretaria/Eva Gram',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis absent; Eva Gram present',
    ],
  ]),
  ...rows('en', reader('en', inFirstItem, statuses), [
    ['Peter Winter was absent from the last meeting.', roll],
    ['Peter Winter was absent for the vote.', roll],
    ['Maria Brandt, who was absent during the site visit, asked about the roof.', roll],
    ['Motion carried 2-0. Peter Winter was absent.', roll],
    ['Peter Winter abstained because he was not present on 4 April.', roll],
    ['Peter Winter, who was not present at the time, abstained.', roll],
    ['Bo Ek was excused at the April meeting.', roll],
    ['Peter Winter was excused from the budget workshop.', roll],
    ['Peter Winter arrived late at the previous meeting.', roll],
    ['Peter Winter was not present for this vote.', roll],
  ]),
  ...rows('groups', reader('de', inColumns, statuses), [
    ['Anwesend:/Anna Holm/Bo Ek//Öffentlicher Teil', 'Anna Holm present; Bo Ek present'],
    [
      'Anwesend:/Gemeinderat|Anna Holm/Verwaltung|Bo Ek//Es fehlen entschuldigt:/Gemeinderat|Carla Dam/Jugendbeirat|Dan Friis/Verwaltung|Eva Gram',
      'Anna Holm present; Bo Ek present; Carla Dam excused; Dan Friis excused; Eva Gram excused',
    ],
    [
      'Anwesend: die Herren Holm, Brandt und Winter/Entschuldigt: die Damen Friis und Gram',
      'Brandt present; Friis excused; Gram excused; Holm present; Winter present',
    ],
  ]),
  ...rows('joined', reader('fr', asAttendance, names), [
    [
      'Le conseil s’est réuni à la mairie, sous la présidence de Monsieur Paul MERLE, Maire.\n\nPrésents : M. MERLE, Mme ROCHE, M. VIDAL',
      'Paul MERLE; ROCHE; VIDAL',
    ],
  ]),
  ...rows('da', reader('da', inFirstItem, statuses), [
    ['Peter Winter var fraværende på sidste møde.', roll],
    ['Peter Winter var ikke til stede under afstemningen.', roll],
  ]),
  ...rows('de', reader('de', inFirstItem, statuses), [['Peter Winter war in der letzten Sitzung entschuldigt.', roll]]),
  ...rows('fr', reader('fr', inFirstItem, statuses), [
    ['Peter Winter était absent lors de la séance précédente.', roll],
  ]),
  ...rows(
    'surnames',
    reader(
      'en',
      (text) => `Elm Vestry\n\nAt a meeting held 2 June 1885 ${text}\n\nResolved that the gate be painted.`,
      names,
    ),
    [
      ['there attended Messrs Thorn, Reed & Crane.', 'Thorn; Reed; Crane'],
      ['there were present Messrs Pike, Ash, Wren and Moss.', 'Pike; Ash; Wren; Moss'],
      ['there came Messrs. Lark, Frost and Dale.', 'Lark; Frost; Dale'],
    ],
  ),
]);
