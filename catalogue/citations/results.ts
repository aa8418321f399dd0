// The results of each MCP tool. They are generated lazily, because a reply takes only one page.
import type { DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '../../pipeline/errors.ts';
import { caseThreads } from '../case-thread.ts';
import { documentsNamed, findItem, onlyMatch } from '../lookup.ts';
import { peopleNamed } from '../person-account.ts';
import { isPassages } from '../search/definitions.ts';
import { searchLimits } from '../search/limits.ts';
import { filteredItems, type Hit, type SearchOptions, search, strictSearch } from '../search/search.ts';
import { documentOf, type FactTable, facts, itemSummary, select, sourceOf } from './facts.ts';
import { hiddenMeetingsNote, withheldSummary } from './withheld.ts';

type Results = Generator<object>;

function* listed(db: DatabaseSync, tables: readonly FactTable[], condition: string, id: string): Results {
  for (const type of tables) for (const fact of facts(db, type, condition, id)) yield { type, ...fact };
}

/** The ranking depends on the limit, so every page repeats the same steps. */
const searchSteps = [30, 200, searchLimits.ranked];

export function* searchResults(db: DatabaseSync, words: string, options: SearchOptions): Results {
  if (words === '') return yield* listedItems(db, options);
  const seen = new Set<string>();
  for (const limit of searchSteps) {
    const { hits, total, suggestion } = strictSearch(db, words, options, limit);
    const note = total < searchLimits.ranked ? undefined : 'More may match than are listed. Add filters, or use sql.';
    if (seen.size === 0) yield { type: 'count', total, suggestion, note, withheld: withheldSummary(db, options) };
    for (const hit of hits.filter(({ item }) => !seen.has(item))) {
      seen.add(hit.item);
      yield hitSummary(db, hit);
    }
    if (hits.length < limit) return;
  }
}

/** The nearest results of a search with few matches. */
export function* partialResults(db: DatabaseSync, words: string, options: SearchOptions): Results {
  if (words === '') return;
  for (const hit of search(db, words, options, searchLimits.fewHits).partial ?? [])
    yield { missing: hit.missing, ...hitSummary(db, hit) };
}

function hitSummary(db: DatabaseSync, { item, document, snippet }: Hit): object {
  if (!isPassages(item)) {
    const match = snippet && {
      quote: snippet.text,
      ...(snippet.page === null ? itemPages(db, item) : { page: snippet.page }),
    };
    return { ...itemSummary(db, item), match };
  }
  const pages = passagePages(db, document, snippet?.span?.start);
  const match = snippet && { quote: snippet.text, ...pages };
  return { type: 'passages', meeting: document, ...pages, ...sourceOf(db, item, ['review']), match };
}

const pageRange = 'page_start AS page, nullif(page_end, page_start) AS page_end';

const itemPages = (db: DatabaseSync, item: string): object | undefined =>
  select(db, `SELECT ${pageRange} FROM items WHERE id = ?`, item)[0];

/** The pages of the passage at an offset of the canonical text, or of the document's first passage. */
function passagePages(db: DatabaseSync, document: string, offset = 0): object | undefined {
  const sql = `SELECT ${pageRange} FROM passages WHERE meeting = ?1 ORDER BY text_start > ?2, abs(text_start - ?2) LIMIT 1`;
  return select(db, sql, document, offset)[0];
}

function* listedItems(db: DatabaseSync, options: SearchOptions): Results {
  const items = filteredItems(db, options);
  yield { type: 'count', total: items.length, withheld: withheldSummary(db, options) };
  for (const item of items) yield itemSummary(db, item);
}

export function* meetingResults(db: DatabaseSync, typed: string): Results {
  const advice = `Give an id or a file name from search.${hiddenMeetingsNote(db)}`;
  const { id } = onlyMatch(documentsNamed(db, typed), 'meeting', typed, advice);
  const header =
    'm.title, first_page AS page, date_page, body_page, start_time, location, kind, approval, status, review, shelf_mark';
  yield { type: 'meetings', meeting: id, ...sourceOf(db, id, [header]) };
  yield* listed(db, ['attendance', 'attendance_changes'], 'meeting = ?1', id);
  // An extract that counts stands for its whole meeting.
  const items = `SELECT i.id FROM meetings own JOIN meetings m USING (meeting_key) JOIN items i ON i.meeting = m.id
    WHERE own.id = ? AND (m.id = own.id OR own.part NOT NULL AND m.part NOT NULL) ORDER BY m.part, i.position`;
  for (const item of select(db, items, id)) yield itemSummary(db, String(item.id));
  yield* listed(db, ['attachments'], 'meeting = ?1 AND +item IS NULL', id);
  yield* listed(db, ['passages'], 'meeting = ?1', id);
}

export function* itemResults(db: DatabaseSync, typed: string): Results {
  const document = documentOf(typed);
  const id = findItem(db, document, typed.slice(document.length + 1));
  yield itemSummary(db, id);
  for (const vote of select(db, 'SELECT id FROM votes WHERE item = ? ORDER BY position', id)) {
    const ballots = facts(db, 'ballots', 'vote = ?1', String(vote.id));
    if (ballots.length > 0) yield { type: 'votes', ...facts(db, 'votes', 'id = ?1', String(vote.id))[0], ballots };
  }
  yield* listed(db, ['elections'], 'decision IN (SELECT id FROM decisions WHERE item = ?1)', id);
  yield* listed(db, ['history', 'referrals', 'actions', 'attachments', 'sections'], 'item = ?1', id);
  yield* listed(db, ['items'], 'parent = ?1', id);
}

const noLaterMention =
  'No later mention was found. The matter may have come back under another title, or in missing minutes.';

export function* caseResults(db: DatabaseSync, number: string): Results {
  const threads = caseThreads(db, number);
  if (threads.length === 0) throw new MinutebookError('bad_args', `No case has the number ${number}. Try search.`);
  for (const { steps, ...thread } of threads) {
    yield { type: 'cases', ...thread };
    for (const { item, reason, open } of steps) {
      yield {
        ...itemSummary(db, item),
        case_reason: reason,
        never_came_back: open,
        ...(open && { note: noLaterMention }),
      };
      yield* listed(db, ['history', 'referrals'], 'item = ?1', item);
    }
  }
}

export function* personResults(db: DatabaseSync, name: string): Results {
  const { people } = peopleNamed(db, name);
  if (people.length === 0) throw new MinutebookError('bad_args', `No person matches ${name}. Try the surname alone.`);
  for (const { ballots: _ballots, dissent: _dissent, links: _links, ...person } of people)
    yield { type: 'people', ...person };
  const cited = (type: FactTable, id: unknown): object => ({
    type,
    ...sourceOf(db, String(id)),
    ...facts(db, type, 'id = ?1', String(id))[0],
  });
  const ballots = `SELECT person, "option", basis, item, title, vote FROM voting_record WHERE person = ?
    ORDER BY "option" <> 'no', date DESC, vote`;
  for (const { id: person, dissent } of people) {
    for (const { id, item, title, outcome, uncertain } of dissent)
      yield { ...cited('dissent', id), person, item, title, outcome, ...(uncertain && { uncertain: 1 }) };
    for (const { vote, ...ballot } of select(db, ballots, person)) yield { ...cited('votes', vote), ...ballot };
    const elections = "SELECT DISTINCT item FROM offices WHERE person = ? AND basis = 'election' ORDER BY item";
    for (const { item } of select(db, elections, person)) yield itemSummary(db, String(item));
    const entries = `SELECT a.id FROM attendance a JOIN meetings m ON m.id = a.meeting AND m.preferred WHERE person = ?
      ORDER BY date DESC, a.id`;
    for (const { id } of select(db, entries, person)) yield cited('attendance', id);
  }
}

export function tableResults(db: DatabaseSync, name: string | undefined): object[] {
  const overview = `SELECT place AS name, note, (SELECT group_concat(name, ' ') FROM pragma_table_info(place)) AS columns
    FROM column_notes WHERE "column" = '' ORDER BY rowid`;
  const columns = `SELECT c.name, c.type, n.note, f."table" AS refers_to FROM pragma_table_info(?1) c
    LEFT JOIN column_notes n ON n.place = ?1 AND n."column" = c.name
    LEFT JOIN pragma_foreign_key_list(?1) f ON f."from" = c.name ORDER BY c.cid`;
  const rows = name ? select(db, columns, name.toLowerCase()) : select(db, overview);
  if (rows.length === 0)
    throw new MinutebookError('bad_args', `There is no table ${name}. Omit the name to list them.`);
  return rows;
}
