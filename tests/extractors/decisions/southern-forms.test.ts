import { expect, it } from 'vitest';
import { type Code, decided } from '../decided.ts';

const outcomes = (code: Code, sentence: string) => decided(code, sentence).decisions.map(({ outcome }) => outcome);

it.each([
  ['nl', 'De raad heeft mevrouw Blok benoemd als lid van de commissie.', 'elected'],
  ['nl', 'Het voorstel is op verzoek van de raad teruggegeven aan het college.', 'returned'],
  ['nl', 'De leden verlenen het bestuur decharge voor het gevoerde beleid.', 'adopted'],
  ['nl', 'De raad neemt het amendement met 12 tegen 9 stemmen aan.', 'adopted'],
  ['de', 'Die Eigentümer beschließen die Jahresabrechnung 2019.', 'adopted'],
  ['de', 'Der Auftrag wird an die Firma Holm zum Preis von 12.400 Euro vergeben.', 'adopted'],
  ['de', 'Dem Gesuch wird mit 8 gegen 4 Stimmen entsprochen.', 'adopted'],
  ['fr', 'Le conseil a approuvé le compte administratif par 12 voix pour et 3 abstentions.', 'adopted'],
  ['fr', 'Ont été élus au bureau Mme Petit et M. Grand.', 'elected'],
  ['es', 'Tras el debate queda el asunto sobre la mesa.', 'postponed'],
  ['fr', 'Le choix du terrain a donc été reporté.', 'postponed'],
  ['fr', 'Prend connaissance du rapport annuel.', 'noted'],
  ['nl', 'Het college neemt het voorstel terug.', 'withdrawn'],
  ['de', 'Die Tagesordnung wird in der vorliegenden Fassung festgestellt.', 'adopted'],
  ['de', 'Die neuen Mitglieder werden mit Applaus aufgenommen.', 'adopted'],
  ['pt', 'A pedido do autor, o Presidente concedeu vista do projeto.', 'postponed'],
  ['pt', 'Foram distribuídos às Comissões de Finanças e de Obras os projetos seguintes.', 'referred'],
] as const)('%s: %s', (code, sentence, outcome) => {
  expect(outcomes(code, sentence)).toEqual([outcome]);
});

it.each([
  ['fr', 'Le règlement a été approuvé le 4 mai 2015.'],
  ['es', 'Previa declaración de urgencia, aprobada por unanimidad, se pasa a tratar el siguiente asunto.'],
] as const)('%s decides nothing here: %s', (code, sentence) => {
  expect(outcomes(code, sentence)).toEqual([]);
});
