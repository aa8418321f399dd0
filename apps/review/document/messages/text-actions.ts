// Messages of the actions on selected text.
import { defineMessages } from '#apps/review/frame/language.tsx';

export const textActionMessages = defineMessages({
  en: {
    addAs: (kind: string) => `Add as ${kind}`,
    setAs: (field: string) => `Use as ${field}`,
    more: 'More actions',
    fewer: 'Fewer actions',
    groups: { add: 'Add as', fields: 'Use as', hide: 'Hide', divide: 'Divide', text: 'Text' },
  },
  da: {
    addAs: (kind) => `Tilføj som ${kind}`,
    setAs: (field) => `Brug som ${field}`,
    more: 'Flere handlinger',
    fewer: 'Færre handlinger',
    groups: { add: 'Tilføj som', fields: 'Brug som', hide: 'Skjul', divide: 'Opdel', text: 'Tekst' },
  },
});
