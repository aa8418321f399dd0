// The ready questions and the descriptions of the tables. They come from the manual, which is in English.
import type { ReactNode } from 'react';
import type { SqlGuide } from '#catalogue/query/guide.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from '../ui/button.tsx';
import { messages } from './messages.ts';

interface GuideProps {
  readonly guide: SqlGuide;
  onAsk(sql: string): void;
}

export function Guide({ guide: { questions, tables }, onAsk }: GuideProps): ReactNode {
  const t = useMessages(messages);
  return (
    <div className="stack sql-guide">
      <details className="card" open>
        <summary>{t.questions}</summary>
        <p className="muted">
          <small>{t.questionsHelp}</small>
        </p>
        <ul className="plain-list" lang="en">
          {questions.map(({ question, note, sql }) => (
            <li key={question}>
              <button type="button" className="sql-question" title={note} onClick={() => onAsk(sql)}>
                {question}
              </button>
            </li>
          ))}
        </ul>
      </details>
      {(['view', 'table'] as const).map((kind) => (
        <details key={kind} className="card">
          <summary>{t.kinds[kind]}</summary>
          {tables
            .filter((table) => table.kind === kind)
            .map((table) => (
              <Table key={table.name} table={table} onAsk={onAsk} />
            ))}
        </details>
      ))}
    </div>
  );
}

function Table({
  table,
  onAsk,
}: Pick<GuideProps, 'onAsk'> & { readonly table: SqlGuide['tables'][number] }): ReactNode {
  const t = useMessages(messages);
  const { name, kind, note, columns } = table;
  const withoutMarks = (markdown: string): string => markdown.replaceAll('`', '');
  return (
    <details className="sql-table">
      <summary>
        <code>{name}</code>
      </summary>
      <div className="stack">
        <p lang="en">{withoutMarks(note)}</p>
        {kind === 'view' ? (
          <code>{columns.map((column) => column.name).join(', ')}</code>
        ) : (
          <ul className="plain-list" lang="en">
            {columns.map((column) => (
              <li key={column.name}>
                <code>{column.name}</code> <small className="muted">{withoutMarks(column.note)}</small>
              </li>
            ))}
          </ul>
        )}
        <Button small onClick={() => onAsk(`SELECT * FROM ${name} LIMIT 20`)}>
          {t.sample}
        </Button>
      </div>
    </details>
  );
}
