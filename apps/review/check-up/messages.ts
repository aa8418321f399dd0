// Messages of the check-up page.
import type { CheckUp, Doubt } from '#catalogue/check-up/schema.ts';
import { doubtText, papersText, summaryText } from '#catalogue/check-up/wording.ts';
import { defineMessages } from '../frame/language.tsx';

const counted = (count: number, one: string, several: string): string =>
  `${count.toLocaleString('da')} ${count === 1 ? one : several}`;

const danishReasons: Readonly<Record<string, string>> = {
  "the file's name gives another date": 'filnavnet angiver en anden dato',
  'the page header gives another year': 'sidehovedet angiver et andet år',
  'it also prints that day with another year': 'referatet har også den dato med et andet år',
  'the printed weekday does not fit': 'ugedagen i referatet passer ikke',
  'it calls a later meeting the previous one': 'det kalder et senere møde for det forrige',
  'it is out of order in its file': 'det bryder rækkefølgen i filen',
  'it took the place of minutes with a later date': 'det afløste et referat med en senere dato',
  'it is years from the other meetings': 'det ligger flere år fra de andre møder',
};

function danishSummary({ organizations, bodies, meetings, firstDate, lastDate, members }: CheckUp): string {
  const [first, last] = [firstDate?.slice(0, 4), lastDate?.slice(0, 4)];
  const years = first === last ? ` i ${first}` : ` fra ${first} til ${last}`;
  return [
    counted(organizations, 'organisation', 'organisationer'),
    counted(bodies, 'organ', 'organer'),
    counted(meetings, 'møde', 'møder') + (first ? years : ''),
    counted(members, 'medlem', 'medlemmer'),
  ].join(', ');
}

function danishDoubt(doubt: Doubt, dates: readonly string[]): string {
  const [date, otherDate] = dates;
  const [name, otherName] = doubt.names.map((each) => `“${each}”`);
  const [file, otherFile] = doubt.documents.map((document) => document.path ?? document.name);
  const body = doubt.body === null ? 'et ukendt organ' : `“${doubt.body}”`;
  const meetings = counted(doubt.meetings, 'møde', 'møder');
  const texts: Record<Doubt['kind'], string> = {
    'unknown-organization': `Det vides ikke, hvilken organisation ${body} hører til (${meetings}).`,
    'inferred-organization': `Organisationens navn ${name} er udledt og ikke læst i en overskrift (${meetings}).`,
    'unnamed-body': `Organet bag ${meetings} har ikke sit eget navn og står som ${name}.`,
    'duplicate-body': `Organet ${otherName} (${meetings}) er måske det samme som ${name}${doubt.reason ? ', men kun medlemmerne eller mødedatoerne tyder på det' : ''}.`,
    'duplicate-person': `${name} og ${otherName} i ${body} er måske samme person (${meetings}).`,
    'ambiguous-name': `Det er uklart, hvem ${name} er på ${meetings} i ${body}.`,
    'unknown-voter': `${name} stemmer eller stiller forslag på ${meetings} i ${body}, men er ikke knyttet til et medlem eller en deltager.`,
    'conflicting-office': `${name} vælges til ${doubt.reason} i ${body} den ${date}, men referaterne giver også hvervet til ${otherName}. Er valget læst forkert, eller hører hvervet til et andet organ?`,
    'unknown-chair': `Er ${name} eller ${otherName} formand for ${body}? Åbn et møde, hvor begge deltager, og ret eller bekræft rollerne, så kun den ene er formand.`,
    'missing-date': `Et møde i ${file} har ingen dato.`,
    'inferred-dates': `Dato eller årstal for ${meetings} i ${body} er udledt af filnavne eller andre møder.`,
    'overruled-date': `${file} er dateret ${date} ud fra filnavnet eller møderækken, men der står ${otherDate} i referatet.`,
    'doubtful-date': `Et møde i ${file} er dateret ${date}, men ${danishReasons[doubt.reason ?? ''] ?? 'noget taler imod det'}.`,
    'same-day': otherDate
      ? `${file} fra ${date} kan være en rettet kopi af ${otherFile} fra ${otherDate}, men begge tæller som møder i ${body}. Er det ene en kopi?`
      : `${file} og ${otherFile} tæller begge som møder i ${body} den ${date}. Er et af dem fejldateret, eller er det ene en kopi?`,
    'doubtful-minutes': `${file} tæller som et referat, men viser kun få tegn på et møde. Er det materiale, fx en dagsorden eller en rapport?`,
    'doubtful-paper': `${file} regnes ikke for et referat og giver derfor hverken møde eller beslutninger. Er det et referat?`,
    'enclosed-minutes': `Dagsordenen ${file} indeholder referat${date ? ` fra ${dates.join(' og ')}` : ''}, som arkivet ikke har andre steder. Det giver ingen oplysninger, før du markerer, hvor det begynder.`,
    'missing-meeting': otherDate
      ? `Arkivet mangler ${meetings} i ${body} mellem ${date} og ${otherDate}: nr. ${doubt.names.join(', ')}.`
      : `Arkivet mangler referatet fra ${body} den ${date}, som er til godkendelse i ${file}.`,
    gap: `Der er ingen referater fra ${body} mellem ${date} og ${otherDate}. Der mangler måske omkring ${meetings}.`,
  };
  return texts[doubt.kind];
}

export const messages = defineMessages({
  en: {
    title: 'Check-up',
    summary: (checkUp: CheckUp, chosen?: string) =>
      `${chosen ? `Of “${chosen}”, the` : 'The'} archive has ${summaryText(checkUp)}.`,
    papers: papersText,
    help: 'These doubts affect the most meetings. Your answer applies to the whole archive.',
    none: 'Nothing is in doubt',
    more: (n: number) => `${n.toLocaleString('en')} more will appear as you settle these.`,
    doubt: doubtText,
    fields: { name: 'Name', date: 'Date' },
    actions: { name: 'Save the name', date: 'Save the date', merge: 'Merge', confirm: 'Confirm the dates' },
    mayBe: 'It may be:',
    redate: 'Change the date of:',
    guest: '(not a member)',
    dismiss: 'Leave as it is',
    similar: (n: number) => `${n.toLocaleString('en')} more like it`,
    dismissAll: (n: number) => `Leave all ${n.toLocaleString('en')} as they are`,
    isCopy: 'Yes, one is a copy',
    undo: 'Undo',
    dismissed: 'Doubts that were left as they are',
    noneDismissed: 'There are none.',
    askAgain: 'Ask again',
    namesOnSite: (n: number) =>
      `${n.toLocaleString('en')} open ${n === 1 ? 'question about a name affects' : 'questions about names affect'} the website. It may show one body twice, or under a wrong name.`,
    openCheckUp: 'Open the check-up',
    wordings: 'Optional: wording in doubt',
    wordingsHelp: 'Most of these are read correctly, and need no answer.',
    done: {
      settle: 'Saved.',
      dismiss: 'It is no longer listed.',
      copy: 'They now count as one meeting.',
      undo: 'Undone.',
    },
  },
  da: {
    title: 'Arkivtjek',
    summary: (checkUp, chosen) =>
      `${chosen ? `For “${chosen}” har arkivet` : 'Arkivet har'} ${danishSummary(checkUp)}.`,
    papers: ({ minutes, papers }) =>
      `Det består af ${counted(minutes, 'referat', 'referater')} og ${counted(papers, 'fil', 'filer')} med materiale. Dagsordener, rapporter og lignende kan søges, men giver hverken møder eller beslutninger.`,
    help: 'Disse tvivlsspørgsmål berører flest møder. Dit svar gælder for hele arkivet.',
    none: 'Der er ingen tvivlsspørgsmål',
    more: (n) => `Yderligere ${n.toLocaleString('da')} vises, efterhånden som du afgør disse.`,
    doubt: danishDoubt,
    fields: { name: 'Navn', date: 'Dato' },
    actions: { name: 'Gem navnet', date: 'Gem datoen', merge: 'Slå sammen', confirm: 'Bekræft datoerne' },
    mayBe: 'Det kan være:',
    redate: 'Ret datoen for:',
    guest: '(ikke medlem)',
    dismiss: 'Lad det stå',
    similar: (n) => `${n.toLocaleString('da')} flere af samme slags`,
    dismissAll: (n) => `Lad alle ${n.toLocaleString('da')} stå`,
    isCopy: 'Ja, det ene er en kopi',
    undo: 'Fortryd',
    dismissed: 'Tvivlsspørgsmål, du har ladet stå',
    noneDismissed: 'Der er ingen.',
    askAgain: 'Spørg igen',
    namesOnSite: (n) =>
      `${counted(n, 'åbent spørgsmål om et navn', 'åbne spørgsmål om navne')} berører hjemmesiden. Den kan vise ét organ to gange eller under et forkert navn.`,
    openCheckUp: 'Åbn arkivtjekket',
    wordings: 'Valgfrit: tvivl om ordlyd',
    wordingsHelp: 'De fleste er læst rigtigt og kræver ikke et svar.',
    done: {
      settle: 'Gemt.',
      dismiss: 'Det vises ikke længere.',
      copy: 'De tæller nu som ét møde.',
      undo: 'Fortrudt.',
    },
  },
});
