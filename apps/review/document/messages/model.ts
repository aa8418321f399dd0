// The texts of the dialog that asks the language model.
import { defineMessages } from '../../frame/language.tsx';

export const modelMessages = defineMessages({
  en: {
    ask: 'Ask the model',
    busy: 'Asking…',
    destination: (name: string, host: string) =>
      `The text of these minutes will be sent to ${name} at ${host}. Its answer replaces the extracted facts, but not your corrections.`,
    withholds: 'Closed items and ID numbers that were detected are left out.',
    sendsAll: 'Closed items and ID numbers are sent too.',
    send: 'Send',
    revert: 'Remove the answer',
    statuses: {
      waiting: 'This can take a few minutes.',
      applied: 'The facts have been updated. Check them against the page.',
      unchanged: 'The facts are already up to date.',
      rejected: 'The answer was worse, so the facts are unchanged.',
      failed: 'There was no usable answer, so the facts are unchanged.',
      withheld: 'Nothing was sent: the document is closed or has no text.',
      reverted: 'The answer has been removed.',
    },
  },
  da: {
    ask: 'Spørg modellen',
    busy: 'Spørger…',
    destination: (name, host) =>
      `Referatets tekst sendes til ${name} på ${host}. Svaret erstatter de udtrukne oplysninger, men ikke dine rettelser.`,
    withholds: 'Lukkede punkter og personnumre, som er genkendt, udelades.',
    sendsAll: 'Lukkede punkter og personnumre sendes også.',
    send: 'Send',
    revert: 'Fjern svaret',
    statuses: {
      waiting: 'Det kan tage et par minutter.',
      applied: 'Oplysningerne er opdateret. Sammenhold dem med siden.',
      unchanged: 'Oplysningerne er allerede opdateret.',
      rejected: 'Svaret var dårligere, så oplysningerne er uændrede.',
      failed: 'Der kom ikke et brugbart svar, så oplysningerne er uændrede.',
      withheld: 'Intet blev sendt: Dokumentet er lukket eller har ingen tekst.',
      reverted: 'Svaret er fjernet.',
    },
  },
});
