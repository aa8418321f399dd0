// Spells the two parts of each word that ALTO breaks, so that together they give its `SUBS_CONTENT`.
//
//   Bek- ker → Bec- ker        be- eindiging → be¬ ëindiging        zee- egel → zee-e¬ gel
import type { TranscribedWord } from '../model.ts';
import type { Element } from './markup.ts';

export type BrokenParts = ReadonlyMap<Element, Partial<Pick<TranscribedWord, 'text' | 'spelled'>>>;

/** Letters that a break may add or remove. A word that differs more was not updated when its parts were. */
const maxChange = 3;

const bare = (text = ''): string => text.normalize().replace(/^\P{L}{1,4}|\P{L}{1,4}$/gu, '');
const contentOf = (part: Element | undefined): string => part?.attributes.CONTENT ?? '';
const withLetters = (part: Element, letters: string): string =>
  contentOf(part)
    .normalize()
    .replace(bare(contentOf(part)), () => letters);

export function brokenPartsOf(strings: readonly Element[]): BrokenParts {
  const parts = strings.filter(({ attributes }) => attributes.SUBS_TYPE?.startsWith('HypPart'));
  const isFirst = (part: Element | undefined): boolean => part?.attributes.SUBS_TYPE === 'HypPart1';
  return new Map(
    parts.flatMap((part, index) => {
      if (isFirst(part)) return [...respelled(part, isFirst(parts[index + 1]) ? undefined : parts[index + 1])];
      return isFirst(parts[index - 1]) ? [] : [...respelled(undefined, part)];
    }),
  );
}

/** One part may be on a page in another file. */
function respelled(first: Element | undefined, second: Element | undefined): BrokenParts {
  const whole = bare(first?.attributes.SUBS_CONTENT || second?.attributes.SUBS_CONTENT);
  const [head, tail] = [bare(contentOf(first)), bare(contentOf(second))];
  const end = second ? whole.length - tail.length : head.length;
  const changes = new Map<Element, { text?: string; spelled?: string }>();
  if (end <= 0 || end >= whole.length) return changes;
  // The ids of documents without images depend on `text`, so only this case may change it.
  const typed = first?.attributes.SUBS_CONTENT && tail && whole.endsWith(tail) ? bare(whole.slice(0, end)) : head;
  if (first && typed !== head) changes.set(first, { text: withLetters(first, typed) });
  const joined = typed + (/^\p{Lu}/u.test(tail) || typed.length === 1 ? '-' : '') + tail;
  const isRight = first && second ? joined === whole : whole.startsWith(head) && whole.endsWith(tail);
  if (isRight || /\s/u.test(whole + head + tail) || (first && Math.abs(end - head.length) > maxChange)) return changes;
  // A break follows a letter.
  const at = first && whole[end - 1] === '-' ? end + 1 : end;
  if (first) {
    const spelled = withLetters(first, whole.slice(0, at)).replace(/[-¬=⸗\u00AD]?$/u, '¬');
    changes.set(first, { ...changes.get(first), spelled });
  }
  return second ? changes.set(second, { spelled: withLetters(second, whole.slice(at)) }) : changes;
}
