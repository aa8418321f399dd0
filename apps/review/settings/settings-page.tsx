// The page for what is set up once on this machine.
import type { ReactNode } from 'react';
import type { Overview } from '#catalogue/browse/overview.ts';
import { ModelTools } from '../archive/model/tools.tsx';
import { useCatalogue } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { useTitle } from '../frame/title.ts';
import { messages } from './messages.ts';
import { OcrModelsDownload } from './ocr-models.tsx';

export function SettingsPage(): ReactNode {
  const t = useMessages(messages);
  const { data: overview } = useCatalogue<Overview>('/v1/overview');
  useTitle(t.title);
  return (
    <div className="page stack">
      <h1>{t.title}</h1>
      <h2>{t.ocr}</h2>
      <p className="muted">{t.ocrHelp}</p>
      <OcrModelsDownload />
      {!!overview?.documents && <h2>{t.model}</h2>}
      <ModelTools overview={overview} />
    </div>
  );
}
