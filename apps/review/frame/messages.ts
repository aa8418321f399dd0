// Messages of the navigation and the sign-in form.
import { defineMessages } from './language.tsx';

export const messages = defineMessages({
  en: {
    navigation: 'Main',
    skip: 'Skip to content',
    archive: 'Archive',
    search: 'Search',
    teach: 'Teach',
    publicView: 'Public view',
    readOnly: 'Read-only',
    signOut: 'Sign out',
    signIn: 'Sign in',
    key: 'API key',
    signInHelp: 'Enter your API key, or open the link that “minutebook review” printed in the terminal.',
    unknownKey: 'This key is not valid. Check that you copied all of it.',
    wrongScope: 'This key cannot view the archive. It needs the scope review, read or public.',
    notFound: 'This page does not exist',
    toArchive: 'Go to the archive',
  },
  da: {
    navigation: 'Hovedmenu',
    skip: 'Gå til indhold',
    archive: 'Arkiv',
    search: 'Søg',
    teach: 'Oplær',
    publicView: 'Offentlig visning',
    readOnly: 'Kun læseadgang',
    signOut: 'Log ud',
    signIn: 'Log ind',
    key: 'API-nøgle',
    signInHelp: 'Indtast din API-nøgle, eller åbn det link, som “minutebook review” skrev i terminalen.',
    unknownKey: 'Nøglen er ikke gyldig. Kontrollér, at du har kopieret det hele.',
    wrongScope: 'Nøglen giver ikke adgang til arkivet. Den skal have rettigheden review, read eller public.',
    notFound: 'Siden findes ikke',
    toArchive: 'Gå til arkivet',
  },
});
