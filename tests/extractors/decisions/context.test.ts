import { describe, expect, it } from 'vitest';
import type { Code } from '../decided.ts';
import { ruleRecordOf } from '../recorded.ts';

describe('the sentences after a motion decide it', () => {
  it.each<[Code, string, string]>([
    ['en', 'Cllr Holm moved, seconded by Cllr Lund, that the permit be granted. Members voted it down.', 'rejected'],
    [
      'en',
      'Cllr Holm moved, seconded by Cllr Lund, that the permit be granted. The matter was deferred to the next meeting.',
      'postponed',
    ],
    ['en', 'Cllr Holm moved, seconded by Cllr Lund, that the permit be granted. Nobody spoke.', 'unknown'],
    ['en', 'Cllr Holm proposed that the application be approved.', 'unknown'],
    ['en', 'MOTION: To approve the permit.', 'unknown'],
    ['en', 'Motion by Holm, seconded by Lund, to adopt the levy. All agreed.', 'adopted'],
    ['en', 'Motion by Holm, seconded by Lund, to adopt the levy. There were no objections.', 'adopted'],
    ['en', 'It was proposed that the accounts be approved. Agreed.', 'adopted'],
    [
      'en',
      'Motion by Holm, seconded by Lund, to adopt the levy. Vote 4-2. This was less than the required three-fourths.',
      'rejected',
    ],
    [
      'en',
      'Motion by Holm, seconded by Lund, to adopt the levy. For 4, against 2. As five votes were needed, the levy was not approved.',
      'rejected',
    ],
    [
      'en',
      'Motion by Holm, seconded by Lund, to adopt the levy. The vote was 4 to 3. The motion required a two-thirds vote and therefore did not pass.',
      'rejected',
    ],
    [
      'da',
      'Beslutning: Forslaget om nye vedtægter fik 4 stemmer for og 3 imod, hvilket ikke er de krævede to tredjedele.',
      'rejected',
    ],
    [
      'da',
      'Det blev foreslået, at taksten godkendes. 3 stemte for, 3 stemte imod. Formandens stemme var afgørende, og forslaget blev forkastet.',
      'rejected',
    ],
    ['en', 'MOTION: To approve the permit.\nApproved.', 'adopted'],
    ['en', 'MOTION: To approve the permit.\nCarried.', 'adopted'],
    [
      'en',
      'BE IT RESOLVED that the roof be replaced this year.\nHolm moved to approve the roof resolution. This motion failed.',
      'rejected',
    ],
    ['da', 'Beslutning:\nGodkendt. Forslaget fra Ø opnåede ikke flertal.', 'adopted'],
    ['da', 'Beslutning:\nIndstillingen blev godkendt.\nØ ønskede en bro. Forslaget faldt.', 'adopted'],
    ['da', 'Beslutning:\nPlanen godkendes ikke.', 'rejected'],
  ])('%s: %s', async (code, text, outcomes) => {
    const { items } = await ruleRecordOf(code, 'Anna Holm, Peter Lund', text, '');
    expect(items[1]?.decisions.map(({ outcome }) => outcome).join()).toBe(outcomes);
  });
});

describe('decisions of other meetings are left out', () => {
  it.each<[Code, string, string]>([
    [
      'da',
      'Beslutning i ledergruppen\nAnbefales.\nBeslutning i Byrådet den 09-03-2021\nSagen udsættes til mødet i april, idet der mangler en beregning.',
      'postponed',
    ],
    ['da', 'Beslutning\nUdsat.\nSagsforløb\nDato: 12-01-2021\nBeslutning: Godkendt til høring.', 'postponed'],
    ['en', 'RESOLVED that the fee be raised with effect from 1 October 2024.', 'adopted'],
  ])('%s: %s', async (code, text, outcomes) => {
    const { items } = await ruleRecordOf(code, 'Anna Holm, Peter Lund', text, '');
    expect(items[1]?.decisions.map(({ outcome }) => outcome).join()).toBe(outcomes);
  });
});

describe('a recommendation to another body outranks its content', () => {
  it.each<[Code, string, string]>([
    [
      'da',
      'Beslutning\nUdvalget indstiller til Regionsrådet, at planen godkendes, dog således at broen udgår.',
      'recommended',
    ],
    ['no', 'Vedtak\nUtvalget innstiller overfor kommunestyret:\nPlanen vedtas.', 'recommended'],
    ['sv', 'Beslut\nNämnden föreslår kommunfullmäktige besluta\natt planen godkänns.', 'recommended'],
    ['de', 'Beschluss:\nDem Rat wird empfohlen:\nDer Plan wird beschlossen.', 'recommended'],
  ])('%s: %s', async (code, text, outcomes) => {
    const { items } = await ruleRecordOf(code, 'Anna Holm, Peter Lund', text, '');
    expect(items[1]?.decisions.map(({ outcome }) => outcome).join()).toBe(outcomes);
  });
});

describe('counts make a sentence a decision, whatever its verb', () => {
  it.each<[Code, string, string]>([
    ['de', 'Dem Wunsch nach einem Steg wird willfahrt (15 Ja, 2 Nein, 1 Enthaltung).', 'adopted'],
    ['da', 'Ny bro over åen ved møllen: 3 for, 5 imod.', 'rejected'],
  ])('%s: %s', async (code, text, outcomes) => {
    const { items } = await ruleRecordOf(code, 'Anna Holm, Peter Lund', text, '');
    expect(items[1]?.decisions.map(({ outcome }) => outcome).join()).toBe(outcomes);
  });
});

describe('counts on lines of their own', () => {
  it.each<[Code, string, string]>([
    ['fr', '• pour 9 (dont 2 pouvoirs)\n• contre 1\n• abstention 0\nLe budget est adopté.', '9,1,0,'],
    ['de', 'Der Vorlage wurde zugestimmt. (4/1/0)', '4,1,0,'],
  ])('%s: %s', async (code, text, counts) => {
    const { items } = await ruleRecordOf(code, 'Anna Holm', text, '');
    expect(items[1]?.votes.map((vote) => Object.values(vote.counts).join())).toEqual([counts]);
  });
});

describe('an adoption that differs from the recommendation is amended', () => {
  it.each<[Code, string, string]>([
    ['da', 'Indstilling\nAt der bevilges 4.000 kr.\nBeslutning\nBevilget 6.000 kr.', 'adopted-amended'],
    ['da', 'Indstilling\nAt der bevilges 4.000 kr.\nBeslutning\nBevilget 4.000 kr.', 'adopted'],
    ['da', 'Indstilling\nAt der bevilges 4.000 kr.\nBeslutning\nGodkendt. Sagen vedrører køb over 900 kr.', 'adopted'],
    ['en', 'Recommendation\nThat £400 be granted.\nDecision\nApproved. The fund holds £9,000.', 'adopted'],
    [
      'no',
      'Votering\nTilleggsforslaget ble vedtatt med 6 mot 3 stemmer.\nVedtak\nPlanen godkjennes.',
      'adopted-amended',
    ],
  ])('%s: %s', async (code, text, outcomes) => {
    const { items } = await ruleRecordOf(code, 'Anna Holm, Peter Lund', text, '');
    expect(items[1]?.decisions.map(({ outcome }) => outcome).join()).toBe(outcomes);
  });
});

describe('the extent of a decision', () => {
  it.each<[Code, string, string]>([
    [
      'da',
      'Beslutning\nSagen blev drøftet. Eva Falk deltog under punktet. Broen males.',
      'Sagen blev drøftet. Eva Falk deltog under punktet. Broen males.',
    ],
    ['da', 'Beslutning\nGodkendt.\nLukket møde', 'Godkendt.'],
    [
      'en',
      'After a long talk about the state of the shed by the lake the board approved\nselling it at the summer fair.',
      'After a long talk about the state of the shed by the lake the board approved selling it at the summer fair.',
    ],
  ])('%s: %s', async (code, text, expected) => {
    const { items } = await ruleRecordOf(code, 'Anna Holm', text, '');
    expect(items[1]?.decisions.map((decision) => decision.text)).toEqual([expected]);
  });
});
