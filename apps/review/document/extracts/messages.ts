// Messages about a meeting whose items are in files of their own.
import { defineMessages } from '#apps/review/frame/language.tsx';

export const extractMessages = defineMessages({
  en: {
    files: (n: number) => `This meeting is in ${n} files. Each is reviewed and approved by itself.`,
    repeated: 'The extracts repeat items of the minutes. Each decision counts once.',
    position: (at: number, all: number) => `File ${at} of ${all}`,
    previous: 'Previous file of the meeting',
    next: 'Next file of the meeting',
    extract: 'Extract',
    inMinutes: 'Extract: open the minutes',
  },
  da: {
    files: (n) => `Mødet består af ${n} filer. Hver af dem gennemgås og frigives for sig.`,
    repeated: 'Udskrifterne gentager punkter fra referatet. Hver beslutning tæller én gang.',
    position: (at, all) => `Fil ${at} af ${all}`,
    previous: 'Mødets forrige fil',
    next: 'Mødets næste fil',
    extract: 'Udskrift',
    inMinutes: 'Udskrift: åbn referatet',
  },
});
