// Invents three towns that are large enough to be filed apart, and changes their files: mostly within one town.
import type { Chance } from '#fixtures/chance.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { completeArrivals, digestOfPlace, storeArrival } from '#pipeline/store/records/arrivals.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { decision, inventedRecord, item, keep, person } from './invented.ts';

const towns = ['Elm', 'Oakridge', 'Ashby'];
const meetingsOfTown = 27;
const subjects = ['Mooring fees', 'Hall roof repair', 'Library hours', 'Winter gritting', 'Dog licences'];

const dayOf = (month: number, day = 5): string => new Date(Date.UTC(2010, month, day)).toISOString().slice(0, 10);

/** All towns name their files alike, so their dates are of one series. */
function regular(town: string, month: number) {
  return {
    organization: `Town of ${town}` as string | null,
    members: town,
    folder: `${town}/Council`,
    body: 'Council' as string | null,
    date: dayOf(month) as string | null,
    fileName: `${dayOf(month)}.pdf`,
    previous: dayOf(month - 1),
    title: 'Minutes',
    subject: `${subjects[month % subjects.length]} of ${town}`,
  };
}
type Meeting = ReturnType<typeof regular>;

function recordOf(name: string, { members, folder, fileName, previous, title, subject, ...heading }: Meeting) {
  const record = inventedRecord({
    ...heading,
    name,
    language: 'en',
    attendance: ['Ada', 'Bert', 'Cora', 'Dean'].map((given, at) => person(at + 1, `${given} ${members}${given}`)),
    items: [item(1, subject, { decisions: [decision(1, `Resolved to approve the report on ${subject}.`)] })],
  });
  return {
    ...record,
    meeting: { ...record.meeting, title, previousMeeting: previous },
    file: { ...record.file, name: fileName, path: `${folder}/${fileName}` },
  } satisfies MinutesRecord;
}

function varied(one: Meeting, chance: Chance): Meeting {
  const [other, month] = [chance.pick(towns), chance.int(0, meetingsOfTown + 2)];
  const own: Partial<Meeting>[] = [
    {},
    regular(one.members, meetingsOfTown + chance.int(0, 2)),
    { date: null },
    { date: dayOf(month) },
    { date: one.date?.replace(/05$/, '07') ?? null },
    { date: one.date?.replace(/^201\d/, chance.pick(['2010', '2011'])) ?? null },
    { body: chance.pick([null, 'Parks Board', 'Council and Parks Board']) },
    { title: 'Agenda', folder: `${one.members}/Agendas` },
    { organization: null },
  ];
  const foreign: Partial<Meeting>[] = [
    { organization: `Town of ${other}` },
    { folder: `${other}/Council` },
    { organization: null, folder: 'Unsorted' },
    { members: other },
  ];
  return { ...one, ...chance.pick(chance.maybe(0.2) ? foreign : own) };
}

export async function separateTowns(chance: Chance) {
  const store = openMemoryStore();
  const stored = new Map<string, Meeting>();
  await completeArrivals(store);
  const add = async (name: string, meeting: Meeting, step: number) => {
    const record = recordOf(name, meeting);
    const [time, place] = [new Date(Date.UTC(2020, 0, 1 + step)).toISOString(), record.file.path];
    const where = { place: digestOfPlace(place), name: digestOfPlace(place), size: record.file.size };
    const arrival = { file: record.id, kind: 'import', time, run: time, delivery: time, ...where } as const;
    if (!stored.has(name)) await storeArrival(store, [], arrival, { place, relative: place });
    await keep(store, record, `0.1.0-${step}`);
    stored.set(name, meeting);
  };
  for (const town of towns)
    for (let month = 0; month < meetingsOfTown; month++) await add(`${town} ${month}`, regular(town, month), 0);

  /** Adds a variant of a file, corrects one, or removes one. The latest files are chosen most often. */
  async function change(step: number): Promise<void> {
    const [name, meeting] = chance.pick([...stored].slice(step > 3 && chance.maybe(0.5) ? -3 : 0));
    const action = chance.pick(['add', 'add', 'add', 'correct', 'remove']);
    if (action === 'add') return add(`new ${step}`, varied(meeting, chance), step);
    const { id } = inventedRecord({ name });
    for await (const { key } of store.list(`records/${id}/`)) await store.delete(key);
    if (action === 'correct') return add(name, varied(meeting, chance), step);
    await store.delete(keys.original(id));
    stored.delete(name);
  }
  return { store, change };
}
