// Messages of the matrix of votes.
import { defineMessages } from '../frame/language.tsx';

export const agreementMessages = defineMessages({
  en: {
    title: 'Who votes with whom',
    body: 'Body',
    from: 'From',
    until: 'Until',
    basis: (named: number, divided: number) =>
      `Divided votes that name the voters on both sides: ${named} of ${divided}.`,
    help: 'Each cell shows how often two members voted alike in those, when both voted for or against.',
    decisions: 'List the divided decisions',
    matrix: 'How often two members voted alike',
    member: 'Member',
    against: (against: number, votes: number) => `against in ${against} of ${votes}`,
    of: (alike: number, votes: number) => `${alike} of ${votes}`,
    bothAgainst: (count: number) => `both against: ${count}`,
    omitted: (count: number) => `Members with fewer votes are left out: ${count}. Choose a shorter period to see them.`,
    none: 'No votes to compare',
    noDivided: 'These minutes show no divided vote.',
  },
  da: {
    title: 'Hvem stemmer med hvem',
    body: 'Organ',
    from: 'Fra',
    until: 'Til',
    basis: (named, divided) => `Delte afstemninger med navne på begge sider: ${named} af ${divided}.`,
    help: 'Hvert felt viser, hvor ofte to medlemmer stemte ens i dem, når begge stemte for eller imod.',
    decisions: 'Vis de beslutninger, der ikke var enstemmige',
    matrix: 'Hvor ofte to medlemmer stemte ens',
    member: 'Medlem',
    against: (against, votes) => `imod i ${against} af ${votes}`,
    of: (alike, votes) => `${alike} af ${votes}`,
    bothAgainst: (count) => `begge imod: ${count}`,
    omitted: (count) => `Medlemmer med færre stemmer er udeladt: ${count}. Vælg en kortere periode for at se dem.`,
    none: 'Ingen afstemninger at sammenligne',
    noDivided: 'Referaterne viser ingen delt afstemning.',
  },
});
