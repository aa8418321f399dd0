// Collects the editable lists of a profile from examples: names, and the labels and phrases that the rules do not know.
import type { Annotation, AnnotationOf, Role } from '#extractors/annotations/annotation.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { factSpan, headingSpan, overlap, spansIn } from '#extractors/annotations/spans.ts';
import { describedUnits } from '#extractors/annotators/profile/features/unit-features.ts';
import type { Names } from '#extractors/annotators/profile/residual/features.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { type LabelKind, labelKind, type Profile, profileLimits } from '#schemas/learning/profile.ts';
import { type Outcome, outcome } from '#schemas/record.ts';
import type { Example } from './example.ts';

/** One occurrence of a phrase. */
interface Sighting<Meaning> {
  readonly text: string;
  readonly meaning: Meaning | null;
  /** The rules misread this occurrence. */
  readonly misread: boolean;
}

const maxPhraseWords = 5;
/** A phrase is listed if this many occurrences, and this share of them, have one meaning. */
const minOccurrences = 2;
const minPrecision = 0.85;

/** Each list starts with the entries of `base`. */
export function namesOf(examples: readonly Example[], base: Names): Names {
  const golds = examples.map(({ gold }) => gold);
  const field = (name: 'organization' | 'body' | 'location'): string[] => golds.flatMap((g) => g.meeting?.[name] ?? []);
  const people = golds.flatMap(({ attendance = [] }) => attendance.map(({ name }) => name));
  const attachments = golds
    .flatMap((gold) => [gold, ...(gold.items ?? [])])
    .flatMap((each) => each.attachments?.map(({ name }) => name) ?? []);
  return {
    organizations: merged(base.organizations, field('organization')),
    bodies: merged(base.bodies, field('body')),
    locations: merged(base.locations, field('location')),
    roster: merged(base.roster, people, profileLimits.roster),
    attachmentNames: merged(base.attachmentNames, attachments),
  };
}

/** Nothing is added for the groups that `base` turns off. */
export function phrasesOf(examples: readonly Example[], base: Profile): Partial<Profile> {
  const { useRules = [] } = base;
  const labels = examples.flatMap(labelSightings);
  const groups = { decision: 'decisions', attachments: 'attachments' } as const;
  const labelsFor = (kind: LabelKind): string[] =>
    useRules.includes(kind === 'decision' || kind === 'attachments' ? groups[kind] : 'attendance')
      ? []
      : listed(labels, kind);
  const outcomes = useRules.includes('decisions') ? [] : examples.flatMap(outcomeSightings);
  const headings = useRules.includes('items') ? [] : examples.flatMap(headingSightings);
  return {
    labels: Object.fromEntries(labelKind.options.map((kind) => [kind, merged(base.labels?.[kind], labelsFor(kind))])),
    headings: base.headings ?? [],
    notHeadings: merged(base.notHeadings, listed(headings, false)),
    outcomes: Object.fromEntries(
      outcome.options
        .map((meaning) => [meaning, merged(base.outcomes?.[meaning], listed(outcomes, meaning))] as const)
        .filter(([, phrases]) => phrases.length > 0),
    ),
  };
}

function withRole<R extends Role>(annotations: readonly Annotation[], role: R): AnnotationOf<R>[] {
  return annotations.filter((each): each is AnnotationOf<R> => each.role === role);
}

function merged(
  own: readonly string[] = [],
  found: readonly string[] = [],
  max: number = profileLimits.phrases,
): string[] {
  const usable = found
    .map((text) => text.trim())
    .filter((text) => textKey(text) && text.length <= profileLimits.phraseLength);
  return [...Map.groupBy([...own, ...usable], textKey).values()].flatMap((same) => same.slice(0, 1)).slice(0, max);
}

function listed<Meaning>(sightings: readonly Sighting<Meaning>[], meaning: Meaning): string[] {
  return [...Map.groupBy(sightings, ({ text }) => textKey(text))].flatMap(([key, same]) => {
    const agreeing = same.filter((each) => each.meaning === meaning);
    const reliable = agreeing.length >= Math.max(minOccurrences, minPrecision * same.length);
    const needed = agreeing.filter(({ misread }) => misread).length > agreeing.length / 2;
    const isPhrase = !/\d/u.test(key) && key.split(' ').length <= maxPhraseWords;
    return reliable && needed && isPhrase ? [(agreeing[0]?.text ?? key).replace(/\s?[.:]$/u, '')] : [];
  });
}

/** Every short unit at the start of a line, with the kind of fact that starts right after it. */
function labelSightings({ alignment: { annotations, facts }, unlabelled = [] }: Example): Sighting<LabelKind>[] {
  const units = describedUnits(facts.segmented).filter((unit) => spansIn(unlabelled, unit).length === 0);
  const sections = facts.segmented.items.flatMap((item) => item.sections);
  const spans = annotations.filter(({ role }) => role !== 'not-fact');
  return units.flatMap((unit, i): Sighting<LabelKind>[] => {
    const next = units[i + 1];
    if (!next || !unit.opensLine || unit.stop === '.' || unit.wordCount > maxPhraseWords) return [];
    const text = sliceOf(facts.segmented.layout.text, unit);
    const following = spans.some((span) => overlap(span, unit) > 0)
      ? []
      : spans.filter((span) => overlap(span, next) > 0);
    const [person] = withRole(following, 'attendee');
    const role = withRole(following, 'decision')[0]
      ? 'decision'
      : withRole(following, 'attachment')[0] && 'attachments';
    if (role) {
      const known = sections.some((each) => each.role === role && each.heading && overlap(each.heading, unit) > 0);
      return [{ text, meaning: role, misread: !known }];
    }
    const ruled = person && facts.attendance.find((each) => overlap(factSpan(each), person) > 0);
    return [
      { text, meaning: labelKind.safeParse(person?.status).data ?? null, misread: ruled?.status !== person?.status },
    ];
  });
}

/** The sentences of decisions in which the language has no outcome word. */
function outcomeSightings({ alignment: { annotations, facts } }: Example): Sighting<Outcome>[] {
  const { segmented } = facts;
  return withRole(annotations, 'decision').flatMap((decision) =>
    spansIn(describedUnits(segmented), decision)
      .filter(({ stop }) => stop !== ':')
      .map(({ textStart, end }) => ({
        text: sliceOf(segmented.layout.text, { start: textStart, end }),
        meaning: decision.outcome ?? null,
        misread: outcomeIn(segmented, [decision]) === null,
      })),
  );
}

/** The labelled headings, and those of the rules that are none. */
function headingSightings({ gold, rules: { segmented }, alignment, unlabelled = [] }: Example): Sighting<boolean>[] {
  if (!gold.items) return [];
  const allowed = [...withRole(alignment.annotations, 'heading'), ...unlabelled];
  const wrong = segmented.items.map(headingSpan).filter((span) => !allowed.some((each) => overlap(each, span) > 0));
  return [
    ...gold.items.map(({ title }) => ({ text: title, meaning: true, misread: false })),
    ...wrong.map((span) => ({ text: sliceOf(segmented.layout.text, span), meaning: false, misread: true })),
  ];
}
