// Measures how often each kind of entry in To check is an error, by the keys of imported archives.
//   node bench/review/entry-kinds.ts FOLDER STORE [FOLDER STORE ...] [--cache FOLDER] [--unjudged]
// FOLDER has key.json and business.json. Where they cannot judge an entry, entry-labels.json may. --unjudged lists the rest.
import fs from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { doubtsOf } from '#apps/review/document/facts/doubts.ts';
import { entryKind } from '#apps/review/document/facts/entry-kinds.ts';
import { factsOf, passageOf } from '#apps/review/document/facts/facts.ts';
import { withGaps } from '#apps/review/document/facts/gaps.ts';
import { exitOnBadInput } from '#evaluation/script-errors.ts';
import { openRebuilder, type Rebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { currentRecords, readText, readVersion } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Suggestion } from '#schemas/edits/correction.ts';
import { judgeOf, type Keys } from './keyed-errors.ts';

exitOnBadInput();
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { cache: { type: 'string' }, unjudged: { type: 'boolean' } },
});
if (positionals.length === 0 || positionals.length % 2 > 0)
  throw new MinutebookError('bad_args', 'Give a folder with keys and its store, for each archive.');

const readJson = (...parts: string[]) => JSON.parse(fs.readFileSync(path.join(...parts), 'utf8'));

/** Model-labelled. By kind, then by the start of the document's id and the offset of the entry: true for an error. */
const labels: Record<string, Record<string, boolean>> = readJson(import.meta.dirname, 'entry-labels.json');

async function suggestionsIn(rebuilder: Rebuilder, id: string): Promise<Suggestion[]> {
  const file = values.cache && path.join(values.cache, `${id}.json`);
  if (file && fs.existsSync(file)) return readJson(file).suggestions;
  const list = await rebuilder.suggest(id);
  if (file) fs.writeFileSync(file, JSON.stringify(list));
  return list.suggestions;
}

const entries: { kind: string; isError: boolean | undefined; label: boolean | undefined }[] = [];
for (let at = 0; at < positionals.length; at += 2) {
  const [folder = '', address = ''] = positionals.slice(at);
  const keys: Keys = { ...readJson(folder, 'key.json'), ...readJson(folder, 'business.json') };
  const store = await openStore(address, { create: false });
  const rebuilder = openRebuilder({ store, address: store.place });
  for await (const { id, version } of currentRecords(store)) {
    const record = (await readVersion(store, id, version))?.record;
    if (!record) continue;
    const text = Buffer.from(await readText(store, record, version)).toString();
    const hasBusiness = keys.files.some(({ file }) => file.normalize() === record.file.name.normalize());
    const suggestions = hasBusiness ? await suggestionsIn(rebuilder, id) : [];
    const facts = withGaps(factsOf(record), { record, status: 'unreviewed', corrections: [] }, suggestions);
    const judge = judgeOf(keys, record, text);
    for (const doubt of new Set(doubtsOf(facts).values())) {
      const [first] = doubt;
      if (!first) continue;
      const verdicts = doubt.map(judge).filter((verdict) => verdict !== undefined);
      const { start = 0, end = 0 } = passageOf(first) ?? {};
      const [kind, place] = [entryKind(first), `${id.slice(0, 12)} ${start}`];
      const label = labels[kind]?.[place];
      entries.push({ kind, isError: verdicts.length > 0 ? verdicts.includes(true) : undefined, label });
      if (!values.unjudged || verdicts.length > 0 || label !== undefined) continue;
      const around = `${text.slice(Math.max(0, start - 150), start)}⟦${text.slice(start, end)}⟧${text.slice(end, end + 100)}`;
      console.log(JSON.stringify([kind, place, first.text, first.values, around]));
    }
  }
  await rebuilder.close();
}

if (!values.unjudged)
  console.table(
    Array.from(
      Map.groupBy(entries, ({ kind }) => kind),
      ([kind, own]) => ({
        kind,
        entries: own.length,
        judged: own.filter(({ isError }) => isError !== undefined).length,
        errors: own.filter(({ isError }) => isError).length,
        read: own.filter(({ label }) => label !== undefined).length,
        'errors read': own.filter(({ label }) => label).length,
      }),
    ).sort((a, b) => b.entries - a.entries),
  );
