// Shows what accepting the suggestion for a person will mask: the name, the address and the sensitive sentences.

import type { ReactNode } from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { masksFor } from '#extractors/privacy/masks/protection.ts';
import type { PersonToProtect } from '#schemas/edits/masks.ts';
import { personMessages } from '../messages/masks.ts';
import { useWorkspace } from '../workspace.ts';

export function PersonParts({ person }: { readonly person: PersonToProtect }): ReactNode {
  const t = useMessages(personMessages);
  const { editor } = useWorkspace();
  return (
    <dl className="person-parts">
      {Array.from(
        Map.groupBy(person.parts, ({ kind, text }) => `${kind} ${text}`),
        ([key, parts]) =>
          parts[0] && (
            <div key={key}>
              <dt>{t.kinds[parts[0].kind]}</dt>
              <dd>{parts[0].text}</dd>
              <dd>
                <Button
                  small
                  variant="quiet"
                  aria-label={`${t.maskOnly}: ${parts[0].text}`}
                  onClick={() => editor.save(masksFor({ parts }))}
                >
                  {t.maskOnly}
                </Button>
              </dd>
            </div>
          ),
      )}
    </dl>
  );
}
