// Messages of the page for SQL.
import { defineMessages } from '../frame/language.tsx';

export const messages = defineMessages({
  en: {
    title: 'Ask in SQL',
    field: 'SQL query',
    run: 'Run',
    help: 'Or press Ctrl+Enter. A query is one SELECT for SQLite, and cannot change the archive.',
    result: 'Result',
    rows: (count: number) => `${count.toLocaleString('en')} ${count === 1 ? 'row' : 'rows'}`,
    truncated: (count: number) => `The first ${count.toLocaleString('en')} rows. The download has all.`,
    download: 'Download CSV',
    questions: 'Ready questions',
    questionsHelp: 'Click one to run it, and then change its words, years or numbers to your own.',
    kinds: { view: 'Views', table: 'Tables' },
    sample: 'Show some rows',
  },
  da: {
    title: 'Spørg med SQL',
    field: 'SQL-forespørgsel',
    run: 'Kør',
    help: 'Eller tryk Ctrl+Enter. En forespørgsel er én SELECT til SQLite og kan ikke ændre arkivet.',
    result: 'Resultat',
    rows: (count) => `${count.toLocaleString('da')} ${count === 1 ? 'række' : 'rækker'}`,
    truncated: (count) => `De første ${count.toLocaleString('da')} rækker. Hent CSV for at få alle.`,
    download: 'Hent CSV',
    questions: 'Færdige spørgsmål',
    questionsHelp: 'Klik på et for at køre det, og ret så ord, årstal eller numre til dine egne. De er på engelsk.',
    kinds: { view: 'Visninger', table: 'Tabeller' },
    sample: 'Vis nogle rækker',
  },
});
