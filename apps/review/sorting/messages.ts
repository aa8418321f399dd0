// Messages of the step that sorts files into minutes and papers.
import { counted } from '../frame/counted.ts';
import { defineMessages } from '../frame/language.tsx';

export const messages = defineMessages({
  en: {
    title: 'Sort minutes and papers',
    help: 'Only minutes give meetings and decisions. Papers, such as agendas and reports, can be searched. Tick the files that are on the wrong side.',
    filter: 'Filter by file name or folder',
    sides: { minutes: 'Minutes', papers: 'Papers' },
    files: (count: number) => counted(count, 'file', 'files'),
    group: (count: number, name: string) => `${count} files like ${name}`,
    doubtful: 'Doubtful',
    showAll: (count: number) => `Show all ${count}`,
    selectAll: 'Select all that are shown',
    open: 'Open',
    none: 'No files',
    move: {
      minutes: (count: number) => `Move ${count} to minutes`,
      papers: (count: number) => `Move ${count} to papers`,
    },
    keep: 'Keep where they are',
    clear: 'Select none',
    progress: (done: number, all: number) => `${done} of ${all} are saved. Keep this page open.`,
    saved: 'Saved.',
  },
  da: {
    title: 'Sortér referater og materiale',
    help: 'Kun referater giver møder og beslutninger. Materiale, fx dagsordener og rapporter, kan du kun søge i. Sæt kryds ved de filer, der står på den forkerte side.',
    filter: 'Filtrér på filnavn eller mappe',
    sides: { minutes: 'Referater', papers: 'Materiale' },
    files: (count) => counted(count, 'fil', 'filer'),
    group: (count, name) => `${count} filer som ${name}`,
    doubtful: 'Tvivlsom',
    showAll: (count) => `Vis alle ${count}`,
    selectAll: 'Vælg alle de viste',
    open: 'Åbn',
    none: 'Ingen filer',
    move: { minutes: (count) => `Flyt ${count} til referater`, papers: (count) => `Flyt ${count} til materiale` },
    keep: 'Lad dem blive, hvor de er',
    clear: 'Fravælg alle',
    progress: (done, all) => `${done} af ${all} er gemt. Lad siden være åben.`,
    saved: 'Gemt.',
  },
});
