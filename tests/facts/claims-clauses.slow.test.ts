// A sentence above the business outweighs a list of members, and gives way to a list of those present.
import type { MinutesRecord } from '#schemas/record.ts';
import { asAttendance, asItems, type FrameName, reader } from './minutes-frames.ts';
import { list } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

const notPresent = ({ attendance }: MinutesRecord) =>
  list(
    attendance
      .filter(({ status }) => !['present', 'remote', 'partial'].includes(status))
      .map(({ name, status }) => `${name} ${status === 'unknown' ? 'unknown' : 'away'}`)
      .sort(),
  );
const chairs = ({ attendance }: MinutesRecord) =>
  list(attendance.flatMap(({ name, role, status }) => (role === 'chair' && status === 'present' ? name : [])));
const cases = (language: FrameName, table: [string, string][]) =>
  rows(`${language}, who was not present`, reader(language, asAttendance, notPresent), table);

const five = 'Karen Skov, Peter Winter, Maria Brandt, Felix Dorsey, Tess Varga';
const three = 'Karen Skov, Peter Winter and Maria Brandt';
const two = 'Felix Dorsey away; Tess Varga away';
const unknown = 'Felix Dorsey unknown; Tess Varga unknown';

testFacts([
  ...cases('en', [
    [`Membership: ${five}.\n\nIllness prevented Felix Dorsey and Tess Varga from attending.`, two],
    [`Members: ${five}.\n\nNeither Felix Dorsey nor Tess Varga attended.`, two],
    [`Members: ${five}.\n\nEveryone was present but Cllr Dorsey and Cllr Varga.`, two],
    [`Members: ${five}.\n\nAll attended apart from Felix Dorsey, who is on leave, and Tess Varga.`, two],
    [`Members: ${five}.\n\nFelix Dorsey welcomed the new members.`, ''],
    [`{label} ${five}.\n\nFelix Dorsey and Tess Varga did not vote.`, ''],
    [`{label} ${five}.\n\nTess Varga, having been absent from the March meeting, did not vote on its minutes.`, ''],
    [`{label} ${five}.\n\nIn the absence of any other nominations, Cllr Tess Varga took the Chair.`, ''],
    ['{label} Karen Skov, Peter Winter, Maria Jones\nAbsence: None', ''],
    ['{label} Karen Skov, Ida Holm (in place of Felix Dorsey), Peter Winter and Maria Brandt.', 'Felix Dorsey away'],
    [`Members: ${five}.\n\nCllr Brandt was appointed to the Finance Committee in place of Cllr Dorsey.`, ''],
    [`Members: ${five}.\n\nFelix Dorsey reported that the sign was missing. Tess Varga had no interests.`, ''],
    [`Roll call: ${five}.\n\nFelix Dorsey, and Tess Varga were absent.`, two],
    ['Present were Karen Skov, Peter Winter and Maria Brandt, but no members of the public.', ''],
    ['{present}\n\nIn the absence of the Chairman Cllr Felix Dorsey took the chair.', ''],
    ['{present}\n\nTess Varga was unable to attend and had sent her comments by phone.', 'Tess Varga away'],
    ['{present}\n\nTess Varga, who was absent, will present her report later.', 'Tess Varga away'],
    ['{present}\n\nFelix Dorsey and Tess\nVarga were unable to attend.', two],
    [
      '{present}\n\nThe Clerk reported that Ida Holm, Tess\nVarga and Felix Dorsey\nhad sent apologies.',
      'Felix Dorsey away; Ida Holm away; Tess Varga away',
    ],
    [
      'Councillors K. Skov\nP. Winter\nM. Brandt\n\nCllr Holm was absent. Cllr Varga had sent her apology via Cllr Brandt as she was away.',
      'Holm away; Varga away',
    ],
    ['{present}\n\nIn the absence of the Clerk, Cllr Felix Dorsey took the minutes with Cllr Maria Brandt.', ''],
    [
      '{present}\n\nIn the absence of the Chairman, Cllr Tess Varga, the meeting was chaired by his deputy.',
      'Tess Varga away',
    ],
    [`Members: ${five}.\n\nCllr Maria Brandt will attend the county conference instead of Cllr Felix Dorsey.`, ''],
    [`Members: ${five}.\n\nFelix Dorsey sent his apologies. Tess Varga was away on business.`, two],
    [`Members: ${five}.\n\nCllr Felix Dorsey had been unwell and thanked members for their card.`, ''],
    ['{present}\n\nTess Varga, who was absent in April, was present.', ''],
    ['{present}\n\nFelix Dorsey and Tess Varga were unable to attend in person and participated by Zoom.', ''],
    ['{present}\n\nIn the absence of Mayor Tess Varga, Mayor Pro Tem Felix Dorsey presided.', 'Tess Varga away'],
    ['{present}\n\nIn the absence of the chairman, Felix Dorsey took the chair.', ''],
    ['{present}\n\nCllr Maria Brandt attended as substitute for Cllr Tess Varga.', 'Tess Varga away'],
    ['{present}\n\nUnfortunately Felix Dorsey, the Treasurer, and Tess Varga were both unavailable.', two],
    ['{present}\n\nCllr Ida Holm arrived at 9:20 a.m. Cllrs Felix Dorsey and Tess Varga could not attend.', two],
  ]),
  ...cases('en', [
    [
      'PRESENT:\nCouncillor Ida Holm (Chair)\nCouncillors Karen Skov, Peter Winter and Maria Brandt\nApologies for absence were received from Councillor Felix Dorsey.',
      'Felix Dorsey away',
    ],
    ['PRESENT:\nIda Holm, Chair\nKaren Skov, Treasurer\nFelix Dorsey was absent.', 'Felix Dorsey away'],
    ...['Vice Chair', 'Parish Clerk', 'Clerk and Treasurer', 'Green'].map((office): [string, string] => [
      `Present:\nIda Holm, Chair\nKaren Skov, ${office}\nCllr Felix Dorsey sent his apologies.`,
      'Felix Dorsey away',
    ]),
    [`Members: ${five}.\n\nTrustee Felix Dorsey and Trustee\nTess Varga were absent.`, two],
    [
      '{present}\n\nIn the absence of the Chair, Cllr Tess Varga, the Vice-Chair, Cllr Peter Winter, took the chair.',
      'Tess Varga away',
    ],
    [
      '{present}\n\nIn the absence of the Chair, Cllr Tess Varga, who was unwell, it was agreed to be brief.',
      'Tess Varga away',
    ],
    ['Councillors Karen Skov and Peter Winter\nCllr Felix Dorsey was absent.', 'Felix Dorsey away'],
    ['PRESENT:\nCouncillor Holm (Chair)\nCouncillors Skov, Winter and Brandt\nThere were no apologies.', ''],
    ...[
      'were present with no members absent',
      'were present and the Clerk was absent',
      'were present, but the Mayor was absent',
      'attended but the Mayor was absent',
      'were present and two members sent apologies',
      'were present and there were no apologies',
    ].map((rest): [string, string] => [`${three} ${rest}.`, '']),
    [`Members present were ${three} with none absent.`, ''],
    [`Present were ${three}, no members being absent.`, ''],
    ...[', who was unwell, the meeting was chaired by Cllr Karen Skov', ' the Vice-Chairman took the chair'].map(
      (rest): [string, string] => [
        `{present}\n\nIn the absence of the Chairman, Cllr Tess Varga${rest}.`,
        'Tess Varga away',
      ],
    ),
    ['{present}\n\nIn the absence of the Chairman, Cllr Karen Skov (Vice-Chairman) took the chair.', ''],
    ['{present}\n\nIn the absence of the Chairman, Cllr Karen Skov\ntook the chair.', ''],
    [`Members: ${five}.\n\nCllr Tess Varga will be away in April.`, 'Tess Varga unknown'],
    [`Members: ${five}.\n\nCllr Dorsey thanked Cllr Varga for chairing while he was away.`, ''],
    ['{present}\n\nTess Varga was unable to attend and had tried to join by Zoom.', 'Tess Varga away'],
  ]),
  ...cases('da', [
    [
      '{label} Ida Holm (formand)\nKaren Skov, Peter Winter og Maria Brandt\nAfbud fra Felix Dorsey.',
      'Felix Dorsey away',
    ],
    ['Karen Skov, Peter Winter og Maria Brandt var til stede og kassereren var fraværende.', ''],
    ['Karen Skov, Peter Winter og Maria Brandt deltog, mens kassereren havde meldt afbud.', ''],
    [`Medlemmer: ${five}.\n\nAlle deltog på nær Felix Dorsey, der var bortrejst, og Tess Varga.`, two],
    [`Medlemmer: ${five}.\n\nPå grund af sneen nåede Felix Dorsey og Tess Varga ikke frem.`, unknown],
    [`{label} ${five}.\n\nTess Varga havde først meldt afbud, men mødte alligevel.`, ''],
    ['{present}\n\nI borgmester Tess Vargas fravær ledede viceborgmester Felix Dorsey mødet.', 'Tess Varga away'],
    ['{present}\n\nFormanden, Felix Dorsey, og kassereren, Tess Varga, kunne ikke deltage.', two],
    ['{present}\n\nFelix Dorsey og Tess Varga kunne ikke møde fysisk, men deltog via Teams.', ''],
  ]),
  ...cases('de', [
    ['{present}\n\nFelix Dorsey und Tess Varga erschienen ohne Entschuldigung nicht.', unknown],
    ['Anwesend waren Karen Skov, Peter Winter und Maria Brandt, entschuldigt war Felix Dorsey.', 'Felix Dorsey away'],
    [`Mitglieder: ${five}.\n\nBis auf Felix Dorsey und Tess Varga waren alle Mitglieder anwesend.`, two],
    ['{present}\n\nMaria Brandt vertritt den verhinderten Felix Dorsey.', 'Felix Dorsey away'],
    ['{present}\n\nIn Abwesenheit von Bürgermeister Felix Dorsey leitete Karen Skov die Sitzung.', 'Felix Dorsey away'],
  ]),
  ...cases('fr', [
    ["{present}\n\nNi Tess Varga, présidente du syndicat, ni Felix Dorsey n'ont pu assister à la réunion.", two],
  ]),
  ...rows(
    'en, the chair',
    reader('en', asAttendance, (record) => chairs(record).includes('Brandt')),
    [['{label}\nKaren Skov\nMaria Brandt\n(Chair) Peter Winter', false]],
  ),
  ...rows('en, the chair', reader('en', asAttendance, chairs), [
    [
      '{label} Councillors Karen Skov and Peter Winter\n(in the Chair); Councillors Maria Brandt and Ida Holm.',
      'Peter Winter',
    ],
    ['{label} Cllr Karen Skov, Cllr Peter Winter - in the Chair, Cllr Maria Brandt and Cllr Ida Holm.', 'Peter Winter'],
    [
      '{label} Councillors Karen Skov (Chair), Peter Winter, Ida Holm.\n\nThe Chairman welcomed Cllr Winter.',
      'Karen Skov',
    ],
    ['{present}\n\nThe meeting was called to order by acting Mayor Peter Winter.', 'Peter Winter'],
  ]),
  ...rows(
    'an abstainer beside a list',
    reader(
      'da',
      (text) => asItems(`!1. Taget\n…\n${text}\nForslaget blev vedtaget.\n\n!2. {topic}\n…`),
      ({ items }) => items[0]?.votes[0]?.ballots.at(-1)?.option,
    ),
    [['For stemte Karen Skov. Imod stemte Peter Winter, mens Maria Brandt undlod at stemme.', 'abstain']],
  ),
  ...rows(
    'an abstainer in the perfect tense',
    reader(
      'de',
      (text) =>
        asItems(`!1. Dach\n…\nJa: Karen Skov, Ida Holm\nNein: Peter Winter\n${text}\nAngenommen.\n\n!2. {topic}\n…`),
      ({ items }) => items[0]?.votes[0]?.ballots.at(-1)?.option,
    ),
    [
      ['Der Stimme enthalten hat sich Maria Brandt.', 'abstain'],
      ['Maria Brandt hat sich der Stimme enthalten.', 'abstain'],
      ['Maria Brandt hat sich enthalten.', 'abstain'],
    ],
  ),
  ...rows(
    'a label for one opponent',
    reader(
      'fr',
      (text) => asItems(`!1. Tarifs\n…\n${text}\nLa proposition est adoptée.\n\n!2. {topic}\n…`),
      ({ items }) => list(items[0]?.votes[0]?.ballots.map(({ option }) => option) ?? []),
    ),
    [
      [
        "Ont voté pour : Karen Skov, Ida Holm\nA voté contre : Peter Winter\nS'est abstenue : Maria Brandt",
        'yes; yes; no; abstain',
      ],
    ],
  ),
  ...rows(
    'a wrapped name',
    reader('en', asAttendance, ({ attendance }) => attendance.at(-1)?.name),
    [
      [
        '{present}\n\nOthers in attendance were City Manager, Felix Dorsey and City Attorney, Tess\nVarga.',
        'Tess Varga',
      ],
    ],
  ),
  ...rows('sv, the chair', reader('sv', asAttendance, chairs), [
    ['{label} Karen Skov (S), Peter Winter (M) (ordförande), Maria Brandt (V), Ida Holm (C).', 'Peter Winter'],
  ]),
  ...rows(
    'voters',
    reader(
      'en',
      (text) =>
        `{header}\n\n${text.replace('|', '\n\n!1. Roof\nSkov moved to repair the roof. Carried.\n')}\n\n!2. {topic}\n…`,
      ({ items }) =>
        list(items.flatMap(({ votes }) => votes.flatMap(({ ballots }) => ballots.map(({ name }) => name)))),
    ),
    [
      [
        'Present: Karen Skov, Peter van Winter, Maria Brandt|Ayes: Karen Skov Peter van Winter, Maria Brandt',
        'Karen Skov; Peter van Winter; Maria Brandt',
      ],
      [
        'Ida Holm and Oskar Lind asked about the costs.|Ayes: Karen Skov, Ida Holm Oskar Lind',
        'Karen Skov; Ida Holm; Oskar Lind',
      ],
      [
        '{present}|Ayes: Karen Skov, Peter Winter, Anne Marie Holm Lind',
        'Karen Skov; Peter Winter; Anne Marie Holm Lind',
      ],
    ],
  ),
]);
