// Makes training volumes of the labelled files.
import type { TextRow } from '#extractors/meetings/rows.ts';
import { chanceOf } from '#fixtures/chance.ts';
import { bind, type LabelledVolume } from './bind.ts';

/** Meetings in a volume of invented minutes. */
const volumeSizes = [2, 3, 5, 8];
/** Rows of an opening, and of a closing with its signatures, that a clerk repeats. */
const [headRows, tailRows] = [3, 4];

/** Real meetings are joined by organisation, and invented ones by language, in the order of their dates. */
export function boundVolumes(files: readonly LabelledVolume[]): LabelledVolume[] {
  const random = chanceOf(0).fork('volumes');
  const dateOf = ({ meetings }: LabelledVolume): string => meetings[0]?.date ?? '';
  const keyOf = ({ set, organisation, text }: LabelledVolume): string =>
    `${set} ${text.lexicon.language.code} ${set.startsWith('invented') ? '' : organisation}`;
  const sorted = files
    .filter(({ text }) => text.rows.length > 0)
    .sort((a, b) => dateOf(a).localeCompare(dateOf(b), 'en'));
  return [...Map.groupBy(sorted, keyOf).values()].flatMap((group) => {
    const set = group[0]?.set;
    if (set === 'transcribed') return group.map((file) => bind([file], random.pick(['tight', 'continuous']), random));
    const volumes: LabelledVolume[][] = [];
    while (group.length > 1) volumes.push(group.splice(0, set?.startsWith('invented') ? random.pick(volumeSizes) : 12));
    return volumes.flatMap((parts) => {
      if (set === 'invented') return bind(parts, random.pick(['pages', 'continuous']), random);
      if (set === 'modern') return bind(random.maybe(0.15) ? parts.toReversed() : parts, 'pages', random);
      return (['continuous', random.pick(['pages', 'tight'] as const)] as const).map((binding) =>
        bind(parts, binding, random),
      );
    });
  });
}

/** A clerk's book for each invented old meeting: its opening and closing on rising days, around the business of others. */
export function clerksVolumes(files: readonly LabelledVolume[]): LabelledVolume[] {
  const random = chanceOf(0).fork('clerks');
  const old = files.filter(({ set, text }) => set === 'invented old' && text.rows.length > 2 * (headRows + tailRows));
  return old.map((file) => {
    const bodyOf = ({ text }: LabelledVolume): TextRow[] =>
      text.rows.filter(({ isRunning, printed }) => !isRunning && /\D/u.test(printed));
    const [own, others] = [bodyOf(file), old.filter(({ text }) => text.lexicon === file.text.lexicon)];
    const printedDay = new RegExp(String.raw`(?<!\d)0?${Number(file.meetings[0]?.date?.slice(8) ?? 0)}(?!\d)`, 'u');
    const [maxRows, signers] = [random.pick([4, 10, 40, 40]), random.int(2, tailRows)];
    // A heading of one line may be the whole opening.
    const head = own.slice(0, printedDay.test(own[0]?.printed ?? '') ? random.int(1, headRows) : headRows);
    const parts = Array.from({ length: random.pick(volumeSizes) }, (_, i): LabelledVolume => {
      const redated = (row: TextRow): TextRow => {
        const [printed, folded] = [row.printed, row.folded].map((text) => text.replace(printedDay, `${2 + 3 * i}`));
        return { ...row, printed: printed ?? '', folded: folded ?? '' };
      };
      const business = bodyOf(random.pick(others))
        .slice(2 * headRows, -tailRows)
        .slice(0, random.int(2, maxRows));
      const rows = [...head.map(redated), ...business, ...own.slice(-signers).map(redated)];
      return { ...file, text: { ...file.text, rows }, meetings: [{ row: 0, date: null }] };
    });
    return { ...bind(parts, random.pick(['continuous', 'continuous', 'tight']), random), set: 'invented books' };
  });
}
