import { describe, expect, it } from 'vitest';
import type { Outcome } from '../../../schemas/record.ts';
import type { Code } from '../decided.ts';
import { decisionIn } from './marked.ts';

const operativeIn = async (code: Code, text: string, outcome?: Outcome) =>
  (await decisionIn(code, text, outcome)).operative?.map((part) => part.text);

describe('the operative text', () => {
  it.each<[Code, string, string, string, string]>([
    ['en', 'Recommendation', 'That the old hall be sold.', 'Decision', 'Approved as recommended.'],
    ['en', 'Recommendation', 'That the old hall be sold.', 'Decision', 'Approved.'],
    ['da', 'Indstilling', 'At den gamle hal sælges.', 'Beslutning', 'Indstillingen blev godkendt.'],
    ['no', 'Innstilling', 'Den gamle hallen selges.', 'Vedtak', 'Innstillingen ble enstemmig vedtatt.'],
    ['sv', 'Förslag till beslut', 'Den gamla hallen säljs.', 'Beslut', 'Enligt förslag.'],
    [
      'de',
      'Beschlussvorschlag',
      'Die alte Halle wird verkauft.',
      'Beschluss',
      'Dem Beschlussvorschlag wird zugestimmt.',
    ],
    ['fi', 'Päätösehdotus', 'Vanha halli myydään.', 'Päätös', 'Hyväksyttiin ehdotuksen mukaisesti.'],
    ['fr', 'Recommandation', 'Vendre la vieille salle.', 'Décision', 'La recommandation est adoptée.'],
    ['nl', 'Voorstel', 'De oude hal te verkopen.', 'Besluit', 'Conform voorstel.'],
    ['es', 'Propuesta de acuerdo', 'Vender la vieja nave.', 'Acuerdo', 'Se aprueba la propuesta.'],
    ['pt', 'Proposta', 'Vender o velho pavilhão.', 'Deliberação', 'A proposta foi aprovada.'],
  ])('%s: is the text under "%s"', async (code, label, words, decisionLabel, decision) => {
    expect(await operativeIn(code, `${label}:\n${words}\n${decisionLabel}:\n«${decision}»`)).toEqual([words]);
  });

  it.each([
    ['At orienteringen om hallen tages til efterretning.', true],
    ['At den gamle hal sælges.', false],
  ])('of a decision that takes note, after "%s": %s', async (words, isFollowed) => {
    const text = `Indstilling:\n${words}\nBeslutning:\n«Taget til efterretning.»`;
    expect(await operativeIn('da', text, 'noted')).toEqual(isFollowed ? [words] : undefined);
  });

  it('is the request that a French council adopts by a formula', async () => {
    const request = 'Il est demandé au conseil de bien vouloir vendre la vieille salle.';
    const formula =
      "Après en avoir délibéré et après avoir entendu le rapport du maire, les membres du conseil adoptent à l'unanimité la présente délibération.";
    expect(await operativeIn('fr', `${request}\n«${formula}»`)).toEqual([request]);
  });

  const points = ['Hallen sælges.', 'Banen lukkes.', 'Stien flyttes.', 'Broen males.'];
  const listed = `Indstilling:\n${points.map((point, i) => `${i + 1}) ${point}`).join('\n')}\nBeslutning:\n`;

  it.each<[string, number[], Outcome?]>([
    ['Indstillingen tiltrådt.', [1, 2, 3, 4]],
    ['At 1 og 3 tiltrådt.', [1, 3]],
    ['Indstillingens punkt 1 og 3 tiltrådt med 9 stemmer mod 2.', [1, 3]],
    ['1. og 4. at godkendt.', [1, 4]],
    ['Indstillingens punkt 1-3 blev godkendt. Punkt 4 blev udsat.', [1, 2, 3]],
    ['Indstillingen godkendt, idet punkt 2 udgår.', [1, 3, 4]],
    ['Indstillingens punkt 2 blev forkastet.', [2], 'rejected'],
    ['Indstillingen godkendt. Bo Holm kunne ikke tiltræde punkt 2.', [1, 2, 3, 4]],
    ['Indstillingen blev godkendt med 4 stemmer for og 3 stemmer imod.', [1, 2, 3, 4]],
    ['Indstillingens punkt 7 blev godkendt.', []],
  ])('of "%s" is the points %j', async (decision, numbers, outcome) => {
    const expected = points.filter((_, i) => numbers.includes(i + 1));
    expect(
      (await operativeIn('da', `${listed}«${decision}»\n!3. Eventuelt\nIntet.\n!4. Næste møde\nI april.`, outcome)) ??
        [],
    ).toEqual(expected);
  });

  it('is found below the decision, and ends at a heading', async () => {
    const text =
      'Beslutning:\n«Indstillingen vedtaget.»\nIndstilling:\nAt 1) hallen sælges.\nAt 2) banen lukkes.\nKontorets påtegning\nIntet at bemærke.';
    expect(await operativeIn('da', text)).toEqual(['At 1) hallen sælges.', 'At 2) banen lukkes.']);
  });

  it.each([
    ['Indstillingen anbefales.', 'At hallen sælges.'],
    ['Udvalget anbefaler, at hallen udlejes i fem år.', 'Udvalget anbefaler, at hallen udlejes i fem år.'],
    ['Indstillingen blev forkastet.', undefined],
  ])('follows the named committee, which said "%s"', async (earlier, expected) => {
    const history = `Sagsforløb:\nUdvalg: Økonomiudvalget\nDato: 02-03-2021\nPunktnummer: 4\n${earlier}`;
    const text = `Indstilling:\nAt hallen sælges.\n${history}\nBeslutning:\n«Godkendt som anbefalet af Økonomiudvalget.»`;
    expect((await operativeIn('da', text))?.join()).toBe(expected);
  });

  it.each<[Code, string, string, Outcome]>([
    ['en', 'Ann Ek moved that the old hall be sold.', 'The motion was carried.', 'adopted'],
    ['en', 'Ann Ek moved to sell the old hall.', 'Motion failed.', 'rejected'],
    ['sv', 'Ann Ek yrkade att den gamla hallen säljs.', 'Mötet biföll yrkandet.', 'adopted'],
    ['en', 'Ann Ek moved to sell the old hall.', 'Seconded by Bo Holm. Motion carried.', 'adopted'],
    ['da', 'Ann Ek foreslog et depositum på nøglerne.', 'Forslaget blev vedtaget.', 'adopted'],
  ])('%s: is the motion "%s"', async (code, motion, decision, outcome) => {
    expect(await operativeIn(code, `${motion}\n«${decision}»`, outcome)).toEqual([motion]);
  });

  it('is the motion of the mover that the decision names', async () => {
    const motions = ['Ann Ek föreslog att hallen säljs i år.', 'Bo Holm föreslog att hallen hyrs ut.'];
    expect(await operativeIn('sv', `${motions.join('\n')}\n«Enligt Bo Holms förslag.»`)).toEqual([motions[1]]);
  });

  it('is a title that words the motion', async () => {
    const title = 'Forslag om at sælge den gamle hal';
    expect(await operativeIn('da', `Intet.\n!3. ${title}\n«Forslaget blev vedtaget.»`)).toEqual([title]);
  });

  it.each<[string, string, Outcome?]>([
    ['only a mover is named', 'Proposed by Ann Ek, seconded by Bo Holm.\n«Carried.»'],
    ['a plan is only called proposed', 'The proposed plan was shown.\n«Approved.»'],
    [
      'the decision states its substance',
      'Recommendation:\nThat the hall be sold.\nDecision:\n«Agreed that the hall be let.»',
    ],
    [
      'the matter is postponed',
      'Recommendation:\nThat the hall be sold.\nDecision:\n«Recommendation deferred.»',
      'postponed',
    ],
    [
      'a refusal may follow the recommendation',
      'Recommendation:\nThat it be refused.\nDecision:\n«Refused.»',
      'rejected',
    ],
    [
      'two motions compete',
      'Ann Ek moved to sell the old hall.\nBo Holm moved to let the old hall.\n«Motion carried.»',
    ],
    ['the motion was amended', 'Ann Ek moved to sell the old hall.\nAn amendment was put.\n«Motion carried.»'],
  ])('is left out if %s', async (_, text, outcome) => {
    expect(await operativeIn('en', text, outcome)).toBeUndefined();
  });
});
