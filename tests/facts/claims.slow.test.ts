// A rejection or a dissent needs words of its own on the page.
import type { MinutesRecord } from '#schemas/record.ts';
import { asItems, type FrameName, reader } from './minutes-frames.ts';
import { list } from './record-summaries.ts';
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

const result = 'RESULT: ADOPTED [UNANIMOUS]';
const form = `${result}\nMOVER: Karen Skov\nSECONDER: Peter Winter\nAYES: Karen Skov, Peter Winter, Maria Brandt`;
const moved = 'Roof\nSkov moved to repair the roof. Winter seconded.';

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
      ['es', 'La propuesta de comprar un piano fue rechazada por unanimidad.'],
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
      ['Trees\nThe proposal to cut and fell a conifer was discussed and approved.', ['adopted']],
      ['Hall\nA motion to approve the plan fell following a show of hands.', ['unknown']],
      ['Hall\nA motion to approve the budget was defeated unanimously.', ['rejected']],
      ['Hall\nA motion to approve the budget failed for want of support.', ['rejected']],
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
]);
