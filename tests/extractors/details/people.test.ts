import { describe, expect, it } from 'vitest';
import type { Outcome } from '../../../schemas/record.ts';
import type { Code } from '../decided.ts';
import { decisionIn, draftWith } from './marked.ts';

describe('dissent', () => {
  const dissentIn = async (code: Code, text: string, outcome?: Outcome) =>
    (await decisionIn(code, text, outcome)).dissent
      .map(({ person, personId, group }) => [person, personId, group && `[${group}]`].filter(Boolean).join(' '))
      .join(', ');

  it.each<[Code, string, string]>([
    [
      'da',
      '«Godkendt. Radikale Venstres og Ølistens byrådsgrupper og Ib Skov kunne ikke tiltræde indstillingen.»',
      '[Radikale Venstre], [Ølisten], Ib Skov',
    ],
    ['da', '«Godkendt.» Bo Holm (V) stemte imod. Eva Lund undlod at stemme.', 'Bo Holm p2 [V]'],
    ['da', '«Godkendt. Bo Holm (Ø) ønskede ført til protokols, at prisen er for høj.»', 'Bo Holm p2 [Ø]'],
    ['en', '«The plan was approved», with Councillors Ek and Lund voting against.', 'Ek p1, Lund p3'],
    ['en', '«The plan was approved.»\nAyes: Ek, Lund\nNoes: Holm', 'Holm p2'],
    ['en', '«The plan was approved.» Two opposed. The Parish Council objected.', ''],
    ['no', '«Planen ble vedtatt.» Høyre og Eva Lund stemte mot.', '[Høyre], Eva Lund p3'],
    [
      'sv',
      '«Planen antas.»\nReservation:\nAnn Ek (M) och Bo Holm (C) reserverar sig mot beslutet.',
      'Ann Ek p1 [M], Bo Holm p2 [C]',
    ],
    ['de', '«Der Plan wird beschlossen», gegen die Stimmen der SPD.', '[SPD]'],
    ['fi', '«Suunnitelma hyväksyttiin.» Bo Holm jätti eriävän mielipiteen.', 'Bo Holm p2'],
    ['fr', '«Le plan est adopté.» Mme Lund vote contre.', 'Lund p3'],
    ['nl', '«Het plan is aangenomen.» De fracties van VVD en Dorpsbelang stemmen tegen.', '[VVD], [Dorpsbelang]'],
    ['da', '«Det vedtoges at sælge Grunden.» Gdr. Ib Skov protesterede.', 'Ib Skov'],
    ['en', '«The plan was approved.» It was objected to by Elder Moss.', 'Moss'],
    ['fr', '«Le plan est adopté», sauf par M. Roux qui vote contre.', 'Roux'],
    ['es', '«Se aprueba el plan», con el voto en contra de Bo Holm.', 'Bo Holm p2'],
    ['pt', '«O plano foi aprovado.» Eva Lund votou contra.', 'Eva Lund p3'],
  ])('%s: %s', async (code, text, expected) => expect(await dissentIn(code, text)).toBe(expected));

  it('is not the majority that rejected a motion', async () => {
    expect(await dissentIn('en', '«The motion was lost.» Ann Ek and Bo Holm voted against.', 'rejected')).toBe('');
  });

  it('belongs to the decision before it', async () => {
    expect(await dissentIn('en', '«The plan was approved.» Bo Holm dissented.\n«The budget was approved.»')).toBe('');
  });
});

it('marks the ballots of whole parties', async () => {
  const text = '«Het voorstel is aangenomen.»\nVoor: VVD, CDA, Lokaal Belang\nTegen: GroenLinks';
  const ballots = (await draftWith('nl', text)).items.flatMap(({ votes }) => votes.flatMap((vote) => vote.ballots));
  expect(ballots.map(({ party, person }) => person ?? party)).toEqual(['VVD', 'CDA', 'Lokaal Belang', 'GroenLinks']);
});

describe('elected people', () => {
  const electedIn = async (code: Code, text: string, outcome: Outcome = 'elected') =>
    (await decisionIn(code, text, outcome)).elected?.map(({ name, office }) => `${name}: ${office}`).join(', ');

  it.each<[Code, string, string]>([
    ['en', '«Councillor Ek was elected Vice-Chair.»', 'Ek: Vice-Chair'],
    ['en', '«Trustee Ek moved to appoint Ian Moss as Treasurer, seconded by Trustee Holm.»', 'Ian Moss: Treasurer'],
    ['en', '«Cllr Ek proposed Cllr Lund as Chair, seconded by Cllr Holm, and she was elected.»', 'Lund: Chair'],
    ['en', '«Ian Moss was elected Secretary to replace Eva Lund.»', 'Ian Moss: Secretary'],
    [
      'en',
      '«Ann Ek and Bo Holm were appointed Chair and Treasurer respectively.»',
      'Ann Ek: Chair, Bo Holm: Treasurer',
    ],
    [
      'en',
      '«These were elected:\nPresident: Ann Ek\nPress Officer: Ian Moss»',
      'Ann Ek: President, Ian Moss: Press Officer',
    ],
    ['en', 'Ann Ek nominated Ian Moss as Auditor.\n«Elected unopposed.»', 'Ian Moss: Auditor'],
    ['en', '!3. Election of Chair\n«Councillor Holm was duly elected.»', 'Holm: Chair'],
    ['da', '«Jan Skov blev valgt som dirigent og Eva Lund som referent.»', 'Jan Skov: dirigent, Eva Lund: referent'],
    ['da', '«Ann Ek blev valgt som formand med 9 stemmer. Bo Holm fik 4 stemmer.»', 'Ann Ek: formand'],
    [
      'no',
      'Styret foreslår Ann Ek og Bo Holm som referenter.\n«Begge ble valgt.»',
      'Ann Ek: referenter, Bo Holm: referenter',
    ],
    ['sv', '«Till ordförande valdes Ann Ek och till kassör Ylva Berg.»', 'Ann Ek: ordförande, Ylva Berg: kassör'],
    ['de', '«Eva Lund wurde mit 12 Stimmen zur Kassenwartin gewählt.»', 'Eva Lund: Kassenwartin'],
    ['fi', '«Sihteeriksi valittiin Aino Koski.»', 'Aino Koski: Sihteeriksi'],
    ['fr', '«M. Paul Roux est élu trésorier en remplacement de Bo Holm.»', 'Paul Roux: trésorier'],
    ['nl', '«Kees van Dam wordt benoemd tot penningmeester.»', 'Kees van Dam: penningmeester'],
    ['es', '«Se elige como secretaria a Ana Ruiz.»', 'Ana Ruiz: secretaria'],
    ['pt', '«Rui Costa foi eleito tesoureiro.»', 'Rui Costa: tesoureiro'],
    ['da', '«Til Snefoged valgtes Gdr. Ib Skov, Ringby.»', 'Ib Skov: Snefoged'],
    ['da', '«Som Fmd. genvalgtes Murerm. Chr. Dal, Øster Ringby.»', 'Chr. Dal: Fmd'],
    [
      'da',
      '!3. Valg af Revisorer\n«Lærer Dal, Ringby og Købmand Ib Skov, Tofte»',
      'Dal: Revisorer, Ib Skov: Revisorer',
    ],
    ['da', '«Til Revisorer valgtes Ole Smed og Ib Skov.»', 'Ole Smed: Revisorer, Ib Skov: Revisorer'],
    ['sv', '«Till revisor valdes hemmansägaren Nils Berg, Åby.»', 'Nils Berg: revisor'],
    [
      'en',
      '«Ian Moss, Jun., was called to the chair, and Tom Reed appointed clerk.»',
      'Ian Moss: chair, Tom Reed: clerk',
    ],
    ['en', '«Ann Ek nominated Ian Moss as Auditor. Mr. Moss was elected.»', 'Ian Moss: Auditor'],
    [
      'en',
      '«These delegates were appointed. Upper ward, Ian Moss, Tom Reed; lower ward, Ada Finch.»',
      'Ian Moss: null, Tom Reed: null, Ada Finch: null',
    ],
  ])('%s: %j', async (code, text, expected) => expect(await electedIn(code, text)).toBe(expected));

  it('are linked to the attendance', async () => {
    const { elected } = await decisionIn('en', '«Mr Holm and Ian Moss were elected auditors.»', 'elected');
    expect(elected?.map(({ personId }) => personId)).toEqual(['p2', undefined]);
  });

  it.each<[string, Outcome]>([
    ['«Ann Ek moved that Bo Holm be elected Chair.» The motion failed.', 'rejected'],
    ['«Figures Ltd was appointed auditor.»', 'elected'],
    ['«Ann Ek moved to thank Bo Holm for the report.»', 'adopted'],
    ['Ann Ek was nominated.\nBo Holm was nominated.\n«The winner was elected by ballot.»', 'elected'],
  ])('are left out of %j', async (text, outcome) => expect(await electedIn('en', text, outcome)).toBeUndefined());
});

describe('an election that the tagger takes for won', () => {
  const outcomeOf = async (code: Code, text: string) => {
    const { outcome, elected } = await decisionIn(code, text, 'elected', 'tagger');
    return [outcome, ...(elected ?? []).map(({ name }) => name)].join(' ');
  };

  it.each<[Code, string]>([
    ['en', '«Cllr Holm was not elected.»'],
    ['en', '«Cllr Holm was nominated as Treasurer.» Cllr Holm was not elected.'],
    ['da', '«Bo Holm fik ikke stemmer nok til at blive valgt.»'],
    ['no', '«Bo Holm ble ikke valgt.»'],
    ['sv', '«Bo Holm blev inte vald.»'],
    ['de', '«Bo Holm wurde nicht gewählt.»'],
    ['nl', '«Bo Holm wordt niet gekozen.»'],
    ['fi', '«Bo Holm ei tullut valituksi.»'],
    ['fr', "«Bo Holm n'est pas élu.»"],
    ['es', '«Bo Holm no resulta elegido.»'],
    ['pt', '«Bo Holm não foi eleito.»'],
  ])('is rejected, %s: %s', async (code, text) => expect(await outcomeOf(code, text)).toBe('rejected'));

  it.each([
    '«Ann Ek was elected Treasurer. Bo Holm was not elected.»',
    '«Ann Ek was nominated as Treasurer.» Bo Holm was not elected.',
  ])('stands if another candidate lost: %s', async (text) =>
    expect(await outcomeOf('en', text)).toBe('elected Ann Ek'),
  );
});
