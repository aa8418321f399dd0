// Invents meetings of three towns whose few titles, numbers, measures and sums keep returning, and changes them.
import type { Chance } from '#fixtures/chance.ts';
import type { Amount, MinutesRecord } from '#schemas/record.ts';
import { decision, earlier, inventedRecord, item, on, person, referral, section } from './invented.ts';

const towns = ['City of Elm', 'City of Elm', 'City of Elm', 'City of Elm', 'Town of Oakridge', 'Borough of Ashby'];
const bodies = ['City Council', 'City Council', 'Harbour Committee', 'Finance Committee'];
const subjects = ['Mooring fees', 'Mooring fees policy', 'Hall roof repair', 'Repair of the old hall roof', 'Notices'];
const outcomes = [
  'adopted',
  'adopted',
  'adopted',
  'postponed',
  'referred',
  'recommended',
  'rejected',
  'noted',
] as const;
const words = 'berth quay tariff slate gutter timber yacht visitor winter crane'.split(' ');

/** Papers that several bodies print, whole or in part. */
const paper = (first: number, length: number): string =>
  Array.from({ length }, (_, at) => `${words[at % words.length]} ${first + at}`).join(' ');
const papers = [paper(100, 60), paper(100, 50), paper(115, 60), paper(300, 60), paper(500, 25)];

/** Some are within the time of a proposal, some within that of a returning matter, and some beyond. */
function someDate(chance: Chance): string | null {
  const day = chance.pick([0, 0, 0, 170, 700, 1_600]) + 20 * chance.int(0, 4);
  return chance.maybe(0.04) ? null : new Date(Date.UTC(2020, 0, 6 + day)).toISOString().slice(0, 10);
}

function someItem(chance: Chance) {
  const lead = chance.pick(['', '', '', '', '', 'Harbour Committee – ', `Ordinance 2020-1${chance.int(1, 3)}: `]);
  const reading = chance.pick(['', '', '', '', ' – first reading', ' – second reading']);
  const approval = `Minutes of the ${chance.pick(['Council', 'Harbour Committee'])} meeting of January 16, 2020`;
  return {
    title: chance.maybe(0.1) ? approval : lead + chance.pick(subjects) + reading,
    text: chance.maybe(0.4)
      ? chance.pick(papers)
      : Array.from({ length: chance.pick([0, 6]) }, () => chance.pick(words)).join(' '),
    caseNumber: chance.maybe(0.2) ? `20/10${chance.int(1, 3)}${chance.pick(['', '', '-1'])}` : null,
    outcome: chance.pick(outcomes),
    mention: chance.maybe(0.3)
      ? { isLater: chance.maybe(0.5), body: chance.pick(bodies), date: someDate(chance) }
      : null,
    value: chance.maybe(0.5) ? chance.pick([500, 900, 1_400, 2_300, 3_100, 4_700]) : null,
    currency: chance.pick([null, null, null, null, null, null, 'CAD', 'CAD', 'CAD', 'AUD']),
    payee: chance.pick([null, null, 'Ek Roofing', 'Ek Roofers Ltd', 'Lund Marine']),
    verb: chance.pick(['Awarded a contract of', 'Approved the payment of', 'Granted', 'Paid the first instalment of']),
  };
}

export function someMeeting(chance: Chance) {
  return {
    organization: chance.maybe(0.05) ? null : chance.pick(towns),
    body: chance.maybe(0.15)
      ? chance.pick([null, 'Council', 'Harbour Committee and Finance Committee'])
      : chance.pick(bodies),
    date: someDate(chance),
    absent: chance.int(0, 5),
    items: Array.from({ length: chance.int(1, 4) }, () => someItem(chance)),
  };
}
type Meeting = ReturnType<typeof someMeeting>;

/** Mostly in one value, as a correction does. It may also become a copy of one of the `others`. */
export function changed(meeting: Meeting, others: readonly Meeting[], chance: Chance): Meeting {
  const withOneOf = <Values extends object>(own: Values, other: Values): Values => {
    const field = chance.pick(Object.keys(own)) as keyof Values;
    return { ...own, [field]: other[field] };
  };
  if (chance.maybe(0.1)) return chance.pick(others);
  if (chance.maybe(0.35)) return withOneOf(meeting, someMeeting(chance));
  const at = chance.int(0, meeting.items.length - 1);
  const change = (each: Meeting['items'][number]) =>
    chance.maybe(0.3) ? someItem(chance) : withOneOf(each, someItem(chance));
  return { ...meeting, items: meeting.items.map((each, other) => (other === at ? change(each) : each)) };
}

export function townRecord(number: number, { absent, items, ...heading }: Meeting): MinutesRecord {
  const family = heading.organization?.split(' ').at(-1) ?? 'Elm';
  const names = ['Ada', 'Bert', 'Cora', 'Dean', 'Edith'].map((given) => `${given} ${family}${given.toLowerCase()}`);
  return inventedRecord({
    ...heading,
    name: `meeting ${number}`,
    language: 'en',
    attendance: names.filter((_, at) => at !== absent).map((name, at) => person(at + 1, name)),
    items: items.map(({ title, text, caseNumber, outcome, mention, value, currency, payee, verb }, at) => {
      const sum = { currency, verbatim: `$${value}`, kind: 'expenditure', confidence: 0.9 } as const;
      const amounts: Amount[] = value
        ? [{ ...sum, value, ...(payee && { payee: { name: payee, evidence: on(3) } }) }]
        : [];
      const wording = value
        ? `${verb} $${value}${payee ? ` to ${payee}` : ''} for ${title}.`
        : `To the ${mention?.body ?? 'clerk'}.`;
      return item(at + 1, title, {
        caseNumber,
        sections: text === '' ? [] : [section(text)],
        decisions: [decision(at + 1, wording, { outcome, amounts })],
        referrals: mention?.isLater ? [referral(mention.body, mention.date)] : [],
        history: mention?.isLater === false ? [earlier(mention.body, mention.date, '1')] : [],
      });
    }),
  });
}
