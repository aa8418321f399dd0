// The columns of a download of decisions. CSV has their names, and a workbook their headings.
import type { ListedDecision, ListedVote, NamedPerson } from '#catalogue/decisions/schema.ts';
import type { Cell } from '../csv/csv.ts';
import { moneyText } from '../money.ts';
import { type Column, column } from '../office/sheets.ts';

export interface DecisionColumn extends Column {
  readonly name: string;
  value(decision: ListedDecision): Cell | boolean;
}

const define = (name: string, heading: Column, value: DecisionColumn['value']): DecisionColumn => ({
  name,
  ...heading,
  value,
});

const joined = (texts: readonly string[]): Cell => texts.join('; ') || null;
const names = (people: readonly NamedPerson[]): Cell => joined(people.map(({ name }) => name));
const deciding = ({ votes }: ListedDecision): ListedVote | undefined => votes.find((vote) => vote.deciding);

const decisionColumns: readonly DecisionColumn[] = [
  define('date', column('Date', 'Dato', 12), (row) => row.date),
  define('organization', column('Organisation', 'Organisation', 26), (row) => row.organization),
  define('body', column('Body', 'Organ', 26), (row) => row.body),
  define('item_number', column('Item', 'Punkt', 9), (row) => row.itemNumber),
  define('title', column('Title', 'Titel', 40), (row) => row.title),
  define('text', column('Decision', 'Beslutning', 60), (row) => row.text),
  define('operative', column('Refers to', 'Henviser til', 40), (row) => row.operative),
  define('outcome', column('Outcome', 'Udfald', 20), (row) => row.outcome),
  define('uncertain', column('Uncertain outcome', 'Usikkert udfald', 20), (row) => row.uncertain),
  define('confirmed', column('Confirmed', 'Bekræftet'), (row) => row.confirmed),
  define('divided', column('Not unanimous', 'Ikke enstemmig', 18), (row) => row.divided),
  define('yes', column('For', 'For', 7), (row) => deciding(row)?.yes ?? null),
  define('no', column('Against', 'Imod', 11), (row) => deciding(row)?.no ?? null),
  define('abstain', column('Abstentions', 'Undlod', 14), (row) => deciding(row)?.abstain ?? null),
  define('consent', column('Consent vote', 'Samlet afstemning', 19), (row) => deciding(row)?.consent ?? null),
  define('moved', column('Moved by', 'Foreslået af', 20), (row) => names(row.moved)),
  define('opposed', column('Opposed by', 'Imod var', 24), (row) => names(row.opposed)),
  define('abstained', column('Abstained', 'Undlod at stemme', 20), (row) => names(row.abstained)),
  define('absent', column('Absent', 'Fraværende', 24), (row) => names(row.absent)),
  define('largest_sum', column('Largest sum', 'Største beløb', 16), (row) => row.sums[0]?.value ?? null),
  define('currency', column('Currency', 'Valuta', 12), (row) => row.sums[0]?.currency ?? null),
  define('sums', column('Sums mentioned', 'Nævnte beløb', 24), (row) =>
    joined(row.sums.map(({ value, currency }) => moneyText(value, currency, 'en'))),
  ),
  define('attachments', column('Attachments', 'Bilag', 36), (row) => joined(row.attachments.map(({ name }) => name))),
  define('case_number', column('Case number', 'Sagsnummer', 18), (row) => row.caseNumber),
  define('closed', column('Closed', 'Lukket', 10), (row) => row.closed),
  define('file', column('File', 'Fil', 26), (row) => row.file),
  define('page', column('Page', 'Side', 8), (row) => row.page),
  define('source_url', column('Source', 'Kilde', 26), (row) => row.sourceUrl),
  define('citation', column('Citation', 'Henvisning', 120), (row) => row.citation),
  define('id', column('Id', 'Id', 70), (row) => row.id),
  define('kind', column('Kind', 'Art', 16), (row) => row.kind),
  define('payees', column('Payees', 'Modtagere', 30), (row) =>
    joined([...new Set(row.sums.flatMap(({ payee }) => payee ?? []))]),
  ),
  define('topic', column('Topic', 'Emne', 22), (row) => row.topic),
  define('measure', column('Measure', 'Retsakt', 22), (row) => row.measure),
  define('earlier_readings', column('Earlier readings', 'Tidligere behandlinger', 24), (row) =>
    joined(row.earlierReadings.flatMap(({ date }) => date ?? [])),
  ),
  define('rejection', column('How rejected', 'Hvordan forkastet', 20), (row) => row.rejection),
  define('final', column('Final', 'Endelig', 10), (row) => row.matter?.status === 'final'),
  define('later_date', column('Later step', 'Senere behandling', 20), (row) => row.matter?.later?.date ?? null),
  define('later_body', column('Later body', 'Senere organ', 26), (row) => row.matter?.later?.body ?? null),
  define('later_outcome', column('Later outcome', 'Senere udfald', 20), (row) => row.matter?.later?.outcome ?? null),
  define('awaits', column('Still to come in', 'Afventer', 26), (row) => row.matter?.awaits ?? null),
];

/** A warning about the whole list is a last column, which no sorting or filtering of the rows can hide. */
export const columnsWith = (warning: string | undefined): readonly DecisionColumn[] =>
  warning ? [...decisionColumns, define('warning', column('Warning', 'Advarsel', 70), () => warning)] : decisionColumns;
