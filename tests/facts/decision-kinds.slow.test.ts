// Each decision is business, a step or procedure.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Code } from '../extractors/lexicons.ts';
import { itemMinutes } from './item-minutes.ts';
import { type Case, testFacts } from './table.ts';

const cases = (expected: string, table: readonly (readonly [code: Code, title: string, text: string])[]): Case[] =>
  table.map(([code, title, text]) => [
    `${expected}: ${title}: ${text}`,
    async () => {
      const { items } = (await extractPages(itemMinutes(code, text, { title }))).record;
      return items.flatMap(({ decisions }) => decisions.map(({ kind }) => kind)).join(', ');
    },
    expected,
  ]);

const moved = (words: string) => `Holm moved to ${words}, seconded by Lund. Motion carried 4-0.`;

testFacts([
  ...cases('step', [
    ['en', 'Golf carts', moved('pass first reading of Ordinance 12 and schedule the second reading for April 13')],
    ['en', 'Golf carts', moved('approve Ordinance 12 on first reading, with the second reading on April 13, 2021')],
    ['en', 'Golf carts', moved('introduce Ordinance 12 and set the final reading for the next meeting')],
    ['da', 'Vedtægt', '!Beslutning\nVedtægten blev godkendt ved 1. behandling. 2. behandling den 13. april.'],
    ['de', 'Satzung', '!Beschluss:\nDie Satzung wird in erster Lesung beschlossen. Die zweite Lesung folgt im Mai.'],
    ['fr', 'Règlement', 'Le conseil adopte le règlement en première lecture et fixe la deuxième lecture au 13 avril.'],
  ]),
  ...cases('business', [
    ['en', 'Golf carts', moved('pass Ordinance 12, which had its first reading on February 9, on second reading')],
    ['en', 'Golf carts', moved('pass Ordinance 12 on first and second reading, effective July 1')],
    ['en', 'Ordinance 12 Amending the Fee Schedule for Second Reading', moved('approve the ordinance')],
    ['en', 'Ordinance 12 to Set Water Rates for Final Reading', moved('approve the ordinance')],
    ['en', 'Golf carts', moved('place Ordinance 12 for final passage')],
    ['en', 'Rules', moved('adopt a policy that lets members attend remotely')],
  ]),
  ...cases('procedure', [
    ['en', 'Opening', moved('permit Berg to participate remotely')],
    ['en', 'February 9, 2021 Village Budget Meeting Minutes', 'Approved unanimously.'],
    ['en', 'Minutes', moved('approve the minutes of February 9')],
    ['en', 'Approval of the agenda', 'Approved unanimously.'],
    ['en', 'Harbour plan', moved('close the public hearing')],
    ['en', 'Staff', moved('go into executive session')],
    ['da', 'Godkendelse af dagsorden', '!Beslutning\nGodkendt.'],
    ['da', 'Valg af dirigent', 'Ida Berg blev valgt som dirigent.'],
    ['no', 'Godkjenning av innkalling og saksliste', '!Vedtak\nGodkjent.'],
    ['sv', 'Val av justerare', '!Beslut\nIda Berg valdes till justerare.'],
    ['de', 'Genehmigung der Niederschrift', '!Beschluss:\nDie Niederschrift wird genehmigt.'],
    ['nl', 'Notulen van de vorige vergadering', 'De notulen worden ongewijzigd vastgesteld.'],
    ['fr', 'Secrétaire de séance', 'Le conseil désigne Ida Berg comme secrétaire de séance.'],
    ['es', 'Acta de la sesión anterior', 'Se aprueba el acta por unanimidad.'],
    ['pt', 'Ata da reunião anterior', 'A ata foi aprovada por unanimidade.'],
    ['fi', 'Työjärjestyksen hyväksyminen', '!Päätös\nEsityslista hyväksyttiin työjärjestykseksi.'],
  ]),
  ...cases('step', [
    ['en', 'Ordinance 2021-14, food trucks', moved('approve the ordinance on first reading')],
    ['da', 'Budget 2022 - 1. behandling', '!Beslutning\nGodkendt.'],
    ['de', 'Hafensatzung', '!Beschluss:\nDie Satzung wird in erster Lesung beschlossen.'],
    ['pt', 'Projeto de Lei 12/2021', 'O projeto foi aprovado em primeira votação.'],
  ]),
  ...cases('business', [
    ['en', 'Minutes and bills', moved('pay the bills')],
    ['en', 'Harbour plan', moved('close the hearing and approve the plan')],
    ['en', 'Harbour plan', moved('close the public hearing and table the plan')],
    ['en', 'Harbour plan', moved('close the hearing and refer the plan to the committee')],
    ['en', 'Harbour plan', moved('postpone the plan to the next meeting')],
    ['en', 'Ordinance 2021-14, food trucks', moved('adopt the ordinance on second reading')],
    ['en', 'Food trucks', moved('waive the first reading and adopt Ordinance 24-3')],
    ['da', 'Konstituering', 'Bo Ek blev valgt som formand og Ida Berg som referent.'],
    ['en', 'Election of chair', moved('elect Ida Berg as chair')],
    ['da', 'Godkendelse af regnskab', '!Beslutning\nGodkendt.'],
    ['da', 'Revisionsprotokol', '!Beslutning\nProtokollen blev godkendt.'],
    ['de', 'Entlastung des Vorstands', '!Beschluss:\nDer Vorstand wird entlastet.'],
    ['fr', 'Voirie', 'Le conseil approuve le procès-verbal de mise à disposition de la voirie.'],
    ['es', 'Obras del puerto', 'Se acuerda aprobar el acta de recepción de las obras.'],
  ]),
  ...cases('step, business', [
    ['en', 'Ferry', `${moved('amend the motion by striking the second boat')}\n${moved('buy the ferry')}`],
  ]),
  ...cases('step, business', [
    [
      'en',
      'General business',
      'Ek moved, seconded by Holm, to adopt Resolution 24-7 setting water rates. Lund moved to amend the rate to 3 percent; Berg seconded. The amendment carried 3-2. The resolution was then adopted 4-1.',
    ],
  ]),
  ...cases('business, business', [
    [
      'da',
      'Vedtægtsændringer',
      'Det blev vedtaget at nedlægge festudvalget.\nDe øvrige ændringsforslag blev vedtaget.',
    ],
  ]),
  ...cases('procedure, business', [
    ['en', 'Harbour plan', `${moved('close the public hearing')}\n${moved('approve the harbour plan')}`],
  ]),
]);
