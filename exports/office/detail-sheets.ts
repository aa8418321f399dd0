// The sheets of amounts, ballots and totals. They are read from the tables, because they depend on other meetings.
import type { CountReason } from '#catalogue/links/amounts.ts';
import { payeeName, totalsCover } from '#catalogue/tables/sums.ts';
import type { OfficeLanguage } from '../format.ts';
import { amountLabels, ballotLabels, outcomeLabels, resultLabels } from '../labels.ts';
import { answers, type Column, column, itemColumns, placeColumns, uncertainColumn } from './sheets.ts';

interface LabelledColumn extends Column {
  /** What is shown for a value. One without a label is shown as it is. */
  readonly labels?: Readonly<Partial<Record<OfficeLanguage, Readonly<Record<string, string>>>>>;
}

export interface DetailSheet extends Readonly<Record<OfficeLanguage, string>> {
  readonly columns: readonly LabelledColumn[];
  /** Selects the columns in their order. The rows of a meeting also have its id in `meeting`. */
  readonly sql: string;
}

const danishReasons: Readonly<Record<CountReason, string>> = {
  'adopted expenditure': 'vedtaget udgift',
  'another version of the minutes is counted': 'en anden udgave af referatet er talt med',
  'not adopted': 'ikke vedtaget',
  'its kind is unknown: extract the document again': 'arten er ukendt: udtræk dokumentet igen',
  'not expenditure': 'ikke en udgift',
  'another decision of the item states it': 'står i en anden beslutning under punktet',
  'a later meeting grants the same sum in this case': 'et senere møde bevilger samme beløb i sagen',
  'another body decided the same matter later': 'et andet organ afgjorde sagen senere',
};
const danishCover = 'Vedtagne udgifter og godkendte betalinger. Ikke overførsler, indtægter, takster eller satser.';

const currency = column('Currency', 'Valuta', 12);

const periodColumn = { ...column('Price per', 'Pris pr.'), labels: { da: { month: 'måned', year: 'år' } } };

export const detailSheets: readonly DetailSheet[] = [
  {
    en: 'Amounts',
    da: 'Beløb',
    columns: [
      ...itemColumns,
      column('Amount', 'Beløb'),
      currency,
      { ...column('Kind', 'Art'), labels: amountLabels },
      { ...column('In totals', 'Talt med'), labels: answers },
      { ...column('Reason', 'Årsag', 26), labels: { da: { ...danishReasons, unknown: 'ukendt' } } },
      column('As printed', 'Som trykt', 16),
      column('Decision', 'Beslutning', 60),
      { ...column('Outcome', 'Udfald', 20), labels: outcomeLabels },
      ...placeColumns,
      { ...uncertainColumn, labels: answers },
      column('Payee', 'Modtager', 30),
      periodColumn,
    ],
    sql: `SELECT i.meeting, i.number, i.title, a.value, a.currency, a.kind, a.counted, iif(a.unknown, 'unknown', a.count_reason),
        nullif(a.verbatim, ''), concat_ws(char(10), x.text, x.operative), nullif(x.outcome, 'unknown'), i.case_number, coalesce(a.page, x.page),
        x.uncertain, ${payeeName('a.payee_id')}, a.period
      FROM amounts a JOIN decisions x ON x.id = a.decision JOIN items i ON i.id = x.item ORDER BY a.rowid`,
  },
  {
    en: 'Ballots',
    da: 'Stemmer',
    columns: [
      ...itemColumns,
      column('Name', 'Navn', 28),
      column('Party', 'Parti'),
      { ...column('Voted', 'Stemte', 17), labels: ballotLabels },
      { ...column('Whole party', 'Hele partiet', 15), labels: answers },
      column('Vote no.', 'Afstemning nr.', 17),
      column('Motion', 'Forslag', 40),
      { ...column('Result', 'Resultat'), labels: resultLabels },
      column('As printed', 'Som trykt', 22),
      ...placeColumns,
    ],
    sql: `SELECT i.meeting, i.number, i.title, coalesce(p.name, b.name), coalesce(b.party, a.party), b."option", b.whole_party,
        v.position, v.motion, v.result, b.name, i.case_number, coalesce(b.page, v.page)
      FROM ballots b JOIN votes v ON v.id = b.vote JOIN items i ON i.id = v.item
      LEFT JOIN attendance a ON a.id = b.attendance LEFT JOIN people p ON p.id = b.person ORDER BY b.rowid`,
  },
];

/** The sums that a person has counted in items without a decision. It follows the totals, and only if it has rows. */
export const otherAmountsSheet: DetailSheet = {
  en: 'Amounts without a decision',
  da: 'Beløb uden beslutning',
  columns: [
    ...itemColumns,
    column('Amount', 'Beløb'),
    currency,
    { ...column('In totals', 'Talt med'), labels: answers },
    column('As printed', 'Som trykt', 16),
    ...placeColumns,
  ],
  sql: `SELECT i.meeting, i.number, i.title, a.value, a.currency, m.preferred, a.verbatim, i.case_number, a.page
    FROM item_amounts a JOIN items i ON i.id = a.item JOIN meetings m ON m.id = i.meeting WHERE a.counted ORDER BY a.rowid`,
};

export const totalsSheet: DetailSheet = {
  en: 'Totals',
  da: 'Summer',
  columns: [
    column('Year', 'År', 9),
    column('Body', 'Organ', 26),
    column('Confirmed expenditure', 'Bekræftede udgifter', 26),
    column('Unchecked expenditure', 'Ikke kontrollerede udgifter', 28),
    column('Sum of the unknown amounts', 'Sum af de ukendte beløb', 30),
    currency,
    column('Amounts left out as unknown', 'Beløb udeladt som ukendte', 30),
    column('Decisions', 'Beslutninger', 16),
    { ...column('Covers', 'Omfatter', 60), labels: { da: { [totalsCover]: danishCover } } },
    column('Organisation', 'Organisation', 26),
  ],
  sql: `SELECT year, body_name, confirmed_total, round(coalesce(total, 0) - confirmed_total, 2), unknown_total, currency,
      unknown, decisions, covers, organization
    FROM expenditure_totals ORDER BY year NULLS LAST, organization, body_name, currency`,
};
