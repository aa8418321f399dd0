// Sentences by which German, French, Dutch, Spanish and Portuguese minutes decide.
import { expect, it } from 'vitest';
import { decided } from '../decided.ts';

it.each([
  ['de', 'postponed', 'Dieser Punkt wurde auf die außerordentliche Mitgliederversammlung am 2. Mai 2021 verschoben.'],
  ['de', 'elected', 'Mit Einverständnis übernahm Paul die Protokollführung.'],
  ['de', 'adopted', 'Die Eigentümergemeinschaft beschließt mehrheitlich die Erneuerung der Heizung.'],
  ['fr', 'noted', 'Le conseil prend connaissance des décisions du maire.'],
  ['nl', 'noted', 'Het bestuur neemt dit voor kennisgeving aan.'],
  ['nl', 'rejected', 'De vergadering gaat niet akkoord met het voorstel.'],
  ['es', 'rejected', 'No se aprueba la propuesta de derrama.'],
  ['es', 'adopted', 'Se obtienen 8 votos a favor y 5 en contra, por lo que se aprueba la moción.'],
  ['pt', 'adopted', 'Projeto de Lei nº 12/2021 - aprovado por unanimidade em primeira votação.'],
  ['pt', 'referred', 'O processo baixou à comissão de obras.'],
  ['de', 'postponed', 'Man kommt überein, die Sache bis zur Zählung zurückzustellen.'],
  ['de', 'rejected', 'Das Einvernehmen wird mit 8 Nein-Stimmen bei 1 Ja-Stimme versagt.'],
  ['de', 'adopted-amended', 'Das geänderte Protokoll wird genehmigt.'],
  ['fr', 'adopted-amended', 'Le procès-verbal corrigé est adopté avec 2 abstentions.'],
  ['fr', 'referred', 'Le vœu est pris en considération par 22 oui contre 4 non et renvoyé à la commission.'],
  ['nl', 'adopted-amended', 'Het verslag wordt met inachtneming van de wijziging vastgesteld.'],
  ['nl', 'referred', 'Afgesproken wordt het stuk terug te verwijzen naar de commissie.'],
  ['nl', 'recommended', 'De raad besluit positief te adviseren over de begroting.'],
  ['es', 'adopted-amended', 'Se aprueba el acta corregida.'],
  ['pt', 'adopted-amended', 'A proposta alterada foi aprovada por unanimidade.'],
  ['de', 'postponed', 'Eine Entscheidung wird in der nächsten Sitzung getroffen.'],
  ['fr', 'elected', 'Le bureau est ainsi constitué : Président : Paul Morel ; Trésorière : Anne Petit.'],
  ['fr', 'postponed', 'La décision est remise à la prochaine séance.'],
  ['es', 'adopted', 'SE ACUERDA: Aprobar la modificación presupuestaria.'],
  ['nl', 'adopted', 'Het college van burgemeester en schepenen keurt eenparig goed.'],
  ['nl', 'elected', 'Als nieuwe leden van de kascommissie worden Jan Bakker en Anna Vos benoemd.'],
] as const)('%s %s: %s', (code, outcome, text) => {
  expect(decided(code, text).decisions.map((decision) => decision.outcome)).toEqual([outcome]);
});

it('a sentence that puts the matter to the vote opens the clauses below it', () => {
  const { decisions, votes } = decided(
    'es',
    'Visto el informe, se somete el asunto a votación, adoptándose por unanimidad de los asistentes el siguiente Acuerdo:',
    'PRIMERO.- Aprobar el convenio.',
    'SEGUNDO.- Notificar el acuerdo.',
  );
  expect(decisions.map(({ text }) => text)).toEqual(['PRIMERO.- Aprobar el convenio. SEGUNDO.- Notificar el acuerdo.']);
  expect(votes.map(({ majority, result }) => [majority, result])).toEqual([['unanimous', 'pass']]);
});

it('the majority may stand before the body that decides, above its clauses', () => {
  const { decisions, votes } = decided(
    'fr',
    'Après en avoir délibéré, à l’unanimité des membres présents, le conseil municipal :',
    '- approuve le plan de financement',
    '- sollicite l’aide du Département',
  );
  expect(decisions.length).toBe(1);
  expect(votes.map(({ result }) => result)).toEqual(['pass']);
});

it('numbers and outcome tell that a vote was lost', () => {
  const { votes } = decided('es', 'Votos a favor: 3. Votos en contra: 8. La enmienda es rechazada.');
  expect(votes.map(({ counts: { yes, no }, result }) => [yes, no, result])).toEqual([[3, 8, 'fail']]);
});
