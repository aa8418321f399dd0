import { expect, it } from 'vitest';
import type { Code } from '../decided.ts';
import { recordOf, ruleRecordOf } from '../recorded.ts';

const members = 'Anna Holm, Bob Marsh, Cy Dunn';

it.each<[Code, string, string]>([
  [
    'en',
    'rejected 2-4',
    'Cllr Marsh proposed that the grant be approved. The proposal fell, with two in favour and four against.',
  ],
  ['en', 'rejected', 'Marsh moved to approve the permit. Hearing no second, the Chair moved on to the next item.'],
  ['en', 'rejected', 'Mr Dunn moved that the plan be adopted. The motion died for want of a second.'],
  [
    'en',
    'withdrawn',
    'Cllr Dunn proposed that the quote be accepted, seconded by Cllr Marsh. After discussion Cllr Dunn withdrew his motion.',
  ],
  ['en', 'rejected', 'Cllr Dunn proposed that the fee be approved but there was no seconder.'],
  [
    'en',
    'rejected 3-3',
    'Motion by Dunn, second by Marsh, to approve the variance. The vote was 3-3 and the motion did not prevail.',
  ],
  [
    'en',
    'rejected 4-3',
    'Moved by Dunn to adopt the ordinance. Ayes 4, Nays 3. Lacking the five votes required, the ordinance was not adopted.',
  ],
  ['en', 'rejected', 'MOVED Dunn / SECONDED Marsh\nTHAT the application be approved.\nNOT CARRIED'],
  [
    'en',
    'rejected 4-4',
    'It was proposed that planning permission be granted. There being 4 votes for and 4 against, the Chairman used his casting vote against the proposal.',
  ],
  [
    'en',
    'adopted 5-1-2',
    'Motion by Dunn to approve the lease. The motion carried by five votes to one, with two abstentions.',
  ],
  ['en', 'rejected 2-5', 'A motion that the scheme be approved was defeated by 5 votes to 2.'],
  ['en', 'adopted 6-0', 'An amendment to halve the grant was lost. The original motion was then put and carried 6-0.'],
  ['en', 'rejected', 'Decision: The recommendation that the lease be approved did not find favour with members.'],
  [
    'da',
    'rejected 2-5',
    'Beslutning:\nAnna Holm foreslog, at planen godkendes. For stemte 2 (A), imod stemte 5 (V, C). Forslaget bortfaldt.',
  ],
  ['da', 'rejected', 'Beslutning:\nDer var ikke flertal for at godkende indstillingen.'],
  ['da', 'rejected', 'Beslutning:\nUdvalget kunne ikke tiltræde indstillingen om, at projektet godkendes.'],
  [
    'da',
    'rejected 20-15',
    'Forslaget fik 20 stemmer for og 15 imod. Da vedtagelse kræver 2/3 flertal, blev forslaget ikke vedtaget.',
  ],
  ['da', 'rejected 3-3', 'Beslutning:\n3 stemte for og 3 stemte imod. Ved stemmelighed er forslaget faldet.'],
  ['da', 'withdrawn', 'Jens Krog foreslog, at budgettet godkendes. Efter debat trak forslagsstiller sit forslag.'],
  ['da', 'adopted 14-9-2', 'Beslutning:\nGodkendt med 14 stemmer (A, F, Ø) mod 9 (V, C), mens 2 (O) undlod at stemme.'],
  ['da', 'rejected 4-11', 'Beslutning:\nForslaget blev nedstemt med 11 stemmer mod 4.'],
  [
    'da',
    'adopted 5-2',
    'Beslutning:\nEt ændringsforslag blev forkastet. Indstillingen blev herefter godkendt med stemmerne 5-2.',
  ],
  ['no', 'rejected 3-8', 'Vedtak:\nForslaget om at planen godkjennes fikk 3 stemmer mot 8 og falt.'],
  ['no', 'rejected', 'Vedtak:\nForslaget om at søknaden innvilges oppnådde ikke flertall.'],
  ['no', 'adopted 7-4', 'Vedtak:\nInnstillingen ble vedtatt med 7 mot 4 stemmer.'],
  ['no', 'rejected 4-4', 'Vedtak:\nForslaget falt med 4 mot 4 stemmer, med ordførers dobbeltstemme.'],
  [
    'sv',
    'rejected 4-7-1',
    'Beslut:\nMed 4 ja-röster mot 7 nej-röster och 1 som avstår faller förslaget att godkänna planen.',
  ],
  ['sv', 'rejected', 'Beslut:\nYrkandet om att godkänna planen vann inte bifall.'],
  ['sv', 'withdrawn', 'Beslut:\nAnna Holm drar tillbaka sitt yrkande om bifall.'],
  [
    'de',
    'rejected 4-9',
    'Beschluss:\nDer Gemeinderat stimmt dem Bauantrag zu.\nAbstimmungsergebnis: 4 : 9\nDer Antrag ist somit abgelehnt.',
  ],
  [
    'de',
    'rejected 5-5-1',
    'Beschluss:\nDer Plan wird genehmigt.\nJa: 5 Nein: 5 Enthaltungen: 1\nDamit fand der Antrag keine Mehrheit.',
  ],
  [
    'de',
    'rejected 8-6',
    'Beschluss:\nDie Satzung wird beschlossen.\n8 Ja-Stimmen, 6 Nein-Stimmen. Die erforderliche Zweidrittelmehrheit wurde verfehlt.',
  ],
  ['de', 'adopted 9-2-1', 'Der Antrag wurde mit neun Stimmen bei zwei Gegenstimmen und einer Enthaltung angenommen.'],
  [
    'nl',
    'rejected 5-12',
    'Besluit:\nHet voorstel om het plan goed te keuren haalt het niet: 5 stemmen voor en 12 tegen.',
  ],
  ['fr', 'rejected 3-8', "La proposition d'approuver le projet n'a pas été retenue (3 voix pour, 8 contre)."],
  [
    'es',
    'rejected 3-6',
    'Sometida a votación la propuesta de aprobar el plan, no prospera, con 3 votos a favor y 6 en contra.',
  ],
  ['pt', 'rejected 2-5', 'A proposta de aprovar o plano foi reprovada com 2 votos a favor e 5 contra.'],
  ['fi', 'rejected', 'Päätös:\nAnna Holm esitti, että suunnitelma hyväksytään. Esitys raukesi kannattamattomana.'],
  ['da', 'unknown', 'Jens Krog foreslog, at budgettet godkendes.'],
  [
    'en',
    'rejected',
    'Cllr Dunn moved that the plan be approved. Only two members supported it and the motion was not successful.',
  ],
  ['en', 'rejected 2-5', 'Motion to approve the rezoning (Dunn/Marsh) FAILED 2-5.'],
  ['en', 'rejected', 'Motion by Dunn to approve the bid. Motion dies, no second.'],
  ['en', 'withdrawn', 'Dunn moved, Marsh seconded, to approve the bid. The motion and second were withdrawn.'],
  ['en', 'rejected', 'Decision: The proposal that the scheme be approved was turned down.'],
  [
    'en',
    'adopted 5-0',
    'Dunn moved to deny the permit. The motion died for lack of a second. Marsh moved to approve the permit, seconded by Holt. Motion carried 5-0.',
  ],
  ['da', 'rejected', 'Beslutning:\nForslaget om, at planen godkendes, kunne ikke samle flertal.'],
  ['da', 'rejected', 'Beslutning:\nEt flertal stemte imod, at planen godkendes.'],
  ['da', 'rejected 7-12', 'Beslutning:\nForslag om at godkende planen blev sat til afstemning.\nFor: 7\nImod: 12'],
  ['no', 'adopted 7-2', 'Vedtak:\nEndringsforslaget falt. Innstillingen ble deretter vedtatt med 7 mot 2 stemmer.'],
  ['no', 'rejected', 'Vedtak:\nFlertallet stemte mot at planen godkjennes.'],
  ['sv', 'rejected', 'Beslut:\nEn majoritet röstade emot att planen godkänns.'],
  ['de', 'rejected', 'Beschluss:\nDem Antrag, den Plan zu genehmigen, wird die Zustimmung versagt.'],
])('%s, %s: %s', async (code, expected, text) => {
  const [outcome, tally] = expected.split(' ');
  const item = (await ruleRecordOf(code, members, text)).items[1];
  const outcomes = item?.decisions.map((decision) => decision.outcome);
  const counts = item?.votes.at(-1)?.counts;
  expect(outcomes?.at(-1)).toBe(outcome);
  if (outcome !== 'adopted') expect(outcomes).not.toContain('adopted');
  const tagged = (await recordOf(code, members, text)).items[1]?.decisions.map((decision) => decision.outcome);
  if (outcome !== 'adopted') expect(tagged).not.toContain('adopted');
  if (tally) expect([counts?.yes, counts?.no, counts?.abstain].filter(Number.isInteger).join('-')).toBe(tally);
});

it('gives each lettered alternative its own tally', async () => {
  const { items } = await ruleRecordOf(
    'da',
    members,
    'Der blev stemt om to forslag:\na) Nyt hegn om hele grunden: 2 for, 6 imod.\nb) Nyt hegn langs den store vej: 7 for, 1 imod.\nForslag a blev forkastet. Forslag b blev vedtaget.',
  );
  expect(items.flatMap(({ votes }) => votes)).toMatchObject([
    { result: 'fail', counts: { yes: 2 } },
    { result: 'pass', counts: { yes: 7 } },
  ]);
});

it('keeps a unanimous vote that precedes a divided one', async () => {
  const { items } = await ruleRecordOf(
    'no',
    members,
    '!Behandling\nHolm ble enstemmig erklært inhabil.\n!Votering\nInnstillingen ble vedtatt med 6 mot 3 stemmer.\n!Vedtak\nPlanen godkjennes.',
  );
  expect(items[1]?.votes).toMatchObject([{ majority: 'unanimous' }, { counts: { yes: 6, no: 3 } }]);
});
