// Finds the runs of capitalised words that compromise can take for a name. Most cannot, and tagging them all is slow.
//
//   "Senator Zabrisk"   "Acme Holdings"   "Public Art Fund Budget"
//    cue                      cue          no cue
import type compromise from 'compromise';
import { memoised } from '../memoised.ts';

type Tags = string | readonly string[];

/** The parts of `nlp.model()` that hold words of names. */
interface Model {
  readonly one: {
    readonly lexicon: Readonly<Record<string, Tags>>;
    readonly frozenLex: Readonly<Record<string, Tags>>;
    readonly tagSet: Readonly<Record<string, { readonly parents: readonly string[] }>>;
  };
  readonly two: {
    readonly orgWords: Readonly<Record<string, true>>;
    readonly placeWords: Readonly<Record<string, true>>;
    readonly matches: readonly { readonly match: string; readonly tag?: Tags }[];
  };
}

const personTags = ['Person', 'Honorific'];
const otherTags = ['Organization', 'Place'];

/** Initials, accents and the words that join two names, which are rare and take many rules. */
const irregular = / & | of |\p{Lu}[.-]|[^ -~]/u;

/** A word of a person's name counts anywhere in the run, and that of an organization or place only at its end. */
export function cueFinder(nlp: typeof compromise): (name: string) => boolean {
  const model = nlp.model() as Model;
  const ofPeople = wordsTagged(model, personTags);
  const ofOthers = wordsTagged(model, otherTags).union(
    new Set(Object.keys({ ...model.two.orgWords, ...model.two.placeWords })),
  );
  // Its form alone can make a word a surname: "Zabrenko".
  const isOfPerson = memoised((word) => {
    if (ofPeople.has(word)) return true;
    const [term] = nlp
      .tokenize([[word]] as never)
      .compute(['lexicon', 'preTagger'])
      .termList() as { readonly tags?: ReadonlySet<string>; readonly switch?: string }[];
    return term?.tags?.has('Person') === true || term?.switch?.includes('Person') === true;
  });
  return (name) => {
    const words = name
      .toLowerCase()
      .replaceAll(/\.|'s\b/g, '')
      .split(/[ -]/);
    if (irregular.test(name) || ofOthers.has(words.at(-1) ?? '')) return true;
    return words.length > 1 && words.some((word) => word !== '' && isOfPerson(word));
  };
}

/** The words of the lexicon's entries and of the tagger's rules that give one of the tags. */
function wordsTagged({ one, two }: Model, wanted: readonly string[]): Set<string> {
  const isWanted = memoised((tag) => [tag, ...(one.tagSet[tag]?.parents ?? [])].some((each) => wanted.includes(each)));
  const gives = (tags: Tags = []): boolean =>
    typeof tags === 'string' ? isWanted(tags) : tags.some((tag) => isWanted(tag));
  const phrases = [
    ...[one.lexicon, one.frozenLex].flatMap((entries) =>
      Object.keys(entries).filter((phrase) => gives(entries[phrase])),
    ),
    ...two.matches.filter(({ tag }) => gives(tag)).map(({ match }) => match),
  ];
  return new Set(phrases.flatMap((phrase) => phrase.match(/\b[a-z]{2,40}\b/g) ?? []));
}
