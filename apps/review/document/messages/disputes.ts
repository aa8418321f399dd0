// The texts of disputes between the language model and the tagger.
import { defineMessages } from '#apps/review/frame/language.tsx';

export const disputeMessages = defineMessages({
  en: {
    disputed: 'Disputed',
    hint: 'The two readers disagree. Compare with the page, and pick one.',
    omitted: 'Leave it out',
    kept: 'Keep it',
  },
  da: {
    disputed: 'Uenighed',
    hint: 'De to læsninger er forskellige. Sammenlign med siden, og vælg den ene.',
    omitted: 'Udelad',
    kept: 'Behold',
  },
});
