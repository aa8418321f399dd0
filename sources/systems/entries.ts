// Turns a meeting of any agenda system into entries, with the facts that the system states.
import { hash } from 'node:crypto';
import { kindOfLabel } from '#extractors/assemble/kind/link-labels.ts';
import { kindMatchers } from '#extractors/assemble/kind/matchers.ts';
import { lexicons } from '#extractors/languages/languages.ts';
import { fold } from '#extractors/text/folding.ts';
import { withoutLetterSpacing } from '#extractors/text/normalisation.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { cleanText } from '#pipeline/stages/edits/metadata/values.ts';
import { type Supplied, statusColumn } from '#schemas/edits/supplied.ts';
import { asName } from '../download.ts';
import { keyOf } from '../earlier-downloads.ts';
import type { WebEntry } from '../source.ts';
import { withoutSecrets } from '../web/address.ts';
import type { SystemFile, SystemMeeting } from './system.ts';

const maxNameLength = 200;
/** "Anwesenheit (Protokoll)", "Anlage 2 zur Niederschrift" */
const besideMinutes = /anwesenheit|teilnehmerliste|attendance|sign-in sheet|^(?:anlage|attachment|appendix|exhibit)\b/i;
const agendaWord = /agenda|packet|tagesordnung|einladung/i;
/** "Protokoll GR TOP 15", "Protokollauszug": the minutes of the item itself. */
const extract = /auszug|^(?:protokoll|niederschrift)\b.{0,30}\bTOP\b/i;
const draftWord = /(?<!\p{L})(?:draft|unapproved|entwurf|vorläufig\p{L}{0,2}|udkast)(?!\p{L})/iu;
const writtenDay = /(?<!\d)(?:\d{4}-\d\d-\d\d|\d\d?[./-]\d\d?[./-]\d{4})(?!\d)/;

export const addressOf = ({ url, address = url }: SystemFile): string => withoutSecrets(address);

const tidy = (text = ''): string => cleanText(text.slice(0, maxNameLength)).toWellFormed();

function saysCancelled(text: string): boolean {
  const folded = fold(text);
  return /cancellation/.test(folded) || lexicons.some((each) => hasPhrase(kindMatchers(each).cancelled, folded));
}

/** Publishers put any file into any field, so a name that tells the kind overrules the field. */
function kindOf({ name, kind, isOfItem }: SystemFile): NonNullable<WebEntry['kind']> {
  const named = kindOfLabel(withoutLetterSpacing(name));
  if (besideMinutes.test(name) || saysCancelled(name)) return 'attachment';
  if (isOfItem) return named === 'minutes' && extract.test(name) ? 'minutes' : 'attachment';
  if (named === 'minutes') return agendaWord.test(name) && kind ? kind : 'minutes';
  return named === 'agenda' ? named : (kind ?? 'attachment');
}

/** Minutes are often filed under the later meeting that approves them. Day and month may come in either order. */
function namesOtherDay(name: string, day: string): boolean {
  const partsOf = (text: string): string => text.split(/\D/).map(Number).sort().join();
  const [written] = writtenDay.exec(name) ?? [];
  return written !== undefined && partsOf(written) !== partsOf(day);
}

const digestOf = ({ id }: SystemMeeting): string | undefined => (id ? keyOf(String(id)) : undefined);

/** What `meetingOf` may give for its files. */
export const namesOf = (meeting: SystemMeeting): string[] => [
  digestOf(meeting) ?? '',
  `${meeting.day} ${asName(tidy(meeting.body) || tidy(meeting.title))}`,
];

export function entriesOf(meeting: SystemMeeting): WebEntry[] {
  const { day, published, isUnread, heading, headedBy } = meeting;
  const [title, body, organization] = [tidy(meeting.title), tidy(meeting.body), tidy(meeting.organization)];
  const named = meeting.files
    .map((file) => ({ ...file, name: tidy(file.name) }))
    .map((file) => ({ ...file, kind: kindOf(file) }));
  // Extracts complete a meeting's minutes. Without those, they are only papers of some items.
  const hasMinutes = named.some(({ kind, isOfItem }) => kind === 'minutes' && !isOfItem);
  const files = named.map((file) => {
    const isLoneExtract = file.kind === 'minutes' && !hasMinutes;
    return { ...file, isLoneExtract, kind: isLoneExtract ? ('attachment' as const) : file.kind };
  });
  // "Special meeting (regular meeting cancelled)" was held, as its minutes show.
  const isCancelled =
    meeting.isCancelled ||
    (files.every(({ kind }) => kind !== 'minutes') &&
      [title, ...files.flatMap(({ name, isOfItem }) => (isOfItem ? [] : name))].some(saysCancelled));
  return files.map((file) => {
    const { url, name, kind, stamp, content, isFramed, mayBePage } = file;
    const isMinutes = kind === 'minutes';
    const status = isCancelled
      ? 'cancelled'
      : isMinutes && (file.isDraft || draftWord.test(name))
        ? 'draft'
        : 'published';
    // Where only the field says that these are minutes, the text decides.
    const isSure = isMinutes ? !isCancelled && kindOfLabel(name) === 'minutes' : !file.isLoneExtract;
    const isOfDay = day !== '' && (!isMinutes || !namesOtherDay(name, day));
    const supplied: Supplied = {
      ...(organization && { organization }),
      ...(body && { body }),
      ...(isOfDay && { date: day }),
      ...(isSure && { documentKind: kind === 'attachment' ? 'other' : kind }),
      extra: { [statusColumn]: status },
    };
    return {
      url,
      address: addressOf(file),
      name: isOfDay && !name.includes(day) ? `${day} ${name}` : name,
      folder: body || title,
      kind,
      day: day || undefined,
      meeting: digestOf(meeting),
      body: body || title,
      supplied,
      stamp: stamp ? hash('sha256', stamp).slice(0, 16) : undefined,
      content,
      isFramed,
      mayBePage,
      ...(headedBy && { published, isUnread, heading, headedBy: (text: string) => entriesOf(headedBy(text))[0] }),
    };
  });
}
