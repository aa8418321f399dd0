// Advice on failed files. The server's own advice is in English and written for the command line.
import { defineMessages, useMessages } from '../frame/language.tsx';

const advice = defineMessages({
  en: {
    not_pdf: 'Get a complete copy of the file, or open it and save it as PDF. Then upload that.',
    empty: 'Download or copy the file again, and upload that.',
    format: 'Open the file in the program that made it, save it as PDF, and upload that.',
    word: 'Open the file in Word or LibreOffice, save it as DOCX or PDF, and upload that.',
    text: 'To add it, choose “Include them”.',
    libreoffice: 'Install LibreOffice from libreoffice.org on the computer that runs minutebook, and upload again.',
    mail: 'Open the e-mail in your mail program, save its attachments, and upload those.',
    sheet:
      'If this spreadsheet describes your files, drop it on this page by itself. You must be allowed to review documents.',
    encrypted: 'Save a copy without a password and upload that.',
    malformed: 'Open the file in a PDF viewer, save a new copy and upload that.',
    unsupported: 'Print the file to an ordinary PDF and upload that.',
    limit: 'Split the file, or restart minutebook with a higher --limit and retry.',
    reader_timeout: 'Retry when the machine is less busy, or restart minutebook with --limit totalSeconds=600.',
    reader_memory: 'Restart minutebook with --limit memoryBytes=2GB and retry, or save a new copy of the PDF.',
    reader_crash: 'Retry. If it fails again, save a new copy in a PDF viewer and upload that.',
    disk_full: 'Free some disk space and retry.',
    store_unavailable: 'Check that the store is reachable and writable, then retry.',
    tagger_unavailable: 'The files of the offline reader are missing or damaged. Install minutebook again, then retry.',
    full: 'The server is busy. Retry in a moment.',
    unreachable: 'The file could not be sent. Check that minutebook is still running, then retry.',
  },
  da: {
    not_pdf: 'Skaf en hel kopi af filen, eller åbn den, og gem den som PDF. Upload så den.',
    empty: 'Filen er tom. Hent eller kopiér den igen, og upload den.',
    format: 'Åbn filen i det program, den er lavet i, gem den som PDF, og upload den.',
    word: 'Åbn filen i Word eller LibreOffice, gem den som DOCX eller PDF, og upload den.',
    text: 'Vælg “Medtag dem” for at få den med.',
    libreoffice: 'Installér LibreOffice fra libreoffice.org på den computer, der kører minutebook, og upload igen.',
    mail: 'Åbn e-mailen i dit mailprogram, gem de vedhæftede filer, og upload dem.',
    sheet:
      'Hvis regnearket beskriver dine filer, så træk det ind på siden for sig. Du skal have lov til at gennemgå dokumenter.',
    encrypted: 'Filen er låst. Gem en kopi uden adgangskode, og upload den.',
    malformed: 'Filen er beskadiget. Åbn den i en PDF-læser, gem en ny kopi, og upload den.',
    unsupported: 'Udskriv filen til en almindelig PDF, og upload den.',
    limit: 'Filen er for stor. Del den op, eller genstart minutebook med en højere --limit, og prøv igen.',
    reader_timeout:
      'Prøv igen, når maskinen har mindre travlt, eller genstart minutebook med --limit totalSeconds=600.',
    reader_memory: 'Genstart minutebook med --limit memoryBytes=2GB, og prøv igen, eller gem en ny kopi af filen.',
    reader_crash: 'Prøv igen. Hvis det ikke hjælper, så gem en ny kopi i en PDF-læser, og upload den.',
    disk_full: 'Frigør plads på disken, og prøv igen.',
    store_unavailable: 'Kontrollér, at der er forbindelse og skriveadgang til lageret, og prøv igen.',
    tagger_unavailable:
      'Offline-læserens filer mangler eller er beskadiget. Installer minutebook igen, og prøv så igen.',
    full: 'Serveren er optaget. Prøv igen om lidt.',
    unreachable: 'Filen kunne ikke sendes. Kontrollér, at minutebook stadig kører, og prøv igen.',
  },
});

interface Problem {
  readonly code?: string | undefined;
  readonly reason?: string | undefined;
  readonly advice?: string | undefined;
}

export function useAdvice(problem: Problem | undefined): string | undefined {
  const texts: Readonly<Record<string, string>> = useMessages(advice);
  return texts[problem?.reason ?? problem?.code ?? ''] ?? problem?.advice;
}
