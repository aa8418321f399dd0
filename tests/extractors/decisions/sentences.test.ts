// Sentences by which councils, boards and associations usually decide → their outcome.
import { describe, expect, it } from 'vitest';
import { type Code, decided } from '../decided.ts';

const sentences: readonly (readonly [Code, readonly (readonly [string, string])[]])[] = [
  [
    'en',
    [
      ['noted', 'The Committee noted the update.'],
      ['noted', "The Committee noted item 7 of the officers' report."],
      ['adopted', 'The Board noted the action log and agreed to close two actions.'],
      ['adopted-amended', 'The minutes were approved subject to the inclusion of Cllr Ek in the list of members.'],
      ['referred', 'It was agreed that the plan be referred back to the Finance Committee for further work.'],
      ['postponed', 'Approval of the policy was deferred until the new guidance had been issued.'],
      ['elected', 'The Chair declared Bo Ek elected.'],
      ['rejected', 'Planning permission was refused.'],
      ['adopted', 'VOTED: To approve the warrant.'],
      ['adopted', 'The minutes were taken as read, confirmed and signed by the Chairman.'],
      ['no-decision', 'No action was taken.'],
    ],
  ],
  [
    'de',
    [
      ['adopted', 'Über Antrag des Vorsitzenden wird einstimmig ein Beitrag von 150 Euro bewilligt.'],
      ['postponed', 'Der Gemeinderat kommt überein, diesen Punkt zu vertagen.'],
      ['postponed', 'Die Wahl wird auf die Frühjahrsversammlung verschoben.'],
      ['returned', 'Das Geschäft wird an den Gemeinderat zurückgewiesen.'],
      ['adopted', 'Der Auftrag geht an die Firma Holm.'],
      ['rejected', 'Der Antrag fand keine Mehrheit.'],
      ['elected', 'Zum Protokollführer wird Bo Ek bestimmt.'],
    ],
  ],
  [
    'nl',
    [
      ['adopted-amended', 'De raad stelt de agenda gewijzigd vast.'],
      ['elected', 'De heren Ek en Holm vormen de kascommissie.'],
      ['withdrawn', 'Dit punt wordt door het college van burgemeester en schepenen ingetrokken.'],
      ['postponed', 'De indieners houden de motie aan tot september.'],
      ['recommended', 'Het voorstel gaat als hamerstuk naar de raad.'],
    ],
  ],
  [
    'fr',
    [
      ['adopted-amended', 'Le règlement ainsi complété est voté : 13 pour, 0 contre.'],
      ['postponed', 'Ce point est retiré de l’ordre du jour et sera présenté à une prochaine séance.'],
    ],
  ],
  [
    'es',
    [
      ['adopted', 'Queda por tanto fijada la cuota en 25 euros.'],
      ['adopted', 'Se faculta al Presidente para firmar el convenio.'],
      ['postponed', 'Se deja el asunto para la próxima reunión.'],
      ['noted', 'La Junta quedó enterada.'],
    ],
  ],
  [
    'pt',
    [
      ['adopted-amended', 'Feita a retificação, a ata foi aprovada por maioria.'],
      ['referred', 'O Plenário decidiu encaminhar o termo aditivo à Comissão de Contratos.'],
      ['elected', 'Foram indicados para a comissão os conselheiros Ek e Holm.'],
      ['adopted', 'O veto foi mantido.'],
    ],
  ],
];

describe.each(sentences)('%s', (code, lines) => {
  it.each(lines)('%s: %s', (outcome, sentence) => {
    expect(decided(code, sentence).decisions.map((decision) => decision.outcome)).toEqual([outcome]);
  });
});

it('what a board noted about the world is no decision', () => {
  expect(decided('en', 'The Board noted that the car park had been closed.').decisions).toEqual([]);
});
