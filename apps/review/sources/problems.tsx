// The problems of a source or an output.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { Problem } from '#schemas/updates.ts';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { messages } from './messages.ts';

const maxShown = 20;

const translated = ['gone', 'missing', 'taken_down', 'unchecked', 'copying'] as const;
const isTranslated = (code: string): code is (typeof translated)[number] => translated.some((each) => each === code);

/** The server writes for the command line. */
const withoutCommands = (text = ''): string =>
  text
    .split(/(?<=\.) (?=[A-Z`])/)
    .filter((sentence) => !/`minutebook |(?:[Rr]aise|[Ww]ith|give|in) --[a-z]/.test(sentence))
    .join(' ');

export function Problems({ problems, children }: { problems: readonly Problem[]; children?: ReactNode }): ReactNode {
  const t = useMessages(messages);
  const remedies: Readonly<Record<string, string>> = t.remedies;
  if (problems.length === 0) return null;
  return (
    <div className="notice warning row spread">
      <ul>
        {problems.slice(0, maxShown).map(({ code, path, document, message, advice }) => (
          <li key={`${code} ${path} ${document}`}>
            {path && <strong>{document ? <Link href={links.document(document)}>{path}</Link> : path}: </strong>}
            {isTranslated(code) ? (
              t[code]
            ) : (
              <>
                <span lang="en">{withoutCommands(message)}</span>{' '}
                {advice === withoutCommands(advice) && code !== 'unanswered' ? (
                  <span lang="en">{advice}</span>
                ) : (
                  (remedies[code] ?? <span lang="en">{withoutCommands(advice)}</span>)
                )}
              </>
            )}
          </li>
        ))}
        {problems.length > maxShown && <li>{t.more(problems.length - maxShown)}</li>}
      </ul>
      {children}
    </div>
  );
}
