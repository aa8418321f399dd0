// A rejection, a dissent, a presence or an office needs words of its own on the page.
import type { MinutesRecord } from '../../schemas/record.ts';
import { asAttendance, asItems, type FrameName, reader } from './minutes-frames.ts';
import { list, people } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

const decisionsOf = ({ items }: MinutesRecord) => items.flatMap(({ decisions }) => decisions);
const votesOf = ({ items }: MinutesRecord) => items.flatMap(({ votes }) => votes);

/** The first line of the text is the title of the second of three items. */
const inItem = (text: string) => asItems(`!1. Budget\n…\n\n!2. ${text}\n\n!3. {topic}\n…`);

/** The outcomes that are no adoption, and the lost votes. */
function rare(record: MinutesRecord): string {
  const outcomes = decisionsOf(record).map(({ outcome }) => outcome);
  const lost = votesOf(record).flatMap(({ result }) => (result === 'fail' ? result : []));
  return list([...outcomes.filter((each) => ['rejected', 'withdrawn', 'referred'].includes(each)), ...lost]);
}

function opponents(record: MinutesRecord): string {
  const dissent = decisionsOf(record).flatMap(({ dissent }) => dissent.map(({ person }) => person));
  const ballots = votesOf(record).flatMap(({ ballots }) => ballots.filter(({ option }) => option === 'no'));
  return list([...new Set([...dissent, ...ballots.map(({ name }) => name)])]);
}

const outcomes = (language: FrameName, table: [string, string][]) =>
  rows(`${language}, a verdict`, reader(language, inItem, rare), table);
const dissent = (language: FrameName, table: [string, string][]) =>
  rows(`${language}, a dissent`, reader(language, inItem, opponents), table);

const away = ({ attendance }: MinutesRecord) =>
  list(attendance.flatMap(({ name, status }) => (status === 'absent' || status === 'excused' ? name : [])).sort());
const absences = (language: FrameName, table: [string, string][]) =>
  rows(`${language}, an absence`, reader(language, asAttendance, away), table);

const result = 'RESULT: ADOPTED [UNANIMOUS]';
const form = `${result}\nMOVER: Karen Skov\nSECONDER: Peter Winter\nAYES: Karen Skov, Peter Winter, Maria Brandt`;
const moved = 'Roof\nSkov moved to repair the roof. Winter seconded.';
const roll = 'Karen Skov; Peter Winter; Maria Brandt';
const three = 'Felix Dorsey; Simon Yates; Tess Varga';

testFacts([
  ...outcomes('en', [
    [`Clearing of Brush, Scrap/Refuse, Tires From the Lot\n${form}`, ''],
    [`Resolution Rejecting All Bids for the Footbridge\n${form}`, ''],
    [`Withdrawal From the County Library Agreement\n${form}`, ''],
    ['Policy on Denied Claims\nApproved unanimously.', ''],
    [`Lease of the Boat Ramp\n${result}\nMOVER: None\nSECONDER: None\nAYES: Karen Skov, Peter Winter`, ''],
    ['Lease of the Boat Ramp\nAction: Approved\nWithdrawn: None\nRejected: 0', ''],
    ['Lease\nSkov moved to sign the lease.\nRejected: None\nSigned by the mayor', ''],
    ['Lease\nSkov moved to sign the lease.\nApproved: 3, Rejected: 0, Not voting: 1', ''],
    ['Lease\nSkov moved to sign the lease.\nApproved          3\nRejected          0\nAbstained         0', ''],
    ['Lease\nSkov moved to sign the lease.\nRejected: 0 for, 3 against.', 'rejected; fail'],
    [`${moved}\nDEFEATED\nBrandt moved to adjourn. Carried.`, 'rejected; fail'],
    [`${moved} The motion failed 2-1 for lack of a majority.`, 'rejected; fail'],
    ['Sewer Committee\nNo report Greg Tolliver absent.', ''],
    ['Claims\nSkov moved to approve the report on denied claims. Winter seconded. Carried 3-0.', ''],
    [
      'CONSENT AGENDA\nAction: Rejected the footbridge bid. Paving of Quarry Road for $842,300.\n\nThe Consent Agenda carried by a roll-call vote of 3 to 0.',
      '',
    ],
    [
      'Consent Agenda\na. Approve the minutes of 5 April.\nb. Deny the claim of Jo Marsh.\nc. Reject all bids for the footbridge.\n\nSkov moved to approve the consent agenda. Winter seconded. Carried 3-0.',
      '',
    ],
    [
      'Planning\nErection of a garage at 4 Mill Lane.\n\nRESOLVED: Objection. The Clerk is to write to the District Council.',
      'rejected',
    ],
    ['Hall\nA motion to buy a piano for £7,000 was lost.', 'rejected'],
    ['Hall\nA motion to buy a piano for £7,000 was not carried.', 'rejected; fail'],
    ...['did not pass', 'fell', 'was unsuccessful'].map(
      (verb) => [`Hall\nA motion to buy a piano for £7,000 ${verb}.`, 'rejected'] as [string, string],
    ),
    ['Hall\nA motion to buy a piano for £7,000 was withdrawn.', 'withdrawn'],
    ['Hall\nMotion to refund the fee as the application was withdrawn. Carried.', ''],
    ['Hall\nA motion to replace the failed boiler was approved.', ''],
    ['Hall\nA motion to replace the failed boiler was lost.', 'rejected; fail'],
    ['Hall\nA motion to replace the boiler that failed was carried.', ''],
    ['Hall\nThe proposal to pay the rejected invoice was approved unanimously.', ''],
    ['Hall\nMotion to replace the lost keys, seconded by Winter. Approved 3-0.', ''],
    ['Hall\nMotion by Skov, seconded by Winter, to approve the Ash Falls contract. Ayes: 3. Nays: 0.', ''],
    ['Hall\nA motion to note that the planning appeal was withdrawn was carried.', ''],
    ['Hall\nA motion that the application be refused was carried.', 'rejected'],
    ['Grant to the Rowing Club\nThe request was denied.', 'rejected'],
    ['Appeal\nSkov moved to deny the appeal. Winter seconded. Carried 3-0.', 'rejected'],
    [`${moved} The motion failed 1-2.`, 'rejected; fail'],
    [
      'Consent Agenda\nItem 4 was withdrawn from the agenda.\n\nSkov moved to approve the consent agenda. Carried 3-0.',
      'withdrawn',
    ],
  ]),
  ...outcomes('da', [
    ['Afslag på ansøgning om tilskud - ny praksis\n!Beslutning\nGodkendt.', ''],
    ['Tilbagetrækning fra samarbejdet om affald\n!Beslutning\nEnstemmigt vedtaget.', ''],
    ['Legepladsudvalget\nIngen bemærkninger.', ''],
    ['Ansøgning om tilskud\n!Beslutning\nAnsøgningen blev afvist.', 'rejected'],
  ]),
  ...outcomes('de', [
    ['Ablehnung verspäteter Anträge - neue Richtlinie\n!Beschluss:\nEinstimmig angenommen.', ''],
    [
      'Pacht\nBeschluss: Der Vertrag wird geschlossen.\nAngenommen: 3\nAbgelehnt: keine\nDie Verwaltung wird informiert.',
      '',
    ],
    ['Antrag, den Bauantrag abzulehnen\n!Beschluss:\nDer Bauantrag wird genehmigt.\nAbstimmung: 3 : 0', ''],
  ]),
  ...(
    [
      ['da', 'Et forslag om at købe et klaver for 70.000 kr. faldt.'],
      ['de', 'Der Antrag, ein Klavier zu kaufen, fiel durch.'],
      ['es', 'La moción para comprar un piano decayó.'],
      ['fi', 'Ehdotus pianon ostamisesta kaatui.'],
      ['fr', "La proposition d'acheter un piano a échoué."],
      ['nl', 'Het voorstel om een piano te kopen voor 7.000 euro haalde het niet.'],
      ['no', 'Et forslag om å kjøpe et piano for 70 000 kr falt.'],
      ['pt', 'A proposta de comprar um piano por 7.000 euros não passou.'],
      ['sv', 'Ett förslag om att köpa ett piano för 70 000 kr föll.'],
    ] as const
  ).flatMap(([language, text]) =>
    rows(
      `${language}, a lost motion`,
      reader(language, inItem, (record) => decisionsOf(record).map(({ outcome }) => outcome)),
      [[`Piano\n${text}`, ['rejected']]],
    ),
  ),
  ...outcomes('da', [
    ['Gebyr\nForslaget om at gebyret bortfalder blev vedtaget.', ''],
    ['Tilskud\nForslaget om at genoptage den afviste ansøgning blev godkendt.', ''],
    ['Tilskud\nForslaget om at ansøgningen afvises blev vedtaget.', 'rejected'],
  ]),
  ...outcomes('no', [['Gebyr\nForslaget om at gebyret faller bort ble vedtatt.', '']]),
  ...rows(
    'a doubtful defeat',
    reader('en', inItem, (record) => decisionsOf(record).map(({ outcome }) => outcome)),
    [
      ['Hall\nA motion to buy a piano when funds allow fell.', ['unknown']],
      ['Hall\nA motion to buy a piano passed.', ['adopted']],
    ],
  ),
  ...rows(
    'a title',
    reader('en', inItem, ({ items }) => items[1]?.title),
    [
      [`Lease of the Boat Ramp ${form}`, 'Lease of the Boat Ramp'],
      [`Resolution 2021-14\n${form}`, 'Resolution 2021-14'],
      ['Election Result: Next Steps\nThe report was noted.', 'Election Result: Next Steps'],
    ],
  ),
  ...dissent('en', [
    [`${moved}\n\nMAYOR BRANDT: Opposed, nay. That one passes.\n\nThe motion carried 3-0-0.`, ''],
    [`${moved}\n\nMAYOR BRANDT: All in favor say aye. Opposed, no.\n\nThe motion carried.`, ''],
    [`${moved}\n\nMaria Brandt: Opposed?\n\nThe motion carried.`, ''],
    [`${moved}\n\nMAYOR BRANDT: Opposed, nay.\n\nThe motion carried 2-1, with Winter voting no.`, 'Winter'],
    [`${moved} Brandt opposed the cost, but the motion carried unanimously.`, ''],
    [`${moved} The motion carried. Mr Oskar Lind objected.`, ''],
    [`${moved} The motion carried. Maria Brandt dissented.`, 'Maria Brandt'],
    [`${moved} The motion carried 2-1. Maria Brandt voted against.`, 'Maria Brandt'],
  ]),
  ...dissent('da', [
    ['Taget\n!Beslutning\nGodkendt. Maria Brandt, der var stedfortræder for Oskar Lind, stemte imod.', 'Maria Brandt'],
    ['Taget\n!Beslutning\nGodkendt. Hverken Peter Winter eller Maria Brandt stemte imod.', ''],
    [
      'Taget\nFor stemte: Karen Skov og Peter Winter.\n\nImod stemte: Ingen. Maria Brandt deltog ikke. Planen er vedtaget.',
      '',
    ],
    ['Taget\n!Beslutning\nEnstemmigt vedtaget. Maria Brandt var imod tidsplanen, men stemte for.', ''],
    ['Taget\n!Beslutning\nGodkendt. Maria Brandt stemte imod.', 'Maria Brandt'],
    ['Taget\n!Beslutning\nGodkendt med ni stemmer, idet Maria Brandt stemte imod.', 'Maria Brandt'],
  ]),
  ...absences('en', [
    ['{present}. Mr. Felix Dorsey, Mr. Simon Yates, and\n\nMrs. Tess Varga were absent (excused).', three],
    ['{present}\n\nFelix Dorsey, Simon Yates,\n\nand Tess Varga were absent.', three],
    ['{present}\n\nFelix Dorsey, Simon Yates and Tess Varga\n\nwere absent.', three],
    ['{present}\n\nFelix Dorsey, the treasurer, Simon Yates and Tess Varga were absent.', three],
    ['{present}\n\nApologies were received from Felix Dorsey,\n\nSimon Yates and Tess Varga.', three],
    ['{present}, Felix Dorsey,\n\nSimon Yates. Tess Varga was absent.', 'Tess Varga'],
    ['{present}\n\nTess Varga was absent.', 'Tess Varga'],
    ['{present}\nNeither Mayor Felix Dorsey nor Councillor Tess Varga was present.', 'Felix Dorsey; Tess Varga'],
    ['{present}, Oskar Lind\nFelix Dorsey, Simon Yates and Tess Varga were absent.', three],
    ['{present}; Felix Dorsey, Simon Yates and Tess Varga were absent.', three],
    [
      'Present were Karen Skov, Peter Winter and Maria Brandt, while Felix Dorsey, Simon Yates and Tess Varga were absent.',
      three,
    ],
    ['Karen Skov and Peter Winter were present; Felix Dorsey, Simon Yates and Tess Varga were not.', three],
    ['{present}\n\nFelix Dorsey, Simon Yates and Tess Varga, all of whom had told the Clerk, were absent.', three],
    ['{present}\n\nThe Clerk noted that Felix Dorsey, Simon Yates and Tess Varga were absent.', three],
    ['All members were present except Felix Dorsey, Simon Yates and\n\nTess Varga.', three],
    ['{present}\n\nFelix Dorsey and Tess Varga did not vote.', ''],
    ['{present}\n\nFelix Dorsey and Tess Varga were present with no members of the public.', ''],
    ['{present}\n\nThe Mayor announced with regret that Tess Varga would not be attending tonight.', 'Tess Varga'],
    ['{present}\n\nTess Varga attended with no voting rights.', ''],
    ['{present}\n\nCllr Tess Varga did not take part in the vote.', ''],
    ['{present}\n\nThere were no questions for Cllr Tess Varga.', ''],
    ['{present}\n\nCllr Tess Varga took the chair as the Chairman was away.', ''],
    ['{present}\n\nThe Chair welcomed Dr Tess Varga from Ashby Hospital.', ''],
    ['{present}\n\nNo members of the public were present, apart from Mrs Tess Varga.', ''],
    ['{present}\n\nIt was agreed that Cllr Ida Holm should chair the meeting in the absence of the Chairman.', ''],
    ['{present}\n\nFelix Dorsey, along with Simon Yates and Tess Varga, was absent.', three],
    [
      '{present}\n\nThe Chairman, Cllr Felix Dorsey, together with Cllrs Simon Yates and Tess Varga, could not attend.',
      three,
    ],
    [
      '{present}\n\nNothing had been heard from Cllr Simon Yates or Cllr Tess Varga, neither of whom attended.',
      'Simon Yates; Tess Varga',
    ],
    [
      '{present}\n\nApologies came from the Chairman, Councillor Felix Dorsey, and from Councillors Simon Yates and Tess Varga.',
      three,
    ],
    [
      '{present}\n\nNeither the Chairman, Cllr Felix Dorsey, nor Cllrs Simon Yates and Tess Varga were able to be at the meeting.',
      three,
    ],
    ['{present}\n\nMissing from the meeting were Felix Dorsey, Simon Yates and Tess Varga.', three],
    ['{present}\n\nNone of Felix Dorsey, Simon Yates and Tess Varga attended.', three],
    ['{present}\n\nFelix Dorsey, Simon Yates and Tess Varga could not be there.', three],
    ['{present}; members absent: Felix Dorsey, Simon Yates and Tess Varga.', three],
    ['The meeting was attended by Karen Skov and Peter Winter, but not by Tess Varga.', 'Tess Varga'],
    ['{present}\n\nIn the absence of Tess Varga, Ida Holm took the minutes.', 'Tess Varga'],
    [
      '{present}\n\nBoth Felix Dorsey and Tess Varga were absent, while Ida Holm arrived late.',
      'Felix Dorsey; Tess Varga',
    ],
  ]),
  ...rows('a list without a full stop', reader('en', asAttendance, people), [
    [
      'Present: Councillor Karl Dunn (Chair), Councillor Lena Frost, Councillor Mark Hale, Councillor Nora Quill\nCouncillors Paul Rook and Rita Lamb were absent.',
      'Karl Dunn present chair; Lena Frost present; Mark Hale present; Nora Quill present; Paul Rook absent; Rita Lamb absent',
    ],
    [
      'Present: Councillor Karl Dunn (Chair), Councillor Lena Frost, Councillor Nora Quill\nApologies were received from Paul Rook and Rita Lamb.',
      'Karl Dunn present chair; Lena Frost present; Nora Quill present; Paul Rook excused; Rita Lamb excused',
    ],
  ]),
  ...rows(
    'a sentence that reports no presence',
    reader('en', asAttendance, ({ attendance }) => attendance.at(-1)?.status),
    [
      ['{present}\n\nPaul Rook, Rita Lamb and Sam Teal were away.', 'absent'],
      ['{present}\n\nPaul Rook was at a conference.', 'unknown'],
      ['{present}\n\nThe meeting went ahead without Paul Rook and Rita Lamb.', 'unknown'],
      ['{present}\n\nPaul Rook was absent and was represented by Rita Lamb.', 'present'],
      ['{present}\n\nRita Lamb attended but did not vote.', 'present'],
      ['{present}\n\nFelix Dorsey was absent, as were Simon Yates and Tess Varga.', 'absent'],
      ['{present}\n\nPaul Rook and Rita Lamb also attended.', 'present'],
    ],
  ),
  ...absences('da', [
    ['{present}\n\nFelix Dorsey, Simon Yates og Tess Varga deltog ikke i mødet.', three],
    ['{present}. Felix Dorsey, Simon Yates og\n\nTess Varga var fraværende.', three],
    ['{present}\n\nHverken Felix Dorsey eller Tess Varga var til stede.', 'Felix Dorsey; Tess Varga'],
    ['{present}\n\nFelix Dorsey, Simon Yates samt Tess Varga deltog ikke.', three],
    ['{present}\n\nHverken Felix Dorsey, Simon Yates eller\n\nTess Varga var til stede.', three],
    ['Ni medlemmer var indkaldt, og Karen Skov, Peter Winter og Maria Brandt var til stede.', ''],
  ]),
  ...absences('fr', [
    ["{present}\n\nFelix Dorsey, Simon Yates et Tess Varga n'ont pas assisté à la séance.", three],
    ['{present}\nAbsents : Tess Varga, représentée par Ida Holm', 'Tess Varga'],
  ]),
  ...absences('es', [
    ['{present}\n\nFaltaron Felix Dorsey, Simon Yates y Tess Varga.', three],
    ['{present}\n\nFelix Dorsey asistió como concejal no adscrito.', ''],
  ]),
  ...absences('sv', [
    ['{present}\n\nFelix Dorsey deltog som ej tjänstgörande ersättare.', ''],
    ['{present}\n\nFelix Dorsey ledde mötet under ordförandens semester.', ''],
    ['{present}\n\nFörutom Felix Dorsey deltog Simon Yates och Tess Varga.', ''],
  ]),
  ...absences('de', [
    ['{present}\n\nFelix Dorsey, Simon Yates und Tess Varga nahmen an der Sitzung nicht teil.', three],
    ['{present}. Felix Dorsey, Simon Yates und\n\nTess Varga fehlten entschuldigt.', three],
    ['Anwesend waren Karen Skov und Peter Winter, aber Tess Varga stimmte nicht.', ''],
  ]),
  ...rows('the chair', reader('en', asAttendance, people), [
    [
      'Present: Peter Winter and Karen Skov (in the Chair)\nMaria Brandt',
      'Karen Skov present chair; Maria Brandt present; Peter Winter present',
    ],
    [
      'Present: Chair Karen Skov, Chair Pro Tem Peter Winter, Maria Brandt',
      'Karen Skov present chair; Maria Brandt present; Peter Winter present vice-chair',
    ],
    [
      'Present:  Cllrs. Maud Ferris (in the Chair)      Owen Tarrant\n          Colin Webb                             Edith Sayer',
      'Colin Webb present; Edith Sayer present; Maud Ferris present chair; Owen Tarrant present',
    ],
    [
      'Present: President Karen Skov, President Pro-Tem Peter Winter, Maria Brandt',
      'Karen Skov present chair; Maria Brandt present; Peter Winter present vice-chair',
    ],
  ]),
  ...rows('a deputy beside the chair', reader('nl', asAttendance, people), [
    [
      '{label} Els Bakker (plaatsvervangend voorzitter), Jan Smit (voorzitter), Wim Bos',
      'Els Bakker present vice-chair; Jan Smit present chair; Wim Bos present',
    ],
  ]),
  ...rows(
    'who attended',
    reader(
      'en',
      (text) => `{header}\n\nPresent: ${text.replace('|', `\n\n!1. ${moved} `)}\n\n!2. {topic}\n…`,
      ({ attendance }) => list(attendance.map(({ name }) => name)),
    ),
    [
      ['Karen Skov, Peter Winter Maria Brandt|Carried.\nAyes: Skov, Winter, Brandt', roll],
      ['Karen Skov, Peter Winter Maria Brandt|Carried.\n\nPeter Winter left a note. Maria Brandt read it.', roll],
      ['Cllr Karen Skov, Cllr Peter Winter Cllr Maria Brandt|Carried.', roll],
      ['Karen Skov, Peter Winter, Maria Brandt|Carried.\n\nThe Mayor Pro Tem adjourned the meeting.', roll],
      ['Karen Skov, Peter Winter, Maria Brandt|Carried 3-1, with Oskar Lind voting no.', `${roll}; Oskar Lind`],
      [
        'Karen Skov, Peter Winter, Maria Brandt|Carried. Councillor Oskar Lind, being a tenant, abstained.',
        `${roll}; Oskar Lind`,
      ],
      [
        'Karen Skov, Peter Winter, Maria Brandt|Carried. Councillor Oskar Lind spoke on it and abstained.',
        `${roll}; Oskar Lind`,
      ],
      ['Karen Skov, Peter Winter, Maria Brandt|The hall at Ashby Green, was let. Cllr Green abstained.', roll],
      ['Karen Skov, Peter Winter, Maria Brandt|Carried. Harbour Alliance abstained.', roll],
      ['Karen Skov, Peter Winter, Maria Brandt|Carried. One Parish Councillor was unsure and abstained.', roll],
      ['Karen Skov, Peter Winter, Maria Brandt|Carried. Councillor Oskar Lind abstained.', `${roll}; Oskar Lind`],
      [
        'Karen Skov, Peter Winter, Maria Brandt|Carried.\nAyes: Karen Skov, Peter Winter, Maria Brandt, Oskar Lind\nAbstain: Nora Falk',
        `${roll}; Oskar Lind; Nora Falk`,
      ],
      [
        'Karen Skov, Peter Winter, Anne Marie Holm Brandt|Carried.\nAyes: Skov, Winter, Anne Marie Brandt',
        'Karen Skov; Peter Winter; Anne Marie Holm Brandt',
      ],
    ],
  ),
  ...rows(
    "a substitute's ballot",
    reader(
      'da',
      (text) => `{header}\n\n{present}\nFraværende: Tess Varga\n\n!1. Taget\n!Beslutning\n${text}\n\n!2. {topic}\n…`,
      away,
    ),
    [['For stemte: Karen Skov, Peter Winter, Maria Brandt og Ida Holm (stedfortræder for Tess Varga).', 'Tess Varga']],
  ),
  ...rows(
    "a visitor's title",
    reader(
      'en',
      (text) =>
        `{header}\n\n{present}\n${text}\n\n!1. Hall\nFire Marshal reports were noted. Ida Holm left a note.\n\n!2. {topic}\n…`,
      ({ attendance }) => attendance.length,
    ),
    [['Also present: Fire Marshal Ida Holm', 4]],
  ),
  ...rows(
    'an office',
    reader('en', inItem, (record) =>
      list(decisionsOf(record).flatMap(({ elected = [] }) => elected.map(({ office }) => office))),
    ),
    ['President Pro-Tem', 'President Pro Tem', 'President-Elect'].map(
      (office) =>
        [`Officers\nSkov moved to elect Peter Winter as ${office}. Brandt seconded. Carried.`, office] as const,
    ),
  ),
  ...rows(
    'a voter',
    reader(
      'en',
      (text) =>
        `{header}\n\n{present}\n${text}\n\n!1. ${moved} Carried.\nAyes: Skov, Winter, Brandt, Lind\n\n!2. {topic}\n…`,
      ({ attendance }) => attendance.at(-1)?.status,
    ),
    [
      ['Absent: Oskar Lind', 'partial'],
      ['Apologies: Oskar Lind (by proxy)', 'excused'],
    ],
  ),
]);
