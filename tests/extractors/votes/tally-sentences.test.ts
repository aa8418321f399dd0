import { describe, expect, it } from 'vitest';
import { decided } from '../decided.ts';

describe('a sentence whose tally is before the word that decides', () => {
  it.each([
    ['de', 'Der Antrag wird mit 39 Ja- gegen 16 Nein-Stimmen bei 3 Enthaltungen abgelehnt.', 'rejected', 39, 16, 3],
    ['de', 'Der Antrag wird mit 12 gegen 3 Stimmen bei 2 Enthaltungen gutgeheissen.', 'adopted', 12, 3, 2],
    ['de', 'Mit 41 Ja-Stimmen bei 11 Gegenstimmen und 6 Enthaltungen angenommen.', 'adopted', 41, 11, 6],
    ['nl', 'Met 20 stemmen voor, 3 stemmen tegen en 2 onthoudingen wordt het plan goedgekeurd.', 'adopted', 20, 3, 2],
    ['nl', 'Met 9 stemmen voor, 3 stemmen tegen en 2 onthoudingen keurt de raad het plan goed.', 'adopted', 9, 3, 2],
    ['nl', 'Het voorstel wordt met 12 tegen 3 stemmen aangenomen.', 'adopted', 12, 3, null],
  ] as const)('%s: %s', (language, sentence, outcome, yes, no, abstain) => {
    const { decisions, votes } = decided(language, sentence);
    expect(decisions.map((decision) => [decision.text, decision.outcome])).toEqual([[sentence, outcome]]);
    expect(votes.map(({ counts }) => [counts.yes, counts.no, counts.abstain])).toEqual([[yes, no, abstain]]);
  });
});

describe('sentences and lines that decide', () => {
  it.each([
    ['es', 'Resultan nombrados: Presidente, D. Juan Ruiz; Secretaria, D.ª Ana Gil.', 'elected'],
    ['es', 'Se renueva como administrador a D. Juan Ruiz.', 'elected'],
    ['es', 'Se da por aprobada el acta de la sesión anterior.', 'adopted'],
    ['es', 'Favorable', 'adopted'],
    ['es', 'No hay acuerdo', 'no-decision'],
    ['nl', 'De raad stelt de verordening vast.', 'adopted'],
    ['pt', 'A proposta foi remetida à Comissão de Finanças para parecer.', 'referred'],
  ] as const)('%s: %s', (language, sentence, outcome) => {
    const { decisions } = decided(language, sentence);
    expect(decisions.map((decision) => [decision.text, decision.outcome])).toEqual([[sentence, outcome]]);
  });
});
