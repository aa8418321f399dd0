import { describe, expect, it } from 'vitest';
import type { Code } from '../decided.ts';
import { decisionIn } from './marked.ts';

const amountsIn = async (code: Code, text: string) =>
  (await decisionIn(code, text)).amounts.map(({ kind, value }) => `${kind} ${value}`).join(', ');

describe('the kind of an amount', () => {
  it.each<[Code, string, string]>([
    ['en', 'Resolved to donate £250 to the scouts.', 'expenditure 250'],
    ['en', 'Resolved to set the annual dues at £40 per member.', 'fee 40'],
    ['en', 'Resolved to pay the audit fee of £210 today.', 'expenditure 210'],
    ['en', 'Resolved to set the precept at £9,000 next year.', 'income 9000'],
    ['en', 'Resolved to accept the balance of £3,100 as correct.', 'other 3100'],
    ['en', 'Resolved to pay the gardener £12 per hour.', 'other 12'],
    ['en', 'Resolved to raise the grant from £100 to £150 this year.', 'other 100, expenditure 150'],
    ['en', 'Resolved to buy a bench for £300 and a bin for £80, £380 in all.', 'other 300, other 80, expenditure 380'],
    ['en', 'Resolved to accept the quote of £90. A cheque for £90 was signed.', 'expenditure 90'],
    ['da', 'Der bevilges 0,865 mio. kr. til broen, heraf 65.000 kr. i år.', 'expenditure 865000, other 65000'],
    ['da', 'Kontingentet fastsættes til 700 kr. om året.', 'fee 700'],
    ['no', 'Det bevilges kr 12 000 til korpset.', 'expenditure 12000'],
    ['sv', 'Styrelsen beviljar 40 tkr till kören.', 'expenditure 40000'],
    ['de', 'Der Chor erhält einen Zuschuss von 750 Euro.', 'expenditure 750'],
    ['fi', 'Kuorolle myönnettiin avustusta 500 euroa.', 'expenditure 500'],
    ['fr', 'La cotisation est fixée à 15 euros.', 'fee 15'],
    ['nl', 'Een krediet van € 4.000 beschikbaar te stellen.', 'expenditure 4000'],
    ['es', 'Se aprueba la venta del solar por 9.000 euros.', 'income 9000'],
    ['pt', 'Foi atribuído um subsídio de 300 euros.', 'expenditure 300'],
  ])('%s: %s', async (code, text, expected) => expect(await amountsIn(code, `«${text}»`)).toBe(expected));

  it('counts the total of a recommendation once', async () => {
    const points = [
      'At 1) der frigives en anlægsbevilling på 4,5 mio. kr. til banen. Den budgetlægges med 1,5 mio. kr. i år og 3,0 mio. kr. til næste år.',
      'At 2) der frigives en anlægsbevilling på 1,2 mio. kr. til huset.',
      'At 3) bevillingen på i alt 5,7 mio. kr. finansieres med 2,2 mio. kr. af kassen.',
    ];
    const { amounts } = await decisionIn(
      'da',
      `Indstilling:\n${points.join('\n')}\nBeslutning:\n«Indstillingen godkendt.»`,
    );
    expect(amounts.filter(({ kind }) => kind === 'expenditure')).toMatchObject([
      { value: 5_700_000, currency: 'DKK', verbatim: '5,7 mio. kr.', evidence: [{ page: 1 }] },
    ]);
  });

  it.each([
    ['«Resolved that these cheques be signed:\nScouts - £25\nGuides - £25 only»', 'expenditure 25, expenditure 25'],
    [
      'Hall hire £40.00\nPrinting £9.50\nTotal £49.50\n«The payments were approved.»',
      'expenditure 40, expenditure 9.5, other 49.5',
    ],
    ['Bank balance £900.00\nPrinting £9.50\n«The payments were approved.»', 'expenditure 9.5'],
    ['A quote of £600 had come for the trees.\n«Resolved that the quote be accepted.»', 'expenditure 600'],
    ['Quotes of £600 and £700 had come.\n«Resolved that the quote be accepted.»', ''],
    ['The trees would cost £600 to fell.\n«Resolved to ask the owner.»', ''],
  ])('reads the sums that %j approves', async (text, expected) => expect(await amountsIn('en', text)).toBe(expected));
});

describe('the currency of a dollar sign', () => {
  it.each<[Code, string, string | null]>([
    ['en', 'The hall is at 4 Elm Road, Brandon, Manitoba R7A 1A1.', 'CAD'],
    ['en', 'The hall is at 4 Elm Road, Dayton, OH 45402.', 'USD'],
    ['en', 'The hall is at 4 Elm Road, Dubbo NSW 2830.', 'AUD'],
    ['en', 'A guest from Canada spoke.', null],
    ['en', 'Nothing shows the country.', null],
    ['fr', 'La salle est à Montréal, au Québec.', 'CAD'],
  ])('%s: %s', async (code, place, currency) => {
    expect((await decisionIn(code, `${place}\n«Budget $500 OK.»`)).amounts).toMatchObject([{ value: 500, currency }]);
  });

  it('is the printed one, wherever the meeting is', async () => {
    const { amounts } = await decisionIn('en', 'We met in Toronto, Ontario.\n«Resolved to pay US$40 and $50 today.»');
    expect(amounts.map(({ currency }) => currency)).toEqual(['USD', 'CAD']);
  });
});
