// Generates docs/questions.md by running the example queries: `npm run build && npx node docs/questions.ts --write`.
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { openForReading } from '../catalogue/database.ts';
import { importTown } from '../tests/catalogue/town.ts';

const file = path.join(import.meta.dirname, 'questions.md');

interface Question {
  readonly asks: string;
  readonly note?: string;
  readonly sql: string;
}

/** Rows of each answer that are shown. */
const shownRows = 6;

export const questions: readonly Question[] = [
  {
    asks: 'What did the council decide about the cycle path, and where is it printed?',
    sql: `SELECT date, outcome, coalesce(operative, text) AS decided, substr(meeting, 1, 12) AS document, page
FROM decisions_with_meeting
WHERE body_name = 'Byrådet' AND title LIKE '%cykelsti%'
ORDER BY date`,
  },
  {
    asks: 'Which proposals did the council reject, and by how many votes?',
    note: 'The counts are empty where the minutes print none.',
    sql: `SELECT date, title, yes, no
FROM rejected_proposals
WHERE body_name = 'Byrådet' AND NOT repeated
ORDER BY date, title`,
  },
  {
    asks: 'Who voted against most often?',
    note: "Where the minutes give only a party's vote, it counts for the members who were present. Add `AND basis = 'explicit'` to leave those out.",
    sql: `SELECT name, group_concat(DISTINCT party) AS party, sum(option = 'no') AS against, count(*) AS votes
FROM voting_record
WHERE option IN ('yes', 'no', 'abstain', 'blank')
GROUP BY person
ORDER BY against DESC, name`,
  },
  {
    asks: 'How often did each member attend, by year?',
    sql: `SELECT name, body, year, present || ' of ' || meetings AS there, percent
FROM attendance_rate
WHERE body = 'Byrådet'
ORDER BY name, year`,
  },
  {
    asks: 'How much money did the council grant each year?',
    note:
      'Only [adopted expenditure](linking.md#expenditure) counts, and each grant once. `decisions` is the number that the ' +
      'total rests on, and `reviewed` how many of those are in reviewed documents.',
    sql: `SELECT year, currency, total, decisions, reviewed
FROM expenditure_years
WHERE body_name = 'Byrådet'
ORDER BY year, currency`,
  },
  {
    asks: 'Which bodies handled a case?',
    note: '`minutebook case NUMBER` shows the same as a thread.',
    sql: `SELECT date, body_name, outcomes, case_reason
FROM case_threads
WHERE number = '23/1101'
ORDER BY date`,
  },
  {
    asks: 'How long does a case take from the first meeting to the decision?',
    note: 'Cases that are still pending, or that took one meeting, are left out.',
    sql: `SELECT c.title, first, decided, julianday(decided) - julianday(first) AS days
FROM (SELECT "case", min(date) AS first, max(date) FILTER (WHERE status = 'decided') AS decided,
    max(date) FILTER (WHERE status = 'pending') AS pending
  FROM case_threads GROUP BY "case") JOIN cases c ON c.id = "case"
WHERE decided > first AND decided >= coalesce(pending, '')
ORDER BY days DESC, c.title`,
  },
  {
    asks: 'Which actions are still open?',
    note:
      'Minutes rarely say that an action is done. One is listed if it has no deadline, or one after the latest catalogued ' +
      'meeting of the body. The current date is not used.',
    sql: `SELECT responsible, deadline, title
FROM open_actions
ORDER BY deadline, title`,
  },
  {
    asks: 'Where do members of one party disagree?',
    sql: `SELECT date, title, min(party) AS party, sum(option = 'yes') AS in_favour, sum(option = 'no') AS against
FROM voting_record
WHERE party_key IS NOT NULL
GROUP BY vote, party_key
HAVING in_favour > 0 AND against > 0
ORDER BY date, title, party`,
  },
  {
    asks: 'How many items were closed to the public, by body?',
    sql: `SELECT b.name AS body, count(*) AS items, sum(i.closed) AS closed
FROM items i JOIN meetings m ON m.id = i.meeting AND m.preferred LEFT JOIN bodies b ON b.id = m.body_id
GROUP BY b.id
ORDER BY closed DESC, body`,
  },
  {
    asks: 'What was adopted where the decision says only "approved"?',
    sql: `SELECT date, body_name, text, operative
FROM decisions_with_meeting
WHERE outcome IN ('adopted', 'adopted-amended') AND operative IS NOT NULL
ORDER BY date, item`,
  },
  {
    asks: 'Which amounts of 2023 are in the totals, and why are the others left out?',
    sql: `SELECT date, title, value, currency, count_reason
FROM decision_amounts
WHERE date LIKE '2023%'
ORDER BY counted DESC, date, title`,
  },
  {
    asks: 'Who recorded dissent, and from what?',
    note: '`name` is empty where a whole party dissents.',
    sql: `SELECT date, name, party, title
FROM dissent_with_meeting
ORDER BY date, name`,
  },
  {
    asks: 'Who was elected to which office?',
    note: '`minutebook person NAME` shows the offices of one person over time.',
    sql: `SELECT first_date AS date, name, office, body_name
FROM offices
WHERE basis = 'election'
ORDER BY date, name`,
  },
  {
    asks: 'Which postponed or referred matters never came back?',
    note: '`minutebook case --open` and the review app show the same list.',
    sql: `SELECT date, body_name, title, outcome, later_meetings
FROM open_matters
ORDER BY date, title`,
  },
];

const preface = `# Example queries

Run them with \`minutebook query "…"\`, in Datasette, or with any program that opens SQLite. Tables and columns are described
in [catalogue.md](catalogue.md). \`body_name\` covers all spellings of a body. If the archive has several organizations, filter by
\`body_id\` instead.

The results are for the [minutes of a synthetic town](../fixtures/town): five meetings and a draft. A test imports them as PDFs and
compares each result with the answer in their text. \`npx node docs/questions.ts --write\` generates this page.`;

/** Renders the page from the catalogue of the town. */
export function questionsPage(catalogue: string): string {
  using db = openForReading(catalogue);
  const parts = questions.map((question, at) => {
    const rows = db.prepare(question.sql).all();
    const note = question.note === undefined ? '' : `\n${question.note}\n`;
    return `## ${at + 1}. ${question.asks}\n${note}\n\`\`\`sql\n${question.sql}\n\`\`\`\n\n${answerText(rows)}`;
  });
  return `${[preface, ...parts].join('\n\n')}\n`;
}

function answerText(rows: readonly Record<string, unknown>[]): string {
  const [first] = rows;
  if (first === undefined) return 'Nothing.';
  const columns = Object.keys(first);
  const line = (cells: readonly unknown[]): string =>
    `| ${cells.map((cell) => String(cell ?? '').replaceAll('|', '\\|')).join(' | ')} |`;
  const shown = rows.slice(0, shownRows).map((row) => line(columns.map((column) => row[column])));
  const rest = rows.length - shown.length;
  return [line(columns), line(columns.map(() => '---')), ...shown, ...(rest > 0 ? [`\n… and ${rest} more.`] : [])].join(
    '\n',
  );
}

if (import.meta.main) {
  const folder = await mkdtemp(path.join(os.tmpdir(), 'minutebook-questions-'));
  const wanted = await importTown(folder)
    .then((store) => questionsPage(path.join(store, 'catalogue.sqlite')))
    .finally(() => rm(folder, { recursive: true }));
  if (process.argv.includes('--write')) await writeFile(file, wanted);
  else if ((await readFile(file, 'utf8')) !== wanted) process.exitCode = 1;
}
