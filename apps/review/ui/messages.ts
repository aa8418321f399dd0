// Messages of the shared components.
import { defineMessages } from '../frame/language.tsx';

export const messages = defineMessages({
  en: {
    close: 'Close',
    more: 'Show more',
    removeFilter: 'Remove filter',
    indexing: 'Indexing the archive. A large one takes some minutes.',
    loading: 'Loading…',
    retry: 'Try again',
    failed: 'Something went wrong',
    notDone: 'That did not work.',
    partlySaved: 'Only a part was saved. Try again to save the rest.',
    reread:
      'The model or a newly learned profile has just changed these facts. You now see the new ones: check them and try again.',
    savedOnly: 'Your change is saved, but does not show yet. Do not repeat it.',
    invalid: 'Check what you entered',
    unreachable: ['The server is not responding', 'Check that minutebook is still running.'],
    forbidden: ['No access', 'Your key does not allow this.'],
    missing: ['Not found', 'It may have been removed or changed since the link was made.'],
  },
  da: {
    close: 'Luk',
    more: 'Vis flere',
    removeFilter: 'Fjern filter',
    indexing: 'Arkivet indekseres. Et stort arkiv tager nogle minutter.',
    loading: 'Indlæser…',
    retry: 'Prøv igen',
    failed: 'Noget gik galt',
    notDone: 'Det lykkedes ikke.',
    partlySaved: 'Kun en del blev gemt. Prøv igen for at gemme resten.',
    reread:
      'Modellen eller en nyindlært profil har netop ændret disse oplysninger. Du ser nu de nye: Kontrollér dem, og prøv igen.',
    savedOnly: 'Din ændring er gemt, men vises ikke endnu. Gentag den ikke.',
    invalid: 'Kontrollér det indtastede',
    unreachable: ['Serveren svarer ikke', 'Kontrollér, at minutebook stadig kører.'],
    forbidden: ['Ingen adgang', 'Din nøgle giver ikke adgang til dette.'],
    missing: ['Ikke fundet', 'Indholdet kan være fjernet eller ændret, siden linket blev lavet.'],
  },
});
