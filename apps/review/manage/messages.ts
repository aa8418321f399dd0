// Messages of Manage, and of the dialogs that edit metadata, remove a document, and merge people.

import { counted } from '../frame/counted.ts';
import { defineMessages } from '../frame/language.tsx';

const files = (count: number): string => counted(count, 'file', 'files');
const filer = (count: number): string => counted(count, 'fil', 'filer');

export const messages = defineMessages({
  en: {
    add: 'Add files',
    waiting: (count: number) => `${counted(count, 'question waits', 'questions wait')} for your answer under Manage`,
    cancel: 'Cancel',
    otherVersions: {
      erased: 'Its drafts and the files that it replaced are erased too:',
      withheld: 'Earlier versions of the same meeting stay, but are withheld from the public:',
      stays: 'Other versions of the same meeting stay in the archive:',
      restriction: 'Other versions of the same meeting are not restricted:',
    },
    kind: {
      paper: 'This is a paper, such as an agenda or a report. It can be searched, but gives no meeting or decision.',
      toMinutes: 'Count it as minutes',
      toPaper: (isVolume: boolean): string => (isVolume ? 'Make the whole file a paper' : 'Make it a paper'),
    },
    metadata: {
      title: 'Edit metadata',
      help: 'Organisation, body and date replace what was read from the page, unless you have corrected it. Empty a field to remove its value.',
      volume:
        'This file holds several meetings, and its metadata applies to all of them. To change one, correct its facts.',
      dateHint: '2024-03-12, 2024 or 1950/1955',
      newHeader: 'Name of a new field',
      newValue: 'Value of the new field',
      restricted: 'Restricted: keep the whole file out of the public view',
      restrictedValue: 'restricted',
      condition: 'Access condition',
      lifting: 'Saving lifts the restriction. The items of this file that are not closed become public.',
      asRead: 'As minutebook reads it',
      save: 'Save',
    },
    selection: {
      title: (count: number) => `Edit the metadata of ${files(count)}`,
      help: 'What you enter replaces what was read from the page, unless you have corrected it. If a file holds several meetings, it applies to all of them.',
      progress: (done: number, all: number) => `${done} of ${all} are saved. Keep this page open.`,
    },
    findingAid: {
      title: (name: string) => `File details from “${name}”`,
      waiting: 'Waiting until the uploaded files have been read…',
      working: 'Working…',
      preview: (changed: number, matched: number) =>
        `It describes ${files(matched)} in the archive, and would change ${changed}. Nothing is saved yet.`,
      applied: (changed: number) => `The metadata of ${files(changed)} is saved.`,
      restricted: (count: number) => `It keeps ${files(count)} from the public.`,
      lifted: (names: string) => `It lifts the restriction on these files, so that they can become public: ${names}`,
      freeColumns: (names: string) => `These columns are stored, but have no other effect: ${names}`,
      dateOrder: 'A date such as 03/04/2019 means',
      dateOrders: { '': 'What the other dates show', dmy: '3 April', mdy: 'March 4' },
      apply: 'Apply the spreadsheet',
      done: 'Done',
    },
    removal: {
      open: 'Remove from the archive',
      title: (name: string) => `Remove “${name}”?`,
      intro: 'This cannot be undone. It erases:',
      file: (pages: number) => `the PDF (${pages} ${pages === 1 ? 'page' : 'pages'}) and its text`,
      meetings: (count: number): string =>
        count > 1
          ? `all ${count} meetings in this file, also from search and lists`
          : 'the meeting, also from search and lists',
      inputs: 'all its corrections and metadata',
      profile: (name: string) => `the profile “${name}”, which was learned from it`,
      copies: (names: string) =>
        `The archive’s folder has copies of the search database that may keep the text. Delete them yourself: ${names}`,
      keepProfiles: 'Keep what was learned, although it holds names and words from this file',
      wholeFile: (count: number) => `Yes, remove all ${count} meetings. One cannot be removed alone.`,
      erase: 'Erase permanently',
      erasing: 'Erasing…',
    },
    merge: {
      title: 'Merge people',
      help: 'Choose those that are the same, or choose one to rename it. This also applies to later uploads. The minutes stay as they are.',
      filter: 'Find by name',
      nothing: 'No matches.',
      chosen: (count: number) => `${count} chosen`,
      name: 'Name (if empty, that of the first)',
      merge: 'Merge',
      rename: 'Rename',
      undo: { merge: 'Undo the latest merge', split: 'Undo the latest split', rename: 'Undo the latest renaming' },
      done: { merge: 'Merged.', split: 'Split.', rename: 'Renamed.', undo: 'Undone.' },
    },
  },
  da: {
    add: 'Tilføj filer',
    waiting: (count) => `${count} spørgsmål venter på dit svar under Administrér`,
    cancel: 'Annullér',
    otherVersions: {
      erased: 'Udkast til det og de filer, det erstattede, slettes også:',
      withheld: 'Tidligere udgaver af samme møde bliver, men holdes tilbage fra offentligheden:',
      stays: 'Andre udgaver af samme møde bliver i arkivet:',
      restriction: 'Andre udgaver af samme møde er ikke klausuleret:',
    },
    kind: {
      paper:
        'Dette er materiale, fx en dagsorden eller en rapport. Det kan søges, men giver hverken møde eller beslutninger.',
      toMinutes: 'Tæl det som referat',
      toPaper: (isVolume) => (isVolume ? 'Tæl hele filen som materiale' : 'Tæl det som materiale'),
    },
    metadata: {
      title: 'Redigér metadata',
      help: 'Organisation, organ og dato erstatter det, der er læst på siden, medmindre du har rettet det. Tøm et felt for at fjerne værdien.',
      volume:
        'Filen rummer flere møder, og dens metadata gælder dem alle. Ret oplysningerne i et møde for kun at ændre det.',
      dateHint: '2024-03-12, 2024 eller 1950/1955',
      newHeader: 'Navn på et nyt felt',
      newValue: 'Værdi i det nye felt',
      restricted: 'Klausuleret: hold hele filen ude af den offentlige visning',
      restrictedValue: 'klausuleret',
      condition: 'Adgangsbetingelse',
      lifting: 'Når du gemmer, ophæves klausulen. De punkter i filen, som ikke er lukkede, bliver offentlige.',
      asRead: 'Som minutebook læser det',
      save: 'Gem',
    },
    selection: {
      title: (count) => `Redigér metadata for ${filer(count)}`,
      help: 'Det, du skriver, erstatter det, der er læst på siden, medmindre du har rettet det. Rummer en fil flere møder, gælder det dem alle.',
      progress: (done, all) => `${done} af ${all} er gemt. Lad siden være åben.`,
    },
    findingAid: {
      title: (name) => `Filoplysninger fra “${name}”`,
      waiting: 'Venter, til de uploadede filer er læst…',
      working: 'Arbejder…',
      preview: (changed, matched) =>
        `Den beskriver ${filer(matched)} i arkivet og vil ændre ${changed}. Intet er gemt endnu.`,
      applied: (changed) => `Metadata for ${filer(changed)} er gemt.`,
      restricted: (count) => `Den klausulerer ${filer(count)}.`,
      lifted: (names) => `Den ophæver klausulen på disse filer, så de kan blive offentlige: ${names}`,
      freeColumns: (names) => `Disse kolonner gemmes, men har ingen anden virkning: ${names}`,
      dateOrder: 'En dato som 03/04/2019 betyder',
      dateOrders: { '': 'Det, de andre datoer viser', dmy: '3. april', mdy: '4. marts' },
      apply: 'Anvend regnearket',
      done: 'Færdig',
    },
    removal: {
      open: 'Fjern fra arkivet',
      title: (name) => `Fjern “${name}”?`,
      intro: 'Det kan ikke fortrydes. Dette slettes:',
      file: (pages) => `PDF-filen (${pages} ${pages === 1 ? 'side' : 'sider'}) og dens tekst`,
      meetings: (count) =>
        count > 1 ? `alle ${count} møder i filen, også fra søgning og lister` : 'mødet, også fra søgning og lister',
      inputs: 'alle dens rettelser og metadata',
      profile: (name) => `profilen “${name}”, som er lært af den`,
      copies: (names) => `Arkivets mappe har kopier af søgedatabasen, som kan rumme teksten. Slet dem selv: ${names}`,
      keepProfiles: 'Behold det lærte, selv om det rummer navne og ord fra filen',
      wholeFile: (count) => `Ja, fjern alle ${count} møder. Et møde kan ikke fjernes alene.`,
      erase: 'Slet permanent',
      erasing: 'Sletter…',
    },
    merge: {
      title: 'Flet personer',
      help: 'Vælg dem, der er den samme, eller vælg én for at omdøbe. Det gælder også senere uploads. Referaterne ændres ikke.',
      filter: 'Find efter navn',
      nothing: 'Ingen resultater.',
      chosen: (count) => `${count} valgt`,
      name: 'Navn (hvis tomt, bruges det første)',
      merge: 'Flet',
      rename: 'Omdøb',
      undo: {
        merge: 'Fortryd seneste fletning',
        split: 'Fortryd seneste opdeling',
        rename: 'Fortryd seneste omdøbning',
      },
      done: { merge: 'Flettet.', split: 'Opdelt.', rename: 'Omdøbt.', undo: 'Fortrudt.' },
    },
  },
});
