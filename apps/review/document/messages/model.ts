// The texts of the dialog that asks the language model.
import { defineMessages } from '#apps/review/frame/language.tsx';

export const modelMessages = defineMessages({
  en: {
    ask: 'Ask the model',
    busy: 'The model is working…',
    destination: (name: string, host: string) =>
      `The text of these minutes will be sent to ${name} at ${host}. Its answer replaces the extracted facts, but not your corrections.`,
    withholds: 'Closed items and identity numbers that were detected are left out.',
    sendsAll: 'Closed items and identity numbers are sent too.',
    send: 'Send',
    revert: 'Remove the answer',
    pageDestination: (name: string, host: string) =>
      `The pages will be sent to ${name} at ${host}. Its transcription is marked as machine-made, and you can correct it.`,
    handwritten: 'This page is handwritten, so it has not been read.',
    cannotTranscribe: 'A language model can transcribe it, if the server is started with --model and --transcribe.',
    transcribe: 'Transcribe this page',
    transcribeAll: (count: number) => `Transcribe all ${count} pages`,
    transcribeTitle: (pages: readonly number[]) =>
      pages.length === 1 ? `Transcribe page ${pages[0]}` : `Transcribe ${pages.length} pages`,
    upToDate: 'There is nothing to send: the model has already read this.',
    withheld: {
      text: 'There is nothing to send: the document is closed or has no text.',
      pages:
        'These pages stay on this machine, because the document has closed or masked text that cannot be left out of an image.',
    },
    reverted: 'The answer has been removed.',
    back: 'Back to the document',
  },
  da: {
    ask: 'Spørg modellen',
    busy: 'Modellen arbejder…',
    destination: (name, host) =>
      `Referatets tekst sendes til ${name} på ${host}. Svaret erstatter de udtrukne oplysninger, men ikke dine rettelser.`,
    withholds: 'Lukkede punkter og personnumre, som er genkendt, udelades.',
    sendsAll: 'Lukkede punkter og personnumre sendes også.',
    send: 'Send',
    revert: 'Fjern svaret',
    pageDestination: (name, host) =>
      `Siderne sendes til ${name} på ${host}. Transskriptionen mærkes som maskinlavet, og du kan rette den.`,
    handwritten: 'Siden er håndskrevet og er derfor ikke læst.',
    cannotTranscribe: 'En sprogmodel kan transskribere den, hvis serveren startes med --model og --transcribe.',
    transcribe: 'Transskribér denne side',
    transcribeAll: (count) => `Transskribér alle ${count} sider`,
    transcribeTitle: (pages) =>
      pages.length === 1 ? `Transskribér side ${pages[0]}` : `Transskribér ${pages.length} sider`,
    upToDate: 'Der er intet at sende: Modellen har allerede læst dette.',
    withheld: {
      text: 'Der er intet at sende: Dokumentet er lukket eller har ingen tekst.',
      pages:
        'Siderne bliver på denne maskine, fordi dokumentet har lukket eller maskeret tekst, som ikke kan udelades af et billede.',
    },
    reverted: 'Svaret er fjernet.',
    back: 'Tilbage til dokumentet',
  },
});
